package dev.lockstep.catalog.internal;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * The content of a protocol's {@code proof.json}.
 *
 * @param module the module that defines the proved specification; empty if the file does not name
 *     one
 */
public record PinnedProof(ProofSummary summary, Optional<String> module) {

  /** Returns the pinned proof of a protocol, if it has one. */
  public static Optional<PinnedProof> of(Catalog catalog, Protocol protocol) {
    return catalog
        .proof(protocol)
        .map(summary -> new PinnedProof(summary, catalog.provedModule(protocol)));
  }

  /** Returns the proved module, unless it is the spec of the protocol. */
  public Optional<String> otherModule(Protocol protocol) {
    return module.filter(name -> !name.equals(protocol.spec()));
  }

  /** Returns a JSON object with the members of the summary, followed by the module. */
  public ObjectNode tree() {
    ObjectNode tree = new ObjectMapper().valueToTree(summary);
    module.ifPresent(name -> tree.put("module", name));
    return tree;
  }

  /** Returns the text of the file. */
  public String json() {
    return tree().toPrettyString().replace("\r\n", "\n") + "\n";
  }
}
