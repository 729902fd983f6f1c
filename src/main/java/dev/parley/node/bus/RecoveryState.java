package dev.parley.node.bus;

import dev.parley.protocol.Address;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A node's readiness for disaster recovery. Times are Unix milliseconds, and 0 means never.
///
/// @param roster null if the node is not private
public record RecoveryState(Saved saved, @Nullable Roster roster) {

  /// The backup status recorded in the data directory.
  ///
  /// @param backupMs the time of the newest backup
  /// @param copyMs the time of the newest backup on another disk
  /// @param restoredMs the time of a recently restored backup
  /// @param rootKeySavedMs when the operator saved the root key
  /// @param hasRootKey whether the root key is in the data directory
  public record Saved(
      long backupMs, long copyMs, long restoredMs, long rootKeySavedMs, boolean hasRootKey) {

    public static final Saved NOTHING = new Saved(0, 0, 0, 0, false);
  }

  /// @param admins how many people are admins
  /// @param nodes all nodes, with this one; empty until the roster has arrived
  public record Roster(int admins, List<Node> nodes) {

    public Roster {
      nodes = List.copyOf(nodes);
    }
  }

  /// @param peerId empty if the node has not published its identity
  /// @param name what people call it: its name, its URL or an id
  /// @param url the URL that it has published
  public record Node(Address address, String peerId, String name, @Nullable String url) {}
}
