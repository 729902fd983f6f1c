package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.cli.InProcessCli.Result;
import dev.parley.cli.KeyFiles;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.content.IdentityBlob;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A club founds a network, lets people in by links, and throws one out, all with commands.
@Tag("slow")
class PrivateNetworkCommandsIT {

  private static final String PUBLIC_URL = "https://club.example";

  @TempDir private Path directory;

  private String url;

  private Result run(String input, Stream<String> first, String... words) {
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", "secret")
        .input(input)
        .run(Stream.concat(first, Stream.of(words)).toArray(String[]::new));
  }

  private Result network(String... words) {
    return run("", Stream.of("network", "--data", directory.resolve("data").toString()), words);
  }

  private Result chat(String user, String... words) {
    return run("", Stream.of("chat", "--node", url, "--key", key(user)), words);
  }

  /// Without --node, so the link has to name the node's real address.
  private Result join(String user, String link) {
    return run(
        link.replace(PUBLIC_URL, url),
        Stream.of("chat", "--key", key(user)),
        "join",
        "-",
        "--name",
        user);
  }

  private String key(String user) {
    return directory.resolve(user + ".json").toString();
  }

  /// Publishes a name without any check, as a modified client would.
  private void claimName(SigningKey key, String name) {
    ParleyClientImpl client = ParleyClientImpl.blocking(ClientOptions.of(URI.create(url), key));
    Bytes old = await(client.identity(key.address())).orElseThrow().blob();
    await(client.putIdentity(IdentityBlob.parse(old).orElseThrow().withName(name).encode(), 0));
    await().until(() -> ok(network("members")).contains('"' + name + '"'));
    await(client.close());
  }

  private static String ok(Result result) {
    assertThat(result.code()).as(result.err()).isZero();
    return result.out().strip();
  }

  private static String failure(Result result) {
    assertThat(result.code()).as(result.out()).isEqualTo(1);
    return result.err();
  }

  private void purgeAndLimitFiles(String mara, String group) throws IOException {
    String file = Files.write(directory.resolve("a.bin"), new byte[300_000]).toString();
    ok(chat("Mara", "send", group, "--committed", "--file", file));
    JsonObject message = new JsonObject(ok(chat("Ada", "read", group, "--limit", "1", "--json")));
    String id = message.getJsonArray("files").getJsonObject(0).getString("file_id");
    ok(network("purge", "--file", mara + "/" + id, "--yes"));
    String here = directory.toString();
    await().until(() -> chat("Ada", "save", group, "--to", here).err().contains("was deleted"));

    ok(network("set", "--quota", "200KB"));
    assertThat(failure(chat("Mara", "send", group, "--file", file))).contains("quota_exceeded");
    ok(network("set", "--quota", "2GB", "--largest-file", "100KB"));
    // The node refuses at once, but GET /node names the new limit a moment later.
    await()
        .until(
            () -> failure(chat("Mara", "send", group, "--file", file)).contains("at most 100 KB"));
  }

