package dev.parley.node.sync;

import dev.parley.node.bus.SyncResponse;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import io.vertx.core.Future;

/// A channel straight to a server, through the codec, that counts what a stream would carry.
final class CountedChannel implements SyncChannel {

  private static final int FRAME_HEAD = 4;

  private final SyncServer server;

  /// Bytes that are not records.
  long overhead;

  int requests;

  /// Of those that find out what differs.
  int rounds;

  CountedChannel(SyncServer server) {
    this.server = server;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <A extends SyncResponse> Future<A> ask(SyncRequest<A> request) {
    byte[] asked = SyncCodec.encode(request);
    requests++;
    overhead += FRAME_HEAD + asked.length;
    if (!movesRecords(request) && !(request instanceof SyncRequest.Hello)) {
      // Hello goes with the request behind it.
      rounds++;
    }
    if (request instanceof SyncRequest.Push push) {
      overhead -= push.records().stream().mapToInt(record -> record.length).sum();
    }
    return server
        .answer(asked)
        .map(answered -> {
          overhead += FRAME_HEAD + answered.length;
          SyncResponse answer = SyncCodec.decodeAnswer(request, answered);
          if (answer instanceof SyncResponse.Error error) {
            throw Unavailable.of(error);
          }
          overhead -= recordBytes(answer);
          return (A) answer;
        });
  }

  private static boolean movesRecords(SyncRequest<?> request) {
    return request instanceof SyncRequest.Push
        || request instanceof SyncRequest.Fetch
        || request instanceof SyncRequest.Scan;
  }

  private static long recordBytes(SyncResponse answer) {
    return answer instanceof SyncResponse.Records found
        ? found.records().stream().mapToLong(record -> record.length).sum()
        : 0;
  }
}
