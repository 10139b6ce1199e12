package dev.lockstep.prover.internal.request;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.catalog.internal.ProofSummary;
import dev.lockstep.common.internal.text.TextFormats;
import dev.lockstep.prover.internal.finite.ModelCheckResult;
import dev.lockstep.prover.internal.finite.ProofCounterexample;
import dev.lockstep.prover.internal.infer.InferenceResult;
import dev.lockstep.prover.internal.infer.InferredLemma;
import dev.lockstep.prover.internal.proof.Obligation;
import dev.lockstep.prover.internal.run.OmittedTheorem;
import dev.lockstep.prover.internal.run.ProofFindings;
import dev.lockstep.tlc.internal.output.ValueJson;

/**
 * Converts the result of a proof to JSON, as described in {@code docs/reference/commands/prove.md}.
 */
final class ProofJson {
  private ProofJson() {}

  static void put(ObjectNode node, ProofFindings result) {
    node.put("module", result.module())
        .put("specification", result.specification())
        .put("seconds", result.elapsed().toMillis() / 1000.0);
    ArrayNode theorems = node.putArray("theorems");
    for (ProofSummary.Statement theorem : result.theorems()) {
      ObjectNode one = theorems.addObject();
      theorem.properties().forEach(one.putArray("properties")::add);
      theorem.premises().forEach(one.putArray("premises")::add);
    }
    result.assumptions().forEach(node.putArray("assumptions")::add);
    result.lemmas().forEach(node.putArray("lemmas")::add);
    result.reachableOnly().forEach(node.putArray("reachableOnly")::add);
    result.replaced().forEach(node.putArray("replaced")::add);
    result.supporting().forEach(node.putArray("supporting")::add);
    ArrayNode leftOut = node.putArray("leftOut");
    result.leftOut().forEach(one -> put(leftOut.addObject(), one));
    node.put("obligations", result.obligations()).put("proved", result.proved());
    ArrayNode open = node.putArray("open");
    result.open().forEach(one -> put(open.addObject(), one));
    result.violation().ifPresent(run -> put(node.putObject("violation"), run));
    ArrayNode checks = node.putArray("modelChecks");
    result.modelChecks().forEach(check -> put(checks.addObject(), check));
    result.disagreement().ifPresent(run -> put(node.putObject("disagreement"), run));
    result.notes().forEach(node.putArray("notes")::add);
  }

  /** Adds the member {@code inference}, and returns its value. */
  static ObjectNode putInference(ObjectNode node, InferenceResult result) {
    ObjectNode inference = node.putObject("inference");
    result.goals().forEach(inference.putArray("goals")::add);
    ArrayNode lemmas = inference.putArray("lemmas");
    for (InferredLemma lemma : result.lemmas()) {
      lemmas
          .addObject()
          .put("name", lemma.name())
          .put("formula", lemma.formula())
          .put("purpose", lemma.purpose());
    }
    result.open().ifPresent(step -> put(inference.putObject("step"), step));
    return inference;
  }

  private static void put(ObjectNode node, OmittedTheorem omitted) {
    if (!omitted.statement().name().isEmpty()) {
      node.put("name", omitted.statement().name());
    }
    node.put("text", omitted.statement().text())
        .put("place", omitted.statement().place().toString())
        .put("cause", TextFormats.word(omitted.cause()))
        .put("reason", omitted.reason());
  }

  private static void put(ObjectNode node, ModelCheckResult check) {
    check.properties().forEach(node.putArray("properties")::add);
    node.set("constants", ValueJson.toJson(check.constants()));
    check.replaced().forEach(node.putArray("replaced")::add);
    node.put("states", check.states()).put("complete", check.complete());
  }

  private static void put(ObjectNode node, ProofFindings.Open open) {
    Obligation obligation = open.obligation();
    node.put("kind", TextFormats.word(obligation.kind()))
        .put("subject", obligation.subject())
        .put("title", obligation.title())
        .put("place", obligation.place().toString());
    if (obligation.kind() != Obligation.Kind.DEFINED && !obligation.detail().isEmpty()) {
      node.put("action", obligation.detail());
    }
    open.counterexample().ifPresent(found -> put(node.putObject("counterexample"), found));
  }

  static void put(ObjectNode node, ProofCounterexample counterexample) {
    node.put("property", counterexample.claim());
    node.set("constants", ValueJson.toJson(counterexample.constants()));
    ArrayNode trace = node.putArray("trace");
    for (ProofCounterexample.State state : counterexample.states()) {
      ObjectNode step = trace.addObject();
      if (!state.action().isEmpty()) {
        step.put("action", state.action());
      }
      step.set("state", ValueJson.toJson(state.values()));
    }
    counterexample.loopsBackTo().ifPresent(index -> node.put("loopsBackTo", index));
  }
}
