package dev.parley.rxjava3;

import static dev.parley.client.WriteConcern.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.MalformedException;
import dev.parley.base.async.PagedStream;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.Ready;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessageFilter;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.content.Draft;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.SignedMessage;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;
import io.reactivex.rxjava3.subscribers.TestSubscriber;
import io.vertx.core.Future;
import io.vertx.rxjava3.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The clients for RxJava, against a node.
class ClientsTest {

  @TempDir private Path directory;

  private final SigningKey bobsKey = SigningKey.random();
  private final Recipient toBob = new Recipient.Peer(bobsKey.address());

  private Vertx vertx;
  private ClientTestNode node;
  private ParleyClient alice;
  private ParleyClient bob;
  private Recipient toAlice;

  @BeforeEach
  void start() {
    vertx = Vertx.vertx();
    node = ClientTestNode.start(directory.resolve("data"));
    alice = ParleyClient.create(vertx, ClientOptions.of(node.url(), SigningKey.random()));
    bob = ParleyClient.create(vertx, ClientOptions.of(node.url(), bobsKey));
    toAlice = new Recipient.Peer(alice.address());
  }

  @AfterEach
  void stop() {
    vertx.close().blockingAwait();
    node.close();
  }

  private void sendToBob(String... texts) {
    Flowable.fromArray(texts)
        .concatMapSingle(text -> alice.send(toBob, Draft.text(text), COMMITTED))
        .blockingSubscribe();
  }

  private List<String> textsOfBob(MessageFilter filter) {
    return bob.allMessages(toAlice, filter).map(SignedMessage::text).toList().blockingGet();
  }

  private static ChatClient withKeys(ParleyClient client) {
    ChatClient chat = ChatClient.of(client, ChatStorage.inMemory());
    chat.publishKey().blockingAwait();
    return chat;
  }

  @Test
  void a_call_is_made_once_for_each_subscription() {
    Single<Receipt> send = alice.send(toBob, Draft.text("again"), COMMITTED);
    assertThat(textsOfBob(MessageFilter.latest(10))).isEmpty();

    send.repeat(2).blockingSubscribe();

    assertThat(textsOfBob(MessageFilter.latest(10))).containsExactly("again", "again");
  }

  @Test
  void refusals_and_invalid_arguments_are_errors_of_the_source() {
    alice.events("no cursor").test().assertError(MalformedException.class);
    alice
        .allMessages(toBob, MessageFilter.latest(100_000))
        .test()
        .awaitDone(30, TimeUnit.SECONDS)
        .assertError(ApiException.class);
  }

  @Test
  void a_missing_message_is_an_empty_maybe() {
    ChatClient reader = withKeys(bob);
    assertThat(reader.message(toAlice, Hash.of(new byte[Hash.LENGTH])).isEmpty().blockingGet())
        .isTrue();

    Hash id = alice.send(toBob, Draft.text("here"), COMMITTED).blockingGet().key();

    assertThat(reader.message(toAlice, id).blockingGet().text()).isEqualTo("here");
  }

  @Test
  void a_subscriber_gets_as_many_events_as_it_asks_for() {
    TestSubscriber<LiveEvent> events = bob.events().test(1);
    events.awaitCount(1).assertValue(Ready.class::isInstance);

    sendToBob("one", "two", "three");
    events.request(2);
    events.awaitCount(3).cancel();
    events.assertValueAt(2, event -> ((NewMessage) event).message().text().equals("two"));

    String cursor = events.values().get(2).cursor();
    assertThat(((NewMessage) bob.events(cursor).blockingFirst()).message().text())
        .isEqualTo("three");
  }

  @Test
  void closing_the_client_completes_its_events() {
    TestSubscriber<LiveEvent> events = bob.events().test().awaitCount(1);

    bob.close().blockingAwait();

    events.awaitDone(30, TimeUnit.SECONDS).assertComplete();
  }

  @Test
  void messages_of_all_pages_come_in_the_order_of_the_filter() {
    sendToBob("1", "2", "3", "4", "5");

    assertThat(textsOfBob(MessageFilter.latest(2))).containsExactly("5", "4", "3", "2", "1");
    assertThat(textsOfBob(MessageFilter.since(null, 2))).containsExactly("1", "2", "3", "4", "5");
  }

  @Test
  void pages_are_fetched_only_as_the_subscriber_reads() {
    List<String> fetched = new ArrayList<>();
    Flowable<String> endless =
        Adapters.flowable(() ->
            new PagedStream<String, String>(
                "",
                cursor -> Future.succeededFuture(cursor).onSuccess(fetched::add),
                page -> page + "x",
                page -> List.of(page, page)));

    endless.test(1).assertValueCount(1);

    assertThat(fetched).hasSizeLessThanOrEqualTo(3);
  }

  @Test
  void members_and_conversations_of_all_pages_are_listed() {
    GroupClient groups = alice.groups();
    Hash group = groups.create(ChatKind.GROUP, "lunch").blockingGet().chat();
    groups.add(group, bob.address(), Role.MEMBER).blockingGet();
    sendToBob("hello");

    assertThat(groups.allMembers(group, 1).map(Member::address).blockingIterable())
        .containsExactlyInAnyOrder(alice.address(), bob.address());
    assertThat(alice.allConversations(1).blockingIterable())
        .extracting(Conversation::recipient)
        .containsExactlyInAnyOrder(toBob, new Recipient.Group(group));
  }

  @Test
  void files_and_names_arrive() {
    ChatClient sender = withKeys(alice);
    ChatClient reader = withKeys(bob);
    byte[] bytes = {1, 2, 3};
    sender
        .setName("Alice")
        .andThen(
            sender.send(
                toBob,
                Outgoing.of("").withFile(FileUpload.of("a.bin", bytes)).withConcern(COMMITTED)))
        .blockingGet();

    ChatMessage message = reader.allMessages(toAlice, MessageFilter.latest(5)).blockingSingle();
    FileDownload file = message.downloads().getFirst();

    assertThat(message.isEncrypted()).isTrue();
    assertThat(reader.stream(file, 1, 3).blockingSingle().getBytes()).containsExactly(2, 3);
    assertThat(reader.names(List.of(alice.address())).blockingGet())
        .isEqualTo(Map.of(alice.address(), "Alice"));
  }

  @Test
  void a_chat_client_emits_decrypted_messages_and_lists_its_replies() {
    ChatClient sender = withKeys(alice);
    ChatClient bot = withKeys(bob);
    String cursor = bot.events().blockingFirst().cursor();
    sender.send(toBob, "ping").blockingGet();

    bot.events(cursor)
        .ofType(ChatEvent.Received.class)
        .firstOrError()
        .flatMap(received -> bot.reply(received.message(), received.message().text() + " pong"))
        .blockingGet();

    assertThat(sender.allMessages(toBob, MessageFilter.latest(1)).blockingIterable())
        .extracting(ChatMessage::text)
        .containsExactly("ping pong", "ping");
  }
}
