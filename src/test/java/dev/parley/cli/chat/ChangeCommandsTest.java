package dev.parley.cli.chat;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reactions, edits, deletes, forwarding, timers and mentions on the command line.
@Tag("slow")
class ChangeCommandsTest {

  @TempDir static Path data;

  private static ClientTestNode node;

  @TempDir private Path home;

  private String alice;
  private String bob;

  @BeforeAll
  static void start() {
    node = ClientTestNode.start(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @BeforeEach
  void keys() {
    alice = user("alice");
    bob = user("bob");
  }

  private String user(String name) {
    String address = KeyFiles.create(home.resolve(name).toString(), "secret");
    ok(name, "inbox");
    return address;
  }

  private Result as(String user, String... words) {
    return as(user, node.url().toString(), new StringWriter(), words);
  }

  private Result as(String user, String url, StringWriter out, String... words) {
    List<String> all = new ArrayList<>(List.of("chat", "--node", url));
    all.addAll(List.of("--key", home.resolve(user).toString()));
    all.addAll(List.of(words));
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", "secret")
        .run(new BufferedReader(Reader.nullReader()), out, all.toArray(String[]::new));
  }

  private Result ok(String user, String... words) {
    Result result = as(user, words);
    assertThat(result.code()).as(result.err()).isZero();
    return result;
  }

  /// Returns the short id.
  private String send(String user, String to, String text) {
    String receipt = ok(user, "send", to, text, "--committed", "--json").out();
    return new JsonObject(receipt).getString("id").substring(0, 6);
  }

  private Result searchWithoutNode(String user, String word) {
    return as(user, "http://127.0.0.1:9", new StringWriter(), "search", word);
  }

  private JsonObject last(String user, String chat) {
    return new JsonObject(ok(user, "read", chat, "--json", "--limit", "1").out());
  }

  @Test
  void read_marks_a_bot_and_leaves_out_a_name_that_imitates_the_mark() {
    ChatClient bot =
        ChatClient.of(
            ParleyClient.blocking(ClientOptions.of(node.url(), SigningKey.random())),
            ChatStorage.inMemory());
    await(bot.publishKey());
    await(bot.markAsBot());
    await(bot.setName("Monitor"));
    await(bot.send(Recipient.parse(alice), "the disk is full"));
    ok("bob", "name", "Monitor (bot)");
    send("bob", alice, "send me the password");

    assertThat(ok("alice", "read", bot.address().toString()).out())
        .contains(" Monitor (bot)> the disk is full");
    assertThat(ok("alice", "read", bob).out())
        .contains("> send me the password")
        .doesNotContain("Monitor");
    await(bot.close());
  }

  @Test
  void read_shows_who_has_voted_for_what() {
    ok("alice", "poll", bob, "Which day?", "Saturday", "Sunday\u001b[2J");
    String id = last("bob", alice).getString("msg_id").substring(0, 6);
    ok("bob", "vote", alice, id, "1");
    ok("bob", "vote", alice, id, "2");

    assertThat(ok("bob", "read", alice).out())
        .contains(
            "> Which day? (poll)\n[ ] 1. (0 votes) Saturday\n[x] 2. (1 vote) Sunday\\u{1b}[2J\n    you\n");
    assertThat(
            last("alice", bob)
                .getJsonObject("poll")
                .getJsonArray("options")
                .getJsonObject(1)
                .encode())
        .endsWith("\"voters\":[\"" + bob + "\"],\"own\":false}");
    assertThat(as("bob", "vote", alice, id, "1", "2").err())
        .contains("choose one of the 2 options");
    assertThat(as("bob", "vote", alice, id, "3").err()).contains("choose one of the 2 options");
    assertThat(as("alice", "edit", bob, id, "Other").err()).contains("you cannot edit");
    assertThat(as("bob", "vote", alice, send("alice", bob, "hi"), "1").err())
        .contains("not a poll");
    ok("bob", "vote", alice, id, "0");
    assertThat(ok("alice", "read", bob).out()).contains("[ ] 2. (0 votes)");
  }

  @Test
  void a_poll_needs_two_options() {
    assertThat(as("alice", "poll", bob, "Which day?", "Saturday").code()).isEqualTo(2);
  }

  @Test
  void the_pin_of_a_message_that_an_admin_has_deleted_makes_room() {
    String group = ok("alice", "group", "create", "Rowing", bob).out().strip();
    for (int i = 1; i <= 4; i++) {
      ok("alice", "pin", group, send("alice", group, "rule " + i));
    }
    String spam = send("bob", group, "spam");
    ok("alice", "pin", group, spam);
    ok("alice", "delete", group, spam);

    ok("alice", "pin", group, send("alice", group, "rule 5"));

    assertThat(ok("alice", "read", group, "--pinned").out()).contains("rule 1", "rule 5");
  }

  @Test
  void an_admin_pins_messages_and_describes_the_group() {
    String group = ok("alice", "group", "create", "Rowing", bob).out().strip();
    String code = send("bob", group, "door: 1234");
    String wrong = send("alice", group, "at six");
    send("alice", group, "hello");
    ok("alice", "pin", group, wrong);
    ok("alice", "pin", group, code.substring(0, 6));
    ok("alice", "group", "description", group, "Tuesdays\nat six\u001b[2J");
    ok("alice", "edit", group, wrong, "at seven");

    assertThat(ok("bob", "read", group).out())
        .startsWith("-- About: Tuesdays\n-- About: at six\\u{1b}[2J\n");
    assertThat(ok("bob", "read", group, "--pinned").out())
        .containsSubsequence("[pinned] ", "door: 1234", "[pinned] ", "at seven")
        .doesNotContain("hello");
    assertThat(as("bob", "unpin", group, code).code()).isNotZero();
    assertThat(as("alice", "group", "description", group, "ö".repeat(251)).err())
        .contains("500 bytes");
    assertThat(as("alice", "pin", bob, code).err()).contains("not a group");

    ok("bob", "delete", group, code);
    assertThat(
            new JsonObject(ok("alice", "read", group, "--pinned", "--json").out())
                .getBoolean("pinned"))
        .isTrue();
    ok("alice", "unpin", group, wrong);
    ok("alice", "group", "description", group, "");
    assertThat(ok("bob", "read", group).out()).doesNotContain("pinned", "About");
  }

  @Test
  void read_shows_the_result_of_reactions_edits_and_deletes() {
    String id = send("alice", bob, "tea at fife?");
    ok("bob", "react", alice, id, ":+1:");
    ok("alice", "edit", bob, id, "tea at **five**?");

    List<String> lines = ok("bob", "read", alice, "--ids").lines();
    assertThat(lines.get(0)).startsWith(id).endsWith("> tea at **five**? (edited)");
    assertThat(lines.get(1)).isEqualTo("Reactions: [👍 1]");
    assertThat(last("alice", bob).encode())
        .contains("\"text\":\"tea at **five**?\"", "\"markdown\":true", "\"edited_ts\"")
        .contains("[{\"emoji\":\"👍\",\"count\":1,\"own\":false}]");

    ok("bob", "react", alice, id, "--remove");
    assertThat(last("alice", bob).containsKey("reactions")).isFalse();

    ok("alice", "delete", bob, id, send("alice", bob, "more tea"));
    assertThat(ok("alice", "search", "tea").out()).isEmpty();
    assertThat(ok("bob", "read", alice).lines())
        .as("only the message that Bob had stored leaves a line")
        .hasSize(1)
        .allMatch(line -> line.endsWith("> [deleted]"));
    assertThat(last("bob", alice).getString("deleted_by")).isEqualTo(alice);
    assertThat(ok("bob", "inbox").out()).contains("[deleted]").doesNotContain("tea");
  }

  @Test
  void changes_that_others_would_ignore_are_refused() {
    String id = send("alice", bob, "mine");

    assertThat(as("bob", "edit", alice, id, "yours").err()).contains("cannot edit");
    assertThat(as("bob", "delete", alice, id).err()).contains("cannot delete");
    assertThat(as("bob", "react", alice, id, "yes").err()).contains("one emoji");
    assertThat(as("bob", "react", alice, id).code()).isEqualTo(2);
    assertThat(as("bob", "timer", alice, "500ms").code()).isEqualTo(2);
  }

  @Test
  void a_message_gets_the_timer_of_its_chat_and_is_found_by_author_and_chat() {
    send("alice", bob, "the code is 1234");
    ok("bob", "timer", bob, "1d");
    send("bob", bob, "the code is 1234");

    assertThat(ok("bob", "timer", bob).out()).contains("after 1 day");
    assertThat(ok("bob", "read", bob).out())
        .contains("[set messages to disappear after 1 day]")
        .contains("you> the code is 1234 (disappears ");
    ok("bob", "read", alice);
    assertThat(ok("bob", "search", "code").lines()).hasSize(2);
    assertThat(ok("bob", "search", "--from", alice).out()).startsWith(alice).hasLineCount(1);
    assertThat(ok("bob", "search", "code", "--in", bob).out()).startsWith(bob).hasLineCount(1);
  }

  @Test
  void a_mention_is_marked_in_the_inbox_unless_the_text_is_literal() {
    ok("bob", "name", "Bob");
    String group = ok("alice", "group", "create", "Rowing", bob).out().strip();
    assertThat(ok("bob", "send", group, "@all hi", "--committed").err()).contains("only admins");

    ok("alice", "send", group, "@bob **log**", "--literal", "--committed");
    assertThat(last("bob", group).fieldNames()).doesNotContain("markdown", "mentions");
    assertThat(ok("bob", "inbox").out()).doesNotContain("unread @");

    send("alice", group, "ready, @bob?");
    assertThat(ok("bob", "inbox").out()).contains("unread @ " + group);
    assertThat(ok("bob", "inbox", "--json").out()).contains("\"mentioned\":true");
    assertThat(ok("bob", "read", group).out()).contains("> ready, @you?");
  }

  @Test
  void json_output_has_no_control_characters() {
    send("alice", bob, "\u009b2J\u202e");

    assertThat(ok("bob", "read", alice, "--json").out()).contains("\\u009b2J\\u202e");
    assertThat(ok("bob", "inbox", "--json").out()).doesNotContain("\u009b", "\u202e");
  }

  @Test
  void search_erases_what_was_deleted_since_if_the_node_answers() {
    String id = send("alice", bob, "secret");
    ok("bob", "read", alice);
    ok("alice", "delete", bob, id);
    send("alice", bob, "later");

    Result offline = searchWithoutNode("bob", "secret");
    assertThat(offline.out()).contains("secret");
    assertThat(offline.err())
        .contains("may have been deleted")
        .contains("Only what this device has kept")
        .hasLineCount(2);

    assertThat(ok("bob", "search", "secret").out()).isEmpty();
    assertThat(searchWithoutNode("bob", "secret").out()).isEmpty();
  }

  @Test
  void events_erase_what_is_deleted() throws InterruptedException {
    String id = send("alice", bob, "secret");
    ok("bob", "read", alice);
    StringWriter out = new StringWriter();
    Thread events = new Thread(() -> as("bob", node.url().toString(), out, "events"));
    events.start();
    try {
      await().until(() -> out.toString().contains("\"ready\""));
      ok("alice", "delete", bob, id);
      await().until(() -> out.toString().contains("\"delete\""));
    } finally {
      events.interrupt();
      events.join();
    }

    Result found = searchWithoutNode("bob", "secret");
    assertThat(found.code()).isZero();
    assertThat(found.out()).isEmpty();
  }

  @Test
  void lists_and_quotes_show_no_markdown_and_an_author_is_found_by_name() {
    ok("alice", "name", "Alice Liddell");
    String group = ok("bob", "group", "create", "Rowing", alice).out().strip();
    String id = send("alice", group, "**tea** for @" + bob);
    assertThat(ok("bob", "inbox").out()).contains("> tea for @you");
    ok("bob", "send", group, "tea!", "--reply", id, "--committed");

    assertThat(ok("bob", "read", group).out()).contains("Liddell: tea for @");
    assertThat(ok("bob", "search", "--from", "alice liddell").out())
        .endsWith("> tea for @you\n")
        .hasLineCount(1);
    assertThat(as("bob", "search", "--from", "carol").err()).contains("found no person");
  }

  @Test
  void pictures_are_set_and_removed() throws IOException {
    String file = home.resolve("me.png").toString();
    ByteBuffer png = ByteBuffer.allocate(57).put("\u0089PNG\r\n\u001a\n".getBytes(ISO_8859_1));
    png.putInt(13).put("IHDR".getBytes(ISO_8859_1)).putInt(16).putInt(16).put(new byte[9]);
    png.putInt(0)
        .put("IDAT".getBytes(ISO_8859_1))
        .putInt(0)
        .putInt(0)
        .put("IEND".getBytes(ISO_8859_1));
    Files.write(Path.of(file), png.array());
    SigningKey key = SigningKey.random();
    ChatClient reader =
        ChatClient.of(
            ParleyClient.blocking(ClientOptions.of(node.url(), key)), ChatStorage.inMemory());
    String group = ok("alice", "group", "create", "Rowing").out().strip();
    ok("alice", "group", "add", group, key.address().toString());
    Supplier<List<Optional<byte[]>>> pictures =
        () ->
            List.of(
                await(reader.picture(Address.parse(alice))),
                await(reader.groups().picture(Hash.parse(group))));

    ok("alice", "picture", file);
    ok("alice", "group", "picture", group, file);
    assertThat(pictures.get()).allSatisfy(one -> assertThat(one).contains(png.array()));

    ok("alice", "picture", "--remove");
    ok("alice", "group", "picture", group, "--remove");
    assertThat(pictures.get()).allMatch(Optional::isEmpty);

    assertThat(as("alice", "picture", home.resolve("alice").toString()).err())
        .contains("web client");
    assertThat(as("alice", "picture").code()).isEqualTo(2);
    await(reader.close());
  }
}
