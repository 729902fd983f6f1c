package dev.parley.client;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParleyClientTest {

  @TempDir static Path data;

  private static Vertx vertx;
  private static ClientTestNode node;

  private final ParleyClientImpl alice = client();
  private final ParleyClientImpl bob = client();

  @BeforeAll
  static void start() {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(data);
  }

  @AfterAll
  static void stop() {
    node.close();
    await(vertx.close());
  }

  private static ParleyClientImpl client() {
    return ParleyClientImpl.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
  }

  private static Recipient to(ParleyClientImpl client) {
    return new Recipient.Peer(client.address());
  }

  private static List<String> texts(Future<MessagePage> page) {
    return await(page).messages().stream().map(SignedMessage::text).toList();
  }

  @Test
  void the_client_learns_the_id_of_its_node() {
    assertThat(await(alice.node()).peerId()).isEqualTo(node.peerId());
    assertThat(await(alice.node()).limits()).containsEntry("text_bytes", 65_536L);
  }

  @Test
  void a_burst_of_requests_does_not_wait_for_earlier_responses() {
    int burst = 30;
    List<HttpServerRequest> held = new CopyOnWriteArrayList<>();
    HttpServer slowNode =
        await(vertx.createHttpServer().requestHandler(held::add).listen(0, "127.0.0.1"));
    URI url = URI.create("http://127.0.0.1:" + slowNode.actualPort());
    ParleyClient bot = ParleyClient.create(vertx, ClientOptions.of(url, SigningKey.random()));

    List<Future<JsonObject>> responses = Stream.generate(bot::status).limit(burst).toList();

    await().atMost(Duration.ofSeconds(20)).until(held::size, size -> size == burst);
    held.forEach(request -> request.response().end("{}"));
    await(Future.all(responses));
  }

  @Test
  void a_message_reaches_its_peer_verified() {
    Receipt receipt = await(alice.send(to(bob), Draft.text("hi, Bob 👋"), WriteConcern.ACCEPTED));

    MessagePage page = await(bob.messages(to(alice), MessageFilter.latest(10)));
    assertThat(page.rejected()).isEmpty();
    assertThat(page.messages()).hasSize(1);
    SignedMessage message = page.messages().getFirst();
    assertThat(message.text()).isEqualTo("hi, Bob 👋");
    assertThat(message.key()).isEqualTo(receipt.key());
    assertThat(message.author()).isEqualTo(alice.address());
    assertThat(message.hlc()).isEqualTo(receipt.hlc());
  }

  @Test
  void a_committed_send_is_reported_as_committed() {
    Receipt receipt = await(alice.send(to(bob), Draft.text("safe"), WriteConcern.COMMITTED));
    assertThat(receipt.status()).isEqualTo("committed");
  }

  @Test
  void a_control_message_needs_no_text() {
    Bytes control = Bytes.of(new byte[] {0, 1, -1});
    await(alice.send(to(bob), Draft.control(7, control), WriteConcern.ACCEPTED));

    Message message =
        await(bob.recordPage(to(alice), MessageFilter.latest(1))).records().getFirst();
    assertThat(message.type()).isEqualTo(7);
    assertThat(message.control()).isEqualTo(control);
  }

  @Test
  void bytes_without_text_may_be_a_regular_message() {
    Bytes control = Bytes.of(new byte[] {42});
    await(alice.send(to(bob), Draft.control(0, control), WriteConcern.ACCEPTED));

    Conversation conversation = await(bob.conversations(1, null)).conversations().getFirst();
    assertThat(conversation.unread()).isEqualTo(1);
    assertThat(conversation.last().control()).isEqualTo(control);
  }

  @Test
  void text_and_control_travel_together() {
    Bytes control = Bytes.of(new byte[] {42});
    await(alice.send(to(bob), Draft.of("both", 3, control), WriteConcern.ACCEPTED));

    Message message =
        await(bob.recordPage(to(alice), MessageFilter.latest(1))).records().getFirst();
    assertThat(message.text()).isEqualTo("both");
    assertThat(message.control()).isEqualTo(control);
  }

  @Test
  void the_same_text_sent_twice_at_once_makes_two_messages() {
    Future<Receipt> one = alice.send(to(bob), Draft.text("again"), WriteConcern.ACCEPTED);
    Future<Receipt> other = alice.send(to(bob), Draft.text("again"), WriteConcern.ACCEPTED);
    assertThat(await(one).key()).isNotEqualTo(await(other).key());
  }

  @Test
  void personal_sign_signatures_are_accepted_too() {
    ClientOptions options =
        ClientOptions.of(node.url(), SigningKey.random())
            .withSignatureVersion(SigningString.PERSONAL_SIGN);
    ParleyClientImpl wallet = ParleyClientImpl.create(vertx, options);
    await(wallet.send(to(bob), Draft.text("from a wallet"), WriteConcern.ACCEPTED));

    assertThat(texts(bob.messages(to(wallet), MessageFilter.latest(1))))
        .containsExactly("from a wallet");
  }

  @Test
  void pages_follow_each_other_in_both_directions() {
    for (int i = 1; i <= 5; i++) {
      await(alice.send(to(bob), Draft.text("m" + i), WriteConcern.ACCEPTED));
    }
    MessageFilter newest = MessageFilter.latest(2);
    MessagePage first = await(bob.messages(to(alice), newest));
    assertThat(texts(Future.succeededFuture(first))).containsExactly("m5", "m4");
    assertThat(texts(bob.messages(to(alice), newest.next(first.next()))))
        .containsExactly("m3", "m2");

    MessageFilter oldest = MessageFilter.since(null, 2);
    MessagePage begin = await(bob.messages(to(alice), oldest));
    assertThat(texts(Future.succeededFuture(begin))).containsExactly("m1", "m2");
    assertThat(texts(bob.messages(to(alice), oldest.next(begin.next()))))
        .containsExactly("m3", "m4");
  }

  @Test
  void an_author_learns_whether_a_message_arrived() {
    Receipt sent = await(alice.send(to(bob), Draft.text("hello"), WriteConcern.ACCEPTED));

    assertThat(await(alice.isStored(sent.key()))).isTrue();
    assertThat(await(bob.isStored(sent.key()))).isFalse();
  }

  @Test
  void marking_as_read_clears_the_unread_count() {
    await(alice.send(to(bob), Draft.text("one"), WriteConcern.ACCEPTED));
    Receipt last = await(alice.send(to(bob), Draft.text("two"), WriteConcern.ACCEPTED));

    Conversation before = await(bob.conversations(10, null)).conversations().getFirst();
    assertThat(before.unread()).isEqualTo(2);
    assertThat(before.last().text()).isEqualTo("two");
    assertThat(before.recipient()).isEqualTo(to(alice));

    await(bob.markRead(to(alice), last.hlc()));
    Conversation after = await(bob.conversations(10, null)).conversations().getFirst();
    assertThat(after.unread()).isZero();
    assertThat(after.readPosition()).isEqualTo(last.hlc());
  }

  @Test
  void an_author_sees_how_far_the_peer_has_read() {
    Receipt sent = await(alice.send(to(bob), Draft.text("seen?"), WriteConcern.ACCEPTED));
    assertThat(await(alice.messages(to(bob), MessageFilter.latest(1))).peerRead()).isNull();

    Receipt marked = await(bob.markRead(to(alice), sent.hlc()));
    ReadPosition read = new ReadPosition(sent.hlc(), marked.ts());
    assertThat(await(alice.messages(to(bob), MessageFilter.latest(1))).peerRead()).isEqualTo(read);
    assertThat(await(alice.conversations(1, null)).conversations().getFirst().peerRead())
        .isEqualTo(read);
  }

  @Test
  void a_group_can_be_created_used_and_left() {
    Hash chat = await(alice.groups().create(ChatKind.GROUP, "Tea")).chat();
    Recipient group = new Recipient.Group(chat);
    await(alice.groups().add(chat, bob.address(), Role.MEMBER));
    await(bob.send(group, Draft.text("milk?"), WriteConcern.ACCEPTED));
    await(alice.groups().setTitle(chat, "Coffee"));

    assertThat(texts(alice.messages(group, MessageFilter.latest(5)))).containsExactly("milk?");
    MemberPage members = await(bob.groups().members(chat, 10, null));
    assertThat(members.title()).isEqualTo("Coffee");
    assertThat(members.kind()).isEqualTo(ChatKind.GROUP);
    assertThat(members.members())
        .extracting(Member::address)
        .containsExactlyInAnyOrder(alice.address(), bob.address());

    await(bob.groups().leave(chat));
    assertThat(await(alice.groups().members(chat, 10, null)).members())
        .extracting(Member::address)
        .containsExactly(alice.address());
  }

  @Test
  void a_removed_member_is_refused() {
    Hash chat = await(alice.groups().create(ChatKind.GROUP, "Tea")).chat();
    await(alice.groups().add(chat, bob.address(), Role.MEMBER));
    await(alice.groups().remove(chat, bob.address()));

    ApiException failure =
        (ApiException)
            failure(bob.send(new Recipient.Group(chat), Draft.text("?"), WriteConcern.ACCEPTED));
    assertThat(failure.status()).isEqualTo(403);
    assertThat(failure.code()).isEqualTo("not_member");
  }

  @Test
  void a_rejected_op_carries_its_code() {
    Hash chat = await(alice.groups().create(ChatKind.GROUP, "Tea")).chat();
    await(alice.groups().add(chat, bob.address(), Role.MEMBER));

    ApiException failure = (ApiException) failure(bob.groups().setTitle(chat, "mine"));
    assertThat(failure.status()).isEqualTo(403);
    assertThat(failure.code()).isEqualTo("not_admin");
  }

  @Test
  void only_admins_write_into_a_channel() {
    Hash chat = await(alice.groups().create(ChatKind.CHANNEL, "News")).chat();
    await(alice.groups().add(chat, bob.address(), Role.MEMBER));
    Recipient channel = new Recipient.Group(chat);
    await(alice.send(channel, Draft.text("extra!"), WriteConcern.ACCEPTED));

    assertThat(texts(bob.messages(channel, MessageFilter.latest(5)))).containsExactly("extra!");
    assertThat(failure(bob.send(channel, Draft.text("me too"), WriteConcern.ACCEPTED)))
        .isInstanceOf(ApiException.class);
  }

  @Test
  void an_identity_is_published_and_verified() {
    Bytes blob = Bytes.of("{\"name\":\"Alice\"}".getBytes(StandardCharsets.UTF_8));
    await(alice.putIdentity(blob, 0));

    assertThat(await(bob.identity(alice.address())).orElseThrow().blob()).isEqualTo(blob);
    assertThat(await(alice.identity(bob.address()))).isEmpty();
  }

  @Test
  void an_invalid_message_is_not_sent() {
    assertThat(failure(alice.putIdentity(Bytes.of(new byte[8193]), 0)))
        .isInstanceOf(MalformedException.class)
        .hasMessage("blob must be at most 8192 bytes");
  }

  private static ParleyClientImpl clientAhead(Duration skew) {
    InstantSource clock = InstantSource.offset(InstantSource.system(), skew);
    ClientOptions options = ClientOptions.of(node.url(), SigningKey.random()).withClock(clock);
    return ParleyClientImpl.create(vertx, options);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT95S", "-PT1H1M"})
  void a_wrong_clock_is_corrected_with_the_time_of_the_node(Duration skew) {
    ParleyClientImpl ahead = clientAhead(skew);
    Hash chat = await(ahead.groups().create(ChatKind.GROUP, "Tea")).chat();
    await(ahead.send(new Recipient.Group(chat), Draft.text("milk?"), WriteConcern.ACCEPTED));

    ParleyClientImpl other = clientAhead(skew);
    Receipt receipt = await(other.send(to(bob), Draft.text("hi"), WriteConcern.ACCEPTED));
    assertThat(Math.abs(receipt.ts() - Hlc.physicalMs(receipt.hlc()))).isLessThan(30_000);
  }

  @Test
  void a_node_cannot_date_a_demotion() {
    ParleyClientImpl ahead = clientAhead(Duration.ofHours(1));
    Address admin = SigningKey.random().address();
    Hash chat = await(ahead.groups().create(ChatKind.GROUP, "Tea")).chat();
    await(ahead.groups().add(chat, admin, Role.ADMIN));

    assertThat(failure(ahead.groups().add(chat, admin, Role.MEMBER)))
        .hasMessageContaining("ahead of the node's");
  }

  @Test
  void a_clock_that_is_too_wrong_is_named_and_not_corrected() {
    ApiException failure =
        (ApiException) failure(clientAhead(Duration.ofHours(3)).conversations(1, null));
    assertThat(failure.code()).isEqualTo("stale_timestamp");
    assertThat(failure.clockSkew()).isBetween(Duration.ofSeconds(-10_802), Duration.ofHours(-2));
    assertThat(failure).hasMessageContaining("s ahead of the node's");
  }

  @Test
  void bad_fields_are_listed() {
    ApiException failure = (ApiException) failure(alice.conversations(501, null));
    assertThat(failure.code()).isEqualTo("validation");
    assertThat(failure.errors()).extracting(ApiException.FieldError::field).contains("limit");
  }

  @Test
  void an_address_with_a_query_is_refused_at_once() {
    SigningKey key = SigningKey.random();
    assertThatThrownBy(() -> ClientOptions.of(node.url().resolve("/base?a=b"), key))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
