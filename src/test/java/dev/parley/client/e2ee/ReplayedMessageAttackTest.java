package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Somebody signs a copy of a sealed message as his own, or sends it to another chat. */
class ReplayedMessageAttackTest {

  private final Person alice = Person.of(1);
  private final Person bob = Person.of(2);
  private final Person mallory = Person.of(3);

  @Test
  void a_copy_in_another_dialog_is_not_for_its_reader() {
    Bytes control = alice.seal(bob, Draft.text("I agree"));

    assertThatThrownBy(() -> bob.open(control, mallory.dialog(bob))).isInstanceOf(Malformed.class);
  }

  @Test
  void an_answer_cannot_be_turned_into_ones_own_words() {
    Bytes control = alice.seal(bob, Draft.text("I agree"));

    assertThatThrownBy(() -> alice.open(control, bob.dialog(alice))).isInstanceOf(Malformed.class);
  }

  @Test
  void who_has_the_key_of_a_group_cannot_use_it_in_another_one() {
    Hash here = Hash.of(new byte[Hash.LENGTH]);
    Hash there = Hash.parse("11".repeat(Hash.LENGTH));
    MessageKey key = MessageKey.random(new SecureRandom());
    Bytes control = alice.seal(key, List.of(alice, bob), alice.group(here), Draft.text("I agree"));

    SealedControl copy = SealedControl.parse(control, alice.group(there));
    assertThat(copy.findKey(alice.group(there), bob.address(), List.of(bob.inboxKey()))).isEmpty();
    assertThatThrownBy(() -> copy.open(key, alice.group(there))).isInstanceOf(Malformed.class);
  }
}
