package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.Draft;
import dev.parley.protocol.Bytes;
import org.junit.jupiter.api.Test;

/**
 * Mallory announces Alice's inbox key as his own, so that what Bob writes to him is encrypted for
 * her. He hopes that her client opens it for him.
 */
class BorrowedKeyAttackTest {

  private final Person alice = Person.of(1);
  private final Person bob = Person.of(2);
  private final Person mallory = Person.of(3);

  @Test
  void the_real_key_owner_cannot_open_a_message_meant_for_the_attacker() {
    Bytes toMallory = bob.seal(alice.publicKey(), bob.dialog(mallory), Draft.text("for Mallory"));

    assertThatThrownBy(() -> alice.open(toMallory, mallory.dialog(alice)))
        .isInstanceOf(Malformed.class);
    assertThatThrownBy(() -> alice.open(toMallory, bob.dialog(alice)))
        .isInstanceOf(Malformed.class);
  }

  @Test
  void a_copied_public_key_gives_different_message_keys_in_each_chat() {
    Bytes toAlice = bob.seal(alice, Draft.text("for Alice"));
    SealedControl copy = SealedControl.parse(toAlice, bob.dialog(mallory));
    MessageKey his =
        MessageKey.between(bob.inboxKey(), bob.publicKey(), alice.publicKey(), bob.dialog(mallory));

    assertThatThrownBy(() -> copy.open(his, bob.dialog(mallory)))
        .hasMessageContaining("not the one that the message names");
  }
}
