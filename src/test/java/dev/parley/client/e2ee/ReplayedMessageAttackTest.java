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
  void a_message_copied_into_another_dialog_does_not_open() {
    Bytes control = alice.seal(bob, Draft.text("I agree"));

    assertThatThrownBy(() -> bob.open(control, mallory.dialog(bob))).isInstanceOf(Malformed.class);
  }

  @Test
  void a_reflected_message_does_not_open_as_an_own_message() {
    Bytes control = alice.seal(bob, Draft.text("I agree"));

    assertThatThrownBy(() -> alice.open(control, bob.dialog(alice))).isInstanceOf(Malformed.class);
  }

  @Test
  void a_group_key_cannot_be_used_in_another_group() {
    Hash here = Hash.of(new byte[Hash.LENGTH]);
    Hash there = Hash.parse("11".repeat(Hash.LENGTH));
    MessageKey key = MessageKey.random(new SecureRandom());
    Bytes control = alice.seal(key, List.of(alice, bob), alice.group(here), Draft.text("I agree"));

    SealedControl copy = SealedControl.parse(control, alice.group(there));
    assertThat(copy.findKey(alice.group(there), bob.address(), List.of(bob.inboxKey()))).isEmpty();
    assertThatThrownBy(() -> copy.open(key, alice.group(there))).isInstanceOf(Malformed.class);
  }
}
