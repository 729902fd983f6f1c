package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import java.util.List;

/// A node's storage usage in bytes.
///
/// @param strangers the bytes of keys that were never in the network
/// @param authors the usage by author, largest first
public record StorageUsage(long total, long strangers, List<Author> authors, List<Peer> peers) {

  /// The storage usage of one author.
  ///
  /// @param standing the roster status: `admin`, `member`, `node`, `former` or `stranger`
  public record Author(Address address, long bytes, String standing) {}

  /// The bytes of new records received from one peer in the last day.
  public record Peer(NodeId peerId, long bytes, long strangerBytes) {}

  public StorageUsage {
    authors = List.copyOf(authors);
    peers = List.copyOf(peers);
  }
}
