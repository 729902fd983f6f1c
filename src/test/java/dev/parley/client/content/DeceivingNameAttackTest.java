package dev.parley.client.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Somebody signs a name that clients would not let him choose.
class DeceivingNameAttackTest {

  private static IdentityBlob signedBy(byte[] name) {
    IdentityBlob crafted = new IdentityBlob(List.of(new Item(IdentityBlob.NAME, Bytes.of(name))));
    return IdentityBlob.parse(crafted.encode()).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Ada\u001b[2J",
        "Ada\u009b31m",
        "Ada\nBob",
        "Ada\u2028Bob",
        "Ada\u0000",
        "\u202eadA",
        "Ada\u2066",
        "A\u200bda",
        "Ada\u00ad",
        "\ufeffAda",
        "Ada\ue000",
        " Ada",
        " "
      })
  void a_name_with_control_hidden_or_bidi_characters_is_invalid(String name) {
    assertThat(signedBy(name.getBytes(StandardCharsets.UTF_8)).name()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ada\u001b[2J", "\u202eadA", "A\u200bda", "Ada\ud83d"})
  void a_client_does_not_publish_an_invalid_name(String name) {
    assertThatThrownBy(() -> IdentityBlob.EMPTY.withName(name))
        .isInstanceOf(MalformedException.class);
  }

  @Test
  void a_name_that_is_not_utf8_is_invalid() {
    assertThat(signedBy(new byte[] {'A', (byte) 0xff}).name()).isEmpty();
    assertThat(signedBy(new byte[] {(byte) 0xc0, (byte) 0x9b}).name()).isEmpty();
    assertThat(signedBy(new byte[0]).name()).isEmpty();
  }

  @Test
  void a_name_that_is_too_long_is_invalid() {
    assertThat(signedBy("a".repeat(64).getBytes(StandardCharsets.UTF_8)).name()).isPresent();
    assertThat(signedBy("a".repeat(65).getBytes(StandardCharsets.UTF_8)).name()).isEmpty();
  }

  @Test
  void names_in_all_writing_systems_are_valid() {
    for (String name : List.of("Zoë", "ندى", "नन्दिनी", "さくら", "👩‍🚀 Mae")) {
      assertThat(IdentityBlob.EMPTY.withName(name).name()).contains(name);
    }
  }
}
