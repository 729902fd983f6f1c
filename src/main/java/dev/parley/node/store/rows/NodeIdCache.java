package dev.parley.node.store.rows;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;

/// A cache of the nodes' peer ids. A network has few of them, and computing the Base58 text of one
/// takes longer than reading the rest of a message.
public final class NodeIdCache {

  private static final int MAX_KNOWN = 4_096;

  private final Cache<Bytes, NodeId> known =
      Caffeine.newBuilder().maximumSize(MAX_KNOWN).executor(Runnable::run).build();

  public NodeId of(byte[] publicKey) {
    return known.get(Bytes.of(publicKey), _ -> NodeId.ofPublicKey(publicKey));
  }
}
