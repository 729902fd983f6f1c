package dev.parley.node.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.StoreCondition.TableCheck;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.files.FileStats;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.node.monitoring.Problem.Code;
import dev.parley.protocol.records.Domain;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthMonitorTest {

  private static final long GB = 1_000_000_000L;
  private static final long MINUTE = TimeUnit.MINUTES.toMillis(1);
  private static final long HOUR = 60 * MINUTE;

  private final HealthMonitor monitor = new HealthMonitor(RecoveryReadinessTest.NODE, () -> false);
  private String address = "/ip4/192.0.2.1/tcp/4001/p2p/x";
  private boolean openToStrangers;
  private long now = 1_767_225_600_000L;
  private String refusal = "";
  private long free = 38 * GB;
  private long messages;
  private List<Warning> warnings = List.of();
  private ErrorCounters incidents = new ErrorCounters(0, 0, 0, 0);
  private boolean catchingUp;
  private List<Peer> peers = List.of();
  private long silentMs;
  private long commitMicros;
  private long writeMicros;
  private ApiState api = new ApiState(0, 0, 0, List.of());
  private Map<String, String> dialErrors = Map.of();
  private String agent = "parley/1.0.0";

  @Test
  void a_node_without_problems_is_healthy() {
    peers = List.of(peer("a", now), peer("b", now));
    observe();
    assertThat(monitor.state()).isEqualTo("well");
    assertThat(monitor.summary()).isEqualTo("Healthy. In sync with 2 peers. 38 GB free.");
  }

  @Test
  void a_problem_has_a_start_time_and_disappears_when_solved() {
    observe();
    now += MINUTE;
    long began = now;
    warnings = List.of(new Warning(Warning.Code.NO_PEERS, "no peer answers"));
    observe();
    now += HOUR;
    observe();
    Problem problem = monitor.problems().getFirst();
    assertThat(problem.code()).isEqualTo(Code.NO_PEERS);
    assertThat(problem.sinceMs()).isEqualTo(began);
    assertThat(monitor.state()).isEqualTo("attention");
    warnings = List.of();
    observe();
    assertThat(monitor.problems()).isEmpty();
  }

  @Test
  void a_node_that_refuses_writes_is_failing_and_that_problem_is_listed_first() {
    warnings = List.of(new Warning(Warning.Code.NO_PEERS, "no peer answers"));
    refusal = "the disk is nearly full: 100 MiB free, 256 MiB needed";
    observe();
    assertThat(codes()).containsExactly(Code.NOT_WRITABLE, Code.NO_PEERS);
    assertThat(monitor.state()).isEqualTo("failing");
    assertThat(monitor.summary()).startsWith("This node rejects writes. ");
  }

  @Test
  void a_store_that_does_not_answer_is_not_blamed_on_the_disk() {
    monitor.observe(
        new Observation(
            now,
            null,
            FileStats.NONE,
            StoreCondition.UNKNOWN,
            null,
            NetworkState.ALONE,
            true,
            incidents,
            api));
    assertThat(codes()).containsExactly(Code.STORE_SILENT);
    assertThat(monitor.state()).isEqualTo("failing");
    assertThat(Code.STORE_SILENT.remedy()).contains("start the process").doesNotContain("disk");
  }

  @Test
  void a_node_with_a_full_disk_does_not_blame_its_peers() {
    refusal = "the disk is nearly full: 95 MiB free, 238 MiB needed";
    free = GB / 10;
    catchingUp = true;
    peers = List.of(peer("a", 0, 0, 0, Peer.NOT_STORED + refusal));
    observe();
    assertThat(codes()).containsExactly(Code.NOT_WRITABLE);
    assertThat(monitor.problems().getFirst().reason())
        .contains("100 MB are free, and 250 MB must be");
    assertThat(monitor.peers().getFirst().state()).isEqualTo(PeerView.State.AHEAD);
    assertThat(monitor.diskFullInMs()).isZero();
  }

  @Test
  void predicts_when_the_disk_will_be_full() {
    for (int hour = 0; hour <= 24; hour++) {
      observe();
      now += HOUR;
      free -= GB / 2;
    }
    // 25.5 GB above the limit at half a GB an hour.
    observe();
    assertThat(codes()).containsExactly(Code.DISK_FILLING);
    assertThat(monitor.diskFullInMs() / HOUR).isBetween(50L, 51L);
    assertThat(monitor.problems().getFirst().reason())
        .isEqualTo("26 GB are free, and used up in 2 days at the current rate.");
  }

  @Test
  void a_short_observation_gives_no_disk_forecast() {
    observe();
    now += HOUR;
    free -= 10 * GB;
    observe();
    assertThat(monitor.diskFullInMs()).isNull();
  }

  @Test
  void little_free_space_is_a_problem_at_once() {
    free = GB / 2;
    observe();
    assertThat(codes()).containsExactly(Code.DISK_LOW);
  }

  @Test
  void every_warning_of_the_node_is_a_problem() {
    warnings = Stream.of(Warning.Code.values()).map(code -> new Warning(code, "it is so")).toList();
    observe();
    assertThat(monitor.problems()).hasSameSizeAs(warnings);
    assertThat(monitor.problems()).allMatch(problem -> problem.reason().equals("It is so."));
  }

  @Test
  void incidents_count_for_ten_minutes() {
    observe();
    now += MINUTE;
    incidents = new ErrorCounters(3, 0, 1, 0);
    observe();
    assertThat(codes()).containsExactly(Code.OVERLOADED, Code.INTERNAL_ERRORS);
    for (int minute = 0; minute < 11; minute++) {
      now += MINUTE;
      observe();
    }
    assertThat(codes()).isEmpty();
  }

  @Test
  void counts_the_messages_of_the_last_minute() {
    observe();
    assertThat(monitor.messagesPerMinute()).isNull();
    for (int i = 0; i < 30; i++) {
      now += 10_000;
      messages += 7;
      observe();
    }
    assertThat(monitor.messagesPerMinute()).isEqualTo(42);
  }

  @Test
  void a_node_that_catches_up_is_healthy() {
    catchingUp = true;
    peers = List.of(peer("a", 0));
    observe();
    assertThat(codes()).containsExactly(Code.CATCHING_UP);
    assertThat(monitor.state()).isEqualTo("well");
  }

  @Test
  void peers_that_fail_or_differ_for_long_are_a_problem() {
    peers = List.of(peer("a", now, 0, 0, "failed: it did not respond"));
    observe();
    assertThat(codes()).containsExactly(Code.PEERS_SILENT);
    peers = List.of(peer("a", now - HOUR, 120, 3, "differs"));
    observe();
    assertThat(codes()).containsExactly(Code.PEERS_DIFFER);
    assertThat(monitor.problems().getFirst().values()).containsEntry("records", 123L);
  }

  @Test
  void each_peer_has_exactly_one_state() {
    peers =
        List.of(
            peer("same", now),
            peer("ahead", now, 5, 0, "differs"),
            peer("behind", now, 0, 5, "differs"),
            peer("silent", now, 0, 0, "failed: timeout"),
            peer("new", 0));
    observe();
    assertThat(monitor.peers()).allMatch(view -> view.peer().id().equals(view.state().toString()));
    assertThat(monitor.peers().getFirst().peer().id()).isEqualTo("silent");
  }

  @Test
  void a_peer_that_does_not_answer_in_gossip_is_silent() {
    silentMs = MINUTE;
    peers = List.of(peer("a", now));
    observe();
    assertThat(monitor.peers().getFirst().state()).isEqualTo(PeerView.State.SILENT);
  }

  @Test
  void a_lost_peer_stays_in_the_list_for_hours() {
    peers = List.of(peer("a", now));
    observe();
    now += HOUR;
    peers = List.of();
    observe();
    assertThat(monitor.peers()).hasSize(1);
    assertThat(monitor.peers().getFirst().lostMs()).isEqualTo(now);
    assertThat(monitor.peers().getFirst().state()).isEqualTo(PeerView.State.SILENT);
    now += 7 * HOUR;
    observe();
    assertThat(monitor.peers()).isEmpty();
  }

  @Test
  void a_clock_that_is_set_back_breaks_nothing() {
    observe();
    now -= 100 * HOUR;
    observe();
    assertThat(monitor.problems()).isEmpty();
    assertThat(monitor.messagesPerMinute()).isNull();
  }

  @Test
  void a_port_that_is_open_to_every_peer_is_noted() {
    openToStrangers = true;
    observe();
    assertThat(monitor.summary()).startsWith("Healthy. Any node may join.");
  }

  @Test
  void version_skew_names_the_outdated_node() {
    assertThat(reasonsWith("parley/1.0.0-rc.10"))
        .containsExactly("A peer is outdated: it runs 1.0.0-rc.10, and this node 1.0.0.");
    assertThat(reasonsWith("parley/1.0.1-rc.1"))
        .containsExactly("This node is outdated: it runs 1.0.0, and a peer 1.0.1-rc.1.");
  }

  @Test
  void version_skew_outlasts_the_connection_and_ends_with_the_upgrade() {
    reasonsWith("parley/0.9.0");
    peers = List.of();
    observe();
    assertThat(codes()).containsExactly(Code.VERSIONS_DIFFER);
    assertThat(reasonsWith("parley/1.0.0")).isEmpty();
  }

  @Test
  void the_versions_of_other_programs_and_of_strangers_are_ignored() {
    for (String other : List.of("", "kubo/9.0.0", "parley/9.0.0-", "parley/9.0.0 see evil.org")) {
      assertThat(reasonsWith(other)).isEmpty();
    }
    peers =
        List.of(
            new Peer("b", "", now, false, "parley/9.0.0", 5, null, 0, List.of(), 0, List.of(), ""));
    observe();
    assertThat(codes()).doesNotContain(Code.VERSIONS_DIFFER);
    openToStrangers = true;
    reasonsWith("parley/9.0.0");
    assertThat(codes()).containsExactly(Code.OPEN_TO_STRANGERS);
  }

  @Test
  void a_stalled_write_is_a_warning_at_once_and_for_ten_minutes() {
    writeMicros = 2_000_000;
    assertThat(reasonsAfter(1)).isEmpty();
    writeMicros = 20_000_000;
    assertThat(reasonsAfter(0)).singleElement().asString().contains("stalled for 20 seconds");
    reasonsAfter(1);
    writeMicros = 0;
    assertThat(reasonsAfter(9)).hasSize(1);
    assertThat(reasonsAfter(2)).isEmpty();
  }

  @Test
  void slow_commits_are_a_warning_only_if_they_last() {
    commitMicros = 900_000;
    assertThat(reasonsAfter(6)).isEmpty();
    commitMicros = 1_500_000;
    assertThat(reasonsAfter(2)).isEmpty();
    assertThat(reasonsAfter(4)).singleElement().asString().contains("more than a second");
    commitMicros = 0;
    assertThat(reasonsAfter(0)).isEmpty();
  }

  @Test
  void a_lack_of_memory_or_cores_is_a_warning_only_if_it_lasts() {
    api = new ApiState(50, 0, 0, List.of());
    assertThat(reasonsAfter(2)).isEmpty();
    api = new ApiState(500, 0, 0, List.of());
    assertThat(reasonsAfter(0)).isEmpty();
    assertThat(reasonsAfter(2)).containsExactly("For a minute, an event loop has been lagging.");
    api = new ApiState(0, 3, 0, List.of());
    assertThat(reasonsAfter(0)).isEmpty();
    assertThat(reasonsAfter(2)).singleElement().asString().contains("waiting for memory");
  }

  @Test
  void unconfirmed_writes_are_a_warning_only_if_they_recur() {
    reasonsAfter(1);
    api = new ApiState(0, 0, 5, List.of());
    assertThat(reasonsAfter(6)).isEmpty();
    api = new ApiState(0, 0, 6, List.of());
    assertThat(reasonsAfter(0)).singleElement().asString().contains("no peer has confirmed");
    assertThat(reasonsAfter(6)).isEmpty();
  }

  @Test
  void one_of_several_peers_that_stays_silent_in_gossip_is_a_warning() {
    Peer sound = peer("a", now);
    silentMs = MINUTE;
    peers = List.of(sound, peer("b", now));
    assertThat(reasonsAfter(4)).isEmpty();
    assertThat(reasonsAfter(2)).singleElement().asString().contains("not responded in gossip");
    openToStrangers = true;
    observe();
    assertThat(codes()).containsExactly(Code.OPEN_TO_STRANGERS);
  }

  @Test
  void catching_up_for_an_hour_is_a_warning() {
    catchingUp = true;
    peers = List.of(peer("a", 0));
    reasonsAfter(59);
    assertThat(monitor.state()).isEqualTo("well");
    reasonsAfter(2);
    assertThat(codes()).containsExactly(Code.PEERS_DIFFER, Code.CATCHING_UP);
  }

  @Test
  void each_unreachable_peer_is_noted_with_its_error() {
    dialErrors = Map.of("b", "no route", "a", "status 200");
    assertThat(reasonsAfter(0)).containsExactly("a: status 200. b: no route.");
    assertThat(monitor.state()).isEqualTo("well");
  }

  @Test
  void most_members_and_at_least_two_must_contradict_the_clock_in_one_direction() {
    assertThat(reasonsWithSkews(45_000L)).isEmpty();
    assertThat(reasonsWithSkews(15_000L, 15_000L)).isEmpty();
    assertThat(reasonsWithSkews(45_000L, -45_000L)).isEmpty();
    assertThat(reasonsWithSkews(45_000L, 45_000L, 0L, 0L)).isEmpty();
    assertThat(reasonsWithSkews(-45_000L, -45_000L, 0L))
        .containsExactly(
            "This node's clock is 45 seconds behind those of 2 of the 3 members seen last.");
  }

  private List<String> reasonsWithSkews(Long... skews) {
    api = new ApiState(0, 0, 0, List.of(skews));
    return reasonsAfter(0);
  }

  /// Observes the node now, and every ten seconds for some minutes.
  private List<String> reasonsAfter(int minutes) {
    observe();
    for (int i = 0; i < 6 * minutes; i++) {
      now += 10_000;
      observe();
    }
    return monitor.problems().stream().map(Problem::reason).toList();
  }

  private List<String> reasonsWith(String peerAgent) {
    agent = peerAgent;
    peers = List.of(peer("a", now));
    observe();
    return monitor.problems().stream().map(Problem::reason).toList();
  }

  private List<Code> codes() {
    return monitor.problems().stream().map(Problem::code).toList();
  }

  private void observe() {
    monitor.observe(
        new Observation(
            now,
            new StoreStats(List.of(1L, 0L, 0L, 0L, 0L), GB, 0, 0, 0, refusal.isEmpty(), warnings),
            FileStats.NONE,
            new StoreCondition(
                refusal,
                free,
                2 * GB,
                GB / 4,
                StoreCondition.Limits.NONE,
                messages,
                0,
                commitMicros,
                writeMicros,
                TableCheck.NONE),
            null,
            new NetworkState(
                List.of(address),
                catchingUp,
                peers,
                List.of(),
                NetworkState.Gossip.NONE,
                NetworkState.Sync.NONE,
                new NetworkState.Discovery(
                    1,
                    1,
                    "server",
                    openToStrangers,
                    List.of(),
                    List.of(),
                    List.of(),
                    dialErrors,
                    List.of()),
                NetworkState.Files.NONE,
                NetworkState.Received.NONE),
            true,
            incidents,
            api));
  }

  private Peer peer(String id, long equalAt) {
    return peer(id, equalAt, 0, 0, equalAt == 0 ? "" : "equal");
  }

  private Peer peer(String id, long equalAt, long here, long there, String session) {
    List<DomainState> domains =
        Stream.of(Domain.values())
            .map(domain ->
                new DomainState(
                    domain.kind(),
                    equalAt,
                    domain == Domain.MESSAGES ? here : 0,
                    domain == Domain.MESSAGES ? there : 0))
            .toList();
    return new Peer(
        id, "", now - HOUR, true, agent, 5, null, 0, List.of("topic"), silentMs, domains, session);
  }
}
