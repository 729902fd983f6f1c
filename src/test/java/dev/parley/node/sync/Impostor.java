package dev.parley.node.sync;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/// A peer that answers as one with some records would, but for what it lies about.
final class Impostor {

  private static final RequestOptions ANSWERING =
      new RequestOptions(Prefix.INT32, SyncCodec.MAX_FRAME, 600_000, 64);

  /// What is answered instead of the truth, at once or late.
  interface Lie extends BiFunction<SyncRequest<?>, SyncResponse, Future<SyncResponse>> {

    Lie NONE = (_, truth) -> Future.succeededFuture(truth);

    static Lie of(BiFunction<SyncRequest<?>, SyncResponse, SyncResponse> lie) {
      return (request, truth) -> Future.succeededFuture(lie.apply(request, truth));
    }
  }

  private final Host host;
  private final MemoryReplica replica;
  private final Lie lie;
  private int requests;

  /// When each session began.
  private final List<Long> sessions = new ArrayList<>();

  Impostor(Host host, MemoryReplica replica, Lie lie) {
    this.host = host;
    this.replica = replica;
    this.lie = lie;
    host.handle(SyncProtocol.ID, StreamLimits.DEFAULT, this::serve);
  }

  private void serve(Stream stream) {
    sessions.add(host.loop().now());
    SyncServer server = TestSessions.server(replica, host.loop().random());
    Requests.answer(
        stream,
        host.loop(),
        ANSWERING,
        new MessageBudget(Long.MAX_VALUE),
        frame -> {
          requests++;
          replica.nowMs = host.loop().wallClock();
          SyncRequest<?> request = SyncCodec.decodeRequest(frame.getBytes());
          return server
              .answer(frame.getBytes())
              .compose(truth -> lie.apply(request, SyncCodec.decodeAnswer(request, truth)))
              .map(answer -> Buffer.buffer(SyncCodec.encode(request, answer)));
        });
  }

  List<Long> sessions() {
    return sessions;
  }

  int requests() {
    return requests;
  }
}
