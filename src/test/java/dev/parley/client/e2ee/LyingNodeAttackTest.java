package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientTestNode;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.e2ee.KeyStatus.Ready;
import dev.parley.client.e2ee.KeyStatus.Unpublished;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.History;
import dev.parley.client.groups.Undo;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Alice's node wants to read what she writes, or to show her what nobody wrote to her.
class LyingNodeAttackTest {

  @TempDir private Path data;

  private final TestClock clock = new TestClock();

  private ClientTestNode honest;
  private LyingNode node;
  private TestDevice alice;
  private TestDevice bob;
  private TestDevice mallory;

  @BeforeEach
  void start() {
    honest = ClientTestNode.at(data, clock);
    node = new LyingNode(honest);
    alice = TestDevice.create(node.url(), clock);
    bob = TestDevice.create(honest.url(), clock);
    mallory = TestDevice.create(honest.url(), clock);
    alice.check();
    bob.check();
    mallory.check();
  }

  @AfterEach
  void stop() {
    node.close();
    honest.close();
  }

  private Hash group() {
    return await(
            alice
                .client()
                .plain()
                .groups()
                .create(ChatKind.GROUP, "Tea", Map.of(bob.address(), Role.MEMBER)))
        .chat();
  }

  @Test
  void a_member_whom_only_the_node_names_gets_no_keys() {
    Hash group = group();
    node.change(
        "/groups/" + group + "/members",
        members -> {
          JsonObject added = members.getJsonArray("members").getJsonObject(0).copy();
          members.getJsonArray("members").add(added.put("address", mallory.address().toString()));
          return members;
        });
    alice.send(group, "secret");

    assertThat(mallory.canOpen(group, bob)).isEmpty();
  }

  @Test
  void an_add_that_no_admin_signed_is_not_believed() {
    Hash group = group();
    node.change(
        "/groups/" + group + "/ops",
        ops -> {
          JsonObject add = ops.getJsonArray("ops").getJsonObject(1);
          add.put("target", mallory.address().toString());
          return ops;
        });

    assertThatThrownBy(() -> alice.send(group, "secret"))
        .hasCauseInstanceOf(UntrustedResponseException.class);
  }

  @Test
  void a_group_that_the_node_calls_a_channel_is_still_encrypted() {
    Hash group = group();
    node.change("/groups/" + group + "/members", members -> members.put("kind", "channel"));

    assertThat(alice.send(group, "secret").isEncrypted()).isTrue();
  }

  private Hash removeOnAnotherDevice(Hash group, TestDevice member) {
    TestDevice phone = TestDevice.of(honest.url(), clock, alice.key(), alice.store());
    return await(phone.client().plain().groups().remove(group, member.address())).key();
  }

  @Test
  void nothing_is_sent_or_renewed_while_the_node_withholds_a_change() {
    Hash group = group();
    Hash removal = removeOnAnotherDevice(group, bob);
    node.change(
        "/groups/" + group + "/ops",
        ops -> {
          Stream<JsonObject> all = ops.getJsonArray("ops").stream().map(JsonObject.class::cast);
          return ops.put(
              "ops", all.filter(op -> !op.getString("op_id").equals(removal.toString())).toList());
        });

    assertThatThrownBy(() -> alice.send(group, "secret")).hasMessageContaining("withholds");
    assertThatThrownBy(() -> await(alice.client().plain().groups().renew(group, Set.of())))
        .hasMessageContaining("withholds");
  }

  @Test
  void a_removal_that_the_device_has_seen_cannot_be_rolled_back() {
    Hash group = group();
    await(alice.client().plain().groups().add(group, mallory.address(), Role.MEMBER));
    AtomicReference<JsonObject> earlier = new AtomicReference<>();
    node.change("/groups/" + group + "/ops", page -> earlier.updateAndGet(_ -> page));
    members(group);
    node.tellTheTruth();
    await(alice.client().plain().groups().remove(group, mallory.address()));
    alice.send(group, "not for Mallory");

    node.change("/groups/" + group + "/ops", _ -> earlier.get());

    assertThat(members(group)).containsExactlyInAnyOrder(alice.address(), bob.address());
  }

