package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.config.NodeConfig;
import dev.parley.node.config.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The real dpkg and debconf install the package into a directory. The program is a dummy, and so
/// are the commands that need root. `src/test/deployment/debian/run` tests the real ones.
@Tag("release")
class DebianPackageTest {

  private static final String LINK = "https://chat.example.org/#join=A7xk-_9";
  private static final List<String> NEED_ROOT =
      List.of("useradd", "chown", "systemctl", "deb-systemd-helper", "deb-systemd-invoke");

  /// Logs its call with the version of the installed program.
  private static final String DUMMY =
      """
      #!/bin/sh
      echo "${0##*/} $* [$(cat "$DPKG_ROOT/usr/lib/parley/parley" 2>&-)]" >>"$DPKG_ROOT/calls"
      [ "$1" != show ] || echo inactive
      [ "$2" != is-active ]
      """;

  private static final String DPKG =
      "dpkg --root=$DPKG_ROOT --log=/dev/null --force-not-root,script-chrootless,depends,bad-path ";

  /// As dpkg-reconfigure does it, which works only for root.
  private static final String RECONFIGURE =
      "echo FSET parley/domain seen false | debconf-communicate && DEBCONF_RECONFIGURE=1"
          + " $DPKG_ROOT/var/lib/dpkg/info/parley.postinst configure 1.0";

  @TempDir static Path built;
  @TempDir Path root;

  private Path settings;

  @BeforeAll
  static void build() throws Exception {
    Programs.assumeInstalled("dpkg", "dpkg-deb", "debconf-set-selections");
    Programs.assumeInstalled(
        Files.readString(Path.of("/usr/share/debconf/frontend")).contains("DPKG_ROOT"),
        "this debconf is too old to work in another directory");
    for (String command : NEED_ROOT) {
      write(built.resolve("bin").resolve(command), DUMMY).toFile().setExecutable(true);
    }
    pack("1.0-rc1", "old.deb");
    pack("1.0", "new.deb");
  }

  @BeforeEach
  void emptySystem() throws IOException {
    settings = root.resolve("etc/parley/node.toml");
    write(root.resolve("etc/debconf.conf"), Files.readString(Path.of("/etc/debconf.conf")));
    write(root.resolve("var/lib/dpkg/status"), "");
    Files.createDirectories(root.resolve("var/cache/debconf"));
    Files.createDirectories(root.resolve("run/systemd/system"));
  }

  @Test
  void the_same_input_gives_the_same_package() throws Exception {
    pack("1.0", "again.deb");

    assertThat(built.resolve("again.deb")).hasSameBinaryContentAs(built.resolve("new.deb"));
    assertThat(run("dpkg-deb --field old.deb", ""))
        .contains("Version: 1.0~rc1", "libc6 (>= 2.17)")
        .doesNotContain("jre", "jdk");
    assertThat(run("dpkg-deb --contents new.deb", "").lines())
        .allMatch(line -> line.matches("(drwxr-xr-x|-rwxr-xr-x|-rw-r--r--) root/root .*"));
  }

  @Test
  void without_a_repository_it_has_no_files_for_apt() throws Exception {
    assertThat(run("dpkg-deb --contents new.deb", "")).doesNotContain("/etc/apt", "keyrings");
  }

  @Test
  void a_repository_needs_an_address_and_a_key_that_is_public() {
    String url = "https://apt.example.org";
    String key = "-----BEGIN PGP PUBLIC KEY BLOCK-----\n";
    String both = key + key.replace("PUBLIC", "PRIVATE");

    assertThatThrownBy(() -> pack("1.0", "no.deb", Map.of("APT_PUBLIC_KEY", key)))
        .hasMessageContaining("APT_URL is not a URL");
    assertThatThrownBy(() -> pack("1.0", "no.deb", Map.of("APT_URL", url)))
        .hasMessageContaining("APT_PUBLIC_KEY is not a public key");
    assertThatThrownBy(() -> pack("1.0", "no.deb", Map.of("APT_URL", url, "APT_PUBLIC_KEY", both)))
        .hasMessageContaining("APT_PUBLIC_KEY is not a public key");
  }

  @Test
  void it_asks_until_the_answers_are_valid_and_starts_the_node() throws Exception {
    String typed = "a\"b.org\n https://Chat.Example.org/ \nnonsense\n" + LINK + "\n";

    assertThat(run(DPKG + "-i new.deb", typed))
        .contains("This is not a domain", "This is not a link");

    assertThat(activeSettings())
        .contains("domain = \"chat.example.org\"", "join = \"" + LINK + "\"");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
        .isEqualTo("rw-r-----");
    assertThat(root.resolve("var/cache/debconf/config.dat")).content().doesNotContain(LINK);
    assertThat(calls()).contains("deb-systemd-invoke restart parley.service [1.0]");
  }

  @Test
  void an_ip_address_is_used_only_if_the_admin_confirms_it() throws Exception {
    assertThat(run(DPKG + "-i new.deb", "203.0.113.10\nno\n2001:db8::1\nyes\n\n"))
        .contains("IP address 203.0.113.10 instead", "IP address 2001:db8::1 instead");

    assertThat(activeSettings()).contains("domain = \"2001:db8::1\"");
  }

