package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.replication.verification.Replica;
import dev.parley.node.replication.verification.WorkerPool;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;

/// The state shared by the phases of a session.
///
/// @param salt the salt of the short keys
record SyncContext(
    Replica replica,
    SyncChannel channel,
    WorkerPool workers,
    Domain domain,
    Bytes salt,
    SessionStats stats) {

  /// The pipeline depth, in responses requested or being stored. It keeps both nodes busy and
  /// memory small.
  static final int MAX_IN_FLIGHT = 4;

  /// The largest accepted response. It allows one extra record, since some nodes truncate only
  /// after exceeding the limit.
  private static final long MAX_ANSWER_BYTES = SyncServer.MAX_RECORD_BYTES + Limits.RECORD_BYTES;

  /// Rejects a response that exceeds the memory reserved for it.
  static void requireSize(List<byte[]> records) {
    if (records.stream().mapToLong(record -> record.length).sum() > MAX_ANSWER_BYTES) {
      throw new MalformedException(
          "records", String.format(Locale.ROOT, "are more than %d bytes", MAX_ANSWER_BYTES));
    }
  }

  /// Reads from this node's store; a failure concerns only the ranges of this query.
  <A extends SyncResponse> Future<A> read(SyncQuery<A> query) {
    return replica.ask(query).recover(failure -> Future.failedFuture(Unavailable.here(failure)));
  }

  /// The parts of some ranges that come after the last of some records.
  List<Range> after(List<Range> ranges, List<byte[]> records) {
    BigInteger last = RecordPosition.of(domain, records.getLast()).number();
    return ranges.stream().map(range -> range.after(last)).filter(rest -> !rest.isEmpty()).toList();
  }
}
