package dev.parley.cli.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientTestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Alice runs the interactive chat, and Bob answers with commands.
class LineChatTest {

  @TempDir private Path home;
  private final StringWriter screen = new StringWriter();
  private ClientTestNode node;
  private URI url;
  private PrintWriter keyboard;
  private CompletableFuture<Result> exit;

  @BeforeEach
  void start() {
    node = ClientTestNode.start(home.resolve("node"));
    url = node.url();
    String alice = KeyFiles.create(home.resolve("alice").toString(), "secret");
    String bob = KeyFiles.create(home.resolve("bob").toString(), "secret");
    run("alice", "name", "Alice");
    run("bob", "name", "Bob");
    run("alice", "send", bob, "hello", "--committed");
    run("bob", "send", alice, "tea?", "--committed");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Result attempt(String user, Reader input, StringWriter output, String... words) {
    String[] all =
        Stream.concat(
                Stream.of("chat", "--node", url.toString(), "--key", home.resolve(user).toString()),
                Stream.of(words))
            .toArray(String[]::new);
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", "secret")
        .run(new BufferedReader(input), output, all);
  }

  private String run(String user, String... words) {
    Result result = attempt(user, Reader.nullReader(), new StringWriter(), words);
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  private Result script(String... lines) {
    return attempt("alice", new StringReader(String.join("\n", lines)), new StringWriter());
  }

  private void startChat(String... flags) throws IOException {
    PipedWriter typed = new PipedWriter();
    Reader input = new PipedReader(typed);
    keyboard = new PrintWriter(typed, true);
    exit =
        CompletableFuture.supplyAsync(
            () -> attempt("alice", input, screen, flags), task -> new Thread(task).start());
    sees("1 unread  \"Bob\"");
  }

  private void sees(String text) {
    await().untilAsserted(() -> assertThat(screen.toString()).contains(text));
  }

  private void quit() {
    keyboard.close();
    assertThat(await(exit).code()).as(screen.toString()).isZero();
  }

  @Test
  void a_conversation_survives_a_restart_of_the_node() throws IOException {
    startChat();
    keyboard.println("/open bob");
    sees("Bob> tea?");
    String id =
        screen
            .toString()
            .lines()
            .filter(line -> line.endsWith("tea?"))
            .findFirst()
            .orElseThrow()
            .substring(0, 6);
    keyboard.println("/reply " + id + " gladly");
    sees("you> gladly");

    node.close();
    sees("-- No connection");
    keyboard.println("at five, @Bob");
    sees("Waiting to send \"at five");
    node = node.startAgain();
    run("bob", "send", "Alice", "fine\u001b[2J");

    sees("Bob> fine\\u{1b}[2J");
    sees("-- Sent \"at five");
    quit();
    assertThat(run("bob", "read", "Alice"))
        .contains("In reply to you: tea?")
        .containsOnlyOnce("at five, @you");
  }

  @Test
  @Tag("slow")
  void what_is_typed_offline_is_reported_and_sent_by_the_next_run() {
    script();
    node.close();
    Result offline = script("/open Bob", "kept");
    Result again = script("/open Bob", "/cancel", "second thought");
    node = node.startAgain();

    assertThat(offline.code()).isOne();
    assertThat(offline.out()).contains("Bob> tea?", "Not sent yet: \"kept\"");
    assertThat(again.out()).contains("Cancelled \"kept\"");
    assertThat(script().code()).isZero();
    assertThat(run("bob", "read", "Alice"))
        .containsOnlyOnce("second thought")
        .doesNotContain("kept");
  }

  @Test
  @Tag("slow")
  void a_line_that_is_not_sent_is_printed_with_the_reason() {
    run("bob", "group", "create", "News", "Alice", "--announcements");
    run("alice", "group", "create", "Crew", "Bob");

    Result result =
        script(
            "/open Bob",
            "//etc",
            "/shrug well",
            "secret",
            "/open \"Bob\"",
            "/file nothing",
            "/open Bbo",
            "secret",
            "/open News",
            "not an admin",
            "/open Bob",
            "/quit",
            "too late");

    assertThat(result.code()).isOne();
    assertThat(result.out())
        .contains(
            "\"/shrug well\": unknown command",
            "Failed: \"/file nothing\"",
            "Not sent: \"secret\": no chat is open",
            "Writing to \"News\"",
            "Not sent: \"not an admin\"");
    assertThat(run("bob", "read", "Alice")).contains("> /etc").doesNotContain("secret", "too late");
  }

  @Test
  @Tag("slow")
  void a_file_is_sent_and_saved() throws IOException {
    Path file = Files.writeString(home.resolve("my notes.txt"), "40 kg");
    Path downloads = Files.createDirectory(home.resolve("downloads"));

    assertThat(script("/open Bob", "/file " + file).code()).isZero();
    String id = run("bob", "read", "Alice", "--ids", "--limit", "1").substring(0, 8);
    assertThat(script("/open Bob", "/save " + id + " " + downloads).code()).isZero();

    assertThat(downloads.resolve("my notes.txt")).hasContent("40 kg");
  }

  @Test
  @Tag("slow")
  void other_chats_are_announced_and_changes_of_the_open_group_are_shown() throws IOException {
    String crew = run("alice", "group", "create", "Crew", "Bob").strip();
    startChat();
    keyboard.println("/open Crew");
    sees("Writing to \"Crew\"");

    run("bob", "send", "Alice", "psst");
    run("bob", "group", "leave", crew);

    sees("New messages in \"Bob\"");
    sees("Bob left the group.");
    quit();
  }

  @Test
  @Tag("slow")
  void opening_a_chat_marks_it_as_read_unless_the_user_objects() throws IOException {
    startChat("--keep-unread");
    keyboard.println("/open Bob");
    quit();

    assertThat(script("/open Bob").out()).contains("1 unread");
    assertThat(script().out()).doesNotContain("unread");
  }

  @Test
  @Tag("slow")
  void earlier_messages_are_shown_on_request() {
    script("/open Bob", "filler\n".repeat(20));

    assertThat(script("/open Bob", "/more", "/more").out())
        .containsSubsequence("filler", "you> hello", "There are no earlier messages");
  }

  @Test
  @Tag("slow")
  void commands_take_names_and_refuse_an_ambiguous_one() {
    run("alice", "group", "create", "Crew");
    run("alice", "group", "add", "Crew", "Bob");
    run("alice", "timer", "Crew", "1d");
    run("alice", "mark", "Bob");
    run("alice", "safety", "Bob");
    assertThat(run("alice", "search", "--from", "Bob", "--in", "Bob")).contains("tea?");
    run("alice", "group", "remove", "Crew", "Bob");
    run("alice", "block", "Bob");
    run("alice", "unblock", "Bob");
    run("alice", "group", "title", "Crew", "bob");

    Result refused =
        attempt("alice", Reader.nullReader(), new StringWriter(), "send", "Bob", "secret");

    assertThat(refused.code()).isOne();
    assertThat(refused.err()).contains("ambiguous");
  }

  @Test
  void a_new_reader_of_the_open_group_is_reported_once() throws IOException {
    String group = run("alice", "group", "create", "Crew").strip();
    startChat();
    keyboard.println("/open " + group);
    keyboard.println("ahoy");
    sees("you> ahoy");

    run("alice", "group", "add", group, "Bob");
    sees("you added");
    keyboard.println("welcome");
    sees("you> welcome");

    quit();
    assertThat(screen.toString()).doesNotContain("got access");
  }
}
