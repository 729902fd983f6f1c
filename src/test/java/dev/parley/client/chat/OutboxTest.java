package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.files.FileUpload;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import io.vertx.core.Promise;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxTest {

  @TempDir private static Path directory;
  private static ChatUsers chatters;

  private final User ada = chatters.user();
  private final User ben = chatters.user();
  private final List<String> rejected = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start() {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  private Outbox outbox(ChatClient client) {
    Outbox outbox =
        Outbox.create(
            client,
            (entry, cause) -> rejected.add(entry.content().text() + ": " + cause.getMessage()));
    await(outbox.start());
    return outbox;
  }

  /// Runs a program of Ada, and ends it with whatever it has not sent.
  private void runAt(URI node, Consumer<Outbox> program) {
    ChatClient client =
        ChatClient.create(
            chatters.vertx, ClientOptions.of(node, ada.key).withClock(chatters.clock), ada.storage);
    program.accept(outbox(client));
    await(client.close());
  }

  private void offline(Consumer<Outbox> program) {
    runAt(URI.create("http://127.0.0.1:1"), program);
  }

  private void add(Outbox outbox, String... texts) {
    Stream.of(texts).forEach(text -> await(outbox.add(ben.dialog, Outgoing.of(text))));
  }

  /// Sends what is left, and returns the texts that Ben has then.
  private List<ChatMessage> delivered() {
    Outbox outbox = outbox(ada.chat);
    await().until(() -> await(outbox.entries()).isEmpty());
    return ben.reads(ada.dialog).stream()
        .filter(one -> one.content() instanceof Content.Text)
        .sorted()
        .toList();
  }

  @Test
  void what_was_written_offline_is_sent_once_and_in_order_although_two_programs_find_it() {
    offline(outbox -> add(outbox, "one", "two", "three"));

    outbox(ada.start(ada.storage));

    assertThat(delivered()).map(ChatMessage::text).containsExactly("one", "two", "three");
  }

  @Test
  void a_text_whose_response_was_lost_is_neither_cancelled_nor_sent_again() {
    LossyProxy proxy = new LossyProxy(chatters.vertx, chatters.node.url());
    runAt(
        proxy.url(),
        outbox -> {
          add(outbox, "first");
          await(outbox.flush());
          proxy.loseAnswers();
          // Otherwise a retry finds the first text at the node, and sends the second.
          proxy.loseLookups();
          add(outbox, "once", "never");
          await().until(() -> ben.reads(ada.dialog).size() == 2);
          assertThat(await(outbox.cancel(ben.dialog)))
              .map(entry -> entry.content().text())
              .containsExactly("never");
        });

    assertThat(delivered()).map(ChatMessage::text).containsExactly("first", "once");
  }

  @Test
  void a_chat_that_waits_for_a_key_does_not_delay_another() {
    Recipient keyless = new Recipient.Peer(SigningKey.random().address());
    runAt(
        chatters.node.url(),
        outbox -> {
          await(outbox.add(keyless, Outgoing.of("waits")));
          add(outbox, "passes");
          await(outbox.flush());
          assertThat(await(outbox.entries())).map(Outbox.Entry::chat).containsExactly(keyless);
        });

    assertThat(ben.reads(ada.dialog)).map(ChatMessage::text).containsExactly("passes");
  }

  /// Runs a program of Ada whose uploads do not end.
  private void whileUploading(Consumer<Outbox> program) {
    LossyProxy proxy = new LossyProxy(chatters.vertx, chatters.node.url());
    proxy.hold((path, _) -> path.startsWith("/files/"), Promise.promise().future());
    runAt(proxy.url(), program);
  }

  private void addFile(Outbox outbox, String caption) {
    FileUpload file = FileUpload.of("a.bin", new byte[] {7});
    await(outbox.add(ben.dialog, Outgoing.of(caption).withFile(file)));
  }

  private static void awaitOnly(Outbox outbox, String... texts) {
    await()
        .untilAsserted(() ->
            assertThat(await(outbox.entries()))
                .map(entry -> entry.content().text())
                .containsExactly(texts));
  }

  @Test
  void texts_overtake_uploads_which_the_next_run_sends_once_and_in_order() {
    whileUploading(outbox -> {
      add(outbox, "one");
      addFile(outbox, "photo");
      add(outbox, "two");
      addFile(outbox, "video");
      add(outbox, "three");
      awaitOnly(outbox, "photo", "video");
    });

    assertThat(delivered())
        .map(ChatMessage::text)
        .containsExactly("one", "two", "three", "photo", "video");
  }

  @Test
  void an_overtaken_upload_can_be_cancelled() {
    whileUploading(outbox -> {
      addFile(outbox, "photo");
      add(outbox, "text");
      awaitOnly(outbox, "photo");
      assertThat(await(outbox.cancel(ben.dialog))).hasSize(1);
    });

    assertThat(delivered()).map(ChatMessage::text).containsExactly("text");
  }

  @Test
  void an_upload_keeps_its_timer_although_the_end_of_the_timer_overtakes_it() {
    offline(outbox -> {
      await(outbox.add(ben.dialog, new Content.Timer(Duration.ofDays(1))));
      addFile(outbox, "photo");
      await(outbox.add(ben.dialog, new Content.Timer(Duration.ZERO)));
    });
    whileUploading(outbox -> awaitOnly(outbox, "photo"));

    assertThat(delivered().getFirst().disappearsAt()).isNotNull();
  }

  @Test
  void a_missing_file_is_reported_and_a_file_from_memory_survives_the_program() throws IOException {
    Path path = Files.writeString(directory.resolve("gone.txt"), "soon gone");
    Outgoing fromPath = Outgoing.of("path").withFile(FileUpload.of(path));
    Outgoing fromMemory = Outgoing.of("memory").withFile(FileUpload.of("a.bin", new byte[] {7}));
    offline(outbox ->
        Stream.of(fromPath, fromMemory).forEach(one -> await(outbox.add(ben.dialog, one))));
    Files.delete(path);

    List<ChatMessage> messages = delivered();

    assertThat(rejected).singleElement().asString().startsWith("path: cannot read");
    assertThat(messages).map(ChatMessage::text).containsExactly("memory");
    assertThat(await(ben.chat.read(messages.getFirst().downloads().getFirst()))).containsExactly(7);
  }

  @Test
  void a_delete_withdraws_the_files_of_its_message() {
    offline(outbox ->
        await(
            outbox.add(
                ben.dialog, Outgoing.of("").withFile(FileUpload.of("a.bin", new byte[] {7})))));
    ChatMessage message = delivered().getFirst();

    offline(outbox -> await(outbox.add(ben.dialog, new Content.Delete(List.of(message.id())))));

    assertThat(delivered().getFirst().deletedBy()).isEqualTo(ada.address);
    assertThatThrownBy(() -> await(ben.chat.read(message.downloads().getFirst())))
        .hasMessageContaining("deleted");
  }

  @Test
  void a_text_keeps_the_timer_under_which_it_was_written() {
    await(ada.chat.setTimer(ben.dialog, Duration.ofDays(1)));
    offline(outbox -> {
      add(outbox, "disappears");
      await(outbox.add(ben.dialog, new Content.Timer(Duration.ZERO)));
      add(outbox, "stays");
    });
    await(ben.chat.setTimer(ada.dialog, Duration.ZERO));

    assertThat(delivered()).map(one -> one.disappearsAt() != null).containsExactly(true, false);
  }

  @Test
  void a_full_disk_fails_the_call_and_keeps_the_earlier_entries() {
    offline(outbox -> {
      add(outbox, "kept");
      TestStorage.fillDisk(ada.storage);
      assertThatThrownBy(() -> add(outbox, "long ".repeat(10_000)))
          .hasCauseInstanceOf(StorageException.class);
      TestStorage.freeDisk(ada.storage);
    });

    assertThat(delivered()).map(ChatMessage::text).containsExactly("kept");
  }

  @Test
  void a_file_that_was_replaced_by_a_link_is_not_sent() throws IOException {
    Path path = Files.writeString(directory.resolve("notes.txt"), "public");
    Outgoing message = Outgoing.of("").withFile(FileUpload.of(path));
    offline(outbox -> await(outbox.add(ben.dialog, message)));

    Files.delete(path);
    Files.createSymbolicLink(path, Files.writeString(directory.resolve("private.txt"), "secret"));

    assertThat(delivered()).isEmpty();
    assertThat(rejected).singleElement().asString().contains("has changed");
  }

  @Test
  void a_retry_also_sends_what_another_program_has_left() {
    Outbox running = outbox(ada.chat);
    offline(outbox -> add(outbox, "left"));

    await(running.retry());
    await(running.flush());

    assertThat(ben.reads(ada.dialog)).map(ChatMessage::text).containsExactly("left");
  }
}