  /// A group from which Alice has removed Mallory. Her node then shows it as it was before.
  private Hash groupWithHiddenRemoval() {
    GroupClientImpl groups = alice.client().plain().groups();
    Map<Address, Role> others = Map.of(bob.address(), Role.ADMIN, mallory.address(), Role.MEMBER);
    Hash group = await(groups.create(ChatKind.GROUP, "Tea", others)).chat();
    AtomicReference<JsonObject> earlier = new AtomicReference<>();
    node.change("/groups/" + group + "/ops", page -> earlier.updateAndGet(_ -> page));
    await(groups.history(group, History.NONE));
    node.change("/groups/" + group + "/ops", _ -> earlier.get());
    await(groups.remove(group, mallory.address()));
    return group;
  }

  @Test
  void the_users_own_removal_cannot_be_rolled_back_after_a_restart() {
    GroupCache cache = new GroupCache(DeviceStore.inMemory());
    ParleyClientImpl plain = alice.client().plain();
    alice =
        new TestDevice(alice.key(), alice.store(), EncryptedClient.of(plain, alice.store(), cache));
    Hash group = groupWithHiddenRemoval();

    alice =
        new TestDevice(alice.key(), alice.store(), EncryptedClient.of(plain, alice.store(), cache));

    assertThat(members(group)).containsExactlyInAnyOrder(alice.address(), bob.address());
  }

  @Test
  void a_renewed_group_lacks_a_member_whose_removal_the_node_hides() {
    Hash group = groupWithHiddenRemoval();

    Hash renewed = await(alice.client().plain().renewGroup(group, Set.of())).chat();

    assertThat(members(renewed)).containsExactlyInAnyOrder(alice.address(), bob.address());
  }

  @Test
  void an_undo_keeps_a_removal_that_the_node_hides_and_is_kept_itself() {
    Hash group = groupWithHiddenRemoval();
    GroupClientImpl groups = alice.client().plain().groups();

    Undo undo = await(groups.prepareUndo(group, bob.address()));
    await(groups.send(undo));

    assertThat(undo.after().membership(mallory.address()).isMember()).isFalse();
    assertThat(members(group)).containsExactly(alice.address());
  }

  @Test
  void a_removal_is_not_based_on_a_head_that_the_node_made_up() {
    Hash group = group();
    JsonArray heads = new JsonArray().add(Hash.of(new byte[Hash.LENGTH]).toString());
    node.change("/groups/" + group + "/members", page -> page.put("heads", heads));

    assertThatThrownBy(() -> await(alice.client().plain().groups().remove(group, bob.address())))
        .hasMessageContaining("withholds");
  }

  @Test
  void a_member_that_the_node_hides_is_listed() {
    Hash group = group();
    List<Member> real = await(alice.client().plain().groups().members(group, 50, null)).members();
    node.change("/groups/" + group + "/members", page -> page.put("members", new JsonArray()));

    assertThat(await(alice.client().members(group)).members()).hasSize(2).isEqualTo(real);
  }

  private List<Address> members(Hash group) {
    return await(alice.client().members(group)).members().stream().map(Member::address).toList();
  }

  @Test
  void a_removal_that_a_cursor_has_skipped_is_found_at_an_honest_node() {
    Hash group = group();
    await(alice.client().plain().groups().add(group, mallory.address(), Role.MEMBER));
    String add =
        await(alice.client().plain().groups().history(group, History.NONE))
            .heads()
            .getFirst()
            .toString();
    removeOnAnotherDevice(group, mallory);
    node.change(
        "/groups/" + group + "/ops",
        page -> {
          JsonArray ops = page.getJsonArray("ops");
          ops.remove(ops.size() - 1);
          return page.put("heads", new JsonArray().add(add));
        });
    assertThat(members(group)).contains(mallory.address());
    node.tellTheTruth();
    await(alice.client().plain().groups().setTitle(group, "Later"));

    assertThat(members(group)).containsExactlyInAnyOrder(alice.address(), bob.address());
  }

