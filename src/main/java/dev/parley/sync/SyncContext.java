package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.SyncQuery.Span;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Limits;
import dev.parley.replica.Replica;
import dev.parley.replica.WorkerPool;
import java.util.List;

/**
 * What the phases of a session of version 2 share.
 *
 * @param salt the salt of the short keys
 * @param span the stamps that are compared
 */
record SyncContext(
    Replica replica,
    SyncChannel channel,
    WorkerPool workers,
    Progress progress,
    Domain domain,
    Bytes salt,
    Span span,
    SessionStats stats) {

  /** Answers that are requested or being stored: both nodes stay busy, and memory stays small. */
  static final int MAX_IN_FLIGHT = 4;

  /** Some nodes cut an answer after the record that exceeds the limit, not before it. */
  private static final long MAX_ANSWER_BYTES = SyncServer.MAX_RECORD_BYTES + Limits.RECORD_BYTES;

  /** Rejects answers that are larger than the memory reserved for them. */
  static void requireSize(List<byte[]> records) {
    if (records.stream().mapToLong(record -> record.length).sum() > MAX_ANSWER_BYTES) {
      throw new Malformed("records", "are more than %d bytes".formatted(MAX_ANSWER_BYTES));
    }
  }
}
