package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Sealed messages open as they were, and for nobody once anything differs.
class SealedControlTest {

  private final Hash chat = Hash.of(new byte[Hash.LENGTH]);
  private final Address author = SigningKey.random().address();
  private final ChatKey key = ChatKey.random(chat, 1, false);

  private Bytes seal(String text) {
    return SealedControl.seal(key, chat, author, Draft.text(text)).control();
  }

  private Optional<String> open(byte[] control) {
    try {
      return SealedControl.parse(Bytes.of(control))
          .map(parsed -> parsed.open(key, chat, author).text());
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  @Test
  void a_message_that_is_changed_or_cut_off_anywhere_does_not_open() {
    Bytes control = seal("hello");

    assertThat(open(control.view())).contains("hello");
    for (int at = 0; at < control.length(); at++) {
      byte[] changed = control.toArray();
      changed[at] ^= 1;
      assertThat(open(changed)).isEmpty();
      assertThat(open(Arrays.copyOf(control.view(), at))).isEmpty();
    }
  }

  @Test
  void equal_texts_differ_and_short_ones_have_one_length() {
    assertThat(seal("yes")).isNotEqualTo(seal("yes"));
    assertThat(seal("no").length()).isEqualTo(seal("I would love to, see you at eight!").length());
  }

  @Test
  void the_longest_message_fits_into_a_record() {
    String text = "x".repeat(PaddedContent.MAX_BYTES - 9);

    assertThat(seal(text).length()).isLessThanOrEqualTo(Limits.CONTROL_BYTES);
    assertThatThrownBy(() -> seal(text + "x")).isInstanceOf(MalformedException.class);
  }
}
