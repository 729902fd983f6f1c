package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/// The position of a record in its domain, which is ordered by hlc and then by key.
record RecordPosition(long hlc, Hash key) {

  private static final byte[][] NAMES = {
    "msg_id".getBytes(StandardCharsets.US_ASCII), "hlc".getBytes(StandardCharsets.US_ASCII)
  };

  /// Reads the position from an encoded record. The id of a message is not verified here, but when
  /// it is stored.
  static RecordPosition of(Domain domain, byte[] encoded) {
    if (domain == Domain.MESSAGES) {
      return ofMessage(encoded);
    }
    SignedRecord record = RecordCodec.decode(domain, encoded);
    return new RecordPosition(record.hlc(), record.key());
  }

  private static RecordPosition ofMessage(byte[] encoded) {
    CborReader in = new CborReader(encoded);
    Hash key = null;
    long hlc = -1;
    for (int entries = in.map(); entries > 0; entries--) {
      switch (in.key(NAMES, 0)) {
        case 0 -> key = Hash.of(in.bytes(Hash.LENGTH));
        case 1 -> hlc = in.uint();
        default -> in.skip();
      }
    }
    if (key == null || hlc < 0) {
      throw new MalformedException("record", "has no id or no HLC timestamp");
    }
    return new RecordPosition(hlc, key);
  }

  /// The position as a number, as [Range] uses it.
  BigInteger number() {
    return Range.position(hlc, key.view());
  }

  /// The item of the record at this position: its key and fingerprint.
  byte[] item(byte[] encoded) {
    return Fingerprint.item(key.view(), 0, Fingerprint.ofEncoded(encoded));
  }
}
