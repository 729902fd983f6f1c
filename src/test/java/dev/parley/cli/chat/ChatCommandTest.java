package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientTestNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChatCommandTest {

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
    alice = key("alice");
    bob = key("bob");
    // Whoever has used a chat can be written to with encryption.
    as("alice", "inbox");
    as("bob", "inbox");
  }

  private String key(String name) {
    return KeyFiles.create(file(name), "secret");
  }

  private String file(String name) {
    return home.resolve(name + ".json").toString();
  }

  private static InProcessCli shell() {
    return new InProcessCli().environment("PARLEY_PASSPHRASE", "secret");
  }

  private Result as(String user, String... words) {
    return as(shell(), user, words);
  }

  private Result as(InProcessCli shell, String user, String... words) {
    List<String> all = new ArrayList<>(List.of("chat", "--node", node.url().toString()));
    all.addAll(List.of("--key", file(user)));
    all.addAll(List.of(words));
    return shell.run(all.toArray(String[]::new));
  }

  private static JsonObject json(Result result) {
    return new JsonObject(result.out().strip());
  }

  @Test
  void a_sent_message_can_be_read() {
    assertThat(as("alice", "send", bob, "hi, Bob").out()).startsWith("accepted ");
    as("bob", "send", alice, "hi, Alice", "--committed");

    List<String> lines = as("bob", "read", alice).lines();
    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).endsWith("> hi, Bob").contains(alice.substring(0, 8));
    assertThat(lines.get(1)).endsWith(" you> hi, Alice");
  }

  @Test
  void a_message_that_no_second_node_confirms_is_sent_but_fails_the_command() {
    Result result = as("bob", "send", alice, "alone", "--replicated");

    assertThat(result.out()).startsWith("committed ");
    assertThat(result.err()).contains("was sent, but no second node", "http.other_nodes");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  void json_output_is_one_object_per_line() {
    String id = json(as("alice", "send", bob, "hi", "--json")).getString("id");
    JsonObject read = json(as("bob", "read", alice, "--json"));
    assertThat(read.getString("msg_id")).isEqualTo(id);
    assertThat(read.getString("text")).isEqualTo("hi");
    assertThat(read.getString("author")).isEqualTo(alice);
  }

  @Test
  void local_history_works_offline_and_can_be_searched_and_deleted() {
    as("alice", "send", bob, "Grüße aus Köln");
    as("bob", "read", alice);
    as("bob", "inbox");

    String[] read = {"read", alice, "--node", "http://127.0.0.1:9"};
    Result offline = as("bob", read);
    assertThat(offline.code()).isZero();
    assertThat(offline.out()).endsWith("> Grüße aus Köln\n").hasLineCount(1);
    assertThat(offline.err()).contains("is the node running?").hasLineCount(1);
    Result inbox = as("bob", "inbox", "--node", "http://127.0.0.1:9");
    assertThat(inbox.out()).contains(alice).contains("Köln");
    assertThat(inbox.err()).hasLineCount(1);

    assertThat(as("bob", "search", "koln", "GRUSSE").out()).startsWith(alice).hasLineCount(1);
    JsonObject found = json(as("bob", "search", "köln", "--json"));
    assertThat(found.getString("text")).isEqualTo("Grüße aus Köln");
    assertThat(as("alice", "search", "köln").out()).startsWith(bob).hasLineCount(1);
  }

  @Test
  void a_reply_is_sent_by_id_and_read_with_its_quote() {
    String id = json(as("alice", "send", bob, "tea?\u001b[2J", "--json")).getString("id");
    String prefix = as("bob", "read", alice, "--ids").out().split(" ")[0];

    as("bob", "send", alice, "yes", "--reply", prefix);
    as("bob", "send", alice, "with milk", "--reply", id);

    List<String> lines = as("alice", "read", bob).lines();
    assertThat(lines.get(1)).isEqualTo("In reply to you: tea?\\u{1b}[2J");
    assertThat(lines.get(2)).endsWith("> yes");
    assertThat(json(as("alice", "read", bob, "--limit", "1", "--json")).getJsonObject("reply_to"))
        .isEqualTo(
            new JsonObject().put("msg_id", id).put("author", alice).put("text", "tea?\u001b[2J"));
    assertThat(as("bob", "send", alice, "no", "--reply", "f".repeat(20)).err())
        .contains("there is no message");
    assertThat(as("bob", "send", alice, "no", "--reply", "").code()).isEqualTo(1);
  }

  @Test
  void blocking_holds_for_inbox_read_and_search() {
    as("bob", "send", alice, "buy now");
    as("alice", "read", bob);

    assertThat(as("alice", "block", bob).code()).isZero();

    assertThat(as("alice", "block").lines()).containsExactly(bob);
    assertThat(json(as("alice", "block", "--json")).getString("address")).isEqualTo(bob);
    assertThat(as("alice", "inbox").out()).isEmpty();
    assertThat(as("alice", "search", "buy").out()).isEmpty();
    Result read = as("alice", "read", bob);
    assertThat(read.out()).isEmpty();
    assertThat(read.err()).contains("parley chat unblock " + bob);

    as("alice", "unblock", bob);

    assertThat(as("alice", "read", bob).out()).contains("buy now");
    assertThat(as("alice", "block", "Nobody").err()).contains("found no person");
  }

  @Test
  void sending_to_a_blocked_user_warns_that_answers_are_hidden() {
    as("alice", "block", bob);

    Result sent = as("alice", "send", bob, "stop it");

    assertThat(sent.code()).isZero();
    assertThat(sent.err()).contains("their answers are hidden", "parley chat unblock " + bob);
    assertThat(as("alice", "send", bob, "now", "--json").err()).contains("answers are hidden");
    assertThat(as("bob", "send", alice, "no").err()).doesNotContain("hidden");
  }

  @Test
  void files_are_sent_listed_and_saved() throws IOException {
    Path table = Files.writeString(home.resolve("tide.txt"), "high water at nine");
    as("alice", "send", bob, "for you", "--file", table.toString());
    Path map = Files.writeString(home.resolve("map.txt"), "north");
    as("alice", "send", bob, "--file", table.toString(), "--file", map.toString());

    List<String> lines = as("bob", "read", alice).lines();
    assertThat(lines.get(0)).contains("> for you [tide.txt, 1 KB] ");
    assertThat(lines.get(1)).contains("> [tide.txt, 1 KB] [map.txt, 1 KB] ");
    assertThat(as("bob", "inbox").out()).contains("> [2 files]");
    assertThat(as("bob", "search", "tide").lines()).hasSize(2);
    assertThat(as("bob", "search", "map").lines()).hasSize(1);
    JsonObject album = json(as("bob", "read", alice, "--limit", "1", "--json"));
    JsonObject first = album.getJsonArray("files").getJsonObject(0);
    assertThat((String) first.remove("file_id")).hasSize(64);
    assertThat(first).isEqualTo(new JsonObject().put("name", "tide.txt").put("size", 18));

    String id = lines.get(0).substring(lines.get(0).lastIndexOf(' ') + 1);
    Files.writeString(table, "low water at three");
    Path saved = home.resolve("tide (2).txt");
    assertThat(as("bob", "save", alice, id, "--to", home.toString()).out()).isEqualTo(saved + "\n");
    assertThat(saved).hasContent("high water at nine");
    Path other = Files.createDirectory(home.resolve("album"));
    assertThat(as("bob", "save", alice, "--to", other.toString(), "--json").lines())
        .map(line -> new JsonObject(line).getString("saved"))
        .containsExactly(other + "/tide.txt", other + "/map.txt");

    assertThat(as("alice", "send", bob, "--file", home + "/nothing").err())
        .contains("nothing: there is no such file");
    assertThat(as("bob", "save", alice, "ffffffffff").err()).contains("there is no file");
    assertThat(as("alice", "send", bob).code()).isEqualTo(2);
    assertThat(as("alice", "send", bob, "--file", home.toString()).code()).isEqualTo(1);
  }

  @Test
  void options_may_come_before_or_after_the_command() {
    String[] words = {
      "chat", "inbox", "--json", "--node", node.url().toString(), "--key", file("alice")
    };
    assertThat(shell().run(words).code()).isZero();
  }

  @Test
  void texts_are_encrypted_and_plain_text_needs_confirmation() {
    JsonObject sent = json(as("alice", "send", bob, "hi", "--json"));
    assertThat(sent.getBoolean("encrypted")).isTrue();
    JsonObject read = json(as("bob", "read", alice, "--json"));
    assertThat(read.getString("encryption")).isEqualTo("encrypted");

    String stranger = key("carol");
    Result refused = as("alice", "send", stranger, "hi");
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).contains(stranger).contains("--unencrypted").hasLineCount(1);
    assertThat(as("alice", "send", stranger, "hi", "--unencrypted").err())
        .contains("not encrypted");
    assertThat(as("alice", "read", stranger).out()).contains("hi (not encrypted)");
  }

  @Test
  void another_device_gets_the_keys_from_recovery_words_or_a_copy_of_the_key_file()
      throws Exception {
    String words = as("alice", "keys", "reset", "--yes").lines().getFirst();
    as("bob", "send", alice, "for all devices");
    String privateKey = shell().run("key", "export", "--private-key", "--key", file("alice")).out();
    shell().input(privateKey).run("key", "import", "--light", "--key", file("phone"));
    assertThat(as("phone", "keys").out()).contains("on another device");
    assertThat(as("phone", "read", bob).err()).contains("parley chat keys enter");
    Result refused = as("phone", "send", bob, "hi");
    assertThat(refused.err()).contains("parley chat keys enter").hasLineCount(1);

    assertThat(as(shell().input(words), "phone", "keys", "enter").out()).contains("are encrypted");
    assertThat(as("phone", "read", bob).out()).contains("for all devices");

    String copy = shell().run("key", "export", "--key", file("alice")).out();
    Files.writeString(Path.of(file("laptop")), copy);
    assertThat(as("laptop", "read", bob).out()).contains("for all devices");
  }

  private String linkToNewGroup() {
    String group = as("alice", "group", "create", "Alerts").out().strip();
    return as("alice", "group", "invite", group).lines().getFirst();
  }

  @Test
  void the_command_that_join_suggests_works_also_with_a_copy_of_the_key_file() throws Exception {
    Result joined = shell().run("chat", "--key", file("bob"), "join", linkToNewGroup());

    String suggested = joined.err().replaceFirst("(?s).*from a script: parley ", "").strip();
    assertThat(suggested).doesNotContain("--node");
    assertThat(shell().run(suggested.split(" ")).out()).startsWith("accepted");
    Files.copy(Path.of(file("bob")), Path.of(file("ci")));
    assertThat(shell().environment("PARLEY_KEY", file("ci")).run("chat", "inbox").out())
        .contains("you> TEXT");
  }

  @Test
  void join_asks_a_person_for_a_name_until_it_is_valid_and_only_once() {
    String link = linkToNewGroup();
    InProcessCli person = shell().typing().input("x".repeat(65) + "\nBob\n");

    assertThat(as(person, "bob", "join", link).err()).contains("Your name", "64");

    assertThat(as("bob", "name").out().strip()).isEqualTo("Bob");
    assertThat(as(person, "bob", "join", linkToNewGroup()).err()).doesNotContain("Your name");
  }

  @Test
  void an_option_overrides_the_environment_which_overrides_the_key_file() {
    as("bob", "join", linkToNewGroup());
    InProcessCli elsewhere =
        shell()
            .environment("PARLEY_NODE", "http://127.0.0.1:9/elsewhere")
            .environment("PARLEY_KEY", file("bob"));

    assertThat(elsewhere.run("key", "show").out().strip()).isEqualTo(bob);
    assertThat(elsewhere.run("key", "show", "--key", file("alice")).out().strip()).isEqualTo(alice);
    assertThat(elsewhere.run("chat", "name", "Bob").err()).contains("127.0.0.1:9");
    assertThat(elsewhere.run("network", "members").err()).contains("127.0.0.1:9");
    assertThat(as(elsewhere, "bob", "name", "Bob").code()).isZero();
    Result wrong = elsewhere.environment("PARLEY_NODE", "no url").run("chat", "inbox");
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.err()).contains("PARLEY_NODE");
  }

  @Test
  void twelve_words_restore_the_key_and_the_messages() {
    List<String> made = shell().run("key", "new", "--light", "--key", file("carol")).lines();
    shell().input(made.get(1)).run("key", "import", "--light", "--key", file("phone"));
    assertThat(as("phone", "keys").out()).contains("no account here has them");

    as("carol", "send", bob, "from the laptop");

    assertThat(as("phone", "read", bob).out()).contains("from the laptop");
  }

  @Test
  void an_imported_key_gets_a_second_set_of_words() {
    for (String device : List.of("laptop", "phone")) {
      shell().input("17".repeat(32)).run("key", "import", "--light", "--key", file(device));
    }

    String words = as("laptop", "keys", "publish").lines().getFirst();

    assertThat(words.split(" ")).hasSize(12);
    assertThat(as(shell().input(words), "phone", "keys", "enter").out()).contains("are encrypted");
  }

  @Test
  void a_key_reset_needs_confirmation_and_makes_new_keys() {
    String before = as("alice", "keys", "--json").out();
    assertThat(as(shell().input("n\n"), "alice", "keys", "reset").err()).contains("[y/N]");
    assertThat(as("alice", "keys", "--json").out()).isEqualTo(before);
    assertThat(as("alice", "keys", "reset", "--yes").code()).isZero();
    assertThat(as("alice", "keys", "--json").out()).isNotEqualTo(before);
  }

  @Test
  void messages_from_before_joining_are_neither_shown_nor_unread() {
    String group = as("alice", "group", "create", "Tea").out().strip();
    as("alice", "send", group, "one");
    as("alice", "send", group, "two");
    as("alice", "group", "add", group, bob);
    as("alice", "send", group, "welcome");

    assertThat(as("bob", "inbox").out()).contains(" 1 unread");
    assertThat(as("bob", "read", group).out()).hasLineCount(1).endsWith("> welcome\n");
  }

  @Test
  void both_see_the_same_safety_number() {
    String number = as("alice", "safety", bob).out();
    assertThat(number.strip()).hasSize(71).isEqualTo(as("bob", "safety", alice).out().strip());
  }

  @Test
  void text_may_come_from_standard_input() {
    as(shell().input("two\nlines"), "alice", "send", bob, "-");
    assertThat(json(as("bob", "read", alice, "--json")).getString("text")).isEqualTo("two\nlines");
  }

  @Test
  void longer_chats_are_read_in_pages() {
    as("alice", "send", bob, "one");
    as("alice", "send", bob, "two");
    Result latest = as("bob", "read", alice, "--limit", "1");
    assertThat(latest.out()).contains("two").doesNotContain("one");
    String cursor = latest.err().strip().replaceAll(".*--after ", "");
    assertThat(as("bob", "read", alice, "--limit", "1", "--after", cursor).out()).contains("one");
  }

  @Test
  void the_inbox_counts_unread_messages_until_they_are_marked_as_read() {
    as("alice", "send", bob, "hello there");
    assertThat(as("bob", "inbox").out()).contains("1 unread").contains("hello there");
    assertThat(as("bob", "mark", alice).code()).isZero();
    assertThat(json(as("bob", "inbox", "--json")).getInteger("unread")).isZero();
  }

  @Test
  void a_read_receipt_is_shown_below_the_last_own_message() {
    as("alice", "send", bob, "one");
    as("alice", "send", bob, "two");
    as("bob", "send", alice, "three");
    assertThat(as("alice", "read", bob).lines()).hasSize(3);

    as("bob", "mark", alice);
    List<String> lines = as("alice", "read", bob).lines();
    assertThat(lines).hasSize(4);
    assertThat(lines.get(1)).endsWith("you> two");
    assertThat(lines.get(2)).as("the time is that of a later message").isEqualTo("Read");

    as("alice", "send", bob, "four");
    assertThat(as("alice", "read", bob).out()).doesNotContain("Read");

    as("bob", "mark", alice);
    assertThat(as("alice", "read", bob).lines().get(4))
        .matches("Read [0-9]{4}-[0-9]{2}-[0-9]{2} [0-9]{2}:[0-9]{2}");
  }

  @Test
  void unanswered_requests_are_listed_under_their_own_heading() {
    as("alice", "send", bob, "hello there");
    assertThat(as("bob", "inbox").out()).startsWith("Message requests:").contains("hello there");
    assertThat(json(as("bob", "inbox", "--json")).getBoolean("accepted")).isFalse();
    as("bob", "send", alice, "hi");
    assertThat(as("bob", "inbox").out()).doesNotContain("Message requests").contains("hi");
    assertThat(as("bob", "inbox", "--requests").out()).isEmpty();
  }

  @Test
  void a_chat_from_a_fellow_member_is_not_a_message_request() {
    String group = as("alice", "group", "create", "Tea", bob).out().strip();
    as("alice", "send", bob, "hello there");
    as("bob", "send", group, "milk?");

    assertThat(as("bob", "inbox").out()).contains("hello there").doesNotContain("Message requests");
  }

  @Test
  void a_group_is_made_changed_and_left() {
    String group = as("alice", "group", "create", "Tea", bob).out().strip();
    assertThat(as("bob", "send", group, "milk?").code()).isZero();
    assertThat(as("alice", "group", "title", group, "Coffee").code()).isZero();
    assertThat(as("bob", "inbox").out()).contains("\"Coffee\"");
    assertThat(as("alice", "group", "members", group).out())
        .contains(alice + "  admin 1   since ")
        .contains(bob + "  member    since ")
        .contains(" by " + alice);
    assertThat(as("alice", "group", "add", group, bob, "--admin").code()).isZero();
    assertThat(as("bob", "group", "leave", group).code()).isZero();
    assertThat(as("alice", "group", "members", group).out()).doesNotContain(bob);
  }

  @Test
  void removing_an_admin_lists_the_members_that_the_admin_added() {
    String carol = key("carol");
    String group = as("alice", "group", "create", "Tea").out().strip();
    as("alice", "group", "add", group, bob, "--admin");
    as("bob", "group", "add", group, carol);

    Result removed = as("alice", "group", "remove", group, bob);
    assertThat(removed.err()).contains(carol).contains("group remove --added " + group);
    assertThat(as("alice", "group", "remove", "--added", group, bob).code()).isZero();
    assertThat(as("alice", "group", "members", group).out()).doesNotContain(carol);
  }

  @Test
  void the_changes_of_an_admin_are_undone_after_confirmation() {
    String carol = key("carol");
    String dave = key("dave");
    String group = as("alice", "group", "create", "Tea", carol).out().strip();
    as("alice", "group", "add", group, bob, "--admin");
    as("bob", "group", "remove", group, carol);
    as("bob", "group", "add", group, dave);

    Result refused = as(shell().input("n\n"), "alice", "group", "remove", "--undo", group, bob);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err())
        .contains("goes: " + bob)
        .contains("goes: " + dave)
        .contains("will be member: " + carol);
    assertThat(as(shell().input("y\n"), "alice", "group", "remove", "--undo", group, bob).code())
        .isZero();
    assertThat(as("alice", "group", "members", group).lines()).hasSize(2);
    assertThat(as("carol", "inbox").out()).contains("Tea");
  }

  @Test
  void undo_for_a_re_added_admin_covers_only_changes_since_then() {
    String carol = key("carol");
    String dave = key("dave");
    String group = as("alice", "group", "create", "Tea").out().strip();
    as("alice", "group", "add", group, bob, "--admin");
    as("bob", "group", "add", group, carol);
    as("alice", "group", "remove", group, bob);
    as("alice", "group", "add", group, bob, "--admin");
    as("bob", "group", "remove", group, carol);
    as("bob", "group", "add", group, dave);

    assertThat(as("alice", "group", "remove", "--undo", "--yes", group, bob).code()).isZero();

    assertThat(as("alice", "group", "members", group).out())
        .contains(carol)
        .doesNotContain(dave)
        .doesNotContain(bob + "  ");
  }

  @Test
  void a_group_can_be_recreated_without_its_creator() {
    String group = as("alice", "group", "create", "Tea").out().strip();
    as("alice", "group", "add", group, bob, "--admin");
    String renewed = as("bob", "group", "renew", group, "--without", alice).out().strip();
    assertThat(as("bob", "group", "members", renewed).out()).contains(bob).doesNotContain(alice);
    assertThat(as("alice", "read", group).out()).contains("goes on as " + renewed);
  }

  @Test
  void a_refusal_gives_a_one_line_error() {
    String group = as("alice", "group", "create", "Tea").out().strip();
    Result refused = as("bob", "read", group);
    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err()).startsWith("parley chat read: not_member").hasLineCount(1);
  }

  @Test
  void a_name_can_be_set_shown_and_removed() {
    assertThat(as("alice", "name", "Alice").code()).isZero();
    assertThat(as("alice", "name").out().strip()).isEqualTo("Alice");
    assertThat(json(as("bob", "name", "--of", alice, "--json")).getString("name"))
        .isEqualTo("Alice");

    assertThat(as("alice", "name", "").code()).isZero();
    assertThat(as("alice", "name").err()).contains("has no name");
    assertThat(as("alice", "name", "a".repeat(65)).err()).contains("at most 64 bytes");
  }

  @Test
  void names_are_shown_next_to_addresses() {
    as("alice", "name", "Alice");
    as("alice", "send", bob, "hi");
    as("bob", "send", alice, "hello");
    String group = as("alice", "group", "create", "Tea", bob).out().strip();
    as("alice", "send", group, "all welcome");

    String part = alice.substring(0, 8) + '…' + alice.substring(38);
    assertThat(as("bob", "read", alice).out()).contains(" " + part + " Alice> hi");
    assertThat(as("bob", "inbox").out()).contains(alice + " \"Alice\"  you> hello");
    assertThat(as("bob", "read", group).out()).contains(" " + part + " Alice> all welcome");
    assertThat(as("bob", "group", "members", group).lines())
        .anyMatch(line -> line.startsWith(alice) && line.endsWith("  \"Alice\""));
  }

  @Test
  void escape_sequences_from_a_peer_are_not_executed() {
    as("alice", "send", bob, "\u001b[31mred");
    assertThat(as("bob", "read", alice).out()).contains("\\u{1b}[31mred").doesNotContain("\u001b");
    assertThat(as("bob", "inbox").out()).doesNotContain("\u001b");
  }

  @Test
  void an_absent_node_is_explained() {
    String[] words = {"chat", "inbox", "--node", "http://127.0.0.1:1", "--key", file("alice")};
    Result failed = shell().run(words);
    assertThat(failed.code()).isEqualTo(1);
    assertThat(failed.err().strip())
        .isEqualTo(
            "parley chat inbox: cannot reach http://127.0.0.1:1: connection refused; is the node"
                + " running?");
  }

  @Test
  void a_bad_node_address_is_a_usage_error() {
    String[] words = {"chat", "inbox", "--node", "localhost:3000", "--key", file("alice")};
    Result wrong = shell().run(words);
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.err()).contains("http://host:port");
  }

  @Test
  void a_new_member_reads_what_was_written_while_history_was_on() {
    String group = as("alice", "group", "create", "Tea", "--history").out().strip();
    as("alice", "send", group, "for all");
    assertThat(as("alice", "group", "history", group, "off").code()).isZero();
    as("alice", "send", group, "not for later");
    as("alice", "group", "history", group, "on");
    as("alice", "group", "add", group, bob);

    assertThat(as("bob", "read", group).out())
        .contains("> for all")
        .doesNotContain("not for later");
  }

  @Test
  void a_command_asks_for_missing_keys_and_that_of_another_member_answers() {
    String carol = key("carol");
    String group = as("alice", "group", "create", "Tea", bob, carol).out().strip();
    as("bob", "send", group, "so it is no request for Bob");
    as("alice", "send", group, "before Carol had a key");
    as("carol", "send", group, "nor for Carol");

    Result waiting = as("carol", "read", group);
    assertThat(waiting.out()).contains("Waiting for another member to come online");
    assertThat(waiting.err()).contains("Asked for missing keys in " + group);
    as("bob", "read", group);

    assertThat(as("carol", "read", group).out()).contains("> before Carol had a key");
  }
}
