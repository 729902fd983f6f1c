package dev.parley.client.e2ee;

import dev.parley.client.cipher.ByteReader;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts a [Keyring] from and to the bytes in a device's store.
final class KeyringCodec {

  /// Fills a field of the stored format that is no longer used.
  private static final long RESERVED = 0;

  private KeyringCodec() {}

  static Bytes write(Keyring ring) {
    ByteWriter out = new ByteWriter().sized(new ByteWriter().all(ring.users).toBytes());
    out.sized(ring.request.request().toDraft().control())
        .u64(ring.request.hlc())
        .u8(ring.request.isAnswered() ? 1 : 0);
    write(out, ring.givenMs);
    write(out, ring.answered);
    ring.keys.values().forEach(stored -> write(out, stored));
    return out.toBytes();
  }

  private static void write(ByteWriter out, Map<Address, Long> times) {
    out.u64(times.size());
    times.forEach((user, time) -> out.bytes(user).u64(time));
  }

  private static void write(ByteWriter out, StoredKey stored) {
    out.bytes(stored.key.bytes()).bytes(stored.source).u64(RESERVED);
    write(out, stored.grant == null ? null : List.of(stored.grant));
    write(out, stored.missingOps);
    Stream.of(stored.readers, stored.writers, stored.given)
        .forEach(set -> out.sized(Bytes.of(set.toByteArray())));
  }

  /// Writes a nullable list, prefixed with its size plus one, or with 0 for null.
  private static void write(ByteWriter out, @Nullable List<Hash> ids) {
    out.u8(ids == null ? 0 : ids.size() + 1).all(ids == null ? List.<Hash>of() : ids);
  }

  /// Decodes a keyring. Empty content yields an empty keyring.
  static Keyring read(Hash chat, Bytes content) {
    Keyring ring = new Keyring(chat);
    if (content.isEmpty()) {
      return ring;
    }
    ByteReader in = new ByteReader(content);
    for (ByteReader users = new ByteReader(in.sized()); users.remaining() > 0; ) {
      ring.number(users.address());
    }
    KeyRequest request = KeyRequest.of(Draft.control(KeyRequest.TYPE, in.sized())).orElseThrow();
    ring.request = new OwnRequest(request, in.u64(), in.u8() == 1);
    readTimes(in, ring.givenMs);
    readTimes(in, ring.answered);
    while (in.remaining() > 0) {
      StoredKey stored = readKey(in);
      ring.keys.put(stored.key.id(chat), stored);
    }
    return ring;
  }

  private static void readTimes(ByteReader in, Map<Address, Long> times) {
    for (long left = in.u64(); left > 0; left--) {
      times.put(in.address(), in.u64());
    }
  }

  private static StoredKey readKey(ByteReader in) {
    StoredKey stored =
        new StoredKey(ChatKey.parse(in.bytes(ChatKey.BYTES)).orElseThrow(), in.address());
    in.u64(); // RESERVED
    List<Hash> grant = readIds(in);
    stored.grant = grant == null ? null : grant.getFirst();
    stored.missingOps = readIds(in);
    for (BitSet set : List.of(stored.readers, stored.writers, stored.given)) {
      set.or(BitSet.valueOf(in.sized().view()));
    }
    return stored;
  }

  private static @Nullable List<Hash> readIds(ByteReader in) {
    int count = in.u8();
    return count == 0 ? null : in.hashes(count - 1);
  }
}
