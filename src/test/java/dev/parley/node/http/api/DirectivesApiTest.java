package dev.parley.node.http.api;

import static dev.parley.protocol.ChatKind.CHANNEL;
import static dev.parley.protocol.ChatKind.GROUP;
import static dev.parley.protocol.records.Directive.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Submission;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.TestStream;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Addressed, erasing and disappearing messages, conditions, and the responses in a channel.
class DirectivesApiTest {

  private static HttpTestNode node;

  private final HttpTestUser ada = new HttpTestUser(node);
  private final HttpTestUser ben = new HttpTestUser(node);
  private final HttpTestUser cem = new HttpTestUser(node);
  private final HttpTestUser stranger = new HttpTestUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void only_addressees_in_the_chat_get_the_event_also_on_a_resumed_stream() {
    Hash group = ada.found(GROUP, Terms.NONE, ben, cem);
    for (HttpTestUser user : List.of(ben, cem, stranger)) {
      Message grant = ada.message(group, GROUP, to(ada, ben, stranger));
      Message marker = ada.message(user.address(), NONE);
      List<Hash> expected =
          user == ben ? List.of(grant.key(), marker.key()) : List.of(marker.key());
      String cursor;
      try (TestStream live = TestStream.open(user, null)) {
        cursor = live.next().id();
        sent(ada, grant);
        sent(ada, marker);
        assertThat(next(live, expected.size())).isEqualTo(expected);
      }
      try (TestStream resumed = TestStream.open(user, cursor)) {
        assertThat(next(resumed, expected.size())).isEqualTo(expected);
      }
    }
  }

  @Test
  void an_addressed_message_is_only_in_the_list_of_an_addressee_also_if_its_author_is_no_member() {
    Hash group = ada.found(GROUP, Terms.NONE, ben, cem);
    Hash first = sent(ada, ada.message(group, GROUP, to(ada, ben)));
    refused(stranger.send(stranger.message(group, GROUP, to(ben))), 403, "not_member");
    long later = System.currentTimeMillis() + 1;
    Message ofStranger =
        RecordFactory.addressed(stranger.address(), group, GROUP, later, ben.address());
    node.store(List.of(ofStranger.withHlc(Hlc.of(later, 0))), Submission.Source.REPLICA);

    String toBen = messages(group) + "?to=" + ben.address();
    assertThat(cem.listed(toBen)).containsExactly(ofStranger.key(), first);
    String next = cem.get(toBen + "&limit=1").json().getString("next");
    assertThat(cem.listed(toBen + "&after=" + next)).containsExactly(first);
    assertThat(cem.listed(toBen + "&order=asc&limit=1")).containsExactly(first);
    assertThat(cem.listed(messages(group) + "?to=" + cem.address())).isEmpty();
    assertThat(ben.listed(messages(group))).isEmpty();
    refused(stranger.get(toBen), 403, "not_member");
  }

  @Test
  void an_addressed_message_has_no_effect_on_conversations() {
    Hash grant = sent(ada, ada.message(ben.address(), to(ben)));

    assertThat(ben.listed(messages(ada) + "?to=" + ben.address())).containsExactly(grant);
    assertThat(ben.listed(messages(ada))).isEmpty();
    assertThat(conversations(ada)).isEmpty();
    assertThat(conversations(ben)).isEmpty();

    Hash group = ada.found(GROUP, Terms.NONE, ben);
    JsonArray before = conversations(ben);
    sent(ada, ada.message(group, GROUP, to(ben)));
    sent(ben, ben.message(group, GROUP, to(ada)));
    assertThat(conversations(ben)).isEqualTo(before);
  }

  @Test
  void an_author_erases_only_her_own_ordinary_messages_in_the_same_chat() {
    Hash group = ada.found(GROUP, Terms.NONE, ben);
    Message text = ada.message(group, GROUP, NONE);
    Message late = ada.message(group, GROUP, Directive.until(Directive.MAX_UNTIL));
    Hash bens = sent(ben, ben.message(group, GROUP, NONE));
    Hash grant = sent(ada, ada.message(group, GROUP, to(ben)));
    Hash elsewhere = sent(ada, ada.message(ben.address(), NONE));
    Hash earlier = sent(ada, erasing(group, List.of(group)));
    List<Hash> all = List.of(sent(ada, text), late.key(), bens, grant, elsewhere, earlier);

    Hash eraser = sent(ada, erasing(group, all));

    assertThat(ben.listed(messages(group))).containsExactly(eraser, earlier, bens);
    assertThat(ben.listed(messages(group) + "?to=" + ben.address())).containsExactly(grant);
    assertThat(ben.listed(messages(ada))).containsExactly(elsewhere);
    assertThat(conversation(ben, group).getInteger("unread")).isZero();
    refused(ada.send(late), 410, "erased");
    refused(ada.sendIf(text, JsonObject.of("record", group.toHex())), 410, "erased");
  }

  private Message erasing(Hash group, List<Hash> ids) {
    Directive erases = Directive.erases(ids);
    return Message.group(group, GROUP, 13, "", Bytes.EMPTY, erases, ada.unsigned(++ada.ts));
  }

  @Test
  void a_message_whose_hour_has_passed_is_refused() {
    Hash stays = sent(ada, ada.message(ben.address(), Directive.until(ada.ts + Hlc.HOUR_MS)));
    Message gone = ada.message(ben.address(), Directive.until(ada.ts - Hlc.HOUR_MS));

    refused(ada.send(gone), 410, "expired");
    assertThat(ben.listed(messages(ada))).containsExactly(stays);
  }

