package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;

/**
 * The message key that was last sent to the members of a group. Later messages refer to it, until
 * anything about its readers changes.
 *
 * @param ts the signed time of the message that has the slots
 * @param uses how many messages were encrypted with it
 * @param audience see {@link #audience}
 */
record SentKey(MessageKey key, long ts, int uses, Hash audience) {

  private static final int MAX_USES = 200;
  private static final long MARGIN_MS = 60_000;

  /** A digest of the group's heads, and of the readers with their inbox keys. */
  static Hash audience(Collection<Hash> heads, SortedMap<Address, Bytes> readers) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.write(heads.size());
    heads.forEach(head -> all.writeBytes(head.view()));
    for (Map.Entry<Address, Bytes> reader : readers.entrySet()) {
      all.writeBytes(reader.getKey().view());
      all.writeBytes(reader.getValue().view());
    }
    return Hash.of(Blake3.hash(all.toByteArray()));
  }

  /**
   * Whether a message of this time can refer to it. The message with the slots must not expire
   * before the other one, and nodes delete whole days.
   */
  boolean fits(Hash readers, long nowMs) {
    return audience.equals(readers)
        && uses < MAX_USES
        && Math.floorDiv(ts - MARGIN_MS, Hlc.DAY_MS)
            == Math.floorDiv(nowMs + MARGIN_MS, Hlc.DAY_MS);
  }

  /** A copy with the time of the message that holds the key, unless the time is already set. */
  SentKey sentAt(long sentMs) {
    return ts == 0 ? new SentKey(key, sentMs, uses, audience) : this;
  }

  SentKey used() {
    return new SentKey(key, ts, uses + 1, audience);
  }
}
