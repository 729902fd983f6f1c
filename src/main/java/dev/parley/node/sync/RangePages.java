package dev.parley.node.sync;

import dev.parley.base.LateInit;
import dev.parley.base.MalformedException;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over a node's records of a range, with one response at a time in memory. */
final class RangePages {

  private final ComparedNode node;
  private final Domain domain;

  /** The unread remainder of the range. */
  private Range rest;

  private Iterator<byte[]> page = List.<byte[]>of().iterator();
  private boolean more = true;
  private @Nullable RecordPosition position;
  @LateInit private byte[] record;
  private long visited;

  RangePages(ComparedNode node, Domain domain, Range range) {
    this.node = node;
    this.domain = domain;
    this.rest = range;
  }

  /** Whether the next record must be requested by {@link #fill}. */
  boolean needsFill() {
    return position == null && more;
  }

  /** Whether all records were visited. */
  boolean hasEnded() {
    return position == null && !more;
  }

  /** Requests the next records, if there are none in memory. */
  Future<Void> fill() {
    if (!needsFill()) {
      return Future.succeededFuture();
    }
    return node.ask(new SyncRequest.Scan(domain, rest))
        .map(
            answer -> {
              if (answer.more() && answer.records().isEmpty()) {
                throw node.violation("a range continues after a response without records");
              }
              page = answer.records().iterator();
              more = answer.more();
              advance();
              return null;
            });
  }

  /** The position of the current record; null at the end. */
  @Nullable RecordPosition position() {
    return position;
  }

  byte[] record() {
    return record;
  }

  long visited() {
    return visited;
  }

  void advance() {
    position = null;
    if (!page.hasNext()) {
      return;
    }
    record = page.next();
    try {
      position = RecordPosition.of(domain, record);
    } catch (MalformedException e) {
      throw node.violation("it has a malformed record: " + e.getMessage());
    }
    if (!rest.contains(position.number())) {
      throw node.violation("its records are out of order, or of another range than requested");
    }
    rest = rest.after(position.number());
    visited++;
  }
}
