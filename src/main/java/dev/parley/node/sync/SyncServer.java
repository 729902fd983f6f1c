package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.sketch.Sketch;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.node.sync.wire.UnknownDomain;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles the requests of one peer on one stream.
final class SyncServer {

  /// The error code for a request that is not understood.
  static final String MALFORMED = "malformed";

  /// The maximum size of the records in one sync response.
  static final int MAX_RECORD_BYTES = 4 << 20;

  private static final int FIRST_RECORD_BYTES = 256 << 10;

  private static final SyncResponse.Error TOO_MANY =
      new SyncResponse.Error(
          "limit",
          String.format(
              Locale.ROOT, "the ranges have more than %d records", SyncQuery.MAX_SCANNED));

  /// The state shared by the servers of all peers.
  ///
  /// @param reads limits how many reads of the store run at the same time
  /// @param pushes limits how many pushes are decoded and stored at the same time
  /// @param maxRecordBytes where the next response is cut
  /// @param received takes the outcome of the records that a peer has pushed
  record Shared(
      FairQueue reads,
      FairQueue pushes,
      SketchCache sketches,
      WorkerPool workers,
      IntSupplier maxRecordBytes,
      BiConsumer<PeerId, Stored> received) {

    /// The concurrent store reads for sync: half of the default readers, leaving the rest for
    /// clients.
    private static final int MAX_READS = 2;

    /// The concurrency limit for pushes: one is verified while another is written.
    private static final int MAX_PUSHES = 2;

    static Shared of(
        WorkerPool workers, IntSupplier maxRecordBytes, BiConsumer<PeerId, Stored> received) {
      return new Shared(
          new FairQueue(MAX_READS),
          new FairQueue(MAX_PUSHES),
          new SketchCache(),
          workers,
          maxRecordBytes,
          received);
    }
  }

  private final Replica replica;
  private final PeerId peer;
  private final Random random;
  private final Shared shared;
  private final int session;
  @LateInit private Bytes askerNonce;
  @LateInit private Bytes salt;
  private @Nullable Span span;
  private int recordBytes = FIRST_RECORD_BYTES;

  SyncServer(Replica replica, PeerId peer, Random random, Shared shared) {
    this.replica = replica;
    this.peer = peer;
    this.random = random;
    this.shared = shared;
    this.session = shared.sketches().newSession();
  }

  /// Handles an encoded request. Never fails: failures become error responses. A request is decoded
  /// only when it is its turn, since it takes more memory then.
  Future<byte[]> answer(byte[] frame) {
    Supplier<Future<byte[]>> task = () -> encoded(SyncCodec.decodeRequest(frame));
    try {
      Future<byte[]> answer =
          switch (SyncCodec.requestName(frame)) {
            case "Hello" -> task.get();
            case "Push" -> shared.pushes().run(peer, this, task);
            default -> shared.reads().run(peer, this, task);
          };
      return answer.otherwise(SyncServer::error);
    } catch (MalformedException e) {
      return Future.succeededFuture(error(e));
    }
  }

  /// Forgets the requests that still wait, and the sketch, after the stream has closed.
  void close() {
    shared.reads().cancel(peer, this);
    shared.pushes().cancel(peer, this);
    shared.sketches().remove(session);
  }

  private static byte[] error(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return SyncCodec.encode(
        switch (failure) {
          case UnknownDomain _ -> new SyncResponse.Error(UnknownDomain.CODE, message);
          case Libp2pException _ -> new SyncResponse.Error("unavailable", message);
          case MalformedException _ -> new SyncResponse.Error(MALFORMED, message);
          default -> new SyncResponse.Error("unavailable", "the store cannot answer now");
        });
  }

  private Future<byte[]> encoded(SyncRequest<?> request) {
    return answer(request).map(answer -> SyncCodec.encode(request, answer));
  }

  private Future<? extends SyncResponse> answer(SyncRequest<?> request) {
    return switch (request) {
      case SyncRequest.Push pushed -> store(pushed);
      case SyncRequest.Hello hello -> Future.succeededFuture(greet(hello));
      case SyncRequest.Cutoff(var domain) ->
          Future.succeededFuture(new SyncResponse.Cutoff(replica.cutoffMs(domain)));
      case SyncRequest.Digests _, SyncRequest.Sketch _, SyncRequest.Fetch _, SyncRequest.Scan _
          when span == null ->
          Future.succeededFuture(new SyncResponse.Error("order", "Hello comes first"));
      case SyncRequest.Digests asked -> digests(asked);
      case SyncRequest.Sketch asked -> sketch(asked);
      case SyncRequest.Fetch asked -> fetch(asked);
      case SyncRequest.Scan asked -> scan(asked);
    };
  }

