package dev.lockstep.raft.internal.network;

import dev.lockstep.raft.Tls;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import javax.net.ssl.SSLContext;

/** A certificate authority for one test. */
public final class TestCertificateAuthority {

  private final Path folder;
  private final X509Bundle root;

  public TestCertificateAuthority(Path folder) throws Exception {
    this.folder = folder;
    this.root = certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
  }

  /** Returns the TLS context of a node. */
  public SSLContext node(String cluster, String name) throws Exception {
    return trusting(
        certificate(name).addSanUriName("lockstep:" + cluster + "/" + name).buildIssuedBy(root));
  }

  /**
   * Returns the TLS context of a client whose certificate has the same subject as that of node
   * {@code a}.
   */
  public SSLContext client() throws Exception {
    return trusting(certificate("a").buildIssuedBy(root));
  }

  /** Returns a context that trusts this authority, but has a self-signed certificate. */
  SSLContext selfSigned(String uri) throws Exception {
    return trusting(
        certificate("authority")
            .addSanUriName(uri)
            .setIsCertificateAuthority(true)
            .buildSelfSigned());
  }

  X509Bundle issue(String uri, Instant start, Instant end) throws Exception {
    return certificate("node")
        .addSanUriName(uri)
        .notBefore(start)
        .notAfter(end)
        .buildIssuedBy(root);
  }

  String rootPem() {
    return root.getCertificatePEM();
  }

  SSLContext withoutCertificate() throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, root.toTrustManagerFactory().getTrustManagers(), null);
    return context;
  }

  private SSLContext trusting(X509Bundle own) throws IOException {
    return Tls.fromPem(
        file(own.getCertificatePEM()),
        file(own.getPrivateKeyPEM()),
        file(root.getCertificatePEM()));
  }

  /** Writes a PEM file as an editor on Windows would, with a byte order mark and CRLF. */
  private Path file(String pem) throws IOException {
    return Files.writeString(
        Files.createTempFile(folder, "tls", ".pem"), "\uFEFF" + pem.replaceAll("\\R", "\r\n"));
  }

  private static CertificateBuilder certificate(String name) {
    return new CertificateBuilder().subject("CN=" + name);
  }
}
