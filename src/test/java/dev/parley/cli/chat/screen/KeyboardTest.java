package dev.parley.cli.chat.screen;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.chat.screen.Key.Press;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import org.jline.utils.NonBlocking;
import org.junit.jupiter.api.Test;

class KeyboardTest {

  private static List<Press> read(String typed) {
    Keyboard keyboard = new Keyboard(NonBlocking.nonBlocking("keys", new StringReader(typed)));
    List<Press> presses = new ArrayList<>();
    for (Press press = keyboard.next(); press != null; press = keyboard.next()) {
      presses.add(press);
    }
    return presses;
  }

  @Test
  void letters_and_special_keys_are_distinguished() {
    assertThat(read("a日\u001ba\u001b3\u001b[5~\r"))
        .containsExactly(
            new Press(Key.TYPED, "a"),
            new Press(Key.TYPED, "日"),
            new Press(Key.NEXT_UNREAD, "\u001ba"),
            new Press(Key.NUMBERED, "3"),
            new Press(Key.PAGE_UP, "5~"),
            new Press(Key.SEND, "\r"));
  }

  @Test
  void pasted_lines_are_one_text_and_send_nothing() {
    assertThat(read("\u001b[200~one\r\ntwo\rthree\u001b[201~"))
        .containsExactly(new Press(Key.PASTED, "one\ntwo\nthree"));
  }

  @Test
  void unknown_keys_type_nothing() {
    assertThat(read("\u001b[1;7Xa\u001b[15;2~b"))
        .filteredOn(press -> press.key() == Key.TYPED)
        .containsExactly(new Press(Key.TYPED, "a"), new Press(Key.TYPED, "b"));
  }
}
