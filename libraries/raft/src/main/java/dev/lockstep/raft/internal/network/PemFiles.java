package dev.lockstep.raft.internal.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The PEM files of a node or client, and the context that was made from their last usable contents.
 * The three files cannot be replaced atomically, so new contents are checked before they are used.
 * This class is thread-safe.
 */
public final class PemFiles {

  private static final Logger LOG = LoggerFactory.getLogger(PemFiles.class);
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private record Contents(String certificate, String key, String authorities) {}

  private record Loaded(Contents contents, X509Certificate certificate, SSLContext context) {}

  private final Path certificate;
  private final Path key;
  private final Path authorities;

  /** Whether the files can be read again. A pipe, for example, cannot. */
  private final boolean reloads;

  private Loaded loaded;
  private @Nullable String lastProblem;

  /** Reads the files, and throws an exception that names the file if one of them is unusable. */
  public PemFiles(Path certificate, Path key, Path authorities) throws IOException {
    this.certificate = certificate;
    this.key = key;
    this.authorities = authorities;
    this.loaded = load(read());
    this.reloads = List.of(certificate, key, authorities).stream().allMatch(Files::isRegularFile);
  }

  /** Returns the context for the present contents of the files, or else the last usable one. */
  public synchronized SSLContext context() {
    try {
      if (reloads) {
        reload();
      }
      lastProblem = null;
    } catch (IOException e) {
      if (!Objects.equals(lastProblem, e.getMessage())) {
        lastProblem = e.getMessage();
        LOG.warn(
            "The earlier contents of {} and its key stay in use: {}", certificate, lastProblem);
      }
    }
    return loaded.context();
  }

  private void reload() throws IOException {
    Contents contents = read();
    if (!contents.equals(loaded.contents())) {
      Loaded next = load(contents);
      Certificates.checkPeriod(next.certificate());
      Set<String> before = Certificates.nodeUris(loaded.certificate());
      if (!before.isEmpty()
          && Certificates.nodeUris(next.certificate()).stream().noneMatch(before::contains)) {
        throw new IOException("the new certificate lacks the subject alternative name " + before);
      }
      loaded = next;
      LOG.info(
          "Reloaded {}, which expires at {}",
          certificate,
          next.certificate().getNotAfter().toInstant());
    }
  }

  private Contents read() throws IOException {
    return new Contents(read(certificate), read(key), read(authorities));
  }

  private static String read(Path file) throws IOException {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException e) {
      throw new IOException("cannot read " + file + ": check its name and its permissions", e);
    }
  }

  private Loaded load(Contents contents) throws IOException {
    X509Certificate own = firstCertificate(certificate, contents.certificate());
    // Client or server mode is chosen for each connection, so this context serves both ends.
    SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
    String privateKey;
    try {
      privateKey = toPkcs8(contents.key(), own.getPublicKey());
      builder.keyManager(stream(contents.certificate()), stream(privateKey));
    } catch (IllegalArgumentException e) {
      throw malformed(certificate + " or " + key, e);
    }
    try {
      builder.trustManager(stream(contents.authorities()));
    } catch (IllegalArgumentException e) {
      throw malformed(authorities.toString(), e);
    }
    if (!isPair(own.getPublicKey(), privateKey)) {
      throw wrongKey();
    }
    return new Loaded(contents, own, ((JdkSslContext) builder.build()).context());
  }

  private String toPkcs8(String pem, PublicKey publicKey) throws IOException {
    for (String algorithm : List.of("RSA", "EC")) {
      byte[] traditional = firstBlock(pem, algorithm + " PRIVATE KEY");
      if (traditional.length > 0) {
        if (!algorithm.equals(publicKey.getAlgorithm())) {
          throw wrongKey();
        }
        return Pkcs8.wrap(traditional, publicKey);
      }
    }
    return pem;
  }

  private IOException wrongKey() {
    return new IOException(key + " is not the key of the first certificate in " + certificate);
  }

  private static X509Certificate firstCertificate(Path file, String pem) throws IOException {
    try {
      InputStream in = new ByteArrayInputStream(firstBlock(pem, "CERTIFICATE"));
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw malformed(file.toString(), e);
    }
  }

  /** Returns whether the keys belong together. Keys of an unusual kind are assumed to do so. */
  private static boolean isPair(PublicKey publicKey, String pem) {
    String algorithm = SIGNATURES.get(publicKey.getAlgorithm());
    if (algorithm == null) {
      return true;
    }
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(
          KeyFactory.getInstance(publicKey.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(firstBlock(pem, "PRIVATE KEY"))));
      signature.update((byte) 0);
      byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      signature.update((byte) 0);
      return signature.verify(signed);
    } catch (InvalidKeySpecException e) {
      // Netty reads keys in other formats if Bouncy Castle is on the class path.
      return !pem.contains("BEGIN PRIVATE KEY");
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns the bytes of the first PEM block of a kind, or no bytes if there is none. */
  private static byte[] firstBlock(String pem, String kind) {
    Matcher block = Pattern.compile("BEGIN [A-Z0-9 ]*" + kind + "-+([^-]*)-+END").matcher(pem);
    return block.find() ? Base64.getMimeDecoder().decode(block.group(1)) : new byte[0];
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }

  private static IOException malformed(String files, Exception cause) {
    return new IOException(
        files
            + " has the wrong format: certificates have to be in PEM, and the key an RSA or EC key"
            + " without a password, in PKCS #8, PKCS #1 or SEC 1",
        cause);
  }
}
