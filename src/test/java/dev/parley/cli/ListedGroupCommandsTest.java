package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.node.TestNetwork;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Listed groups and links with approval, in the terminal.
@Tag("slow")
class ListedGroupCommandsTest {

  private static final String PASSPHRASE = "correct horse";
  private static final String SHARED =
      "New members see earlier messages, except disappearing ones and those sent while history"
          + " was off.";
  private static final String CLOSED = "New members see only what is written after they join.";

  @TempDir private Path directory;
  private PrivateNetworkUsers club;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
    newKey("ada");
    run("ada", "chat join --name Ada " + asRoot("network invite --admin").out().strip());
    await()
        .until(() -> json(run("ada", "network status --json")).getString("role").equals("admin"));
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private String newKey(String user) {
    return KeyFiles.create(directory.resolve(user).toString(), PASSPHRASE);
  }

  private Result arrives(String user) {
    newKey(user);
    return run(user, "chat join --name " + user + " " + run("ada", "network invite").out().strip());
  }

  private Result attempt(Reader input, String line, String option, Path file) {
    String url = TestNetwork.url(club.network.first()).toString();
    Stream<String> words =
        Stream.concat(
            Stream.of(line.split(" ")), Stream.of(option, file.toString(), "--node", url));
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", PASSPHRASE)
        .run(new BufferedReader(input), new StringWriter(), words.toArray(String[]::new));
  }

  private Result attempt(String user, String line) {
    return attempt(Reader.nullReader(), line, "--key", directory.resolve(user));
  }

  private Result run(String user, String line) {
    return ok(attempt(user, line));
  }

  private Result asRoot(String line) {
    return ok(attempt(Reader.nullReader(), line, "--data", club.network.data("first")));
  }

  private static Result ok(Result result) {
    assertThat(result.code()).as(result.err()).isZero();
    return result;
  }

  private static JsonObject json(Result result) {
    return new JsonObject(result.out());
  }

  @Test
  void an_admin_undoes_a_removal_with_data_and_an_account_deletion() {
    arrives("ben");
    arrives("mara");
    run("ben", "chat send General insult");
    run("mara", "chat send General goodbye");
    assertThat(run("ada", "chat read General").out()).contains("insult", "goodbye");

    assertThat(attempt("ada", "network remove ben --with-data").code()).isNotZero();
    assertThat(attempt("mara", "network delete-account").code()).isNotZero();
    run("ada", "network remove ben --with-data --yes");
    run("mara", "network delete-account --yes");
    assertThat(run("ada", "chat read General").out()).doesNotContain("insult", "goodbye");
    assertThat(run("ada", "network undo").out()).contains("purge by", "account deletion by");

    for (String line : run("ada", "network undo --json").out().lines().toList()) {
      String undo = "network undo " + new JsonObject(line).getString("op_id");
      run("ada", undo);
      assertThat(attempt("ada", undo).err()).contains("no such purge");
    }
    assertThat(run("ada", "chat read General").out()).contains("insult", "goodbye");
  }

  private JsonObject listed(String user, String title) {
    return run(user, "chat groups --json").lines().stream()
        .map(JsonObject::new)
        .filter(one -> one.getString("title").equals(title))
        .findAny()
        .orElseThrow();
  }

  @Test
  void a_newcomer_arrives_in_general_and_reads_its_history() {
    String general = listed("ada", "General").getString("chat_id");
    run("ada", "chat send --committed " + general + " welcome");

    assertThat(arrives("mara").err()).contains("You joined the group \"General\".");

    assertThat(run("mara", "chat inbox").out()).contains("General").doesNotContain("requests");
    await()
        .untilAsserted(() -> {
          run("ada", "chat read " + general);
          assertThat(run("mara", "chat read " + general).out()).contains("welcome");
        });
    assertThat(run("mara", "chat group members " + general).lines())
        .hasSize(2)
        .noneMatch(line -> line.contains(" by "));
  }

  @Test
  void a_new_group_shows_earlier_messages_unless_its_creator_turns_that_off() {
    for (String kind : List.of("", " --announcements", " --listed")) {
      String shared = run("ada", "chat group create Crew" + kind).out().strip();
      String closed = run("ada", "chat group create Board --no-history" + kind).out().strip();

      assertThat(run("ada", "chat group history " + shared).lines()).containsExactly(SHARED);
      assertThat(run("ada", "chat group history " + closed).lines()).containsExactly(CLOSED);
    }
  }

  @Test
  void whoever_adds_a_member_or_makes_a_link_is_told_what_newcomers_see() {
    arrives("mara");
    String shared = run("ada", "chat group create Crew").out().strip();
    String closed = run("ada", "chat group create Board --no-history").out().strip();

    assertThat(run("ada", "chat group add " + shared + " mara").err()).contains(SHARED);
    assertThat(run("ada", "chat group invite " + closed).err()).contains(CLOSED);
    assertThat(run("ada", "chat group invite --json " + closed).err()).doesNotContain(CLOSED);
  }

