package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.client.ApiNode;
import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.EncryptedClient.Fallback;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.Role;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mallory asks for keys that are not for him. */
class KeyRequestAttackTest {

  @TempDir private Path data;

  private ApiNode node;
  private TestDevice alice;
  private TestDevice mallory;

  @BeforeEach
  void start() {
    node = ApiNode.start(data);
    alice = TestDevice.create(node.url(), InstantSource.system());
    mallory = TestDevice.create(node.url(), InstantSource.system());
    mallory.check();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void a_removed_member_gets_no_keys_even_if_the_user_agrees() {
    Recipient group = new Recipient.Group(groupWithMallory());
    alice.send(group, "for members");
    Hash chat = ((Recipient.Group) group).chat();
    KeyOffer offer = await(alice.client().offerKeys(group, mallory.address()));
    await(alice.client().plain().groups().remove(chat, mallory.address()));

    assertThatThrownBy(() -> await(alice.client().send(offer)))
        .cause()
        .isInstanceOf(Malformed.class)
        .hasMessageContaining("not in this chat");
  }

  @Test
  void a_short_period_does_not_hide_how_many_messages_the_keys_open() {
    Recipient group = new Recipient.Group(groupWithMallory());
    alice.send(group, "one");
    alice.send(group, "two");
    alice.send(group, "three");
    List<Message> sent = alice.read(group).stream().map(ReadMessage::record).toList();
    long stampMs = Hlc.physicalMs(sent.get(1).hlc());

    KeyOffer offer =
        await(alice.client().offerKeys(group, new KeyRequest(mallory.address(), stampMs, stampMs)));

    List<Hash> given = offer.keys().stream().map(MessageKey::id).toList();
    List<Message> opened = sent.stream().filter(one -> given.contains(keyIdOf(one))).toList();
    assertThat(opened).contains(sent.get(1)).hasSize(offer.messages());
    assertThat(opened).allMatch(one -> one.signed().originTs() >= offer.since().toEpochMilli());
  }

  private static Hash keyIdOf(Message message) {
    return SealedControl.parse(message.control(), MessageContext.of(message)).keyId();
  }

  @Test
  void a_stranger_gets_no_keys_of_a_dialog_of_others() {
    TestDevice bob = TestDevice.create(node.url(), InstantSource.system());
    bob.check();
    alice.send(bob.recipient(), "for Bob");
    KeyOffer offer = await(alice.client().offerKeys(bob.recipient(), mallory.address()));

    assertThatThrownBy(() -> await(alice.client().send(offer)))
        .cause()
        .isInstanceOf(Malformed.class);
  }

  @Test
  void a_malformed_request_is_ignored() {
    alice.check();
    asks(Bytes.EMPTY);
    asks(Bytes.of(ByteBuffer.allocate(16).putLong(2).putLong(1).array()));
    asks(Bytes.of(ByteBuffer.allocate(16).putLong(-1).putLong(Long.MAX_VALUE).array()));
    asks(Bytes.of(new byte[40_000]));

    assertThat(alice.read(mallory.recipient()))
        .hasSize(4)
        .allMatch(read -> KeyRequest.of(read).isEmpty() && read.isSilent());
  }

  private void asks(Bytes control) {
    Draft draft = Draft.control(Content.Type.ASKS_FOR_KEYS.number(), control);
    await(mallory.client().send(alice.recipient(), draft, WriteConcern.COMMITTED, Fallback.NONE));
  }

  private Hash groupWithMallory() {
    return await(
            alice
                .client()
                .plain()
                .groups()
                .create(ChatKind.GROUP, "Tea", Map.of(mallory.address(), Role.MEMBER)))
        .chat();
  }
}
