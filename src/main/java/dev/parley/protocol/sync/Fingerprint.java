package dev.parley.protocol.sync;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;

/// Fingerprints of records, by which nodes find differences.
public final class Fingerprint {

  public static final int LENGTH = 8;
  public static final int ITEM_LENGTH = Hash.LENGTH + LENGTH;

  private Fingerprint() {}

  /// The first 8 bytes of BLAKE3 over the canonical encoding, including the HLC timestamp.
  public static long of(SignedRecord record) {
    return ofEncoded(RecordCodec.encode(record));
  }

  public static long ofEncoded(byte[] encoded) {
    byte[] hash = Blake3.hash(encoded);
    long fingerprint = 0;
    for (int i = 0; i < LENGTH; i++) {
      fingerprint = fingerprint << 8 | hash[i] & 0xff;
    }
    return fingerprint;
  }

  /// Encodes a sync item: `key[32] || fingerprint[8]`.
  public static byte[] item(byte[] key, int keyOffset, long fingerprint) {
    byte[] item = new byte[ITEM_LENGTH];
    System.arraycopy(key, keyOffset, item, 0, Hash.LENGTH);
    for (int i = 0; i < LENGTH; i++) {
      item[Hash.LENGTH + i] = (byte) (fingerprint >>> 8 * (LENGTH - 1 - i));
    }
    return item;
  }
}
