package dev.parley.node.store.write;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.inbox.InboxRows;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Keys;
import dev.parley.node.store.rows.MessageKeys;
import dev.parley.node.store.rows.MessageValue;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Fingerprint;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies read marks: the highest position that isn't in the future wins, then the lowest (hlc,
/// origin, sig).
final class ReadMarkWrites {

  private static final Logger LOG = LoggerFactory.getLogger(ReadMarkWrites.class);

  private static final Comparator<ReadMark> PREFERENCE =
      Comparator.comparingLong(ReadMark::position).thenComparing(ConflictOrder.ORDER.reversed());

  private final Database database;
  private final Batch batch;
  private final HybridClock clock;
  private final GroupRows groups;
  private final InboxRows inbox;

  ReadMarkWrites(Database database, Batch batch, HybridClock clock, InboxRows inbox) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
    this.groups = new GroupRows(database);
    this.inbox = inbox;
  }

  Outcome apply(ReadMark mark, Source source) throws RocksDBException {
    batch.flushIfTouched(mark.key());
    byte[] keyPrefix = Keys.readMark(mark.author(), mark.chat());
    ReadMark held = held(keyPrefix);
    if (source == Source.LOCAL && !mark.isWithin(clock.nextMs())) {
      return Outcome.refused(mark.key(), Refusal.NOT_YET_READ);
    }
    if (held != null && !clock.isAhead(held.position()) && !isPreferred(mark, held, source)) {
      return Outcome.known(mark.key(), held.hlc());
    }
    if (source == Source.LOCAL && !mayRead(mark)) {
      return Outcome.refused(mark.key(), groups.notMember(mark.chat(), mark.author()));
    }
    inbox.accept(mark);
    if (held != null) {
      unindex(held);
    }
    ReadMark stamped = source == Source.LOCAL ? mark.withHlc(clock.tick()) : mark;
    byte[] encoded = RecordCodec.encode(stamped);
    batch.touch(mark.key());
    batch.put(Column.READS, keyPrefix, encoded);
    batch.index(stamped, keyPrefix, Fingerprint.ofEncoded(encoded));
    if (held == null || held.position() != stamped.position()) {
      arrived(stamped);
    }
    return Outcome.stored(mark.key(), stamped.hlc());
  }

  private void arrived(ReadMark mark) throws RocksDBException {
    Address peer = inbox.peer(mark.chat(), mark.author());
    Address told = peer == null ? authorAt(mark.chat(), mark.position()) : peer;
    batch.arrived(mark, Tag.user(mark.author()), told == null ? Tag.NONE : Tag.user(told));
  }

  /// Returns the author of a group's last message up to a read position. Only that member gets the
  /// read receipt, since notifying all would cause a quadratic number of events.
  private @Nullable Address authorAt(Hash chat, long position) {
    byte[] keyPrefix = MessageKeys.group(chat);
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      rows.seekForPrev(MessageKeys.at(keyPrefix, position + 1));
      return rows.isValid() && Keys.startsWith(rows.key(), keyPrefix)
          ? MessageValue.author(rows.value())
          : null;
    }
  }

  private void unindex(ReadMark held) throws RocksDBException {
    byte[] seen = requireNonNull(database.get(Column.SEEN_READ, held.key().view()));
    batch.unindex(Domain.READS, held.key(), IndexEntry.of(seen));
  }

  /// Removes positions later than their own record or `latestMs`, of records from `fromMs` on.
  void removeImpossible(long fromMs, long latestMs) throws RocksDBException {
    int removed = 0;
    try (RocksIterator rows = database.scanOnce(Column.TIMELINE)) {
      rows.seek(Keys.timelineAt(Domain.READS, Hlc.of(fromMs, 0)));
      for (; rows.isValid() && rows.key()[0] == Domain.READS.ordinal(); rows.next()) {
        byte[] seen =
            database.get(Column.SEEN_READ, Keys.slice(rows.key(), 1 + Keys.HLC, Hash.LENGTH));
        // An index row without a record is damage, which `parley verify` reports. It must not
        // prevent the start.
        ReadMark mark = seen == null ? null : held(IndexEntry.of(seen).keyPrefix());
        if (mark != null && !mark.isWithin(Math.min(Hlc.physicalMs(mark.hlc()), latestMs))) {
          unindex(mark);
          batch.delete(Column.READS, Keys.readMark(mark.author(), mark.chat()));
          removed++;
        }
      }
    }
    if (removed > 0) {
      LOG.warn("removed {} read positions that were in the future", removed);
    }
  }

  private static boolean isPreferred(ReadMark mark, ReadMark held, Source source) {
    return source == Source.LOCAL
        ? mark.position() > held.position()
        : PREFERENCE.compare(mark, held) > 0;
  }

  /// Whether the user may read the chat. Unknown ids are dialogs, which need no permission.
  private boolean mayRead(ReadMark mark) throws RocksDBException {
    batch.flushIfTouched(mark.chat());
    return groups.group(mark.chat()) == null
        || groups.member(mark.chat(), mark.author()).isMember();
  }

  private @Nullable ReadMark held(byte[] keyPrefix) {
    byte[] encoded = database.get(Column.READS, keyPrefix);
    return encoded == null ? null : (ReadMark) RecordCodec.decode(Domain.READS, encoded);
  }
}
