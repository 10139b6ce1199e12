package dev.lockstep.raft.internal.network;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.Tls;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks of a node's own certificate, and the reloading of its files. */
@Timeout(120)
class CertificateRenewalTest {

  private final Instant now = Instant.now().truncatedTo(SECONDS);
  private final Path folder;
  private final TestCertificateAuthority authority;
  private final Path certificate;
  private final Path key;
  private final Path authorities;

  CertificateRenewalTest(@TempDir Path folder) throws Exception {
    this.folder = folder;
    authority = new TestCertificateAuthority(folder);
    certificate = folder.resolve("a.pem");
    key = folder.resolve("a.key");
    authorities = Files.writeString(folder.resolve("ca.pem"), authority.rootPem());
  }

  @Test
  void an_unusable_certificate_is_rejected_with_the_reason() throws Exception {
    install(issue("a", -2, -1));
    assertRejected(context(), "expired at " + now.minus(1, DAYS));
    install(issue("a", 1, 2));
    assertRejected(context(), "is not valid before");
    assertRejected(authority.node("shop", "b"), "URI:lockstep:shop/a, but has [lockstep:shop/b]");
    assertRejected(authority.node("other", "a"), "is not that of the node a");
    assertRejected(authority.client(), "is not that of the node a");
    assertRejected(authority.withoutCertificate(), "has no certificate");

    Files.writeString(key, issue("a", -1, 1).getPrivateKeyPEM());
    assertThatThrownBy(this::context).hasMessageContaining(key + " is not the key");
  }

  @Test
  @Tag("ci")
  void new_files_are_used_only_once_they_are_complete_and_valid() throws Exception {
    install(issue("a", -1, 1));
    NodeCertificate own = new NodeCertificate(context(), "shop", "a");
    for (X509Bundle unusable : List.of(issue("a", -2, -1), issue("a", 1, 2), issue("b", -1, 3))) {
      install(unusable);
      assertThat(own.expiry()).contains(now.plus(1, DAYS));
    }
    X509Bundle renewed = issue("a", -1, 30);
    Files.writeString(certificate, renewed.getCertificatePEM());
    assertThat(own.expiry()).contains(now.plus(1, DAYS));
    Files.writeString(key, renewed.getPrivateKeyPEM().substring(0, 60));
    assertThat(own.expiry()).contains(now.plus(1, DAYS));
    Files.delete(key);
    assertThat(own.expiry()).contains(now.plus(1, DAYS));
    install(renewed);
    assertThat(own.expiry()).contains(now.plus(30, DAYS));
  }

  @Test
  @Tag("ci")
  void a_node_warns_in_the_last_two_weeks_of_its_certificate() throws Exception {
    install(issue("a", -1, 13));
    NodeCertificate own = new NodeCertificate(context(), "shop", "a");
    assertThat(own.expiryWarning())
        .contains("The certificate of a expires at " + now.plus(13, DAYS) + ": renew it");
    install(issue("a", -1, 15));
    assertThat(own.expiryWarning()).isEmpty();
  }

  @Test
  void a_running_end_can_move_to_another_authority() throws Exception {
    install(issue("a", -1, 1));
    TestCertificateAuthority next = new TestCertificateAuthority(folder);
    try (TestEndpoint a = new TestEndpoint("shop", context());
        TestEndpoint client = new TestEndpoint("shop", next.client())) {
      String address = a.listen();
      client.awaitCloseReason(address);

      install(next.issue("lockstep:shop/a", now.minus(1, DAYS), now.plus(1, DAYS)));
      Files.writeString(authorities, next.rootPem());
      client.send(address, List.of(new byte[7]));
      assertThat(client.frames.take()).hasSize(7);
    }
  }

  private static void assertRejected(SSLContext context, String reason) {
    assertThatThrownBy(() -> new NodeCertificate(context, "shop", "a"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(reason);
  }

  private X509Bundle issue(String node, int firstDay, int lastDay) throws Exception {
    return authority.issue(
        "lockstep:shop/" + node, now.plus(firstDay, DAYS), now.plus(lastDay, DAYS));
  }

  private void install(X509Bundle bundle) throws IOException {
    Files.writeString(certificate, bundle.getCertificatePEM());
    Files.writeString(key, bundle.getPrivateKeyPEM());
  }

  private SSLContext context() throws IOException {
    return Tls.fromPem(certificate, key, authorities);
  }
}