  @Test
  void a_strangers_message_is_not_shown_in_a_group() {
    Hash group = group();
    alice.send(group, "true");

    ReadPage page = readWithMessageOfMallory(new Recipient.Group(group), ChatKind.GROUP);
    assertThat(page.messages()).extracting(it -> it.message().text()).containsExactly("true");
    assertThat(page.served().records()).extracting(Message::text).containsOnlyOnce("false");
  }

  @Test
  void a_strangers_group_message_is_not_shown_in_a_dialog() {
    ReadPage page = readWithMessageOfMallory(bob.recipient(), ChatKind.GROUP);

    assertThat(page.messages()).isEmpty();
    assertThat(page.served().rejected()).hasSize(1);
  }

  @Test
  void a_channel_without_responses_does_not_show_what_a_former_admin_writes() {
    GroupClientImpl groups = alice.client().plain().signedBy(alice.key()).groups();
    Hash channel =
        await(groups.create(ChatKind.CHANNEL, "News", Map.of(mallory.address(), Role.ADMIN)))
            .chat();
    await(groups.add(channel, mallory.address(), Role.MEMBER));
    clock.advance(Duration.ofSeconds(5));

    ReadPage page = readWithMessageOfMallory(new Recipient.Group(channel), ChatKind.CHANNEL);
    assertThat(page.messages()).isEmpty();
    assertThat(page.served().records()).extracting(Message::text).containsOnlyOnce("false");
  }

  /// The node's response, and the messages of it that a user sees.
  private record ReadPage(MessagePageImpl served, List<ReadMessage> messages) {}

  /// Alice reads a chat, to which her node adds a message that Mallory has just signed.
  private ReadPage readWithMessageOfMallory(Recipient with, ChatKind kind) {
    Hash chat = with.chat(alice.address());
    long ts = clock.millis();
    Message foreign =
        new RequestSigner(mallory.key(), SigningString.PLAIN, honest.peerId())
            .record(ts, it -> Message.group(chat, kind, 0, "false", Bytes.EMPTY, it))
            .withHlc(Hlc.of(ts, 0));
    node.change(
        with.path() + "/messages",
        page -> {
          page.getJsonArray("messages").add(JsonTrees.of(ApiJson::writeMessage, foreign));
          return page;
        });
    MessagePageImpl served =
        await(alice.client().plain().recordPage(with, MessageFilter.latest(10)));
    return new ReadPage(served, await(alice.client().open(with, served.records())));
  }

  @Test
  void an_old_identity_does_not_replace_a_newer_one() {
    String path = "/identity/" + bob.address();
    Identity old = await(alice.client().plain().identity(bob.address())).orElseThrow();
    await(bob.client().keys().reset(_ -> {}));
    alice.send(bob.recipient(), "one");

    node.change(path, _ -> JsonTrees.of(ApiJson::writeIdentity, old));
    clock.advance(Duration.ofDays(3));
    alice.send(bob.recipient(), "two");

    assertThat(bob.read(alice.recipient()))
        .extracting(ReadMessage::protection)
        .containsOnly(new Protection.Encrypted(false));
  }

  @Test
  void the_users_identity_is_published_again_when_the_node_serves_an_older_one() {
    Identity old = identityOf(alice);
    await(alice.client().keys().reset(_ -> {}));
    Identity reset = identityOf(alice);
    node.change("/identity/" + alice.address(), _ -> JsonTrees.of(ApiJson::writeIdentity, old));

    assertThat(alice.check()).isInstanceOf(Ready.class);
    Identity again = identityOf(alice);
    assertThat(again.blob()).isEqualTo(reset.blob());
    assertThat(again.signed().originTs()).isGreaterThan(reset.signed().originTs());
  }

