package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OldBouncyCastleTest {

  /// This version rejects it as an older one rejects X-Wing.
  private static final short UNKNOWN_KEM = 0x7fff;

  @Test
  void a_missing_kem_names_the_version_that_is_needed() {
    assertThatThrownBy(() -> Box.hpke(UNKNOWN_KEM))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("bcprov-jdk18on to 1.87");
  }
}