  @Test
  void a_club_is_run_with_commands() throws IOException {
    String ada = KeyFiles.create(key("Ada"), "secret");
    String mara = KeyFiles.create(key("Mara"), "secret");
    SigningKey evesKey = KeyFiles.createKey(key("Eve"), "secret");
    String eve = evesKey.address().toString();
    try (JarNode node =
        JarNode.in(
            directory, Map.of("PARLEY_HTTP_URL", PUBLIC_URL), "--data", "data", "--private")) {
      url = node.url().toString();
      assertThat(ok(network("set", "--name", "Riverside", "--quota", "2GB"))).contains("2.0 GB");
      assertThat(failure(chat("Ada", "inbox"))).contains("Ask one of its admins");

      // The node publishes its URL in the background.
      await().until(() -> ok(network("status")).contains(PUBLIC_URL));
      String first = ok(network("invite", "--admin", "--expires", "2h"));
      assertThat(first).matches(PUBLIC_URL + "/#join=\\S+");
      assertThat(ok(network("links"))).contains("for an admin");
      assertThat(ok(chat("Nobody", "join", first, "--look"))).contains("\"Riverside\"");
      assertThat(ok(join("Ada", first))).isEqualTo("You joined the network \"Riverside\".");
      assertThat(failure(join("Eve", first))).contains("used up. Ask");
      assertThat(failure(join("Ada", first))).contains("you are in the network already");
      assertThat(failure(join("Eve", first.substring(0, first.length() - 3))))
          .contains("copy all of it");

      String group = ok(chat("Ada", "group", "create", "Rowing"));
      String link = ok(chat("Ada", "group", "invite", group, "--uses", "5"));
      assertThat(ok(join("Mara", link))).contains("the group \"Rowing\"", "from Ada (" + ada);
      ok(chat("Mara", "send", group, "hello"));
      assertThat(ok(chat("Ada", "read", group))).endsWith("Mara> hello");
      purgeAndLimitFiles(mara, group);
      assertThat(ok(chat("Ada", "group", "members", group))).contains("by a link of " + ada);
      assertThat(ok(chat("Ada", "group", "invite", group, "--list")))
          .contains("used 1 of 5", link, "joined: " + mara);
      ok(chat("Ada", "group", "invite", group, "--revoke", link));
      assertThat(failure(join("Eve", link))).contains("turned off. Ask Ada");

      Supplier<Result> invite =
          () -> run("", Stream.of("network", "--node", url, "--key", key("Mara")), "invite");
      assertThat(failure(invite.get())).contains("only an admin");
      ok(network("add", "Mara", "--admin"));
      ok(join("Eve", ok(invite.get())));
      assertThat(ok(network("members"))).contains("by " + mara + "  \"Eve\"");
      assertThat(ok(network("links"))).contains("joined: " + eve + "  \"Eve\"");
      assertThat(failure(chat("Eve", "name", "mara"))).contains("Another member has this name");
      claimName(evesKey, "mara");
      assertThat(failure(network("remove", "Mara"))).contains(mara, eve, "2 people have this name");
      assertThat(failure(network("remove", "Finn"))).contains("nobody is named \"Finn\"");
      ok(chat("Eve", "name", "Eve"));
      Result removal = network("remove", "Mara", "--key", key("Ada"));
      assertThat(ok(removal).lines())
          .containsExactly("removed " + mara, "removed " + mara + " from the group \"Rowing\"");
      assertThat(removal.err()).contains("1 person", eve, "--throw-out", "until their admins");
      assertThat(ok(chat("Ada", "group", "members", group))).doesNotContain(mara);
      assertThat(failure(chat("Mara", "send", group, "hello?"))).contains("you are not in it");
      assertThat(failure(network("remove", mara, "--throw-out"))).contains("nothing was changed");
      assertThat(ok(network("remove", mara, "--throw-out", "--yes"))).isEqualTo("removed " + eve);
      assertThat(failure(network("remove", eve))).contains("is no person, node or link");

      ok(network("purge", "--author", "Mara", "--yes"));
      Result status =
          run("", Stream.of("network", "status", "--json", "--node", url, "--key", key("Ada")));
      JsonObject json = new JsonObject(ok(status));
      assertThat(json.getInteger("people")).isEqualTo(1);
      assertThat(json.getJsonObject("storage").getLong("total")).isPositive();
      assertThat(ok(network("status")))
          .contains("this node  " + PUBLIC_URL, ada + "  admin  \"Ada\"");

      await().until(() -> !ok(network("status")).contains("\"Mara\""));
      assertThat(failure(chat("Mara", "join", ok(network("invite"))))).contains("add you again");
      ok(network("add", mara));
      ok(chat("Mara", "inbox"));
      for (String wrong :
          List.of(
              "invite --expires soon",
              "invite --uses 0",
              "invite --admin --uses 2",
              "set --quota much",
              "purge")) {
        assertThat(network(wrong.split(" ")).code()).as(wrong).isEqualTo(2);
      }
    }
  }
}
