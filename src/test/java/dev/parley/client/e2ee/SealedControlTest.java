package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Sealed messages open for their readers as they were, and for nobody once anything differs. */
class SealedControlTest {

  private static final int RUNS = 50;

  private final Person alice = Person.of(1);
  private final Person bob = Person.of(2);
  private final Person carol = Person.of(3);
  private final Hash group = Hash.of(new byte[Hash.LENGTH]);

  private static Draft content(Random random) {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(400), 0, Character.MAX_CODE_POINT)
        .filter(point -> Character.getType(point) != Character.SURROGATE)
        .forEach(text::appendCodePoint);
    byte[] control = new byte[random.nextInt(2_000)];
    random.nextBytes(control);
    return new Draft(text.toString(), random.nextInt(256), Bytes.of(control));
  }

  @Test
  void any_content_survives_a_round_trip() {
    for (int seed = 0; seed < RUNS; seed++) {
      Draft content = content(new Random(seed));
      Bytes dialog = alice.seal(bob, content);
      Bytes toAll =
          alice.seal(
              MessageKey.random(new SecureRandom()),
              List.of(alice, bob),
              alice.group(group),
              content);

      assertThat(bob.open(dialog, alice.dialog(bob))).as("seed " + seed).contains(content);
      assertThat(alice.open(dialog, alice.dialog(bob))).contains(content);
      assertThat(bob.open(toAll, alice.group(group))).contains(content);
      assertThat(carol.open(toAll, alice.group(group))).isEmpty();
    }
  }

  @Test
  void a_message_with_any_changed_bit_does_not_open() {
    Bytes dialog = alice.seal(bob, Draft.text("hello"));
    Bytes toAll =
        alice.seal(
            MessageKey.random(new SecureRandom()),
            List.of(alice, bob),
            alice.group(group),
            Draft.text("hello"));
    Random random = new Random(1);
    for (int i = 0; i < RUNS; i++) {
      assertThat(opens(bob, changed(dialog, random), alice.dialog(bob))).isFalse();
      assertThat(opens(bob, changed(toAll, random), alice.group(group))).isFalse();
    }
  }

  private static Bytes changed(Bytes control, Random random) {
    byte[] changed = control.toArray();
    changed[random.nextInt(changed.length)] ^= (byte) (1 << random.nextInt(8));
    return Bytes.of(changed);
  }

  @Test
  void a_message_that_is_cut_off_anywhere_does_not_open() {
    Bytes control = alice.seal(bob, Draft.text("hello"));
    for (int length = 0; length < control.length(); length++) {
      Bytes start = Bytes.of(Arrays.copyOf(control.view(), length));
      assertThat(opens(bob, start, alice.dialog(bob))).as("%d bytes", length).isFalse();
    }
  }

  private static boolean opens(Person reader, Bytes control, MessageContext context) {
    try {
      return reader.open(control, context).isPresent();
    } catch (Malformed e) {
      return false;
    }
  }

  @Test
  void equal_texts_give_different_ciphertexts() {
    assertThat(alice.seal(bob, Draft.text("yes"))).isNotEqualTo(alice.seal(bob, Draft.text("yes")));
  }

  @Test
  void short_texts_are_padded_to_the_same_length() {
    assertThat(alice.seal(bob, Draft.text("no")).length())
        .isEqualTo(alice.seal(bob, Draft.text("I would love to, see you at eight!")).length());
  }

  @Test
  void the_longest_message_to_the_largest_group_fits_into_a_record() {
    List<Person> members = new ArrayList<>(List.of(alice));
    for (int i = 1; i < KeySource.Slots.MAX; i++) {
      members.add(Person.of(100 + i));
    }
    String text = "x".repeat(PaddedContent.MAX_BYTES - 9);
    Bytes control =
        alice.seal(
            MessageKey.random(new SecureRandom()), members, alice.group(group), Draft.text(text));

    assertThat(control.length()).isLessThanOrEqualTo(Limits.CONTROL_BYTES);
    assertThat(members.get(200).open(control, alice.group(group))).contains(Draft.text(text));
    assertThatThrownBy(() -> alice.seal(bob, Draft.text(text + "x")))
        .isInstanceOf(Malformed.class)
        .hasMessageContaining("text");
  }

  @Test
  void a_group_above_256_members_gets_no_keys() {
    List<Person> members = new ArrayList<>();
    for (int i = 0; i <= KeySource.Slots.MAX; i++) {
      members.add(Person.of(100 + i));
    }
    MessageKey key = MessageKey.random(new SecureRandom());
    assertThatThrownBy(() -> alice.seal(key, members, alice.group(group), Draft.text("x")))
        .isInstanceOf(Malformed.class);
  }
}
