package dev.parley.libp2p.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Fuzz;
import dev.parley.base.secp256k1.BouncySecp256k1;
import dev.parley.base.secp256k1.NativeSecp256k1;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Random;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Peers with the library and peers without it must agree about everything.
@Tag("slow")
class DerEcdsaTest {

  private final Random random = new Random(Fuzz.SEED);
  private final DerEcdsa fast = new DerEcdsa(new NativeSecp256k1());
  private final DerEcdsa portable = new DerEcdsa(new BouncySecp256k1());

  @Test
  void keys_and_signatures_are_the_same_bytes() {
    for (int i = 0; i < 100; i++) {
      byte[] secret = bytes(32);
      byte[] message = bytes(random.nextInt(200));

      assertThat(fast.publicKey(secret)).isEqualTo(portable.publicKey(secret));
      assertThat(fast.sign(secret, message)).isEqualTo(portable.sign(secret, message));
    }
  }

  @Test
  void both_implementations_agree_on_changed_signatures_and_keys() {
    Fuzz.repeat(
        100,
        () -> {
          byte[] secret = bytes(32);
          byte[] message = bytes(20);
          byte[] key = fast.publicKey(secret);
          byte[] signature = fast.sign(secret, message);
          assertThat(agreed(key, message, signature)).isTrue();
          for (int i = 0; i < 20; i++) {
            agreed(key, message, changed(signature));
            agreed(changed(key), message, signature);
          }
        });
  }

  @Test
  void an_s_in_the_upper_half_is_refused_though_it_satisfies_the_equation() {
    byte[] secret = bytes(32);
    byte[] message = bytes(20);
    byte[] compact = DerSignature.read(fast.sign(secret, message));
    BigInteger s = new BigInteger(1, compact, 32, 32);
    BigIntegers.asUnsignedByteArray(DerSignature.ORDER.subtract(s), compact, 32, 32);

    assertThat(agreed(fast.publicKey(secret), message, DerSignature.write(compact))).isFalse();
  }

  @Test
  void both_implementations_agree_on_edge_case_numbers() {
    byte[] key = fast.publicKey(bytes(32));
    BigInteger[] edges = {
      BigInteger.ZERO,
      BigInteger.ONE,
      DerSignature.HALF_ORDER,
      DerSignature.HALF_ORDER.add(BigInteger.ONE),
      DerSignature.ORDER.subtract(BigInteger.ONE),
      DerSignature.ORDER,
      DerSignature.ORDER.add(BigInteger.ONE),
      BigInteger.ONE.shiftLeft(256).subtract(BigInteger.ONE)
    };
    for (BigInteger r : edges) {
      for (BigInteger s : edges) {
        byte[] compact = new byte[64];
        BigIntegers.asUnsignedByteArray(r, compact, 0, 32);
        BigIntegers.asUnsignedByteArray(s, compact, 32, 32);
        assertThat(agreed(key, new byte[1], DerSignature.write(compact))).isFalse();
      }
    }
  }

  @Test
  void both_implementations_agree_on_keys_that_are_not_on_the_curve() {
    byte[] secret = bytes(32);
    byte[] signature = fast.sign(secret, new byte[1]);
    byte[] beyondTheField = new byte[33];
    Arrays.fill(beyondTheField, (byte) 0xff);
    beyondTheField[0] = 2;

    assertThat(agreed(beyondTheField, new byte[1], signature)).isFalse();
    assertThat(agreed(new byte[33], new byte[1], signature)).isFalse();
    assertThat(agreed(new byte[0], new byte[1], signature)).isFalse();
    assertThat(agreed(new byte[65], new byte[1], signature)).isFalse();
  }

  private boolean agreed(byte[] key, byte[] message, byte[] signature) {
    boolean verdict = fast.verify(key, message, signature);
    assertThat(portable.verify(key, message, signature)).isEqualTo(verdict);
    return verdict;
  }

  private byte[] changed(byte[] original) {
    byte[] changed = original.clone();
    switch (random.nextInt(4)) {
      case 0 -> changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
      case 1 -> changed[random.nextInt(changed.length)] = (byte) random.nextInt();
      case 2 -> changed = Arrays.copyOf(changed, random.nextInt(2 * changed.length));
      default -> changed[random.nextInt(Math.min(6, changed.length))] += (byte) 1;
    }
    return changed;
  }

  private byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