  private Future<SyncResponse.Push> store(SyncRequest.Push pushed) {
    int all = pushed.records().size();
    return ChunkedStore.store(
            replica,
            pushed.domain(),
            pushed.records(),
            chunk -> shared.received().accept(peer, chunk))
        .map(done ->
            new SyncResponse.Push(done.stored(), done.known(), all - done.stored() - done.known()));
  }

  private SyncResponse.Hello greet(SyncRequest.Hello hello) {
    Bytes nonce = SyncRequest.Hello.newNonce(random);
    long edge = Math.max(0, replica.nowMs() - Limits.LIVE_EDGE_MS);
    long cutoffMs = replica.cutoffMs(Domain.MESSAGES);
    askerNonce = hello.nonce();
    salt = ShortKeys.salt(hello.nonce(), nonce);
    // The responder's upper time bound applies to both nodes, because the request has none.
    span = new Span(Math.max(hello.cutoffMs(), cutoffMs), edge, replica.isPrivate());
    shared.sketches().remove(session);
    shared.sketches().expire(replica.nowMs());
    return new SyncResponse.Hello(nonce, cutoffMs, edge);
  }

  /// Handles requests that need a [SyncRequest.Hello] before them.
  private Future<SyncResponse.Digests> digests(SyncRequest.Digests asked) {
    Bytes nonce = askerNonce;
    return replica
        .ask(new SyncQuery.Digests(asked.domain(), inSpan(asked.domain(), asked.ranges())))
        .map(found -> new SyncResponse.Digests(ShortDigests.of(found.digests(), nonce)));
  }

  private Future<SyncResponse.Records> fetch(SyncRequest.Fetch asked) {
    return replica.ask(
        new SyncQuery.ByShortKey(
            asked.domain(),
            inSpan(asked.domain(), asked.ranges()),
            salt,
            ShortKeys.decode(asked.shortKeys()),
            nextRecordBytes()));
  }

  private Future<SyncResponse.Records> scan(SyncRequest.Scan asked) {
    Range range = asked.range().intersect(requireNonNull(span).in(asked.domain()));
    return replica.ask(new SyncQuery.Scan(asked.domain(), range, nextRecordBytes()));
  }

  private List<Range> inSpan(Domain domain, List<Range> ranges) {
    return ranges.stream().map(requireNonNull(span).in(domain)::intersect).toList();
  }

  /// Slow start: responses begin small and grow, so that a peer on a slow connection makes progress
  /// early.
  private int nextRecordBytes() {
    int bytes = Math.min(recordBytes, shared.maxRecordBytes().getAsInt());
    recordBytes = Math.min(MAX_RECORD_BYTES, 2 * recordBytes);
    return bytes;
  }

  private Future<SyncResponse> sketch(SyncRequest.Sketch asked) {
    Sketch cached = shared.sketches().get(session, asked.domain(), asked.ranges());
    if (cached != null) {
      return symbols(asked, cached);
    }
    Bytes saltOfKeys = salt;
    return replica
        .ask(new SyncQuery.ShortKeys(asked.domain(), inSpan(asked.domain(), asked.ranges()), salt))
        .compose(found -> {
          if (found.more()) {
            return Future.succeededFuture(TOO_MANY);
          }
          Sketch sketch = new Sketch(found.shortKeys());
          // Cache the sketch only if no new Hello has changed the salt meanwhile.
          if (saltOfKeys.equals(salt)) {
            shared.sketches().put(session, asked.domain(), asked.ranges(), sketch, replica.nowMs());
          }
          return symbols(asked, sketch);
        });
  }

  private Future<SyncResponse> symbols(SyncRequest.Sketch asked, Sketch sketch) {
    return shared
        .workers()
        .run(() -> new SyncResponse.Sketch(sketch.symbols(asked.from(), asked.count()).encode()));
  }
}
