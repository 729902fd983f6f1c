package dev.parley.sync;

import dev.parley.base.Malformed;
import dev.parley.bus.DayDigest;
import dev.parley.bus.SyncAnswer;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hlc;
import dev.parley.replica.Replica.Stored;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the records of a day from a peer, in (hlc, key) order. The next answer is requested while
 * earlier ones are verified and stored. A mark remembers what is stored, so that a broken stream
 * can be resumed, with this peer or another one.
 */
final class DayStream {

  private static final Logger LOG = LoggerFactory.getLogger(DayStream.class);

  /**
   * How many more records than announced are accepted: the peer's day may still grow. The next
   * session gets the rest, once the peer has announced it.
   */
  private static final int MAX_GROWTH = 65_536;

  private final SyncContext context;
  private final DayDigest announced;
  private final Blake3.Hasher hasher = new Blake3.Hasher();
  private final boolean fromStart;
  private Bytes requestedUpTo;
  private boolean ended;
  private int received;

  /** The position of the last checked record. */
  private Future<Bytes> checked;

  /** All records before it are stored. */
  private Progress.Mark mark;

  private final TwoInFlight storing = new TwoInFlight();
  private Future<Void> stored = Future.succeededFuture();
  private boolean complete;

  /**
   * @param mark where to resume the stream, null to begin with the first record
   */
  DayStream(SyncContext context, DayDigest announced, Progress.Mark mark) {
    this.context = context;
    this.announced = announced;
    fromStart = mark == null;
    this.mark = fromStart ? new Progress.Mark(Bytes.EMPTY, 0) : mark;
    requestedUpTo = this.mark.position();
    received = this.mark.count();
    checked = Future.succeededFuture(requestedUpTo);
  }

  /**
   * Streams one day after the other. The newest should be the first: users read it, its messages
   * need fewer updates of the inbox, and older days expire sooner.
   */
  static Pipeline.Source all(List<DayStream> streams) {
    Deque<DayStream> left = new ArrayDeque<>(streams);
    return new Pipeline.Source() {
      @Override
      public boolean hasNext() {
        while (!left.isEmpty() && left.peek().ended) {
          left.poll();
        }
        return !left.isEmpty();
      }

      @Override
      public Future<Future<Void>> next() {
        return left.peek().request();
      }
    };
  }

  int day() {
    return announced.day();
  }

  /** Whether the whole day was received, with the announced digest. */
  boolean isComplete() {
    return complete;
  }

  private Future<Future<Void>> request() {
    return context
        .channel()
        .ask(new SyncRequest.Day(context.domain(), announced.day(), requestedUpTo))
        .map(this::received);
  }

  /** Ends when these records and all before them are stored. */
  private Future<Void> received(SyncAnswer.Records answer) {
    List<byte[]> records = answer.records();
    if (records.isEmpty() && answer.more()) {
      throw new Malformed("day", "continues after an answer without records");
    }
    SyncContext.requireSize(records);
    received += records.size();
    ended = !answer.more() || received > (long) announced.count() + MAX_GROWTH;
    if (answer.more()) {
      // Only the last record is decoded here; a worker checks the others.
      requestedUpTo = RecordPosition.of(context.domain(), records.get(records.size() - 1)).bytes();
    }
    Future<Bytes> last =
        checked.compose(before -> context.workers().run(() -> check(before, records)));
    checked = last;
    Future<Stored> result = storing.run(() -> last.compose(position -> store(records)));
    stored =
        stored
            .compose(before -> result)
            .map(
                added -> {
                  advance(last.result(), records.size(), added);
                  return null;
                });
    return answer.more() ? stored : stored.onSuccess(done -> finish());
  }

  private Future<Stored> store(List<byte[]> records) {
    return ChunkedStore.store(
        context.replica(), context.domain(), records, context.stats()::fetchedOfDay);
  }

  /** Runs on a worker, for one answer after the other. */
  private Bytes check(Bytes before, List<byte[]> records) {
    Bytes last = before;
    for (byte[] record : records) {
      RecordPosition position = RecordPosition.of(context.domain(), record);
      Bytes bytes = position.bytes();
      if (Hlc.day(position.hlc()) != announced.day() || !context.span().contains(position.hlc())) {
        throw new Malformed("day", "has a record of another time");
      }
      if (bytes.compareTo(last) <= 0) {
        throw new Malformed("day", "has records out of order");
      }
      if (fromStart) {
        hasher.update(position.item(record));
      }
      last = bytes;
    }
    return last;
  }

  private void advance(Bytes position, int records, Stored added) {
    context.stats().streamed(records);
    if (records > 0) {
      mark = new Progress.Mark(position, mark.count() + added.stored() + added.known());
      context.progress().save(context.domain(), announced.day(), mark);
    }
  }

  /** A late record changes the digest too, so a different digest is not an offence. */
  private void finish() {
    context.progress().forget(context.domain(), announced.day());
    if (!fromStart) {
      return;
    }
    Bytes digest = CompactEncoding.of(Bytes.of(hasher.digest()), context.salt());
    complete = announced.digest().equals(digest);
    if (!complete) {
      context.stats().mismatched();
      LOG.debug(
          "day {} of {} has another digest than announced: {} records instead of {}",
          announced.day(),
          context.domain(),
          received,
          announced.count());
    }
  }
}
