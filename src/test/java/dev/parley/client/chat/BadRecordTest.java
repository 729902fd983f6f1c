package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.parley.Wait;
import dev.parley.cli.chat.text.MessageLines;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.ChatUsers.Events;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredMessage;
import dev.parley.client.store.TestStorage;
import dev.parley.client.sync.CatchUp;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// One record on which Bob's device fails harms only itself.
@Tag("slow")
class BadRecordTest {

  private ChatUsers users;
  private User alice;
  private User bob;
  private Recipient crew;
  private Hash chat;

  @BeforeEach
  void start(@TempDir Path directory) {
    users = new ChatUsers(directory);
    alice = users.user();
    bob = users.user();
    crew = alice.createsGroup(bob);
    chat = crew.chat(bob.address);
  }

  @AfterEach
  void stop() {
    users.close();
  }

  private Hash writeBadMessage() {
    Hash bad = alice.says(crew, "bad");
    TestStorage.failToStore(bob.storage, chat, bad);
    return bad;
  }

  private List<String> read() {
    return bob.reads(crew).stream().sorted().map(ChatMessage::text).toList();
  }

  @Test
  @Tag("smoke")
  void a_message_that_cannot_be_stored_is_skipped_and_fetched_at_the_next_comparison() {
    alice.says(crew, "before");
    writeBadMessage();
    alice.says(crew, "after");

    assertThat(read()).containsExactly("before", "after");

    TestStorage.repair(bob.storage);
    assertThat(read()).containsExactly("before", "bad", "after");
  }

