package dev.parley.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.HexSecretFile;
import dev.parley.protocol.Access;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class IgnoredSettingsTest {

  private static final String PEER = "16Uiu2HAmG9wtyMGxaa9h7tQBJXvKBkL61stVuarXiiPg7pVjtwiW";

  /// The settings are such as `a=1 b=2`. They are added to a file with all defaults.
  private static List<String> ignored(Access access, String settings) {
    Map<String, String> flags = new HashMap<>();
    Arrays.stream(settings.split(" "))
        .map(setting -> setting.split("="))
        .forEach(parts -> flags.put(parts[0], parts[1]));
    return NodeConfig.load(NodeConfig.DEFAULT_FILE, Map.of(), flags).ignoredAt(access);
  }

  @ParameterizedTest
  @CsvSource({
    "store.retention_days=90, PRIVATE, OPEN, network set --message-days",
    "store.file_days=7, PRIVATE, LOCAL, network set --file-days",
    "store.largest_file_mb=0, PRIVATE, OPEN, network set --largest-file",
    "http.other_nodes=https://b.example.org#" + PEER + ", PRIVATE, OPEN, --for-node",
    "http.limits.ip_mb_per_day=1, PRIVATE, OPEN, --quota",
    "p2p.peer_kib_per_second=1, LOCAL, OPEN, only an open node",
    "network_name=Club, LOCAL, PRIVATE, no private network",
    "first_group=All, OPEN, PRIVATE, no private network",
    "node.name=Boathouse, OPEN, PRIVATE, no private network",
    "p2p.allow_networks=10.0.0.0/8, LOCAL, PRIVATE, only to this machine"
  })
  void a_setting_is_named_only_by_the_kind_of_node_that_ignores_it(
      String setting, Access ignores, Access uses, String advice) {
    assertThat(ignored(ignores, setting))
        .singleElement()
        .asString()
        .startsWith("this node ignores " + setting.split("=")[0] + ": ")
        .contains(advice);
    assertThat(ignored(uses, setting)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "https.port=8443, roles=store, domain=example.org",
    "https.email=a@b.org, domain=b.org https.certificate=c https.key=k, domain=b.org",
    "http.limits.ip_connections=5, http.trust_forwarded_for=true, roles=store",
    "backup.interval=1h, roles=store, backup.directory=b",
    "backup.directory=b, roles=demos-signaling, roles=store",
    "p2p.kademlia=false, roles=store, 'roles=store,p2p'",
    "demos.signaling.register_mode=strict, roles=store, roles=demos-signaling",
    "demos.l2ps.networks=net, roles=demos-signaling, roles=demos-l2ps",
    "demos.mail.keep_days=1, roles=store, roles=demos-signaling"
  })
  void a_setting_is_named_if_another_takes_its_effect_away(
      String setting, String ignoredWith, String usedWith) {
    assertThat(ignored(Access.OPEN, setting + " " + ignoredWith))
        .singleElement()
        .asString()
        .startsWith("this node ignores " + setting.split("=")[0] + ": ");
    assertThat(ignored(Access.OPEN, setting + " " + usedWith)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Access.class)
  void a_default_is_never_named_however_it_is_written(Access access) {
    String defaults = "store.retention_days=030 backup.interval=1440m";

    assertThat(ignored(access, defaults)).isEmpty();
    assertThat(ignored(access, defaults + " roles=demos-signaling store.durability=never"))
        .isEmpty();
  }

  @Test
  void settings_with_the_same_reason_share_a_line() {
    assertThat(ignored(Access.LOCAL, "cluster.port=5702 cluster.host=10.0.0.1"))
        .containsExactly(
            "this node ignores cluster.host, cluster.port: set cluster.enabled = true to join a"
                + " cluster");
  }

  @Test
  void a_process_of_a_cluster_does_not_name_the_settings_of_the_others(@TempDir Path directory)
      throws IOException {
    Path secret = directory.resolve("secret");
    HexSecretFile.create(secret, new byte[32]);
    String cluster = "cluster.enabled=true cluster.secret_file=" + secret;

    assertThat(
            ignored(Access.PRIVATE, cluster + " roles=http p2p.kademlia=false backup.directory=b"))
        .isEmpty();
  }
}
