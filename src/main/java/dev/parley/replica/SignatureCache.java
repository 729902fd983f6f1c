package dev.parley.replica;

import dev.parley.crypto.Signatures;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SignedRecord;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Cache of valid signatures in two generations, of which the older one is dropped. Thread-safe. */
final class SignatureCache {

  /** Entries of a generation, a few hundred bytes each. */
  private static final int GENERATION = 16_384;

  /** The signature and all that it covers; the stamp is not covered. */
  private record Entry(Domain domain, Hash digest, Signed signed) {

    static Entry of(SignedRecord record) {
      return new Entry(record.domain(), record.digest(), record.signed().withHlc(0));
    }
  }

  /** The result of a check. */
  enum Result {
    VALID,
    /** Valid, and verified before: perhaps of a copy with another stamp. */
    CACHED,
    INVALID
  }

  private final Signatures signatures;
  private final LongAdder checks = new LongAdder();
  private volatile ConcurrentHashMap<Entry, Boolean> young = new ConcurrentHashMap<>();
  private volatile ConcurrentHashMap<Entry, Boolean> old = new ConcurrentHashMap<>();

  SignatureCache(Signatures signatures) {
    this.signatures = signatures;
  }

  Result check(SignedRecord record) {
    Entry entry = Entry.of(record);
    if (old.containsKey(entry)) {
      return Result.CACHED;
    }
    boolean[] checked = {false};
    // A second thread with the same record waits for the first. Invalid signatures are not cached.
    Boolean valid =
        young.computeIfAbsent(
            entry,
            unknown -> {
              checked[0] = true;
              checks.increment();
              return signatures.verify(record) ? true : null;
            });
    if (young.size() > GENERATION) {
      age();
    }
    if (valid == null) {
      return Result.INVALID;
    }
    return checked[0] ? Result.VALID : Result.CACHED;
  }

  private synchronized void age() {
    if (young.size() > GENERATION) {
      old = young;
      young = new ConcurrentHashMap<>();
    }
  }

  /** How many signatures were verified. */
  long checks() {
    return checks.sum();
  }
}