  @Test
  void a_skipped_message_is_logged_once_with_its_chat_and_its_stack() {
    Hash bad = writeBadMessage();
    List<ILoggingEvent> log = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            log.add(event);
          }
        };
    Logger logger = (Logger) LoggerFactory.getLogger("dev.parley.client");
    appender.start();
    logger.addAppender(appender);
    try {
      read();
      read();
    } finally {
      logger.detachAppender(appender);
    }

    assertThat(log)
        .filteredOn(event -> event.getFormattedMessage().contains(bad.toString()))
        .singleElement()
        .satisfies(event -> {
          assertThat(event.getFormattedMessage()).contains(chat.toString());
          assertThat(event.getThrowableProxy().getStackTraceElementProxyArray()).isNotEmpty();
        });
  }

  @Test
  void a_sync_pass_completes_across_many_pages_of_skipped_messages() {
    Hash good = alice.says(crew, "good");
    for (int i = 0; i < 10; i++) {
      writeBadMessage();
    }

    CatchUp pass = bob.chat.reader().sync.catchUp(crew);
    while (!pass.isDone()) {
      pass.step(Position.START, 1);
    }

    assertThat(bob.storage.history().has(chat, good)).isTrue();
    assertThat(bob.inbox())
        .singleElement()
        .satisfies(row -> {
          assertThat(row.last().text()).isEqualTo("good");
          assertThat(row.unread()).isOne();
        });
  }

  @Test
  void the_event_stream_reports_a_skipped_message_and_goes_on() throws InterruptedException {
    String cursor = new Events(bob.withoutHistory()).ready.cursor();
    writeBadMessage();
    alice.says(crew, "after");

    Events events = new Events(bob.chat, cursor);
    if (!(events.ready instanceof ChatEvent.Failed)) {
      events.next(ChatEvent.Failed.class);
    }

    assertThat(events.nextMessage().text()).isEqualTo("after");
  }

  @Test
  void a_message_that_fails_when_its_key_arrives_leaves_the_others_readable() {
    Hash bad = alice.says(crew, "bad");
    alice.says(crew, "good");
    List<Message> records =
        await(bob.chat.encrypted().plain().recordPage(crew, MessageFilter.latest(9))).records();
    List<StoredMessage> undecrypted =
        records.stream()
            .map(record -> StoredMessage.of(bob.chat.encrypted().openOffline(record), 0))
            .toList();
    assertThat(undecrypted).allMatch(message -> message.read().awaitsKey());
    bob.storage.history().add(undecrypted, bob.chat.reader().view().facts(crew), 0);
    TestStorage.failToStore(bob.storage, chat, bad);

    bob.chat.reader().sync.decryptWithNewKeys(crew);

    assertThat(bob.finds("good")).containsExactly("good");
  }

  @Test
  void a_stored_message_that_fails_when_it_is_read_hides_no_other() {
    alice.says(crew, "good");
    alice.says(crew, "bad");
    long bad = bob.reads(crew).stream().mapToLong(ChatMessage::hlc).max().orElseThrow();
    ChatReader reader = bob.chat.reader();
    StoreView view =
        new StoreView(
            bob.storage,
            reader.blocking(),
            with ->
                reader
                    .view()
                    .facts(with)
                    .withRetirements((_, hlc) -> {
                      if (hlc == bad) {
                        throw new IllegalStateException("injected");
                      }
                      return false;
                    }),
            reader.nowMs());

    assertThat(view.rows(crew, History.Range.NEWEST_FIRST, 9).all())
        .map(ChatMessage::text)
        .containsExactly("good");
    assertThat(view.search("", crew, null, MessageFilter.latest(9)).messages()).hasSize(1);
    assertThat(view.row(bob.storage.chats().get(crew)).last().text()).isEqualTo("good");
  }

  @Test
  void the_terminal_prints_a_placeholder_for_a_message_that_it_cannot_render() {
    Hash bad = alice.says(crew, "bad");
    alice.says(crew, "good");
    Function<ChatMessage, String> save =
        message -> {
          if (message.id().equals(bad)) {
            throw new IllegalStateException("injected");
          }
          return "";
        };
    MessageLines format = new MessageLines(bob.address, _ -> "Alice", save, bob.chat.skipped());

    List<String> lines =
        format.page(
            bob.reads(crew).stream().sorted().toList(), false, _ -> "", _ -> Optional.empty());

    assertThat(lines).hasSize(2).startsWith("!! not shown: " + bad.toHex());
    assertThat(lines.get(1)).endsWith("Alice> good");
  }

  private Message signedByAlice(String text) {
    return signedByAlice(text, Duration.ZERO);
  }

  private Message signedByAlice(String text, Duration ahead) {
    ParleyClientImpl plain = alice.chat.encrypted().plain();
    RequestSigner signer =
        new RequestSigner(alice.key, SigningString.PLAIN, await(plain.node()).peerId());
    long signedMs = plain.nowMs() + ahead.toMillis();
    return signer
        .record(
            signedMs, signed -> Message.group(chat, ChatKind.GROUP, 0, text, Bytes.EMPTY, signed))
        .withHlc(Hlc.of(signedMs, 0));
  }

  private void renew(Message text, JsonObject json) {
    Address pin = Address.of(Arrays.copyOf(text.key().view(), Address.LENGTH));
    Draft renewal =
        Drafts.withDirective(Draft.of(json.encode(), 20, Bytes.EMPTY), Directive.to(List.of(pin)));
    await(alice.chat.encrypted().plain().send(crew, renewal, WriteConcern.COMMITTED));
  }

  @Test
  void a_malformed_renewal_does_not_hide_the_valid_one() {
    Message text = signedByAlice("pinned");
    renew(text, JsonTrees.of(ApiJson::writeMessage, text));
    renew(text, JsonTrees.of(ApiJson::writeMessage, text).putNull("until"));

    bob.chat.reader().sync.fetchRenewals(chat, text.key());

    assertThat(bob.finds("pinned")).containsExactly("pinned");
  }

  @Test
  void a_renewal_brings_no_text_from_the_future() {
    Message text = signedByAlice("pinned", Duration.ofSeconds(59));
    renew(text, JsonTrees.of(ApiJson::writeMessage, text));

    bob.chat.reader().sync.fetchRenewals(chat, text.key());

    assertThat(bob.finds("pinned")).isEmpty();
  }

  @Test
  void a_full_disk_skips_nothing() {
    alice.says(crew, "first");
    read();
    alice.says(crew, "x".repeat(40_000));
    TestStorage.fillDisk(bob.storage);

    assertThat(await(bob.chat.messages(crew, MessageFilter.latest(9))).failure())
        .isInstanceOf(StorageException.class);
  }

  @Test
  @Tag("smoke")
  void a_device_sends_nothing_in_a_group_until_it_has_stored_all_its_ops() {
    bob.says(crew, "before");
    TestStorage.failToStoreOps(bob.storage, chat);
    await(alice.chat.groups().setTitle(chat, "Renamed"));
    Outgoing text = Outgoing.of("waits").withConcern(WriteConcern.COMMITTED);
    ChatClientImpl restarted = bob.start(bob.storage);

    for (ChatClientImpl program : List.of(bob.chat, bob.chat, restarted)) {
      assertThat(failure(program.send(crew, text))).hasMessageContaining("sends nothing there");
    }
    bob.says(alice.dialog, "elsewhere");
    assertThat(bob.inbox()).hasSize(2);

    BlockingQueue<Throwable> delays = new LinkedBlockingQueue<>();
    Outbox outbox =
        Outbox.create(
            restarted,
            new Outbox.Listener() {
              @Override
              public void rejected(Outbox.Entry entry, Throwable cause) {}

              @Override
              public void delayed(Outbox.Entry entry, Throwable cause) {
                delays.add(cause);
              }
            });
    await(outbox.start());
    await(outbox.add(crew, text));
    assertThat(Wait.next(delays)).hasMessageContaining("sends nothing there");

    TestStorage.repair(bob.storage);
    await(outbox.retry());
    await()
        .untilAsserted(() ->
            assertThat(alice.reads(crew))
                .map(ChatMessage::text)
                .containsExactlyInAnyOrder("before", "waits"));
  }
}
