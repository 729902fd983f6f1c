package dev.parley.node.replication.confirm;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.request.RequestChannel;
import dev.parley.node.bus.confirm.ConfirmRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends records to one sibling, in pipelined requests on one stream. The records of one turn of
/// the loop share a request, and so do those that arrive while the pipeline is full.
final class SiblingLink {

  /// The delay before a record is resent to a sibling that is still missing ops of its group.
  private static final long MISSING_OPS_RETRY_MILLIS = 50;

  private final Connection connection;
  private final Loop loop;
  private final Set<Unconfirmed> queue = new LinkedHashSet<>();
  private @Nullable RequestChannel channel;
  private int inFlight;
  private boolean isFlushScheduled;

  /// When the sibling last responded, or was asked while it owed no response.
  private long silentSince;

  SiblingLink(Connection connection, Loop loop) {
    this.connection = connection;
    this.loop = loop;
  }

  Connection connection() {
    return connection;
  }

  /// Whether the sibling has let a request time out, and has not responded since.
  boolean isStalled() {
    return inFlight > 0 && loop.now() - silentSince >= ConfirmRequest.TIMEOUT_MILLIS;
  }

  void send(Unconfirmed record) {
    if (!record.result().isComplete()) {
      queue.add(record);
      scheduleFlush();
    }
  }

  /// Removes a completed record from the send queue.
  void cancel(Unconfirmed record) {
    queue.remove(record);
  }

  private void scheduleFlush() {
    if (!isFlushScheduled && !queue.isEmpty()) {
      isFlushScheduled = true;
      loop.execute(this::flush);
    }
  }

  private void flush() {
    isFlushScheduled = false;
    while (!queue.isEmpty() && inFlight < ConfirmProtocol.MAX_IN_FLIGHT) {
      ask(takeBatch());
    }
  }

  private List<Unconfirmed> takeBatch() {
    List<Unconfirmed> batch = new ArrayList<>();
    int bytes = 0;
    Iterator<Unconfirmed> waiting = queue.iterator();
    while (waiting.hasNext() && batch.size() < ConfirmProtocol.MAX_RECORDS) {
      Unconfirmed next = waiting.next();
      bytes += next.encoded().length;
      if (bytes > ConfirmProtocol.MAX_REQUEST_BYTES && !batch.isEmpty()) {
        break;
      }
      batch.add(next);
      waiting.remove();
    }
    return batch;
  }

  private void ask(List<Unconfirmed> batch) {
    ByteBuffer request =
        ByteBuffer.allocate(batch.stream().mapToInt(one -> one.encoded().length).sum());
    batch.forEach(one -> request.put(one.encoded()));
    if (channel == null || channel.isClosed()) {
      channel =
          new RequestChannel(
              connection.open(List.of(ConfirmProtocol.ID)), loop, ConfirmProtocol.MAX_RECORDS);
    }
    if (inFlight++ == 0) {
      silentSince = loop.now();
    }
    channel.ask(request.array()).onComplete(done -> answered(batch, done.result()));
  }

  /// Handles a sibling's response to a batch.
  ///
  /// @param answers one status byte per record; null if the stream failed
  private void answered(List<Unconfirmed> batch, byte @Nullable [] answers) {
    inFlight--;
    silentSince = loop.now();
    boolean fits = answers != null && answers.length == batch.size();
    for (int i = 0; i < batch.size(); i++) {
      Unconfirmed record = batch.get(i);
      switch (fits ? requireNonNull(answers)[i] : ConfirmProtocol.REFUSED) {
        case ConfirmProtocol.CONFIRMED -> record.confirmed();
        case ConfirmProtocol.LACKS_OPS ->
            loop.schedule(MISSING_OPS_RETRY_MILLIS, () -> send(record));
        default -> record.refused();
      }
    }
    scheduleFlush();
  }
}
