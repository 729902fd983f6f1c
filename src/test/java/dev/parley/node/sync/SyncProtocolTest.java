package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.libp2p.sim.SimSwarm;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Sessions over streams between hosts, in virtual time.
@Tag("slow")
class SyncProtocolTest {

  private static final long NOW = 1_767_225_600_000L + 12 * 3_600_000L;
  private static final long MINUTE = 60_000;

  private final SimSwarm cluster = new SimSwarm(1);
  private final MemoryReplica ann = new MemoryReplica(NOW);
  private final MemoryReplica bob = new MemoryReplica(NOW);
  private Host annHost;
  private Host bobHost;
  private SyncProtocol annSync;

  @BeforeEach
  void connect() {
    cluster.start(2);
    annHost = cluster.node(0).host();
    bobHost = cluster.node(1).host();
    annSync = protocol(annHost, ann);
    cluster.await(annHost.connect(cluster.node(1).address()));
  }

  @Test
  void two_hosts_converge() {
    protocol(bobHost, bob);
    for (int i = 0; i < 3_000; i++) {
      (i % 3 == 0 ? ann : bob).add(RangeSyncTest.message(i, NOW - MINUTE - i * 1_000L));
    }
    SyncReport report = cluster.await(compare());
    assertThat(report.missing()).isEqualTo(2_000);
    assertThat(report.pushed()).isEqualTo(1_000);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES)).hasSize(3_000);
    assertThat(cluster.await(compare()).equal()).isTrue();
  }

  @Test
  void an_empty_host_streams_the_records_of_another() {
    protocol(bobHost, bob);
    for (int i = 0; i < 20_000; i++) {
      bob.add(RangeSyncTest.message(i, NOW - MINUTE - i * 6_000L));
    }
    SyncReport report = cluster.await(compare());
    assertThat(report.streamed()).isEqualTo(20_000);
    assertThat(ann.export(Domain.MESSAGES)).isEqualTo(bob.export(Domain.MESSAGES));
  }

  @Test
  void thirty_streams_at_once_are_all_answered() {
    protocol(bobHost, bob);
    // Without its own limit for outbound streams.
    annSync.close();
    Buffer request = Buffer.buffer(SyncCodec.encode(new SyncRequest.Cutoff(Domain.FILES)));
    List<Future<Buffer>> answers = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      answers.add(
          Requests.request(
              annHost, bobHost.peerId(), SyncProtocol.ID, request, RequestOptions.DEFAULT));
    }

    cluster.run(MINUTE);

    assertThat(answers).allMatch(Future::succeeded);
  }

  @Test
  void sessions_leave_no_streams_behind() {
    protocol(bobHost, bob);
    for (int i = 0; i < 20; i++) {
      cluster.await(compare());
    }
    cluster.run(MINUTE);
    assertThat(annHost.connection(bobHost.peerId()).streams())
        .noneMatch(stream -> stream.protocol().startsWith("/p2p-mes/sync"));
  }

  @Test
  void requests_on_one_stream_are_answered_in_their_order() {
    protocol(bobHost, bob);
    Stream stream = cluster.await(annHost.open(bobHost.peerId(), SyncProtocol.ID));
    List<SyncRequest<?>> requests =
        List.of(
            new SyncRequest.Cutoff(Domain.FILES),
            new SyncRequest.Hello(RangeSyncTest.NONCE, 0),
            new SyncRequest.Digests(Domain.READS, List.of(Range.ALL)));
    List<SyncResponse> answers = new ArrayList<>();
    FramedStream frames = new FramedStream(stream, Prefix.INT32, SyncCodec.MAX_FRAME);
    frames.handler(frame ->
        answers.add(SyncCodec.decodeAnswer(requests.get(answers.size()), frame.getBytes())));
    frames.write(Buffer.buffer("not cbor"));
    frames.write(Buffer.buffer(SyncCodec.encode(requests.get(1))));
    frames.write(Buffer.buffer(SyncCodec.encode(requests.get(2))));
    stream.end();
    cluster.run(5_000);
    assertThat(answers)
        .extracting(Object::getClass)
        .isEqualTo(
            List.of(
                SyncResponse.Error.class, SyncResponse.Hello.class, SyncResponse.Digests.class));
  }

  @Test
  void digests_before_a_hello_are_an_error_and_the_stream_stays_usable() {
    protocol(bobHost, bob);
    Stream stream = cluster.await(annHost.open(bobHost.peerId(), SyncProtocol.ID));
    StreamChannel channel = new StreamChannel(stream, annHost.loop());
    Future<SyncResponse.Digests> early =
        channel.ask(new SyncRequest.Digests(Domain.READS, List.of(Range.ALL)));
    Future<SyncResponse.Hello> hello = channel.ask(new SyncRequest.Hello(RangeSyncTest.NONCE, 0));
    cluster.run(5_000);
    assertThat(early.failed()).isTrue();
    assertThat(hello.succeeded()).isTrue();
  }

  @Test
  void a_peer_that_never_answers_fails_the_session_in_time() {
    bobHost.handle(SyncProtocol.ID, StreamLimits.DEFAULT, stream -> stream.handler(_ -> {}));
    Future<SyncReport> session = compare();
    cluster.run(2 * MINUTE);
    assertThat(reason(session)).isEqualTo(Reason.TIMEOUT);
  }

  @Test
  void a_peer_that_goes_away_fails_the_session() {
    bobHost.handle(SyncProtocol.ID, StreamLimits.DEFAULT, Stream::reset);
    Future<SyncReport> session = compare();
    cluster.run(5_000);
    assertThat(session.failed()).isTrue();
  }

  @Test
  void an_answer_that_nobody_asked_for_ends_the_session() {
    SyncRequest.Push push = new SyncRequest.Push(Domain.READS, List.of());
    byte[] answer = SyncCodec.encode(push, new SyncResponse.Push(0, 0, 0));
    bobHost.handle(
        SyncProtocol.ID,
        StreamLimits.DEFAULT,
        stream -> {
          FramedStream frames = new FramedStream(stream, Prefix.INT32, 1_024);
          frames.write(Buffer.buffer(answer));
        });
    assertThat(failure(compare())).isEqualTo(Reason.VIOLATION);
  }

  private Future<SyncReport> compare() {
    return annSync
        .open(bobHost.peerId())
        .compose(channel ->
            annSync
                .sync(channel, Domain.MESSAGES, TestSessions.PUSHING)
                .run()
                .onComplete(_ -> channel.end()));
  }

  private Reason failure(Future<?> future) {
    cluster.run(5_000);
    return reason(future);
  }

  private static Reason reason(Future<?> future) {
    assertThat(future.failed()).isTrue();
    return ((Libp2pException) future.cause()).reason();
  }

  private static SyncProtocol protocol(Host host, Replica replica) {
    return new SyncProtocol(host, replica, WorkerPool.INLINE, (_, _) -> {});
  }
}