  @Test
  void for_a_restore_it_starts_no_node_also_when_it_is_configured_again() throws Exception {
    assertThat(run(DPKG + "-i new.deb", "chat.example.org\nrestore\n")).contains("parley restore");

    assertThat(NodeFiles.hasUnfinishedRestore(root.resolve("var/lib/parley"))).isTrue();
    assertThat(activeSettings()).contains("domain = \"chat.example.org\"", "join = \"\"");
    assertThat(calls()).noneMatch(call -> call.contains("start parley.service"));

    run("DEBCONF_RECONFIGURE=1 $DPKG_ROOT/var/lib/dpkg/info/parley.postinst configure 1.0", "\n\n");
    assertThat(NodeFiles.hasUnfinishedRestore(root.resolve("var/lib/parley"))).isTrue();
    assertThat(calls()).noneMatch(call -> call.contains("start parley.service"));
  }

  @Test
  void without_answers_and_without_systemd_it_installs_valid_settings() throws Exception {
    Files.delete(root.resolve("run/systemd/system"));

    assertThat(unattended(DPKG + "-i new.deb")).contains("systemd is not running");

    assertThat(activeSettings())
        .containsExactly("domain = \"\"", "join = \"\"", "directory = \"/var/backups/parley\"");
    assertThat(NodeConfig.load(settings, Map.of(), Map.of()).ignored()).isEmpty();
    assertThat(Files.readAllLines(settings))
        .hasSizeLessThan(15)
        .anyMatch(line -> line.contains("/usr/share/parley/all-settings.toml"));
    assertThat(root.resolve("usr/share/parley/all-settings.toml"))
        .hasSameBinaryContentAs(NodeConfig.DEFAULT_FILE);
    assertThat(calls()).noneMatch(call -> call.matches("(systemctl|deb-systemd-invoke) .*"));
  }

  @Test
  void an_invalid_preseeded_domain_stops_the_installation_until_it_is_corrected() throws Exception {
    preseed("domain string chat.example.org:8443");
    assertThatThrownBy(() -> unattended(DPKG + "-i new.deb"))
        .hasMessageContaining("is not a domain or an IP address");

    preseed("domain string 2001:db8::7");
    unattended(DPKG + "--configure parley");

    assertThat(activeSettings()).contains("domain = \"2001:db8::7\"");
  }

  @Test
  void an_upgrade_stops_the_old_program_starts_the_new_one_and_keeps_edits() throws Exception {
    run(DPKG + "-i old.deb", "chat.example.org\n\n");
    write(settings, "# No domain any more.\n");

    assertThat(run(DPKG + "-i new.deb", "other.example.org\n")).doesNotContain("Domain");

    assertThat(settings).hasContent("# No domain any more.");
    assertThat(calls())
        .filteredOn(call -> call.startsWith("deb-systemd-invoke"))
        .endsWith(
            "deb-systemd-invoke stop parley.service [1.0-rc1]",
            "deb-systemd-invoke restart parley-turn.service [1.0]",
            "deb-systemd-invoke restart parley.service [1.0]");
  }

  @Test
  void the_turn_secret_survives_an_upgrade_and_a_purge_leaves_nothing() throws Exception {
    Path file = root.resolve("etc/parley/turn.secret");
    Path dropIns = root.resolve("etc/systemd/system/coturn.service.d");
    assertThat(unattended(DPKG + "-i old.deb")).contains("apt install coturn nftables");
    String secret = Files.readString(file);

    unattended(DPKG + "-i new.deb");
    assertThat(file).content().matches("[0-9a-f]{64}").isEqualTo(secret);
    assertThat(dropIns).isNotEmptyDirectory();

    unattended(DPKG + "--purge parley");
    assertThat(List.of(file.getParent(), dropIns)).allMatch(Files::notExists);
  }

  @Test
  void settings_from_before_are_kept_and_reconfiguring_changes_one_line() throws Exception {
    String mine = "# Mine.\n%s\n[other]\ndomain = \"stays\"\n";
    write(settings, String.format(Locale.ROOT, mine, "  domain='old.example.org' # since May"));
    write(root.resolve("var/lib/parley/network.json"), "{}");
    preseed("domain string preseeded.example.org");

    run(DPKG + "-i new.deb", "");
    assertThat(settings)
        .hasContent(String.format(Locale.ROOT, mine, "  domain='old.example.org' # since May"));

    assertThat(run(RECONFIGURE, "203.0.113.7\nyes\n")).doesNotContain("Link for a node");
    assertThat(settings).hasContent(String.format(Locale.ROOT, mine, "domain = \"203.0.113.7\""));
    assertThat(run(RECONFIGURE, "\n")).contains("It is 203.0.113.7 now");
    assertThat(settings).hasContent(String.format(Locale.ROOT, mine, "domain = \"203.0.113.7\""));
    run(RECONFIGURE, "none\n");
    assertThat(settings).hasContent(String.format(Locale.ROOT, mine, "domain = \"\""));
  }

