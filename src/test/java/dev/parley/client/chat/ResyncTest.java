package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LiveEvent;
import dev.parley.client.RefusedException;
import dev.parley.client.chat.ChatUsers.Events;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.e2ee.LyingNode;
import dev.parley.client.events.LiveEventRecords.CheckpointImpl;
import dev.parley.client.events.LiveEventRecords.ReadyImpl;
import dev.parley.client.events.LiveEventRecords.ResyncImpl;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.TestStorage;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stream delivers the missed messages even if the node no longer knows its cursor.
@Tag("slow")
class ResyncTest {

  private static ChatUsers chatters;

  private final User ada = chatters.user();
  private final User bot = chatters.user();

  @BeforeAll
  static void start(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  private static String unknown(String cursor) {
    return cursor.replaceFirst("-\\p{XDigit}{8}", "-00000000");
  }

  /// Runs the bot until it has handled a message, and returns its cursor as an unknown one.
  private String stopAfter(String text) throws InterruptedException {
    ChatClientImpl client = bot.start(bot.storage);
    Events events = new Events(client);
    ada.says(bot.dialog, text);
    String cursor = events.next(ChatEvent.Received.class).cursor();
    await(client.close());
    return unknown(cursor);
  }

  /// Returns the events after the resync, up to the checkpoint that ends it.
  private List<ChatEvent> resume(ChatStorageImpl storage, String cursor)
      throws InterruptedException {
    ChatClientImpl client = bot.start(storage);
    Events events = new Events(client, cursor);
    assertThat(((ChatEvent.Other) events.ready).event()).isInstanceOf(LiveEvent.Resync.class);
    List<ChatEvent> all = new ArrayList<>();
    do {
      all.add(events.next());
    } while (!(all.getLast() instanceof ChatEvent.Other other
        && other.event() instanceof LiveEvent.Checkpoint));
    await(client.close());
    return all;
  }

  private static List<String> texts(List<ChatEvent> events) {
    return events.stream()
        .filter(ChatEvent.Received.class::isInstance)
        .map(event -> ((ChatEvent.Received) event).message().text())
        .toList();
  }

  @Test
  @Tag("smoke")
  void an_empty_storage_gets_what_was_missed_but_nothing_from_before_the_first_stream()
      throws InterruptedException {
    ada.says(bot.dialog, "before");
    String cursor = stopAfter("seen");
    ada.says(bot.dialog, "missed");

    assertThat(texts(resume(bot.newStorage(), cursor))).contains("missed").doesNotContain("before");
  }

  @Test
  void a_message_that_the_program_has_listed_in_the_meantime_is_still_delivered()
      throws InterruptedException {
    String cursor = stopAfter("seen");
    ada.says(bot.dialog, "missed");
    bot.reads(ada.dialog);

    assertThat(texts(resume(bot.storage, cursor))).containsExactly("missed");
  }

  /// Without a history, the device cannot tell whether such a message has arrived late.
  @Test
  void an_empty_storage_also_gets_the_messages_of_the_two_hours_before_the_cursor()
      throws InterruptedException {
    ChatClientImpl client = bot.start(bot.storage);
    Events events = new Events(client);
    ada.says(bot.dialog, "three hours before");
    events.nextMessage();
    chatters.clock.advance(Duration.ofHours(2));
    ada.says(bot.dialog, "an hour before");
    events.nextMessage();
    chatters.clock.advance(Duration.ofHours(1));
    ada.says(bot.dialog, "last");
    String cursor = unknown(events.next(ChatEvent.Received.class).cursor());
    await(client.close());

    assertThat(texts(resume(bot.newStorage(), cursor))).containsExactly("an hour before", "last");
  }

  @Test
  void a_restart_during_a_resync_repeats_it_and_a_later_one_does_not() throws InterruptedException {
    String cursor = stopAfter("seen");
    ada.says(bot.dialog, "one");
    ada.says(bot.dialog, "two");
    ChatEvent one =
        resume(bot.storage, cursor).stream()
            .filter(ChatEvent.Received.class::isInstance)
            .findFirst()
            .orElseThrow();

    List<ChatEvent> again = resume(bot.storage, one.cursor());
    ada.says(bot.dialog, "three");
    ChatEvent next = new Events(bot.start(bot.newStorage()), again.getLast().cursor()).ready;

    assertThat(texts(again)).contains("two");
    assertThat(texts(List.of(next))).containsExactly("three");
  }

  private String cursorOfNode() throws InterruptedException {
    return unknown(((ChatEvent.Other) new Events(bot.chat).ready).event().cursor());
  }

  @Test
  void a_storage_in_memory_fails_if_the_cursor_has_no_time() throws InterruptedException {
    Promise<Throwable> failed = Promise.promise();

    bot.start(bot.newStorage())
        .events(cursorOfNode())
        .exceptionHandler(failed::complete)
        .handler(_ -> failed.tryFail("the stream has continued"));

    assertThat(await(failed.future())).isInstanceOf(RefusedException.class);
  }

  @Test
  void a_file_makes_up_for_a_cursor_without_a_time(@TempDir Path directory)
      throws InterruptedException {
    ChatStorageImpl file =
        TestStorage.withKeys(
            TestStorage.beside(directory.resolve("bot.json"), bot.key), bot.storage.keys());
    String cursor = cursorOfNode();
    ada.says(bot.dialog, "missed");

    assertThat(texts(resume(file, cursor))).containsExactly("missed");
  }

  @Test
  void a_chat_that_cannot_be_fetched_is_reported() throws InterruptedException {
    ChatCursor cursor = ChatCursor.parse(stopAfter("seen"));
    ada.says(bot.dialog, "missed");
    try (LyingNode liar = new LyingNode(chatters.node)) {
      liar.answer(ada.dialog.path() + "/messages", JsonObject.of());
      ClientOptions options = ClientOptions.of(liar.url(), bot.key).withClock(chatters.clock);
      ChatClientImpl client = ChatClientImpl.create(chatters.vertx, options, bot.storage);
      Promise<Void> woken = Promise.promise();
      ChatFeed feed = new ChatFeed(client.reader(), client.devices(), cursor, woken::tryComplete);

      feed.apply(new ResyncImpl("new", "expired"));
      List<ChatEvent> events = new ArrayList<>(feed.apply(new ReadyImpl("new")));
      await(woken.future());
      events.addAll(feed.apply(new CheckpointImpl("new")));

      assertThat(events).hasAtLeastOneElementOfType(ChatEvent.Failed.class);
      await(client.close());
    }
  }
}
