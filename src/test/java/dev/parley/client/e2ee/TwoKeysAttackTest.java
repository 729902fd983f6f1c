package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.Draft;
import dev.parley.client.e2ee.KeySource.Slots;
import dev.parley.client.e2ee.KeySource.Slots.Slot;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * An author gives two readers of one message different keys. ChaCha20-Poly1305 alone would let him
 * find a text that says something else under each.
 */
class TwoKeysAttackTest {

  private final SecureRandom random = new SecureRandom();
  private final Person mallory = Person.of(1);
  private final Person bob = Person.of(2);
  private final Person carol = Person.of(3);
  private final MessageContext context = mallory.group(Hash.of(new byte[Hash.LENGTH]));

  @Test
  void only_the_key_that_the_message_names_opens_it() {
    MessageKey named = MessageKey.random(random);
    MessageKey other = MessageKey.random(random);
    Slots honest =
        Slots.of(
            named,
            mallory.inboxKey(),
            Map.of(mallory.address(), mallory.publicKey(), bob.address(), bob.publicKey()),
            context);
    List<Slot> slots = new ArrayList<>(honest.slots());
    slots.add(slotFor(carol, other, named.id()));
    slots.sort((one, next) -> one.reader().compareTo(next.reader()));
    Bytes control =
        SealedControl.seal(
            new Slots(mallory.publicKey(), slots), named, context, Draft.text("yes"), random);

    assertThat(bob.open(control, context)).contains(Draft.text("yes"));
    assertThatThrownBy(() -> carol.open(control, context))
        .hasMessageContaining("not the one that the message names");
  }

  /** Wraps a key as if it had another's id. */
  private Slot slotFor(Person reader, MessageKey key, Hash claimed) {
    MessageKey pair =
        MessageKey.between(mallory.inboxKey(), mallory.publicKey(), reader.publicKey(), context);
    byte[] wrapping = Hkdf.derive(claimed.view(), pair.bytes(), "slot", OneTimeCipher.KEY_BYTES);
    Bytes start = Bytes.of(java.util.Arrays.copyOf(reader.publicKey().view(), 4));
    byte[] wrapped = OneTimeCipher.seal(wrapping, new byte[0], key.bytes());
    return new Slot(reader.address(), start, Bytes.of(wrapped));
  }
}
