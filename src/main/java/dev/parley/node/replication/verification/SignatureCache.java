package dev.parley.node.replication.verification;

import dev.parley.base.DigestCache;
import dev.parley.crypto.Signatures;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// A cache of recent valid signatures. Thread-safe.
final class SignatureCache {

  private static final int CAPACITY = 65_536;

  private static final int KEY_BYTES =
      2 + Hash.LENGTH + Address.LENGTH + Long.BYTES + NodeId.LENGTH + Signature.LENGTH;

  /// The result of a signature check.
  enum Result {
    VALID,
    /// The signature is valid and was seen before, possibly on a copy with another HLC timestamp.
    CACHED,
    INVALID
  }

  private final Signatures signatures;
  private final LongAdder checks = new LongAdder();
  private final DigestCache valid = new DigestCache(CAPACITY);
  private final DigestCache seen = new DigestCache(CAPACITY);

  /// Striped by the first byte of a digest.
  private final Object[] locks = Stream.generate(Object::new).limit(1 << Byte.SIZE).toArray();

  SignatureCache(Signatures signatures) {
    this.signatures = signatures;
  }

  /// Verifies a record's signature, using the cache.
  ///
  /// @param marksSeen false to cache the result but still report the record as new at the next
  ///   check
  Result check(SignedRecord record, boolean marksSeen) {
    byte[] digest = digestOf(record);
    // A second thread with the same record waits for the first. Invalid ones are not cached.
    synchronized (locks[Byte.toUnsignedInt(digest[0])]) {
      if (!valid.contains(digest) && !verify(record)) {
        return Result.INVALID;
      }
      valid.add(digest);
    }
    boolean wasSeen = marksSeen ? !seen.add(digest) : seen.contains(digest);
    return wasSeen ? Result.CACHED : Result.VALID;
  }

  /// Hashes the signature and all that it covers, which the HLC timestamp is not part of.
  private static byte[] digestOf(SignedRecord record) {
    Signed signed = record.signed();
    return DigestCache.digest(
        ByteBuffer.allocate(KEY_BYTES)
            .put((byte) record.domain().ordinal())
            .put(record.digest().view())
            .put(signed.author().view())
            .putLong(signed.originTs())
            .put(signed.origin().view())
            .put((byte) signed.version())
            .put(signed.requireSignature().view()));
  }

  private boolean verify(SignedRecord record) {
    checks.increment();
    return signatures.verify(record);
  }

  /// How many signatures were verified.
  long checks() {
    return checks.sum();
  }
}
