package dev.parley.node.sync.wire;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.sync.RangeDigest;
import java.util.Arrays;
import java.util.List;

/// Digests as nodes send them: 8 bytes, salted with the initiator's nonce. Nobody can prepare two
/// sets with the same short digest, because the nonce is new in each session.
public final class ShortDigests {

  public static final int LENGTH = 8;

  private ShortDigests() {}

  public static List<RangeDigest> of(List<RangeDigest> digests, Bytes nonce) {
    return digests.stream().map(digest -> of(digest, nonce)).toList();
  }

  private static RangeDigest of(RangeDigest digest, Bytes nonce) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(nonce.view());
    hasher.update(digest.hash().view());
    return new RangeDigest(digest.count(), Bytes.of(Arrays.copyOf(hasher.digest(), LENGTH)));
  }
}
