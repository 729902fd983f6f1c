package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ApiNode;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Mallory copies a message of a group that he is not in into one that he shares with Alice, and
 * asks her for the keys of that chat's old messages.
 */
class CopiedKeyIdAttackTest {

  @TempDir private Path data;

  @Test
  void shared_keys_never_include_keys_of_other_chats() {
    try (ApiNode node = ApiNode.start(data)) {
      TestDevice alice = TestDevice.create(node.url(), InstantSource.system());
      TestDevice bob = TestDevice.create(node.url(), InstantSource.system());
      TestDevice mallory = TestDevice.create(node.url(), InstantSource.system());
      bob.check();
      mallory.check();
      Hash secret = group(alice, bob);
      Hash shared = group(alice, mallory);
      alice.send(secret, "not for Mallory");
      alice.send(shared, "for Mallory");
      Message target = newest(bob, secret);
      Draft copy = new Draft("", 0, target.control());
      await(
          mallory.client().plain().send(new Recipient.Group(shared), copy, WriteConcern.COMMITTED));
      assertThat(alice.texts(shared)).hasSize(2).contains("for Mallory");

      KeyOffer offer =
          await(alice.client().offerKeys(new Recipient.Group(shared), mallory.address()));

      assertThat(offer.keys())
          .extracting(MessageKey::id)
          .containsExactly(keyId(newest(mallory, shared, 1)))
          .doesNotContain(keyId(target));
    }
  }

  private static Hash group(TestDevice admin, TestDevice member) {
    return await(
            admin
                .client()
                .plain()
                .groups()
                .create(ChatKind.GROUP, "Tea", Map.of(member.address(), Role.MEMBER)))
        .chat();
  }

  private static Message newest(TestDevice reader, Hash group) {
    return newest(reader, group, 0);
  }

  private static Message newest(TestDevice reader, Hash group, int before) {
    return await(
            reader
                .client()
                .plain()
                .messages(new Recipient.Group(group), MessageFilter.latest(before + 1)))
        .messages()
        .get(before);
  }

  private static Hash keyId(Message message) {
    return SealedControl.parse(message.control(), MessageContext.of(message)).keyId();
  }
}
