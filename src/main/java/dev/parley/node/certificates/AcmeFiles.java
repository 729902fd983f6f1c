package dev.parley.node.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.node.http.tls.CertifiedKey;
import dev.parley.node.http.tls.HttpsOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory `https` in the data directory. Each file is replaced atomically; the certificate
/// and its key are one file, so that a crash cannot leave a pair that does not match. All of it can
/// be made again, so a damaged file is replaced.
final class AcmeFiles {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeFiles.class);

  /// @param isOfThisAuthority false if `https.acme_url` has changed since the certificate was
  ///   issued
  record Stored(CertifiedKey certified, boolean isOfThisAuthority) {}

  private static final String FORMER = "former";

  private final Path accountFile;
  private final Path certificateFile;
  private final Path attemptsFile;
  private final HttpsOptions options;

  /// The files for the node's domain.
  AcmeFiles(Path directory, HttpsOptions options) {
    this(directory, "certificate.pem", "attempts.json", options);
  }

  private AcmeFiles(Path directory, String certificate, String attempts, HttpsOptions options) {
    this.accountFile = directory.resolve("account.pem");
    this.certificateFile = directory.resolve(certificate);
    this.attemptsFile = directory.resolve(attempts);
    this.options = options;
  }

  /// The files for a domain that the node had before.
  static AcmeFiles ofFormer(Path directory, HttpsOptions options) {
    String name = FORMER + "/" + requireNonNull(options.domain()).replace(':', '_');
    return new AcmeFiles(directory, name + ".pem", name + ".json", options);
  }

  /// Deletes the files of all former domains but these.
  static void keepOnly(Path directory, List<AcmeFiles> kept) {
    List<Path> needed =
        kept.stream().flatMap(one -> Stream.of(one.certificateFile, one.attemptsFile)).toList();
    try (Stream<Path> files = Files.list(directory.resolve(FORMER))) {
      for (Path file : files.filter(one -> !needed.contains(one)).toList()) {
        Files.delete(file);
      }
    } catch (NoSuchFileException _) {
      // The node has had no other domain.
    } catch (IOException e) {
      LOG.warn("cannot clean up {}: {}", directory.resolve(FORMER), FailureText.of(e));
    }
  }

  /// Moves the certificate of other files here, if it is for this domain.
  void takeCertificateFrom(AcmeFiles other) throws CertificateFailure {
    try {
      other.read(requireNonNull(options.domain()));
      Files.createDirectories(certificateFile.getParent());
      Files.move(other.certificateFile, certificateFile, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException | MalformedException _) {
      // No certificate is stored for this domain.
    } catch (IOException e) {
      throw CertificateFailure.ofFile("move", other.certificateFile, e);
    }
  }

  static KeyPair newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Loads the ACME account key, or generates and saves one.
  KeyPair accountKey() throws CertificateFailure {
    try {
      String text = Pem.read(accountFile);
      Pem.Block publicKey =
          Pem.blocks(text).stream()
              .filter(block -> block.label().equals("PUBLIC KEY"))
              .findFirst()
              .orElseThrow(() -> new MalformedException("it has no public key"));
      return new KeyPair(
          KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(publicKey.bytes())),
          Pem.privateKey(text));
    } catch (NoSuchFileException _) {
      return newAccountKey();
    } catch (MalformedException | GeneralSecurityException _) {
      LOG.warn("{} is damaged, so the node makes a new account at the authority", accountFile);
      return newAccountKey();
    } catch (IOException e) {
      throw CertificateFailure.ofFile("read", accountFile, e);
    }
  }

  private KeyPair newAccountKey() throws CertificateFailure {
    KeyPair key = newKey();
    write(
        accountFile,
        Pem.write("PRIVATE KEY", key.getPrivate().getEncoded())
            + Pem.write("PUBLIC KEY", key.getPublic().getEncoded()));
    return key;
  }

  @Nullable Stored certificate() throws CertificateFailure {
    try {
      return read(requireNonNull(options.domain()));
    } catch (NoSuchFileException _) {
      return null;
    } catch (MalformedException e) {
      LOG.warn(
          "the node needs a new certificate in place of {}: {}", certificateFile, e.getMessage());
      return null;
    } catch (IOException e) {
      throw CertificateFailure.ofFile("read", certificateFile, e);
    }
  }

  private Stored read(String domain) throws IOException {
    String text = Pem.read(certificateFile);
    CertifiedKey found = new CertifiedKey(Pem.privateKey(text), Pem.certificates(text));
    return new Stored(CertificateChecks.requireFit(found, domain), text.startsWith(heading()));
  }

  void save(CertifiedKey certified) throws CertificateFailure {
    StringBuilder text = new StringBuilder(heading());
    text.append(Pem.write("PRIVATE KEY", certified.key().getEncoded()));
    try {
      for (X509Certificate certificate : certified.chain()) {
        text.append(Pem.write("CERTIFICATE", certificate.getEncoded()));
      }
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException(e);
    }
    write(certificateFile, text.toString());
  }

  private String heading() {
    return "Issued by " + options.acmeUrl().toASCIIString() + "\n";
  }

  /// Loads the saved retry schedule of ACME orders, unless it is for another domain or authority.
  OrderSchedule schedule() {
    try {
      JsonObject json = new JsonObject(Files.readString(attemptsFile));
      return subject().equals(json.getString("for")) ? OrderSchedule.of(json) : new OrderSchedule();
    } catch (NoSuchFileException _) {
      return new OrderSchedule();
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "ignoring {}: {}",
          attemptsFile,
          e instanceof IOException ? FailureText.of(e) : "it is damaged");
      return new OrderSchedule();
    }
  }

  void save(OrderSchedule schedule) throws CertificateFailure {
    write(attemptsFile, schedule.toJson().put("for", subject()).encodePrettily() + "\n");
  }

  private String subject() {
    return options.domain() + " at " + options.acmeUrl();
  }

  private static void write(Path file, String text) throws CertificateFailure {
    try {
      Files.createDirectories(file.getParent());
      SecretFile.replace(file, text.getBytes(UTF_8));
    } catch (IOException e) {
      throw CertificateFailure.ofFile("write", file, e);
    }
  }
}
