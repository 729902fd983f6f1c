package dev.parley.client.chat;

import static dev.parley.node.store.Records.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Address;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class NamesTest {

  private static final List<String> INVISIBLE =
      List.of(0x2800, 0x3164, 0x115f, 0x1160, 0xffa0, 0xfe0f, 0x2065, 0xe0fff).stream()
          .map(Character::toString)
          .toList();

  private final Address ada = user(2);
  private final Address mallory = user(3);
  private final Names names = new Names(user(1), UnaryOperator.identity(), user -> false);

  @Test
  void an_invisible_character_does_not_make_a_name_different() {
    INVISIBLE.forEach(end -> assertMarked("Ada" + end));
  }

  @Test
  void a_final_dot_does_not_make_a_name_different() {
    assertMarked("Ada.");
  }

  @Test
  void an_invisible_name_is_replaced_by_the_address() {
    for (String name : INVISIBLE) {
      names.learn(List.of(mallory), Map.of(mallory, name));
      assertThat(names.of(mallory)).isEqualTo(Names.shortened(mallory.toString()));
    }
  }

  private void assertMarked(String imitation) {
    names.learn(List.of(ada, mallory), Map.of(ada, "Ada", mallory, imitation));
    assertThat(names.of(mallory)).startsWith(imitation + " …");
  }
}
