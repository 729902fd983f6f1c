package dev.parley.node.replication.files;

import dev.parley.base.async.AsyncLoop;
import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.LiveFile;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.FileRef;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Serves piece lists and pieces to peers. Each peer has few slots in a shared queue, so a request
/// flood slows down only its sender.
final class FileServer {

  /// Allows two streams per peer: the one in use, and briefly its replacement.
  static final StreamLimits STREAMS = new StreamLimits(2, 2);

  /// The pipelining limit per stream. Further requests stay unread, as backpressure.
  static final int REQUESTS_PER_STREAM = 4;

  /// How many requests of all peers use the disk at a time.
  static final int MAX_RUNNING = 4;

  /// Memory for unsent responses. Above it, the stream that has not read for longest is reset.
  private static final long ANSWER_BYTES =
      Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 16);

  private static final RequestOptions OPTIONS =
      new RequestOptions(
          Prefix.INT32, TransferCodec.MAX_REQUEST_BYTES, 60_000, REQUESTS_PER_STREAM);

  private record Job(Stream stream, TransferRequest request, Promise<byte[]> answer) {}

  private final Host host;
  private final LocalFiles files;
  private final MessageBudget budget = new MessageBudget(ANSWER_BYTES);
  private final ArrayDeque<Job> waiting = new ArrayDeque<>();
  private int running;
  private long servedBytes;

  FileServer(Host host, LocalFiles files) {
    this.host = host;
    this.files = files;
    host.handle(TransferCodec.PROTOCOL, STREAMS, this::serve);
  }

  long servedBytes() {
    return servedBytes;
  }

  private void serve(Stream stream) {
    Requests.answer(stream, host.loop(), OPTIONS, budget, request -> enqueue(stream, request))
        .onComplete(_ -> waiting.removeIf(job -> job.stream() == stream));
  }

  private Future<Buffer> enqueue(Stream stream, Buffer encoded) {
    TransferRequest request = TransferCodec.decodeRequest(FramedStream.bytes(encoded));
    Promise<byte[]> answer = Promise.promise();
    waiting.add(new Job(stream, request, answer));
    runNext();
    return answer.future().map(Buffers::wrap);
  }

  private void runNext() {
    if (running == MAX_RUNNING || waiting.isEmpty()) {
      return;
    }
    Job job = waiting.remove();
    running++;
    answer(job.request())
        .onComplete(answer -> {
          running--;
          job.answer().handle(answer);
          runNext();
        });
  }

  /// Serves a file request. Unreadable data is reported as missing, so the peer retries later.
  private Future<byte[]> answer(TransferRequest request) {
    return switch (request) {
      case TransferRequest.Have(var refs) ->
          AsyncLoop.map(refs, this::held).map(TransferCodec::encodeHeld);
      case TransferRequest.Get(var ref, int index) ->
          files
              .find(ref)
              .compose(file -> file == null ? Future.succeededFuture() : files.read(file, index))
              .otherwiseEmpty()
              .map(bytes -> (bytes == null ? Bytes.EMPTY : bytes).view())
              .onSuccess(bytes -> servedBytes += bytes.length);
    };
  }

  private Future<@Nullable BitSet> held(FileRef ref) {
    return files
        .find(ref)
        .compose(file -> file == null ? Future.succeededFuture() : held(file))
        .otherwiseEmpty();
  }

  private Future<@Nullable BitSet> held(LiveFile file) {
    return files
        .state(file)
        .map(state -> state.hasList() ? BitSet.valueOf(state.stored().view()) : null);
  }

  void close() {
    host.unhandle(TransferCodec.PROTOCOL);
  }
}
