package dev.parley.libp2p.gossipsub;

import java.util.Arrays;

/// A message id with its keyed hash.
record MessageId(byte[] bytes, long hash) {

  /// The maximum length of a message id. The longest in use has 72 bytes.
  static final int MAX_LENGTH = 256;

  @Override
  public boolean equals(Object other) {
    return other instanceof MessageId id && hash == id.hash && Arrays.equals(bytes, id.bytes);
  }

  @Override
  public int hashCode() {
    return (int) hash;
  }
}