  @Test
  void a_domain_that_people_use_changes_only_if_the_admin_agrees() throws Exception {
    installWithWorkingDomain("DONE");

    assertThat(run(RECONFIGURE, "talk.example.org\n\n"))
        .contains("from chat.example.org to talk.example.org", "old DNS record", "Passkeys");
    assertThat(run(RECONFIGURE, "none\nno\n")).contains("Remove the domain chat.example.org?");
    assertThat(activeSettings()).contains("domain = \"chat.example.org\"");

    run(RECONFIGURE, "talk.example.org\nyes\n");
    assertThat(activeSettings()).contains("domain = \"talk.example.org\"");

    // The last answer is not the next default.
    run(RECONFIGURE, "other.example.org\n\n");
    assertThat(activeSettings()).contains("domain = \"talk.example.org\"");

    // The new name has never worked.
    assertThat(run(RECONFIGURE, "chat.example.org\n")).doesNotContain("Change the domain");
    assertThat(activeSettings()).contains("domain = \"chat.example.org\"");
  }

  @Test
  void before_the_first_admin_the_domain_changes_without_a_question() throws Exception {
    installWithWorkingDomain("AWAITING_ADMIN");

    assertThat(run(RECONFIGURE, "talk.example.org\n")).doesNotContain("Change the domain");

    assertThat(activeSettings()).contains("domain = \"talk.example.org\"");
  }

  private void installWithWorkingDomain(String stage) throws Exception {
    run(DPKG + "-i new.deb", "chat.example.org\n\n");
    write(root.resolve("var/lib/parley/public-urls"), "https://chat.example.org\n");
    write(root.resolve("var/lib/parley/network.json"), "{\"stage\": \"" + stage + "\"}");
  }

  @Test
  void data_is_deleted_only_by_a_purge_and_only_if_the_admin_agrees() throws Exception {
    unattended(DPKG + "-i new.deb");
    Path key = write(root.resolve("var/lib/parley/root.key"), "secret");
    Path backup = write(root.resolve("var/backups/parley/1/root.key"), "secret");

    unattended(DPKG + "--remove parley");
    assertThat(calls()).contains("deb-systemd-invoke stop parley.service [1.0]");
    assertThat(settings).exists();

    assertThat(unattended(DPKG + "--purge parley")).contains("still in /var/lib/parley");
    assertThat(settings).doesNotExist();
    assertThat(List.of(key, backup)).allMatch(Files::exists);

    unattended(DPKG + "-i new.deb");
    run(DPKG + "--purge parley", "yes\n");
    assertThat(List.of(key.getParent(), backup.getParent())).allMatch(Files::notExists);
  }

  @ParameterizedTest
  @CsvSource({
    "root, '', backup, /etc/parley/node.toml:/var/lib/parley",
    "parley, '', doctor, /etc/parley/node.toml:/var/lib/parley",
    "ada, '', doctor, :",
    "root, '', node, :",
    "root, PARLEY_DATA=/other, backup, :/other",
    "root, PARLEY_CONFIG=other.toml, backup, other.toml:"
  })
  void only_commands_for_the_service_get_its_settings(
      String user, String variable, String command, String expected) throws Exception {
    // The last line would start the program.
    String wrapper = Files.readString(Path.of("conf/debian/parley")).replaceFirst("exec .*", "");
    Path script =
        write(
            root.resolve("wrapper"),
            String.format(
                Locale.ROOT,
                "id() { echo %s; }\n%secho \"$PARLEY_CONFIG:$PARLEY_DATA\"",
                user,
                wrapper));

    assertThat(run(variable + " sh " + script + " " + command, "").strip()).isEqualTo(expected);
  }

  private static void pack(String version, String file) throws Exception {
    pack(version, file, Map.of());
  }

  private static void pack(String version, String file, Map<String, String> apt) throws Exception {
    Path tree = built.resolve("tree-" + file);
    write(tree.resolve("parley"), version);
    write(tree.resolve("runtime/lib/libjava.so"), "GLIBC_2.17 GLIBC_2.9");
    String out = built.resolve(file).toString();
    ProcessBuilder make = new ProcessBuilder(".ci/make-deb", tree.toString(), version, "all", out);
    make.environment().keySet().removeIf(name -> name.startsWith("APT_"));
    make.environment().putAll(apt);
    Programs.run(make);
  }

  private static Path write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private void preseed(String answer) throws Exception {
    run("debconf-set-selections", "parley parley/" + answer + "\n");
  }

  private String unattended(String command) throws Exception {
    return run("DEBIAN_FRONTEND=noninteractive " + command, "");
  }

  private String run(String command, String typed) throws Exception {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).directory(built.toFile());
    shell.environment().clear();
    shell.environment().put("PATH", built.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin");
    shell.environment().put("DPKG_ROOT", root.toString());
    shell.environment().put("DEBIAN_FRONTEND", "teletype");
    return Programs.run(shell.redirectInput(write(root.resolve("typed"), typed).toFile()));
  }

  private List<String> activeSettings() throws IOException {
    return Files.readAllLines(settings).stream().filter(line -> line.matches("[a-z].*")).toList();
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(root.resolve("calls"));
  }
}
