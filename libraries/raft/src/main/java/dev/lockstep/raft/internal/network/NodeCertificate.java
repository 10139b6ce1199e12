package dev.lockstep.raft.internal.network;

import dev.lockstep.raft.internal.io.EventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate that a node presents. An {@link SSLContext} does not reveal its certificate, so
 * this class begins a handshake in memory and sees which one is chosen. This class is thread-safe.
 */
public final class NodeCertificate {

  private static final Logger LOG = LoggerFactory.getLogger(NodeCertificate.class);
  private static final Duration WARNING_PERIOD = Duration.ofDays(14);
  private static final Duration CHECK_INTERVAL = Duration.ofHours(6);

  private final SSLContext context;
  private final String name;

  /**
   * Checks the certificate of a context.
   *
   * @throws IOException if it is missing, is not valid at present, or does not name the node
   */
  public NodeCertificate(SSLContext context, String clusterId, String name) throws IOException {
    this.context = context;
    this.name = name;
    X509Certificate own = chain().getFirst();
    Certificates.checkPeriod(own);
    if (!Certificates.nodes(own, clusterId).contains(name)) {
      throw new IOException(
          "%s is not that of the node %s: it needs the subject alternative name URI:%s, but has %s"
              .formatted(
                  Certificates.describe(own),
                  name,
                  Certificates.nodeUri(clusterId, name),
                  Certificates.nodeUris(own)));
    }
  }

  /** Returns the earliest expiry in the current chain, or nothing if there is no chain. */
  public Optional<Instant> expiry() {
    try {
      return chain().stream()
          .map(each -> each.getNotAfter().toInstant())
          .min(Comparator.naturalOrder());
    } catch (IOException e) {
      LOG.warn("{} cannot read its own certificate: {}", name, e.getMessage());
      return Optional.empty();
    }
  }

  /** Logs a warning if the certificate expires soon, and repeats the check while the loop runs. */
  public void watchExpiry(EventLoop loop) {
    loop.schedule(CHECK_INTERVAL.toNanos(), () -> watchExpiry(loop));
    expiryWarning().ifPresent(LOG::warn);
  }

  /** Returns a warning if the certificate expires soon. */
  Optional<String> expiryWarning() {
    return expiry()
        .filter(expiry -> expiry.isBefore(Instant.now().plus(WARNING_PERIOD)))
        .map(expiry -> "The certificate of %s expires at %s: renew it".formatted(name, expiry));
  }

  private List<X509Certificate> chain() throws IOException {
    try {
      SSLEngine client = SecurityPolicy.newEngine(context, false);
      SSLEngine server = SecurityPolicy.newEngine(context, true);
      // The second round is needed only if the server asks for another key share.
      for (int round = 0; round < 2; round++) {
        transfer(client, server);
        SSLSession session = server.getHandshakeSession();
        if (session != null && session.getLocalCertificates() != null) {
          return Arrays.stream(session.getLocalCertificates())
              .map(X509Certificate.class::cast)
              .toList();
        }
        transfer(server, client);
      }
    } catch (IOException | RuntimeException e) {
      throw new IOException(
          "the SSLContext has no certificate and key for TLS 1.3: " + e.getMessage(), e);
    }
    throw new IOException("the SSLContext has no certificate and key for TLS 1.3");
  }

  /** Passes the handshake messages that one engine has to send to the other engine. */
  private static void transfer(SSLEngine from, SSLEngine to) throws IOException {
    ByteBuffer packet = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
    ByteBuffer plaintext = ByteBuffer.allocate(to.getSession().getApplicationBufferSize());
    while (from.wrap(ByteBuffer.allocate(0), packet.clear()).bytesProduced() > 0) {
      to.unwrap(packet.flip(), plaintext);
      for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
        task.run();
      }
    }
  }
}
