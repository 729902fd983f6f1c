package dev.parley.compat.direct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.crypto.SigningKey;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ControlMessageTest {

  static Stream<ControlMessage> controls() {
    return Stream.of(
        new ControlMessage.Hello(),
        new AddressProof(true, new byte[32], new byte[32]).by(SigningKey.random()),
        new ControlMessage.Ping(-1),
        new ControlMessage.Pong(7),
        new ControlMessage.Goodbye());
  }

  @ParameterizedTest
  @MethodSource("controls")
  void messages_survive_a_round_trip(ControlMessage control) {
    assertThat(ControlMessage.decode(control.encode()))
        .usingRecursiveComparison()
        .isEqualTo(control);
  }

  @ParameterizedTest
  @MethodSource("controls")
  void extra_bytes_from_a_newer_version_are_ignored(ControlMessage control) {
    byte[] longer = Arrays.copyOf(control.encode(), control.encode().length + 3);
    assertThat(ControlMessage.decode(longer)).hasSameClassAs(control);
  }

  @Test
  void the_layout_is_the_documented_one() {
    HexFormat hex = HexFormat.of();
    assertThat(hex.formatHex(new ControlMessage.Hello().encode()))
        .isEqualTo("01" + "01" + "00".repeat(9));
    assertThat(hex.formatHex(new ControlMessage.Ping(258).encode()))
        .isEqualTo("03" + "0000000000000102");
  }

  @Test
  void any_input_is_parsed_or_reported_as_malformed() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      byte[] text = new byte[random.nextInt(120)];
      random.nextBytes(text);
      if (text.length > 0) {
        text[0] = (byte) random.nextInt(14);
      }
      try {
        assertThat(ControlMessage.decode(text)).isNotNull();
      } catch (MalformedException expected) {
        assertThat(expected).hasMessageNotContaining("null");
      }
    }
    assertThatThrownBy(() -> ControlMessage.decode(new byte[0]))
        .isInstanceOf(MalformedException.class);
  }
}
