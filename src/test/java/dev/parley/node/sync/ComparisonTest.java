package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.Comparison.Difference;
import dev.parley.node.sync.Comparison.Result;
import dev.parley.node.sync.Comparison.Side;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ComparisonTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = MemoryReplica.DAY_MS;

  /** Small enough that a day comes in many answers. */
  private static final int PAGE_BYTES = 4_096;

  private final Random random = new Random(1);
  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica bob = new MemoryReplica(NOW);
  private final List<Difference> differences = new ArrayList<>();
  private CountedChannel annChannel;
  private int written;

  @Test
  void nodes_with_the_same_records_have_equal_digests() {
    for (int i = 0; i < 500; i++) {
      both(message(NOW - MINUTE - i * HOUR));
    }
    Result result = compare();
    assertThat(result.equal()).isTrue();
    assertThat(differences).isEmpty();
    assertThat(result.totals().get(0).left()).isEqualTo(500);
    assertThat(result.totals().get(0).right()).isEqualTo(500);
    // Two greetings, one digest for each domain, and two requests for the cutoff of files.
    assertThat(annChannel.requests).isEqualTo(2 + Domain.values().length + 2);
  }

  @Test
  void records_that_one_side_lacks_are_named() {
    for (int i = 0; i < 300; i++) {
      both(message(NOW - MINUTE - i * MINUTE));
    }
    Message onlyAnn = message(NOW - 3 * HOUR);
    Message onlyBob = message(NOW - 2 * HOUR);
    Message yesterday = message(NOW - DAY);
    ann.add(onlyAnn);
    bob.add(onlyBob);
    bob.add(yesterday);
    Result result = compare();
    assertThat(result.equal()).isFalse();
    assertThat(keys()).containsExactly(yesterday.key(), onlyAnn.key(), onlyBob.key());
    Difference lackedByBob = differences.get(1);
    assertThat(lackedByBob.right()).isNull();
    assertThat(lackedByBob.left().hlc()).isEqualTo(onlyAnn.hlc());
    assertThat(lackedByBob.left().author()).isEqualTo(onlyAnn.author());
    assertThat(differences.get(2).left()).isNull();
    assertThat(result.totals().get(0).left()).isEqualTo(301);
    assertThat(result.totals().get(0).right()).isEqualTo(302);
    assertThat(result.totals().get(0).differences()).isEqualTo(3);
  }

  @Test
  void two_copies_of_one_record_are_one_difference_though_their_timestamps_are_days_apart() {
    Message message = message(NOW - 2 * DAY);
    ann.add(message);
    bob.add(message.withHlc(Hlc.of(NOW - HOUR, 3)));
    both(message(NOW - 2 * DAY));
    compare();
    assertThat(keys()).containsExactly(message.key());
    assertThat(differences.get(0).left().hlc()).isEqualTo(message.hlc());
    assertThat(differences.get(0).right().hlc()).isEqualTo(Hlc.of(NOW - HOUR, 3));
  }

  @Test
  void two_copies_with_one_timestamp_are_a_difference() {
    Identity one = identity("one", NOW - HOUR);
    ann.add(one);
    bob.add(Identity.of(Bytes.of("two".getBytes(StandardCharsets.UTF_8)), one.signed()));
    compare();
    assertThat(differences).hasSize(1);
    assertThat(differences.get(0).domain()).isEqualTo(Domain.IDENTITY);
    assertThat(differences.get(0).left()).isEqualTo(differences.get(0).right());
  }

  @Test
  void records_newer_than_the_live_edge_are_not_a_difference() {
    ann.add(message(NOW - Limits.LIVE_EDGE_MS));
    bob.add(message(NOW - Limits.LIVE_EDGE_MS + 1));
    assertThat(compare().equal()).isTrue();
  }

  @Test
  void clocks_an_hour_apart_make_no_difference() {
    bob.nowMs = NOW - HOUR;
    for (int i = 0; i < 300; i++) {
      Message message = message(NOW - MINUTE - i * MINUTE);
      ann.add(message);
      if (Hlc.physicalMs(message.hlc()) < bob.nowMs) {
        bob.add(message);
      }
    }
    Message lacking = message(NOW - 2 * HOUR);
    ann.add(lacking);
    Result result = compare();
    assertThat(keys()).containsExactly(lacking.key());
    assertThat(result.toMs()).isEqualTo(NOW - HOUR - Limits.LIVE_EDGE_MS);
  }

  @Test
  void an_hour_of_skew_over_midnight_makes_no_difference() {
    long midnight = NOW - 12 * HOUR;
    ann.nowMs = midnight + 10 * MINUTE;
    bob.nowMs = midnight - 50 * MINUTE;
    ann.add(message(midnight + MINUTE));
    both(message(midnight - 2 * HOUR));
    assertThat(compare().equal()).isTrue();
  }

  @Test
  void messages_that_expired_on_one_side_are_not_a_difference() {
    ann.cutoffMs = NOW - 12 * HOUR;
    bob.add(message(NOW - 13 * HOUR));
    both(message(NOW - HOUR));
    Result result = compare();
    assertThat(result.equal()).isTrue();
    assertThat(result.fromMs()).isEqualTo(NOW - 12 * HOUR);
    assertThat(result.totals().get(0).right()).isEqualTo(1);
  }

  @Test
  void a_record_that_changes_while_it_is_compared_is_not_a_difference() {
    Identity before = identity("before", NOW - HOUR);
    both(before);
    bob.add(message(NOW - HOUR));
    Identity after = identity("after", NOW);
    CountedChannel channel = channel(bob);
    Comparison comparison =
        new Comparison(
            new ComparedNode("ann", channel(ann)),
            new ComparedNode(
                "bob",
                new SyncChannel() {
                  @Override
                  public <A extends SyncResponse> Future<A> ask(SyncRequest<A> asked) {
                    if (asked instanceof SyncRequest.Scan scan
                        && scan.domain() == Domain.IDENTITY) {
                      bob.put(after);
                    }
                    return channel.ask(asked);
                  }
                }),
            random,
            this::note);
    Result result = comparison.run().result();
    assertThat(result.totals().get(Domain.IDENTITY.ordinal()).differences()).isZero();
    assertThat(differences).hasSize(1);
  }

  @Test
  void thousands_of_differences_are_all_named_once() {
    for (int i = 0; i < 3_000; i++) {
      (i % 3 == 0 ? ann : bob).add(message(NOW - MINUTE - random.nextInt((int) (3 * DAY))));
    }
    Result result = compare();
    assertThat(result.totals().get(0).differences()).isEqualTo(3_000);
    assertThat(keys()).doesNotHaveDuplicates().hasSize(3_000);
  }

  @Test
  void a_comparison_at_its_limit_lists_the_newest_days_and_counts_the_others() {
    for (int i = 0; i < 3_000; i++) {
      ann.add(message(NOW - MINUTE - i * (3 * DAY / 3_000)));
    }
    Result result =
        new Comparison(
                new ComparedNode("ann", channel(ann)),
                new ComparedNode("bob", channel(bob)),
                random,
                this::note,
                100)
            .run()
            .result();
    assertThat(result.complete()).isFalse();
    assertThat(result.equal()).isFalse();
    assertThat(differences.size()).isBetween(100, 1_024);
    assertThat(differences).allMatch(found -> found.left().hlc() >= Hlc.of(NOW - DAY, 0));
    assertThat(result.totals().get(0).left()).isEqualTo(3_000);
    assertThat(result.totals().get(0).days()).hasSizeBetween(3, 4);
  }

  @Test
  void a_node_whose_records_are_out_of_order_is_named() {
    ann.add(message(NOW - HOUR));
    Future<Result> result = with(repeating(channel(bob(message(NOW - 2 * HOUR)))));
    assertThat(result.cause()).isInstanceOf(Libp2pException.class);
    assertThat(result.cause())
        .hasMessage("bob: its records are out of order, or of another range than requested");
  }

  @Test
  void hosts_are_compared_over_streams() {
    SimSwarm cluster = new SimSwarm(1);
    cluster.start(3);
    Host here = cluster.node(0).host();
    new SyncProtocol(cluster.node(1).host(), ann);
    new SyncProtocol(cluster.node(2).host(), bob);
    Message onlyAnn = message(NOW - 3 * HOUR);
    ann.add(onlyAnn);
    both(message(NOW - HOUR));
    cluster.await(here.connect(cluster.node(1).address()));
    cluster.await(here.connect(cluster.node(2).address()));
    Future<Result> compared = between(cluster, here);
    assertThat(cluster.await(compared).equal()).isFalse();
    assertThat(keys()).containsExactly(onlyAnn.key());
    cluster.run(MINUTE);
    assertThat(here.connections()).allMatch(connection -> connection.streams().isEmpty());
  }

  @Test
  void a_host_that_never_answers_is_named() {
    SimSwarm cluster = new SimSwarm(1);
    cluster.start(3);
    Host here = cluster.node(0).host();
    new SyncProtocol(cluster.node(1).host(), ann);
    Host silent = cluster.node(2).host();
    silent.handle(SyncProtocol.RANGES, StreamLimits.DEFAULT, stream -> stream.handler(bytes -> {}));
    cluster.await(here.connect(cluster.node(1).address()));
    cluster.await(here.connect(cluster.node(2).address()));
    Future<Result> compared = between(cluster, here);
    cluster.run(2 * MINUTE);
    assertThat(compared.cause()).hasMessageStartingWith("bob: the peer timed out");
  }

  private Future<Result> between(SimSwarm cluster, Host here) {
    return Comparison.between(
        here,
        new Side("ann", cluster.node(1).peerId()),
        new Side("bob", cluster.node(2).peerId()),
        this::note);
  }

  /** Sends the records of a range twice. */
  private static SyncChannel repeating(SyncChannel channel) {
    return TestSessions.altered(
        channel,
        (request, answer) -> {
          if (!(request instanceof SyncRequest.Scan)) {
            return answer;
          }
          SyncResponse.Records day = (SyncResponse.Records) answer;
          List<byte[]> twice = new ArrayList<>(day.records());
          twice.addAll(day.records());
          return new SyncResponse.Records(twice, day.more());
        });
  }

  private Future<Void> note(List<Difference> found) {
    differences.addAll(found);
    return Future.succeededFuture();
  }

  private Result compare() {
    Future<Result> result = with(channel(bob));
    assertThat(result.succeeded()).as(String.valueOf(result.cause())).isTrue();
    return result.result();
  }

  private Future<Result> with(SyncChannel bobChannel) {
    annChannel = channel(ann);
    return new Comparison(
            new ComparedNode("ann", annChannel),
            new ComparedNode("bob", bobChannel),
            random,
            this::note)
        .run();
  }

  private CountedChannel channel(MemoryReplica replica) {
    return new CountedChannel(TestSessions.server(replica, random, PAGE_BYTES));
  }

  private MemoryReplica bob(SignedRecord record) {
    bob.add(record);
    return bob;
  }

  private List<Hash> keys() {
    return differences.stream().map(Difference::key).toList();
  }

  private void both(SignedRecord record) {
    ann.add(record);
    bob.add(record);
  }

  private Message message(long ms) {
    return RangeSyncTest.message(written++, ms);
  }

  private Identity identity(String blob, long ms) {
    return Identity.of(
        Bytes.of(blob.getBytes(StandardCharsets.UTF_8)),
        RangeSyncTest.message(7, ms).signed().withHlc(Hlc.of(ms, 0)));
  }
}
