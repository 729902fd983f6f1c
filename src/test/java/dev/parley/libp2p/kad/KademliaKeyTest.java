package dev.parley.libp2p.kad;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KademliaKeyTest {

  private final Random random = new Random(1);

  @Test
  void distances_are_the_xor_of_hashes() throws Exception {
    for (int i = 0; i < 500; i++) {
      byte[] target = name();
      byte[] left = name();
      byte[] right = name();

      int compared =
          KademliaKey.of(target).compareDistances(KademliaKey.of(left), KademliaKey.of(right));

      BigInteger toLeft = number(target).xor(number(left));
      BigInteger toRight = number(target).xor(number(right));
      assertThat(Integer.signum(compared)).isEqualTo(toLeft.compareTo(toRight));
      assertThat(KademliaKey.of(target).sharedPrefix(KademliaKey.of(left)))
          .isEqualTo(256 - toLeft.bitLength());
    }
  }

  @Test
  void a_key_shares_all_prefix_bits_with_itself() {
    byte[] name = name();

    assertThat(KademliaKey.of(name).sharedPrefix(KademliaKey.of(name))).isEqualTo(256);
    assertThat(KademliaKey.of(name))
        .isEqualTo(KademliaKey.of(name))
        .hasSameHashCodeAs(KademliaKey.of(name));
  }

  private byte[] name() {
    byte[] name = new byte[34];
    random.nextBytes(name);
    return name;
  }

  private static BigInteger number(byte[] name) throws Exception {
    return new BigInteger(1, MessageDigest.getInstance("SHA-256").digest(name));
  }
}
