package dev.parley.node.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.parley.OptionsEditor;
import dev.parley.client.e2ee.TestClock;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.HttpsOptions;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FileCertificateSourceTest {

  private static final String NAME = "chat.example.org";

  private final Certificates served = new Certificates();
  private final TestClock clock = new TestClock();
  @TempDir private Path directory;
  private FileCertificateSource files;

  @BeforeEach
  void create() {
    HttpsOptions options =
        OptionsEditor.with(
            HttpsOptions.OFF.withDomain(NAME),
            "certificate",
            directory.resolve("chain.pem"),
            "key",
            directory.resolve("key.pem"));
    files = new FileCertificateSource(options, served, clock);
  }

  @Test
  void the_traditional_forms_of_rsa_and_ec_keys_are_read() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(1024);
    KeyPair rsa = generator.generateKeyPair();
    StringWriter rsaText = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(rsaText)) {
      writer.writeObject(rsa.getPrivate());
    }
    assertThat(rsaText.toString()).contains("BEGIN RSA PRIVATE KEY");
    write(TestCertificate.of(NAME, rsa, Instant.now()).certificate(), rsaText.toString());
    files.load();
    assertThat(served.current().certificate().getPublicKey()).isEqualTo(rsa.getPublic());

    KeyPair ec = AcmeFiles.newKey();
    var secret = ((java.security.interfaces.ECPrivateKey) ec.getPrivate()).getS();
    String ecText =
        Pem.write("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded())
            + Pem.write(
                "EC PRIVATE KEY",
                new ECPrivateKey(256, secret, SECObjectIdentifiers.secp256r1).getEncoded());
    write(
        TestCertificate.of("*.example.org", ec, Instant.now()).certificate(),
        ecText.replace("\n", "\r\n"));
    files.load();
    assertThat(served.current().certificate().getPublicKey()).isEqualTo(ec.getPublic());
  }

  static Stream<Arguments> badPairs() {
    TestCertificate good = TestCertificate.of(NAME);
    TestCertificate other = TestCertificate.of("*.org");
    TestCertificate expired = TestCertificate.of(NAME, AcmeFiles.newKey(), Instant.EPOCH);
    return Stream.of(
        arguments("does not belong to the private key", good.certificate(), other.key()),
        arguments("is for *.org, not for " + NAME, other.certificate(), other.key()),
        arguments("valid only from 1970", expired.certificate(), expired.key()),
        arguments(
            "ends in the middle",
            good.certificate() + other.certificate().substring(0, 99),
            good.key()),
        arguments("has no certificate", "", good.key()),
        arguments("CERTIFICATE is damaged", Pem.write("CERTIFICATE", new byte[9]), good.key()),
        arguments("key.pem: it has no private key", good.certificate(), good.certificate()),
        arguments("key is damaged", good.certificate(), Pem.write("EC PRIVATE KEY", new byte[9])),
        arguments(
            "has a password", good.certificate(), good.key().replace("PRIV", "ENCRYPTED PRIV")),
        arguments("too large", " ".repeat(Pem.MAX_FILE_BYTES + 1), good.key()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badPairs")
  void a_bad_pair_keeps_the_old_one_until_a_good_one_comes(String why, String chain, String key)
      throws Exception {
    TestCertificate old = TestCertificate.of(NAME);
    write(old.certificate(), old.key());
    files.load();

    replace(chain, key);
    assertThat(served.current()).isEqualTo(old.certified());
    assertThat(files.failure().code()).isEqualTo(Warning.Code.CERTIFICATE_FILES);
    assertThat(files.failure().detail()).contains(why);

    TestCertificate renewed = TestCertificate.of(NAME);
    replace(renewed.certificate(), renewed.key());
    assertThat(served.current()).isEqualTo(renewed.certified());
    assertThat(files.failure()).isNull();
  }

  @Test
  void a_missing_file_stops_the_start() {
    assertThatThrownBy(files::load).hasMessageEndingWith("chain.pem: there is no such file");
  }

  @Test
  void the_end_of_a_certificate_is_announced() {
    served.set(TestCertificate.of(NAME).certified());
    CertificateExpiry expiry = new CertificateExpiry(served, NAME, clock);
    clock.advance(Duration.ofDays(75));
    assertThat(expiry.warning()).isNull();
    clock.advance(Duration.ofDays(2));
    assertThat(expiry.warning().code()).isEqualTo(Warning.Code.CERTIFICATE_EXPIRING);
    clock.advance(Duration.ofDays(14));
    assertThat(expiry.warning().code()).isEqualTo(Warning.Code.NO_CERTIFICATE);
  }

  private void replace(String chain, String key) throws IOException {
    write(chain, key);
    clock.advance(Duration.ofSeconds(10));
    assertThat(files.isDue()).isTrue();
    files.update();
  }

  private void write(String chain, String key) throws IOException {
    Files.writeString(directory.resolve("chain.pem"), chain);
    Files.writeString(directory.resolve("key.pem"), key);
  }
}
