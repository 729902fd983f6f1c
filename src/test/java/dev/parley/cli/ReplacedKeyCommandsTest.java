package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.PrivateNetworkUsers;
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

/// An admin replaces a stolen key, with the command line.
@Tag("slow")
class ReplacedKeyCommandsTest {
  private static final String PASSPHRASE = "correct horse";

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private String dora;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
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
    return new InProcessCli()
        .environment("PARLEY_PASSPHRASE", PASSPHRASE)
        .run(words.toArray(String[]::new));
  }

  private Result run(String user, String line) {
    Result result = attempt(user, line);
    assertThat(result.code()).as(result.err()).isZero();
    return result;
  }

  /// Creates a key file, joins with the link that the admin's command printed, and returns the
  /// address.
  private String joinWithNewKey(String file, Result replaced) {
    String address = KeyFiles.create(directory.resolve(file).toString(), PASSPHRASE);
    assertThat(attempt(file, "chat join " + replaced.out().strip()).err()).contains("--replace");
    run(file, "chat join --replace " + replaced.out().strip());
    return address;
  }

  @Test
  void a_friend_continues_the_dialog_and_the_group_with_the_new_key() {
    person("ada", Role.ADMIN);
    String ben = person("ben", Role.MEMBER);
    String group = run("ben", "chat group create Rowing " + dora).out().strip();
    run("dora", "chat send ben before");

    String next = joinWithNewKey("next", run("ada", "network replace --yes " + dora));

    assertThat(attempt("dora", "chat send " + ben + " hello").err()).contains("not_invited");
    assertThat(run("ben", "chat inbox").err()).contains("has a new key, " + next);
    assertThat(run("dora", "chat read ben").out()).contains("before");
    run("next", "chat name dora");
    assertThat(attempt("ben", "chat send dora secret").err()).contains("ambiguous");
    run("ben", "chat newkeys --accept dora");
    run("next", "chat send " + ben + " after");
    assertThat(run("ben", "chat read dora").out()).contains("before", "after");
    assertThat(run("ben", "chat read " + group).err())
        .contains("parley chat group replace " + dora);
    assertThat(run("ben", "chat group replace --yes " + dora).lines()).containsExactly(group);
    run("ben", "chat send " + group + " ahoy");
    assertThat(run("next", "chat read " + group).out()).contains("ahoy");
  }

  @Test
  void a_name_means_the_latest_key_of_a_person_who_loses_two() {
    String ada = person("ada", Role.ADMIN);
    run("dora", "chat send " + ada + " before");
    String next = joinWithNewKey("next", run("ada", "network replace --yes dora"));
    run("next", "chat name dora");

    assertThat(run("ada", "network replace --yes dora").err())
        .contains(next, "that is revoked")
        .doesNotContain(dora);
  }

  @Test
  void an_admin_removes_a_thief_with_the_people_whom_the_thief_has_invited() throws IOException {
    person("ada", Role.ADMIN);
    run("ada", "network add --admin " + dora);
    Files.copy(directory.resolve("dora"), directory.resolve("thief"));
    String helper = KeyFiles.create(directory.resolve("helper").toString(), PASSPHRASE);
    run("helper", "chat join " + run("thief", "network invite").out().strip());

    Result replaced = run("ada", "network replace --yes --stolen-for 1d " + dora);
    assertThat(run("ada", "network links").out()).contains("replaces the account " + dora + ":");
    assertThat(run("ada", "chat join --look " + replaced.out().strip()).err())
        .contains("replaces the account dora (" + dora + ")");
    String next = joinWithNewKey("next", replaced);

    assertThat(replaced.err()).contains("removed: " + helper);
    assertThat(attempt("thief", "chat inbox").err()).contains("not_invited");
    assertThat(run("ada", "chat newkeys").out())
        .contains("has a new key, " + next, "\"ada\"", "confirmed this.");
    assertThat(run("next", "network members").out()).contains(next).doesNotContain(helper);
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
    String next = joinWithNewKey("next", replaced);

    assertThat(replaced.err()).contains("goes: " + accomplice, "will be member: " + dora);
    assertThat(run("dora", "network members").out())
        .contains(dora, next)
        .doesNotContain(accomplice, carl);
    assertThat(attempt("thief", "chat inbox").err()).contains("not_invited");
    assertThat(run("dora", "chat newkeys").out()).contains("has a new key, " + next);
  }
}