  @Test
  void a_message_is_refused_with_each_condition_that_fails_but_a_repeat_is_not() {
    Hash group = ada.found(GROUP, Terms.NONE, ben);
    Hash grant = sent(ada, ada.message(group, GROUP, to(ben)));
    JsonObject believed =
        JsonObject.of(
            "ops", opsCursor(group), "identities", published(ada, 1), "record", grant.toHex());
    Message first = ben.message(group, GROUP, NONE);
    assertThat(ben.sendIf(first, believed).status()).isEqualTo(202);

    Message second = ben.message(group, GROUP, NONE);
    ada.ops(group, ada.add(group, GROUP, cem.address(), Role.MEMBER));
    assertThat(changed(ben.sendIf(second, believed))).containsExactly("ops");
    JsonArray newer = published(ada, 2);
    believed.put("record", sent(ada, ada.message(ben.address(), NONE)).toHex());
    assertThat(changed(ben.sendIf(second, believed)))
        .containsExactly("ops", "identities", "record");
    assertThat(ben.listed(messages(group))).containsExactly(first.key());
    assertThat(ben.sendIf(first, believed).status()).isEqualTo(200);
    refused(stranger.sendIf(stranger.message(group, GROUP, NONE), believed), 403, "not_member");

    // A dialog has no ops, and this node has no roster.
    believed.put("roster", believed.getString("ops")).put("identities", newer);
    assertThat(ben.sendIf(ben.message(ada.address(), NONE), believed).status()).isEqualTo(202);
  }

  @Test
  void the_cursor_of_another_node_holds_while_this_one_has_the_same_ops() {
    Hash group = ada.found(GROUP, Terms.NONE, ben);
    String hash = opsCursor(group).substring(0, 32);
    JsonObject believed = JsonObject.of("ops", hash + "0123456789abcdef0000000000000009");
    assertThat(ben.sendIf(ben.message(group, GROUP, NONE), believed).status()).isEqualTo(202);

    ada.ops(group, ada.add(group, GROUP, cem.address(), Role.MEMBER));

    assertThat(changed(ben.sendIf(ben.message(group, GROUP, NONE), believed)))
        .containsExactly("ops");
  }

  private String opsCursor(Hash group) {
    return ben.get("/groups/" + group + "/ops").json().getString("cursor");
  }

  /// Publishes an identity, and returns the condition that there is no newer one.
  private static JsonArray published(HttpTestUser user, int content) {
    byte[] blob = {(byte) content};
    assertThat(user.publish(blob).status()).isEqualTo(202);
    Hash digest = Identity.of(Bytes.of(blob), user.unsigned(user.ts)).digest();
    return JsonArray.of(
        JsonObject.of(
            "address", user.address().toString(), "ts", user.ts, "digest", digest.toHex()));
  }

  private static JsonArray changed(Reply reply) {
    refused(reply, 409, "moved_on");
    return reply.json().getJsonArray("changed");
  }

  @Test
  void a_channel_lists_responses_but_they_are_not_unread_and_bring_no_other_rights() {
    Hash channel = ada.found(CHANNEL, Terms.NONE.with(Term.RESPONSES), ben, cem);
    ada.ops(channel, ada.title(channel, CHANNEL, "News"));
    Hash news = sent(ada, ada.message(channel, CHANNEL, NONE));
    JsonObject before = conversation(cem, channel);

    Hash response = sent(ben, ben.message(channel, CHANNEL, NONE));

    assertThat(cem.listed(messages(channel))).containsExactly(response, news);
    assertThat(conversation(cem, channel)).isEqualTo(before);
    assertThat(before.getInteger("unread")).isOne();
    refused(ben.announce(channel, CHANNEL, news, 2_000), 403, "not_admin");
    refused(ben.signalGroup(channel), 403, "not_admin");
    refused(stranger.send(stranger.message(channel, CHANNEL, NONE)), 403, "not_member");
  }

  private static Directive to(HttpTestUser... users) {
    return Directive.to(Stream.of(users).map(HttpTestUser::address).toList());
  }

  private static Hash sent(HttpTestUser author, Message message) {
    Reply reply = author.send(message);
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    return message.key();
  }

  private static void refused(Reply reply, int status, String code) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    assertThat(reply.code()).isEqualTo(code);
  }

  /// The ids of the next messages of a stream.
  private static List<Hash> next(TestStream stream, int count) {
    return Stream.generate(stream::next)
        .filter(event -> event.kind().equals("message"))
        .limit(count)
        .map(event -> Hash.parse(event.data().getString("msg_id")))
        .toList();
  }

  private static String messages(Hash group) {
    return "/groups/" + group + "/messages";
  }

  private static String messages(HttpTestUser peer) {
    return "/dialogs/" + peer.address() + "/messages";
  }

  private static JsonArray conversations(HttpTestUser user) {
    return user.get("/conversations").json().getJsonArray("conversations");
  }

  private static JsonObject conversation(HttpTestUser user, Hash chat) {
    return conversations(user).stream()
        .map(JsonObject.class::cast)
        .filter(row -> row.getString("chat_id").equals(chat.toHex()))
        .findAny()
        .orElseThrow();
  }
}
