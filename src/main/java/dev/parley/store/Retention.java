package dev.parley.store;

import dev.parley.protocol.Address;
import dev.parley.protocol.Admission;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Deletes messages that are older than the retention period. */
final class Retention {

  private final Database database;
  private final Duration window;
  private final ExpiryClock time;

  Retention(Database database, Duration window, ExpiryClock time) {
    this.database = database;
    this.window = window;
    this.time = time;
  }

  /** A retention without limit. */
  static Retention unlimited(Database database) {
    return new Retention(database, null, null);
  }

  /** The time before which messages are deleted and not accepted any more. */
  long cutoffMs() {
    return time == null ? 0 : Admission.cutoffMs(time.nowMs(), window);
  }

  /** Stores the current time. */
  void storeTime() throws RocksDBException {
    if (time != null) {
      time.store();
    }
  }

  /** Stores the time before the database is closed; failures are only logged. */
  void storeTimeBeforeClosing() {
    if (time != null) {
      time.storeBeforeClosing();
    }
  }

  /** Adds the deletion of at most {@code limit} expired messages to the batch; returns how many. */
  int expire(Batch batch, int limit) throws RocksDBException {
    long cutoff = Hlc.of(cutoffMs(), 0);
    Map<Bytes, Long> places = new LinkedHashMap<>();
    byte[] first = Keys.timelineAt(Domain.MESSAGES, 0);
    int count = 0;
    byte[] last = null;
    try (RocksIterator rows = database.scanOnce(Column.TIMELINE)) {
      for (rows.seek(first); rows.isValid() && count < limit; rows.next()) {
        byte[] key = rows.key();
        long hlc = Keys.longAt(key, 1);
        if (key[0] != Domain.MESSAGES.ordinal() || hlc >= cutoff) {
          break;
        }
        Hash id = Keys.hash(key, 1 + Keys.HLC);
        byte[] seen = database.get(Column.SEEN_MSG, id.view());
        batch.delete(Column.TIMELINE, key);
        // An index row without a message is damage, which `parley verify` reports. It must not stop
        // the expiry.
        if (seen != null) {
          places.put(Bytes.of(IndexEntry.of(seen).place()), hlc);
          batch.delete(Column.SEEN_MSG, id.view());
          batch.forget(Domain.MESSAGES, id.view(), hlc, Keys.longAt(rows.value(), 0));
        }
        last = key;
        count++;
      }
    }
    if (last != null) {
      deleteMessages(batch, places, Keys.longAt(last, 1), last);
    }
    return count;
  }

  private void deleteMessages(Batch batch, Map<Bytes, Long> places, long lastHlc, byte[] last)
      throws RocksDBException {
    for (Map.Entry<Bytes, Long> entry : places.entrySet()) {
      byte[] place = entry.getKey().view();
      long hlc = entry.getValue();
      if (hlc < lastHlc) {
        dropDialog(batch, place, hlc);
        batch.deleteRange(
            Column.MESSAGES, MessageKeys.at(place, 0), MessageKeys.at(place, hlc + 1));
      } else {
        deleteUpTo(batch, place, lastHlc, last);
      }
    }
  }

  /** Deletes messages with the last timestamp one by one, since others belong to the next chunk. */
  private void deleteUpTo(Batch batch, byte[] place, long lastHlc, byte[] last)
      throws RocksDBException {
    batch.deleteRange(Column.MESSAGES, MessageKeys.at(place, 0), MessageKeys.at(place, lastHlc));
    boolean complete = true;
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      for (rows.seek(MessageKeys.at(place, lastHlc)); rows.isValid(); rows.next()) {
        if (!Keys.startsWith(rows.key(), place) || MessageKeys.hlcOf(rows.key()) != lastHlc) {
          break;
        }
        byte[] time = Keys.timeline(Domain.MESSAGES, lastHlc, MessageKeys.idOf(rows.key()));
        if (Arrays.compareUnsigned(time, last) <= 0) {
          batch.delete(Column.MESSAGES, rows.key());
        } else {
          complete = false;
        }
      }
    }
    if (complete) {
      dropDialog(batch, place, lastHlc);
    }
  }

  /** Removes a dialog from its users' inboxes if its latest message is not after {@code hlc}. */
  private void dropDialog(Batch batch, byte[] place, long hlc) throws RocksDBException {
    if (!MessageKeys.isDialog(place)) {
      return;
    }
    Hash chat = MessageKeys.chatOf(place);
    try (RocksIterator rows = database.within(Column.MESSAGES)) {
      if (!DialogRows.seekLatest(rows, chat) || MessageKeys.hlcOf(rows.key()) > hlc) {
        return;
      }
      Message message = MessageValue.decode(rows.key(), rows.value());
      long latest = message.hlc();
      for (Address user : List.of(message.author(), message.peer())) {
        batch.delete(Column.USER_INBOX, InboxKeys.row(user, InboxKeys.DIALOGS, latest, chat));
        batch.delete(Column.USER_INBOX, InboxKeys.row(user, InboxKeys.REQUESTS, latest, chat));
      }
    }
  }
}
