package dev.parley.store;

import dev.parley.bus.SyncAnswer;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.store.db.Database;
import dev.parley.store.rows.Column;
import dev.parley.store.rows.GroupKeys;
import dev.parley.store.rows.IndexEntry;
import dev.parley.store.rows.MessageKeys;
import dev.parley.store.rows.MessageValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads encoded records by key, in the given order, up to a number of bytes but at least one. It
 * reads several at once, which takes half the time.
 */
final class RecordReader {

  private static final int AT_A_TIME = 64;

  private final Database database;
  private final Domain domain;
  private final int maxBytes;
  private final List<Hash> unread = new ArrayList<>();
  private final List<byte[]> records = new ArrayList<>();
  private int asked;
  private int bytes;
  private boolean cut;

  RecordReader(Database database, Domain domain, int maxBytes) {
    this.database = database;
    this.domain = domain;
    this.maxBytes = maxBytes;
  }

  /** Adds a key, whose record may be missing; false if the limit is reached. */
  boolean add(Hash key) {
    asked++;
    unread.add(key);
    if (unread.size() == AT_A_TIME) {
      read();
    }
    return !cut;
  }

  /** The number of keys. */
  int asked() {
    return asked;
  }

  SyncAnswer.Records toAnswer() {
    read();
    return new SyncAnswer.Records(records, cut);
  }

  private void read() {
    if (!cut && !unread.isEmpty()) {
      readAll();
    }
    unread.clear();
  }

  private void readAll() {
    List<byte[]> keys = unread.stream().map(Hash::view).toList();
    List<Hash> there = new ArrayList<>();
    List<IndexEntry> seen = new ArrayList<>();
    List<byte[]> values = database.getAll(Column.seen(domain.ordinal()), keys);
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i) != null) {
        there.add(unread.get(i));
        seen.add(IndexEntry.of(values.get(i)));
      }
    }
    if (domain == Domain.MESSAGES) {
      readMessages(there, seen);
    } else {
      readEncoded(there, seen);
    }
  }

  private void readMessages(List<Hash> keys, List<IndexEntry> seen) {
    List<byte[]> places = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      places.add(MessageKeys.of(keys.get(i), seen.get(i)));
    }
    List<byte[]> held = database.getAll(Column.MESSAGES, places);
    for (int i = 0; i < keys.size() && !cut; i++) {
      byte[] value = held.get(i);
      take(value == null ? null : MessageValue.toRecord(places.get(i), value));
    }
  }

  private void readEncoded(List<Hash> keys, List<IndexEntry> seen) {
    List<byte[]> places = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      IndexEntry one = seen.get(i);
      places.add(
          domain == Domain.MEMBERS ? GroupKeys.op(Hash.of(one.place()), keys.get(i)) : one.place());
    }
    Column column =
        switch (domain) {
          case MEMBERS -> Column.MEMBERS;
          case IDENTITY -> Column.IDENTITY;
          case READS -> Column.READS;
          case MESSAGES -> throw new IllegalStateException("messages are not stored encoded");
        };
    for (byte[] record : database.getAll(column, places)) {
      if (!cut) {
        take(record);
      }
    }
  }

  private void take(byte[] record) {
    if (record == null) {
      return;
    }
    if (!records.isEmpty() && bytes + record.length > maxBytes) {
      cut = true;
      return;
    }
    records.add(record);
    bytes += record.length;
  }
}
