package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.SyncQuery.Span;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;

/** Iterates over a node's records of a day, with one answer at a time in memory. */
final class DayPages {

  private final ComparedNode node;
  private final Domain domain;
  private final int day;
  private final Span span;
  private Iterator<byte[]> page = List.<byte[]>of().iterator();
  private boolean more = true;
  private Bytes last = Bytes.EMPTY;
  private RecordPosition position;
  private byte[] record;
  private long visited;

  DayPages(ComparedNode node, Domain domain, int day, Span span) {
    this.node = node;
    this.domain = domain;
    this.day = day;
    this.span = span;
  }

  /** Whether the next record must be requested by {@link #fill}. */
  boolean needsFill() {
    return position == null && more;
  }

  /** Requests the next records, if there are none in memory. */
  Future<Void> fill() {
    if (!needsFill()) {
      return Future.succeededFuture();
    }
    return node.ask(new SyncRequest.Day(domain, day, last))
        .map(
            answer -> {
              if (answer.more() && answer.records().isEmpty()) {
                throw node.violation("a day continues after an answer without records");
              }
              page = answer.records().iterator();
              more = answer.more();
              advance();
              return null;
            });
  }

  /** The position of the current record; null at the end. */
  RecordPosition position() {
    return position;
  }

  byte[] record() {
    return record;
  }

  /** How many records were visited. */
  long visited() {
    return visited;
  }

  /** Moves to the next record of the span. */
  void advance() {
    do {
      read();
    } while (position != null && !span.contains(position.hlc()));
    visited += position == null ? 0 : 1;
  }

  private void read() {
    position = null;
    if (!page.hasNext()) {
      return;
    }
    record = page.next();
    try {
      position = RecordPosition.of(domain, record);
    } catch (Malformed e) {
      throw node.violation("it has a malformed record: " + e.getMessage());
    }
    Bytes current = position.bytes();
    if (current.compareTo(last) <= 0) {
      throw node.violation("its records are out of order");
    }
    last = current;
  }
}
