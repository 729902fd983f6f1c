package dev.parley.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.Signatures;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.bus.RecoveryState.Roster;
import dev.parley.node.bus.RecoveryState.Saved;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.node.monitoring.RecoveryCheck.Risk;
import dev.parley.node.monitoring.RecoveryCheck.Topic;
import dev.parley.protocol.NodeId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryReadinessTest {

  private static final long MINUTE = 60_000;
  private static final long DAY = 1_440 * MINUTE;
  private static final long RELEASED = 20_000 * DAY;
  private static final NodeId SELF = newNode();
  private static final NodeId HOME = newNode();

  static final NodeDescription NODE = new NodeDescription(SELF, "1.0.0", RELEASED, Map.of(), null);

  private long now = RELEASED + 30 * DAY;
  private Saved saved = new Saved(now, now, 0, now, true);
  private Roster roster = new Roster(2, List.of(listed(SELF, ""), listed(HOME, "Boathouse")));
  private boolean isConnected = true;
  private long equalAt = now;
  private List<String> pool = List.of();

  @Test
  void a_prepared_network_has_nothing_to_do() {
    assertThat(facts()).allMatch(fact -> fact.risk() == Risk.OK && fact.step() == null);
    assertThat(facts())
        .extracting(RecoveryCheck::topic)
        .containsExactly(
            Topic.ADMINS, Topic.NODES, Topic.BACKUP, Topic.COPY, Topic.ROOT_KEY, Topic.VERSION);
  }

  @Test
  void a_new_network_is_told_each_step() {
    saved = new Saved(0, 0, 0, 0, true);
    roster = new Roster(0, List.of(listed(SELF, "")));

    assertThat(warnings()).containsExactly(Topic.ADMINS, Topic.BACKUP, Topic.ROOT_KEY);
    assertThat(facts()).allMatch(fact -> (fact.risk() == Risk.OK) == (fact.step() == null));
  }

  @Test
  void a_node_that_is_gone_for_longer_than_a_restart_is_named() {
    isConnected = false;
    equalAt = now - 4 * MINUTE;
    assertThat(warnings()).isEmpty();

    equalAt = now - 3 * DAY;
    assertThat(warnings()).containsExactly(Topic.NODES);
    assertThat(fact(Topic.NODES).text())
        .isEqualTo("The node Boathouse was last in sync 3 days ago.");
  }

  @Test
  void a_connected_node_may_lag_for_a_day() {
    equalAt = now - 60 * MINUTE;
    assertThat(warnings()).isEmpty();
    equalAt = now - 2 * DAY;
    assertThat(warnings()).containsExactly(Topic.NODES);
  }

  @Test
  void backups_on_the_same_disk_are_enough_only_while_another_node_has_everything() {
    saved = new Saved(now, 0, 0, now, true);
    assertThat(fact(Topic.COPY).risk()).isEqualTo(Risk.NOTE);

    equalAt = 0;
    assertThat(warnings()).containsExactly(Topic.COPY);
  }

  @Test
  void an_old_copy_does_not_count() {
    roster = new Roster(2, List.of(listed(SELF, "")));
    saved = new Saved(now, now - 9 * DAY, 0, now, true);
    assertThat(warnings()).containsExactly(Topic.COPY);
    assertThat(fact(Topic.COPY).text()).contains("9 days ago");

    saved = new Saved(now, now + 300 * DAY, 0, now, true);
    assertThat(warnings()).containsExactly(Topic.COPY);
  }

  @Test
  void a_version_gets_a_note_after_half_a_year_and_a_warning_after_a_year() {
    now = RELEASED + 200 * DAY;
    assertThat(fact(Topic.VERSION).risk()).isEqualTo(Risk.NOTE);
    now = RELEASED + 400 * DAY;
    assertThat(fact(Topic.VERSION).risk()).isEqualTo(Risk.WARNING);
  }

  @Test
  void a_node_that_is_not_private_gets_no_warning() {
    roster = null;
    saved = Saved.NOTHING;
    now += 1_000 * DAY;
    assertThat(facts())
        .extracting(RecoveryCheck::topic)
        .containsExactly(Topic.BACKUP, Topic.VERSION);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void a_node_without_the_roster_does_not_claim_that_there_is_no_admin() {
    roster = new Roster(0, List.of());
    assertThat(warnings()).containsExactly(Topic.NODES);
    assertThat(fact(Topic.NODES).text()).contains("empty");
    saved = new Saved(0, 0, 0, 0, false);
    assertThat(facts()).noneMatch(fact -> fact.topic() == Topic.ROOT_KEY);
  }

  @Test
  void two_public_nodes_must_be_in_one_pool() {
    roster =
        new Roster(
            2,
            List.of(at(SELF, "https://chat.example.org"), at(HOME, "https://chat2.example.org")));
    assertThat(warnings()).containsExactly(Topic.POOL);
    assertThat(fact(Topic.POOL).text()).contains("chat2.example.org");
    assertThat(fact(Topic.POOL).step()).startsWith("If you run both servers, ");

    pool = List.of(HOME.toString());
    assertThat(fact(Topic.POOL).risk()).isEqualTo(Risk.OK);
  }

  @Test
  void a_replica_at_home_needs_no_pool_and_neither_does_its_server() {
    for (String home : new String[] {null, "http://127.0.0.1:3000", "http://192.168.1.2:3000"}) {
      roster = new Roster(2, List.of(at(SELF, "https://chat.example.org"), at(HOME, home)));
      assertThat(facts()).noneMatch(fact -> fact.topic() == Topic.POOL);

      roster = new Roster(2, List.of(at(SELF, home), at(HOME, "https://chat.example.org")));
      assertThat(facts()).noneMatch(fact -> fact.topic() == Topic.POOL);
    }
  }

  private static RecoveryState.Node at(NodeId id, String url) {
    return new RecoveryState.Node(
        Signatures.addressOf(id), id.toString(), String.valueOf(url), url);
  }

  private List<Topic> warnings() {
    return facts().stream()
        .filter(fact -> fact.risk() == Risk.WARNING)
        .map(RecoveryCheck::topic)
        .toList();
  }

  private RecoveryCheck fact(Topic topic) {
    return facts().stream().filter(fact -> fact.topic() == topic).findAny().orElseThrow();
  }

  private List<RecoveryCheck> facts() {
    String id = HOME.toString();
    Peer home = new Peer(id, "", 0, true, "", 0, null, 0, List.of(), 0, List.of(), "");
    NetworkState network =
        new NetworkState(
            List.of(),
            false,
            isConnected ? List.of(home) : List.of(),
            List.of(new NetworkState.Contact(id, now, equalAt, 0, 0)),
            NetworkState.Gossip.NONE,
            NetworkState.Sync.NONE,
            new NetworkState.Discovery(
                0, 0, "off", false, List.of(), List.of(), List.of(), Map.of(), pool),
            NetworkState.Files.NONE,
            NetworkState.Received.NONE);
    return RecoveryReadiness.facts(NODE, new RecoveryState(saved, roster), network, now);
  }

  private static RecoveryState.Node listed(NodeId id, String name) {
    return new RecoveryState.Node(Signatures.addressOf(id), id.toString(), name, null);
  }

  private static NodeId newNode() {
    return NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
  }
}