  @Test
  void nothing_is_published_again_while_the_node_is_catching_up() {
    Identity old = identityOf(alice);
    await(alice.client().keys().reset(_ -> {}));
    Identity reset = identityOf(alice);
    node.change("/identity/" + alice.address(), _ -> JsonTrees.of(ApiJson::writeIdentity, old));
    node.change("/node", info -> info.put("network", new JsonObject().put("catching_up", true)));

    assertThat(alice.check()).isInstanceOf(Ready.class);
    assertThat(identityOf(alice)).isEqualTo(reset);
  }

  @Test
  void a_device_with_a_copy_of_the_new_secret_uses_it_once_the_node_shows_the_reset() {
    Identity old = identityOf(bob);
    await(bob.client().keys().reset(_ -> {}));
    DeviceStore store = DeviceStore.inMemory();
    List<JsonObject> copies = new ArrayList<>();
    SecretCopy.keep(bob.store(), bob.key(), null, copies::add);
    SecretCopy.keep(store, bob.key(), copies.getFirst(), copies::add);
    TestDevice phone = TestDevice.of(node.url(), clock, bob.key(), store);
    node.change("/identity/" + bob.address(), _ -> JsonTrees.of(ApiJson::writeIdentity, old));
    assertThat(phone.check()).isInstanceOf(KeyStatus.Elsewhere.class);

    node.tellTheTruth();
    assertThat(phone.check()).isInstanceOf(Ready.class);
  }

  private Identity identityOf(TestDevice user) {
    return await(mallory.client().plain().identity(user.address())).orElseThrow();
  }

  @Test
  void a_hidden_key_causes_no_fallback_to_plain_text() {
    alice.send(bob.recipient(), "one");
    node.hide("/identity/" + bob.address());
    clock.advance(Duration.ofDays(3));

    assertThat(alice.send(bob.recipient(), "two").isEncrypted()).isTrue();
    assertThat(bob.texts(alice.recipient())).containsExactly("one", "two");
  }

  @Test
  void the_users_own_key_is_not_replaced_because_the_node_hides_it() {
    node.hide("/identity/" + alice.address());

    assertThat(alice.check()).isEqualTo(new Unpublished(true));
    node.tellTheTruth();
    assertThat(alice.check()).isInstanceOf(Ready.class);
  }

  @Test
  void a_grant_with_a_forged_signature_gives_no_key() {
    Hash group = group();
    bob.send(group, "first");
    String otherSignature = identityOf(bob).signed().signature().toHex();
    node.change(
        "/groups/" + group + "/messages",
        page -> {
          page.getJsonArray("messages").stream()
              .map(JsonObject.class::cast)
              .filter(message -> message.getInteger("msg_type") == KeyGrant.TYPE)
              .forEach(grant -> grant.put("sig", otherSignature));
          return page;
        });
    assertThat(alice.texts(group)).containsExactly("[" + Protection.Reason.WAITING + "]");

    node.tellTheTruth();
    assertThat(alice.texts(group)).containsExactly("first");
  }

  @Test
  void a_message_whose_key_is_withheld_waits_for_it() {
    Hash group = group();
    bob.send(group, "first");
    bob.send(group, "second");
    node.change(
        "/groups/" + group + "/messages",
        page -> {
          List<Object> others =
              page.getJsonArray("messages").stream()
                  .filter(message -> !((JsonObject) message).containsKey("to"))
                  .toList();
          return page.put("messages", new JsonArray(others));
        });
    assertThat(alice.texts(group)).containsOnly("[" + Protection.Reason.WAITING + "]");

    node.tellTheTruth();
    assertThat(alice.texts(group)).containsExactly("first", "second");
  }
}
