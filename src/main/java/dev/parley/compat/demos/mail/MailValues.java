package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.VALUES;
import static dev.parley.compat.demos.mail.MailColumn.VALUES_BY_AGE;
import static java.util.Objects.requireNonNull;

import dev.parley.compat.demos.bus.MailChange;
import dev.parley.compat.demos.mail.MailBatch.Counted;
import dev.parley.compat.demos.mail.MailBatch.Counter;
import dev.parley.node.store.rows.Keys;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// Stores a value for each name, such as its owner's key. Above the limit it evicts the oldest.
final class MailValues {

  /// Eviction skips up to this number of names with waiting messages. Otherwise an attacker could
  /// evict the key that protects a mailbox, by registering many names.
  private static final int MAX_SKIPPED = 16;

  /// The name of the counter for order numbers.
  static final byte[] ALL = {};

  private final MailBatch batch;
  private final int limit;

  MailValues(MailBatch batch, int limit) {
    this.batch = batch;
    this.limit = limit;
  }

  void set(MailChange.SetValue change) throws RocksDBException {
    byte[] realm = MailKeys.realm(change.realm());
    byte[] box = MailKeys.box(change.realm(), change.name());
    Counter known = batch.counter(Counted.VALUES, realm);
    byte[] old = batch.get(VALUES, MailKeys.value(realm, box));
    if (old == null) {
      batch.counter(Counted.VALUES, realm, known.plus(1));
    }
    set(realm, box, old, change.value().view());
    if (old == null && known.count() >= limit) {
      evictOne(realm);
    }
  }

  private void set(byte[] realm, byte[] box, byte @Nullable [] old, byte[] value)
      throws RocksDBException {
    if (old != null) {
      batch.delete(VALUES_BY_AGE, MailKeys.at(realm, Keys.longAt(old, 0)));
    }
    long order = batch.counter(Counted.LAST_ORDER, ALL).mark() + 1;
    batch.counter(Counted.LAST_ORDER, ALL, new Counter(1, order));
    batch.put(VALUES_BY_AGE, MailKeys.at(realm, order), box);
    batch.put(VALUES, MailKeys.value(realm, box), MailKeys.join(MailKeys.sequence(order), value));
  }

  private void evictOne(byte[] realm) throws RocksDBException {
    byte[] oldest = null;
    for (int skipped = 0; skipped < MAX_SKIPPED; skipped++) {
      byte[] box = oldest(realm);
      if (box == null) {
        return;
      }
      oldest = oldest == null ? box : oldest;
      if (batch.counter(Counted.BOX, box).count() == 0) {
        remove(realm, box);
        return;
      }
      byte[] row = requireNonNull(batch.get(VALUES, MailKeys.value(realm, box)));
      set(realm, box, row, Keys.slice(row, Long.BYTES, row.length - Long.BYTES));
    }
    remove(realm, requireNonNull(oldest));
  }

  private byte @Nullable [] oldest(byte[] realm) throws RocksDBException {
    Counter known = batch.counter(Counted.VALUES, realm);
    try (RocksIterator rows = batch.scan(VALUES_BY_AGE)) {
      rows.seek(MailKeys.at(realm, known.mark()));
      if (!rows.isValid() || !Keys.startsWith(rows.key(), realm)) {
        return null;
      }
      batch.counter(Counted.VALUES, realm, known.marked(Keys.longAt(rows.key(), MailKeys.NAME)));
      return rows.value();
    }
  }

  private void remove(byte[] realm, byte[] box) throws RocksDBException {
    byte[] key = MailKeys.value(realm, box);
    byte[] row = requireNonNull(batch.get(VALUES, key));
    batch.delete(VALUES, key);
    batch.delete(VALUES_BY_AGE, MailKeys.at(realm, Keys.longAt(row, 0)));
    batch.counter(Counted.VALUES, realm, batch.counter(Counted.VALUES, realm).plus(-1));
  }
}
