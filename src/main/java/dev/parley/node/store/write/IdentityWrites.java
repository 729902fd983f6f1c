package dev.parley.node.store.write;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.ConflictOrder;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.HybridClock;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.sync.Fingerprint;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/// Applies identities: of a user's identities the one with the highest (ts, digest) wins, then the
/// lowest (hlc, origin, sig). One with a timestamp in the future can be replaced by any other.
final class IdentityWrites {

  private final Database database;
  private final Batch batch;
  private final HybridClock clock;

  IdentityWrites(Database database, Batch batch, HybridClock clock) {
    this.database = database;
    this.batch = batch;
    this.clock = clock;
  }

  Outcome apply(Identity identity, Source source) throws RocksDBException {
    batch.flushIfTouched(identity.key());
    Identity held = held(identity);
    if (held != null && !clock.isAhead(held.hlc()) && !isPreferred(identity, held, source)) {
      return Outcome.known(identity.key(), held.hlc());
    }
    if (held != null) {
      byte[] seen = requireNonNull(database.get(Column.SEEN_IDENTITY, identity.key().view()));
      batch.unindex(Domain.IDENTITY, identity.key(), IndexEntry.of(seen));
    }
    Identity stamped = source == Source.LOCAL ? identity.withHlc(clock.tick()) : identity;
    byte[] encoded = RecordCodec.encode(stamped);
    batch.touch(identity.key());
    batch.put(Column.IDENTITY, identity.author().view(), encoded);
    batch.index(stamped, identity.author().view(), Fingerprint.ofEncoded(encoded));
    if (held == null || !held.digest().equals(identity.digest())) {
      Hash network = database.options().network();
      long others = network == null ? Tag.identity(identity.author()) : Tag.group(network);
      batch.arrived(stamped, Tag.user(identity.author()), others);
    }
    return Outcome.stored(identity.key(), stamped.hlc());
  }

  private static boolean isPreferred(Identity identity, Identity held, Source source) {
    int version = identity.compareVersion(held);
    if (version != 0) {
      return version > 0;
    }
    // A client's copy has no HLC timestamp yet, and would get a higher one.
    return source == Source.REPLICA && ConflictOrder.ORDER.compare(identity, held) < 0;
  }

  private @Nullable Identity held(Identity identity) {
    byte[] encoded = database.get(Column.IDENTITY, identity.author().view());
    return encoded == null ? null : (Identity) RecordCodec.decode(Domain.IDENTITY, encoded);
  }
}