  @Test
  void groups_are_created_listed_and_joined_by_a_unique_title_or_an_id() {
    arrives("mara");
    assertThat(attempt("mara", "chat group create Mine --listed --everyone").err())
        .contains("only an admin");
    String juniors = run("ada", "chat group create Juniors --listed").out().strip();
    JsonObject news =
        json(run("ada", "chat group create News --listed --everyone --announcements --json"));

    assertThat(news.getString("kind")).isEqualTo("channel");
    assertThat(run("mara", "chat groups").lines())
        .map(line -> line.substring(66))
        .containsExactly(
            "member  \"General\", 2 members, for everyone",
            "open    \"Juniors\", 1 member",
            "due     \"News\", 1 member, announcements, for everyone");
    assertThat(run("mara", "chat inbox").err())
        .contains("You joined the announcement group \"News\".");
    assertThat(run("mara", "chat join juniors").lines())
        .containsExactly("You joined the group \"Juniors\".");
    assertThat(json(run("mara", "chat group history --json " + juniors)).getBoolean("history"))
        .isTrue();

    String twin = run("mara", "chat group create Juniors --listed").out().strip();
    assertThat(attempt("ada", "chat join Juniors").err()).contains("2 groups have this title");
    assertThat(attempt("ada", "chat join Seniors").err()).contains("no listed group");
    assertThat(json(run("ada", "chat join --json " + twin)).getString("state")).isEqualTo("member");
    for (String wrong :
        List.of(
            "chat group create X --everyone",
            "chat group create X --channel",
            "chat join Juniors --look",
            "network invite --approval --uses 2",
            "network approve --all Mara")) {
      assertThat(attempt("ada", wrong).code()).as(wrong).isEqualTo(2);
    }
  }

  @Test
  void the_interactive_chat_joins_the_groups_for_everyone() {
    arrives("mara");
    run("ada", "chat group create News --listed --everyone");

    Reader typing = new StringReader("/open News\n/open General\nhello\n");

    Result session = ok(attempt(typing, "chat", "--key", directory.resolve("mara")));

    assertThat(session.out()).contains("Writing to \"News\"");
    await()
        .untilAsserted(() -> assertThat(run("ada", "chat read General").out()).contains("hello"));
  }

  @Test
  void a_running_chat_joins_a_new_group_for_everyone() throws IOException {
    arrives("mara");
    PipedWriter keyboard = new PipedWriter();
    Reader typing = new PipedReader(keyboard);
    CompletableFuture<Result> session =
        CompletableFuture.supplyAsync(
            () -> attempt(typing, "chat", "--key", directory.resolve("mara")),
            work -> new Thread(work).start());
    try (keyboard) {
      keyboard.write("/open General\nhello\n");
      keyboard.flush();
      await().until(() -> run("ada", "chat read General").out().contains("hello"));

      run("ada", "chat group create News --listed --everyone");

      await().until(() -> listed("ada", "News").getInteger("members") == 2);
    }
    ok(session.join());
  }

  @Test
  void after_a_replace_the_only_admin_manages_the_same_groups() {
    arrives("mara");
    String juniors = run("ada", "chat group create Juniors --listed").out().strip();
    String general = listed("ada", "General").getString("chat_id");

    String link = asRoot("network replace --yes Ada").out().strip();
    String next = newKey("new");
    assertThat(run("new", "chat join --replace " + link).err()).contains("General", "Juniors");

    for (String group : List.of(juniors, general)) {
      await().until(() -> attempt("new", "chat group title " + group + " Ours").code() == 0);
      await()
          .untilAsserted(() ->
              assertThat(run("new", "chat group members " + group).lines())
                  .filteredOn(line -> line.contains("admin"))
                  .singleElement()
                  .asString()
                  .startsWith(next));
    }
  }

  @Test
  void a_removal_from_the_network_bans_from_no_listed_group() {
    arrives("mara");
    run("ada", "chat group create Juniors --listed");
    run("mara", "chat join Juniors");

    List<String> removed = run("ada", "network remove mara").lines();

    assertThat(removed).noneMatch(line -> line.contains("from the"));
    await().until(() -> listed("ada", "Juniors").getInteger("members") == 1);
    run("ada", "network add " + removed.getFirst().replace("removed ", ""));
    assertThat(run("mara", "chat inbox").err()).contains("You joined the group \"Juniors\".");
  }

  @Test
  void newcomers_by_the_poster_wait_until_an_admin_approves_or_declines() {
    String poster = asRoot("network invite --approval").out().strip();
    String mara = newKey("mara");
    String eve = newKey("eve");
    String finn = newKey("finn");

    Result asked = run("mara", "chat join --name Mara " + poster);
    run("eve", "chat join --name Eve " + poster);

    assertThat(asked.out()).startsWith("You asked to join");
    assertThat(asked.err()).contains("An admin must approve");
    assertThat(attempt("mara", "chat inbox").err()).contains("an admin must still approve");
    assertThat(attempt("mara", "chat").err())
        .contains("an admin must still approve")
        .doesNotContain("not in this private network");
    assertThat(run("ada", "network approve").lines())
        .containsExactlyInAnyOrder(mara + "  \"Mara\"", eve + "  \"Eve\"");
    assertThat(run("ada", "network status").out()).contains("waiting         2");
    assertThat(run("ada", "network links").out()).contains("with approval", poster);
    assertThat(run("ada", "network members").out()).doesNotContain(mara);

    assertThat(run("ada", "network remove Eve").lines()).containsExactly("removed " + eve);
    assertThat(attempt("ada", "network add Mara --admin").err()).contains("is no member yet");
    assertThat(run("ada", "network approve Mara").lines()).containsExactly("approved " + mara);

    assertThat(run("mara", "chat inbox").out()).contains("General");
    assertThat(run("mara", "network invite --approval").lines()).containsExactly(poster);
    assertThat(json(run("finn", "chat join --json " + poster)).getBoolean("waiting")).isTrue();
    assertThat(json(asRoot("network approve --all --json")).getString("approved")).isEqualTo(finn);
    assertThat(run("ada", "network approve").err()).contains("Nobody waits");
  }
}
