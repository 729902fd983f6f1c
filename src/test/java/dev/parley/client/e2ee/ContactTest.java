package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import org.junit.jupiter.api.Test;

class ContactTest {

  private static final long NOW = 1_800_000_000_000L;

  @Test
  void a_node_cannot_make_a_sound_identity_provisional_by_putting_its_clock_back() {
    Contact sound = Contact.UNKNOWN.learn(Bytes.of(new byte[] {1}), NOW).checked(NOW);

    assertThat(sound.checked(NOW - Hlc.HOUR_MS).isProvisional()).isFalse();
    assertThat(sound.unchecked().isProvisional()).isFalse();
  }
}
