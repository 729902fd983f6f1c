package dev.parley.libp2p.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPublicKeySpec;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Keys that other hosts have and ours do not.
@Tag("slow")
class DerKeysTest {

  private static final byte[] MESSAGE = "message".getBytes(StandardCharsets.UTF_8);

  @ParameterizedTest
  @CsvSource({
    "RSA, RSA, 2048, SHA256withRSA",
    "RSA, RSA, 4096, SHA256withRSA",
    "ECDSA, EC, 256, SHA256withECDSA",
    "ECDSA, EC, 521, SHA256withECDSA"
  })
  void a_signature_verifies_only_with_its_message_and_key(
      KeyType type, String family, int bits, String algorithm) throws GeneralSecurityException {
    KeyPair pair = pair(family, bits);
    PublicKey key = PublicKey.of(type, pair.getPublic().getEncoded());
    byte[] signature = sign(pair, algorithm);

    assertThat(key.verify(MESSAGE, signature)).isTrue();
    assertThat(key.verify(new byte[7], signature)).isFalse();
    assertThat(key.verify(MESSAGE, new byte[signature.length])).isFalse();
    assertThat(PublicKey.decode(key.encoded())).isEqualTo(key);
  }

  @Test
  void the_peer_id_of_a_long_key_is_its_hash() throws GeneralSecurityException {
    PublicKey key = PublicKey.of(KeyType.RSA, pair("RSA", 2048).getPublic().getEncoded());

    assertThat(key.peerId().toString()).startsWith("Qm");
    assertThat(key.peerId().publicKey()).isNull();
    assertThat(PeerId.of(key.peerId().bytes())).isEqualTo(key.peerId());
  }

  @Test
  void an_rsa_key_with_a_huge_exponent_verifies_nothing() throws GeneralSecurityException {
    KeyPair pair = pair("RSA", 2048);
    BigInteger modulus = ((RSAPublicKey) pair.getPublic()).getModulus();
    java.security.PublicKey slow =
        KeyFactory.getInstance("RSA")
            .generatePublic(new RSAPublicKeySpec(modulus, BigInteger.ONE.shiftLeft(60).setBit(0)));

    assertThat(
            PublicKey.of(KeyType.RSA, slow.getEncoded())
                .verify(MESSAGE, sign(pair, "SHA256withRSA")))
        .isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"RSA", "ECDSA"})
  void a_malformed_key_verifies_nothing(KeyType type) {
    int length = type == KeyType.RSA ? 294 : 91;

    assertThat(PublicKey.of(type, new byte[length]).verify(MESSAGE, new byte[64])).isFalse();
    assertThatThrownBy(() -> PublicKey.of(type, new byte[20]))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> PrivateKey.of(type, new byte[32]))
        .isInstanceOf(MalformedException.class);
  }

  private static KeyPair pair(String family, int bits) throws GeneralSecurityException {
    // Native code finds the primes of a large key several times faster.
    KeyPairGenerator generator =
        Conscrypt.isAvailable()
            ? KeyPairGenerator.getInstance(family, Conscrypt.newProvider())
            : KeyPairGenerator.getInstance(family);
    generator.initialize(bits);
    return generator.generateKeyPair();
  }

  private static byte[] sign(KeyPair pair, String algorithm) throws GeneralSecurityException {
    Signature signer = Signature.getInstance(algorithm);
    signer.initSign(pair.getPrivate());
    signer.update(MESSAGE);
    return signer.sign();
  }
}
