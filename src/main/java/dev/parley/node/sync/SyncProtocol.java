package dev.parley.node.sync;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The anti-entropy sync protocol on a libp2p host, as both responder and initiator.
final class SyncProtocol {

  static final String ID = "/p2p-mes/sync/2.0.0";

  /// The stream limits per peer. Some clients open a stream for each request, and 32 is the usual
  /// limit in libp2p.
  static final StreamLimits LIMITS = new StreamLimits(32, 8);

  /// How many streams of a peer are served at a time; the others wait unread. Each served stream
  /// may hold pushed records and a sketch in memory.
  static final int SERVED = 3;

  /// The responder's options. It handles two requests per stream, so that one push is verified
  /// while another is written. Its timeout is twice the initiator's.
  private static final RequestOptions ANSWERING =
      new RequestOptions(Prefix.INT32, SyncCodec.MAX_FRAME, 120_000, 2);

  /// Memory for requests that are partially received or wait, and for responses that are not sent
  /// yet, of all peers together: 64 MiB, or an eighth of a small heap, but at least one message.
  static final long MESSAGE_BYTES =
      Math.clamp(Runtime.getRuntime().maxMemory() / 8, SyncCodec.MAX_FRAME, 64 << 20);

  /// A response takes at most this part of the free memory, so that many peers can fetch at once.
  private static final int ANSWER_SHARE = 8;

  private static final int MIN_RECORD_BYTES = 64 << 10;

  private final Host host;
  private final MessageBudget budget = new MessageBudget(MESSAGE_BYTES);
  private final Replica replica;
  private final WorkerPool workers;
  private final SyncServer.Shared shared;
  private final Map<PeerId, PeerQueue> queues = new HashMap<>();
  private Predicate<PeerId> unlimited = _ -> false;

  /// The streams of one peer.
  private static final class PeerQueue {
    private final ArrayDeque<Stream> waiting = new ArrayDeque<>();
    private int served;
  }

  /// @param received receives the outcome of the records that a peer has pushed
  SyncProtocol(
      Host host, Replica replica, WorkerPool workers, BiConsumer<PeerId, Stored> received) {
    this.host = host;
    this.replica = replica;
    this.workers = workers;
    this.shared = SyncServer.Shared.of(workers, this::maxRecordBytes, received);
    host.handle(ID, LIMITS, this::accept);
  }

  /// Sets to which peers the bandwidth limit does not apply.
  void exemptFromLimit(Predicate<PeerId> peers) {
    unlimited = peers;
  }

  private int maxRecordBytes() {
    long share = (MESSAGE_BYTES - budget.bytes()) / ANSWER_SHARE;
    return Math.clamp(share, MIN_RECORD_BYTES, SyncServer.MAX_RECORD_BYTES);
  }

  private void accept(Stream stream) {
    PeerId peer = stream.connection().remotePeer();
    PeerQueue queue = queues.computeIfAbsent(peer, _ -> new PeerQueue());
    queue.waiting.add(stream);
    stream.closeHandler(_ -> queue.waiting.remove(stream));
    serveNext(peer, queue);
  }

  private void serveNext(PeerId peer, PeerQueue queue) {
    while (queue.served < SERVED && !queue.waiting.isEmpty()) {
      queue.served++;
      serve(queue.waiting.poll(), peer)
          .onComplete(_ -> {
            queue.served--;
            serveNext(peer, queue);
          });
    }
    if (queue.served == 0) {
      queues.remove(peer, queue);
    }
  }

  private Future<Void> serve(Stream stream, PeerId peer) {
    Replica pushed = replicaFor(peer, true);
    SyncServer server = new SyncServer(pushed, peer, host.loop().random(), shared);
    return Requests.answer(
            stream,
            host.loop(),
            ANSWERING,
            budget,
            request -> server.answer(FramedStream.bytes(request)).map(Buffers::wrap))
        .onComplete(_ -> server.close());
  }

  private PeerReplica replicaFor(PeerId peer, boolean isPush) {
    return new PeerReplica(
        replica, host.loop(), peer.toString(), isPush, () -> unlimited.test(peer));
  }

  Future<StreamChannel> open(PeerId peer) {
    return host.open(peer, ID).map(stream -> new StreamChannel(stream, host.loop()));
  }

  /// Prepares the comparison of a domain.
  RangeSync sync(StreamChannel channel, Domain domain, SessionStats.Listener listener) {
    Replica fetched = replicaFor(channel.peer(), false);
    return new RangeSync(fetched, channel, domain, host.loop().random(), workers, listener);
  }

  void close() {
    host.unhandle(ID);
  }
}
