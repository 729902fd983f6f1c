package dev.parley.libp2p.kad;

import dev.parley.base.Digests;
import dev.parley.libp2p.keys.PeerId;
import java.nio.ByteBuffer;
import java.util.Locale;

/// A key: the SHA-256 of a peer id or name. The distance of two keys is their XOR.
final class KademliaKey {

  /// The length of a key, and so the number of buckets.
  static final int BITS = 256;

  private final long first;
  private final long second;
  private final long third;
  private final long fourth;

  private KademliaKey(ByteBuffer point) {
    first = point.getLong();
    second = point.getLong();
    third = point.getLong();
    fourth = point.getLong();
  }

  static KademliaKey of(byte[] name) {
    return new KademliaKey(ByteBuffer.wrap(Digests.sha256(name)));
  }

  static KademliaKey of(PeerId peer) {
    return of(peer.bytes());
  }

  /// The number of leading bits that two keys have in common.
  int sharedPrefix(KademliaKey other) {
    if (first != other.first) {
      return Long.numberOfLeadingZeros(first ^ other.first);
    }
    if (second != other.second) {
      return 64 + Long.numberOfLeadingZeros(second ^ other.second);
    }
    if (third != other.third) {
      return 128 + Long.numberOfLeadingZeros(third ^ other.third);
    }
    return 192 + Long.numberOfLeadingZeros(fourth ^ other.fourth);
  }

  /// Compares two keys by their distance to this one; negative if the left one is closer.
  int compareDistances(KademliaKey left, KademliaKey right) {
    if (left.first != right.first) {
      return Long.compareUnsigned(first ^ left.first, first ^ right.first);
    }
    if (left.second != right.second) {
      return Long.compareUnsigned(second ^ left.second, second ^ right.second);
    }
    if (left.third != right.third) {
      return Long.compareUnsigned(third ^ left.third, third ^ right.third);
    }
    return Long.compareUnsigned(fourth ^ left.fourth, fourth ^ right.fourth);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KademliaKey key
        && first == key.first
        && second == key.second
        && third == key.third
        && fourth == key.fourth;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(first);
  }

  @Override
  public String toString() {
    return String.format(Locale.ROOT, "%016x…", first);
  }
}
