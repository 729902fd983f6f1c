package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.Shell.Result;
import dev.parley.client.network.Club;
import dev.parley.client.network.NetworkClient;
import dev.parley.crypto.Mnemonic;
import dev.parley.node.TestNetwork;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lost device, in the terminal. */
@Tag("slow")
class LostCommandTest {
  private static final String PASSPHRASE = "correct horse";

  @TempDir private Path directory;
  private Club club;
  private String dora;

  @BeforeEach
  void start() {
    club = new Club(directory.resolve("nodes"));
    dora = person("dora", Role.MEMBER);
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private String person(String name, Role role) {
    String address = KeyFiles.create(directory.resolve(name).toString(), PASSPHRASE);
    await(NetworkClient.of(club.root()).add(Address.parse(address), role));
    run(name, "chat name " + name);
    return address;
  }

  private Result attempt(String user, String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.addAll(
        List.of(
            "--key",
            directory.resolve(user).toString(),
            "--node",
            TestNetwork.url(club.network.first()).toString()));
    return new Shell()
        .environment("PARLEY_PASSPHRASE", PASSPHRASE)
        .run(words.toArray(String[]::new));
  }

  private Result run(String user, String line) {
    Result result = attempt(user, line);
    assertThat(result.code()).as(result.err()).isZero();
    return result;
  }

  @Test
  void the_owner_locks_the_device_out_and_a_friend_goes_on_with_her_new_key() throws IOException {
    String ben = person("ben", Role.MEMBER);
    String group = run("ben", "chat group create Rowing " + dora).out().strip();
    run("dora", "chat send " + group + " ahoy");
    run("dora", "chat send " + ben + " before");
    Files.copy(directory.resolve("dora"), directory.resolve("thief"));
    Path backup = Files.writeString(directory.resolve("dora.backup"), "mine");
    assertThat(attempt("dora", "chat lost").err()).contains("nothing was changed");

    Result lost = run("dora", "chat lost --yes --light");

    String next = lost.lines().get(0);
    assertThat(Mnemonic.parse(lost.lines().get(1)).key(0).address()).hasToString(next);
    assertThat(lost.err()).contains("Rowing");
    assertThat(backup).hasContent("mine");
    assertThat(attempt("thief", "chat send " + ben + " hello").err()).contains("not_invited");
    assertThat(run("ben", "chat inbox").err())
        .contains("has a new key, " + next + ". No admin has confirmed this");
    run("ben", "chat newkeys --accept " + dora);
    run("dora", "chat send " + ben + " after");
    assertThat(run("ben", "chat read " + next).out()).contains("before", "after");
    assertThat(run("dora", "chat read " + ben).out()).contains("before", "after");
    new Shell()
        .environment("PARLEY_PASSPHRASE", PASSPHRASE)
        .input(lost.lines().get(1))
        .run("key", "import", "--light", "--key", directory.resolve("phone").toString());
    assertThat(run("phone", "chat read " + ben).out()).contains("after");
    assertThat(run("ben", "chat read " + group).err())
        .contains("parley chat group replace " + dora);
    assertThat(run("ben", "chat group replace --yes " + dora).lines()).containsExactly(group);
    assertThat(run("dora", "chat read " + group).out()).contains("ahoy");
  }

  @Test
  void an_admin_undoes_a_thief_who_was_first_and_the_owner_goes_on_with_the_key_that_she_has_made()
      throws IOException {
    person("ada", Role.ADMIN);
    run("ada", "network add --admin " + dora);
    Files.copy(directory.resolve("dora"), directory.resolve("thief"));
    String helper = KeyFiles.create(directory.resolve("helper").toString(), PASSPHRASE);
    run("helper", "chat join " + run("thief", "network invite").out().strip());
    run("thief", "chat lost --yes --light");
    Result late = attempt("dora", "chat lost --yes --light");
    assertThat(late.err()).contains("ask an admin");

    Result replaced = run("ada", "network replace --yes --stolen-for 1d " + dora);
    assertThat(run("ada", "network links").out()).contains("replaces the account " + dora + ":");
    assertThat(run("ada", "chat join --look " + replaced.out().strip()).err())
        .contains("replaces the account " + dora);
    run("dora", "chat lost --link " + replaced.out().strip());

    assertThat(replaced.err()).contains("removed: " + helper);
    assertThat(attempt("thief", "chat inbox").err()).contains("not_invited");
    assertThat(run("ada", "chat newkeys").out())
        .contains("has a new key, " + late.lines().get(0), "\"ada\"", "confirmed this.");
    assertThat(run("dora", "network members").out())
        .contains(late.lines().get(0), "dora")
        .doesNotContain(helper);
  }

  @Test
  void the_new_key_has_the_shared_settings_but_not_the_old_devices() throws IOException {
    String ben = person("ben", Role.MEMBER);
    run("dora", "chat send " + ben + " hello");
    run("dora", "chat nickname " + ben + " Benny");
    run("dora", "chat mute " + ben + " 8h");
    assertThat(run("dora", "chat devices --name Desk").out()).contains("Desk", "this device");
    assertThat(attempt("dora", "chat devices --forget 12").err()).contains("no other device");

    run("dora", "chat lost --yes --light");
    Files.delete(directory.resolve("dora.db"));

    assertThat(run("dora", "chat inbox").lines())
        .filteredOn(line -> line.contains(ben))
        .singleElement()
        .asString()
        .contains("\"Benny\" (muted)");
    assertThat(run("dora", "chat devices").out()).isEmpty();
  }

  @Test
  void replacing_an_admin_with_undo_reverts_what_the_thief_has_done() throws IOException {
    person("ada", Role.ADMIN);
    String carl = person("carl", Role.ADMIN);
    Files.copy(directory.resolve("carl"), directory.resolve("thief"));
    String accomplice = KeyFiles.create(directory.resolve("accomplice").toString(), PASSPHRASE);
    run("thief", "network add --admin " + accomplice);
    run("thief", "network remove --yes " + dora);

    Result replaced = run("ada", "network replace --yes --undo " + carl);
    String next = run("carl", "chat lost --light --link " + replaced.out().strip()).lines().get(0);

    assertThat(replaced.err()).contains("goes: " + accomplice, "will be member: " + dora);
    assertThat(run("dora", "network members").out())
        .contains(dora, next)
        .doesNotContain(accomplice, carl);
    assertThat(attempt("thief", "chat inbox").err()).contains("not_invited");
    assertThat(run("dora", "chat newkeys").out()).contains("has a new key, " + next);
  }

  @Test
  void a_crash_while_the_key_files_are_moved_is_finished_by_the_next_run() throws IOException {
    Path waiting = Files.createDirectory(directory.resolve("dora.next"));
    String next = KeyFiles.create(waiting.resolve("dora").toString(), PASSPHRASE);
    await(NetworkClient.of(club.root()).add(Address.parse(next), Role.MEMBER));
    Files.writeString(waiting.resolve("done"), dora);
    Path retired = Files.createDirectory(directory.resolve("dora.old-" + dora));
    Files.delete(directory.resolve("dora.db"));

    run("dora", "chat lost");

    assertThat(run("dora", "chat name Dora").err()).isEmpty();
    assertThat(await(NetworkClient.of(club.root()).names(List.of(Address.parse(next)))))
        .containsValue("Dora");
    assertThat(waiting).doesNotExist();
    assertThat(retired.resolve("dora")).exists();
  }
}
