package dev.parley.sim;

import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// What a store has promised, and whether it keeps it.
final class AcknowledgedWrites {

  private static final long MOST_SKEW_MILLIS = 20_000;

  private final World world;
  private final String who;
  private final Map<Domain, Map<Hash, SignedRecord>> promised = new LinkedHashMap<>();
  private final Map<Hash, Long> positions = new LinkedHashMap<>();

  AcknowledgedWrites(World world, String who) {
    this.world = world;
    this.who = who;
    for (Domain domain : Domain.values()) {
      promised.put(domain, new LinkedHashMap<>());
    }
  }

  /// Records changed the store.
  void committed(List<SignedRecord> records) {
    for (SignedRecord record : records) {
      if (!world.authorship.isSigned(record)) {
        broken("took a " + record.domain().kind() + " that nobody signed", record.key());
      }
      if (record instanceof ReadMark mark) {
        progressed(mark);
      }
    }
  }

  private void progressed(ReadMark mark) {
    if (!mark.isWithin(world.wallClock())) {
      return; // Made by a clock that was ahead: it gives way to the next one.
    }
    Long before = positions.put(mark.key(), mark.position());
    // After a purge, a lower position may be the highest one.
    if (before != null && before > mark.position() && world.roster == null) {
      broken("lowered the progress of a reader", mark.key());
    }
  }

  /// Clients were told that these are safe.
  void durable(List<SignedRecord> records) {
    for (SignedRecord record : records) {
      if (record instanceof ReadMark mark && !mark.isWithin(world.wallClock())) {
        continue; // Made by a clock that was ahead: it gives way to the next one.
      }
      boolean ahead = Hlc.physicalMs(record.hlc()) > world.wallClock() + Limits.MAX_DRIFT_MS;
      if (!ahead || record.domain() == Domain.MESSAGES || record.domain() == Domain.MEMBERS) {
        promised.get(record.domain()).put(record.key(), record);
      }
    }
  }

  /// What was known of progress was of memory.
  void powerLost() {
    positions.clear();
  }

  /// The store is open again.
  void opened(InlineStore store, ToLongFunction<Domain> cutoffs) {
    StoreSnapshot.records(store, Domain.READS, 0).forEach(mark -> progressed((ReadMark) mark));
    // What a purge takes can be said only at the end. No purge takes ops of the roster.
    check(store, who, cutoffs, record -> world.roster != null && !isOfRoster(record));
  }

  private boolean isOfRoster(SignedRecord record) {
    return record instanceof MemberOp op && op.chat().equals(world.roster.id());
  }

  /// Whether a store holds all that this one has promised, and that is not purged.
  void check(
      InlineStore store,
      String where,
      ToLongFunction<Domain> cutoffs,
      Predicate<SignedRecord> purged) {
    for (Domain domain : Domain.values()) {
      Map<Hash, SignedRecord> held = held(store, domain);
      promised
          .get(domain)
          .values()
          .forEach(record -> {
            boolean aged = Hlc.physicalMs(record.hlc()) < cutoffs.applyAsLong(domain);
            boolean mayLack = aged || mayBeDeleted(record);
            if (!mayLack && !keeps(record, held.get(record.key())) && !purged.test(record)) {
              String what = domain.kind() + " that " + who + " has acknowledged";
              broken("lacks at " + where + " a " + what, record.key());
            }
          });
    }
  }

  /// A node whose clock is ahead deletes a disappearing message early.
  private boolean mayBeDeleted(SignedRecord record) {
    long aheadMs = world.plan.has(Plan.Trait.HOUR) ? Hlc.HOUR_MS : MOST_SKEW_MILLIS;
    return record instanceof Message message
        && (world.authorship.isDeleted(message)
            || message.directive().hasPassed(world.wallClock() + aheadMs));
  }

  private Map<Hash, SignedRecord> held(InlineStore store, Domain domain) {
    List<Hash> keys = List.copyOf(promised.get(domain).keySet());
    SyncQuery.ByKey query = new SyncQuery.ByKey(domain, keys, Integer.MAX_VALUE);
    Map<Hash, SignedRecord> held = new LinkedHashMap<>();
    for (byte[] encoded : store.answer(query).records()) {
      SignedRecord record = RecordCodec.decode(domain, encoded);
      held.put(record.key(), record);
    }
    return held;
  }

  /// Of identities and marks a later one may have come.
  private boolean keeps(SignedRecord promise, SignedRecord held) {
    return held != null && held.isAtLeastAsNewAs(promise);
  }

  private void broken(String what, Hash key) {
    world.chronicle.broken(who + " " + what + " " + key.toHex().substring(0, 8));
  }
}
