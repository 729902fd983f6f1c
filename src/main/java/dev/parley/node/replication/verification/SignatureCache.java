package dev.parley.node.replication.verification;

import dev.parley.crypto.Signatures;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/** Cache of valid signatures in two generations, of which the older one is dropped. Thread-safe. */
final class SignatureCache {

  /** The number of entries per cache generation, at a few hundred bytes each. */
  private static final int GENERATION = 16_384;

  /** The signature and all that it covers; the HLC timestamp is not covered. */
  private record Entry(Domain domain, Hash digest, Signed signed) {

    static Entry of(SignedRecord record) {
      return new Entry(record.domain(), record.digest(), record.signed().withHlc(0));
    }
  }

  /** The result of a signature check. */
  enum Result {
    VALID,
    /**
     * The signature is valid and was seen before, possibly on a copy with another HLC timestamp.
     */
    CACHED,
    INVALID
  }

  private final Signatures signatures;
  private final LongAdder checks = new LongAdder();

  /** The current cache generation. Each value says whether the record is marked as seen. */
  private volatile ConcurrentHashMap<Entry, AtomicBoolean> young = new ConcurrentHashMap<>();

  private volatile ConcurrentHashMap<Entry, AtomicBoolean> old = new ConcurrentHashMap<>();

  SignatureCache(Signatures signatures) {
    this.signatures = signatures;
  }

  /**
   * Verifies a record's signature, using the cache.
   *
   * @param marksSeen false to cache the result but still report the record as new at the next check
   */
  Result check(SignedRecord record, boolean marksSeen) {
    Entry entry = Entry.of(record);
    AtomicBoolean seen = old.get(entry);
    if (seen == null) {
      // A second thread with the same record waits for the first. Invalid ones are not cached.
      seen = young.computeIfAbsent(entry, unknown -> verify(record) ? new AtomicBoolean() : null);
    }
    if (young.size() > GENERATION) {
      age();
    }
    if (seen == null) {
      return Result.INVALID;
    }
    boolean wasSeen = marksSeen ? seen.getAndSet(true) : seen.get();
    return wasSeen ? Result.CACHED : Result.VALID;
  }

  private boolean verify(SignedRecord record) {
    checks.increment();
    return signatures.verify(record);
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
