package dev.parley.node.bus.network;

/// An operator's command to the peer-to-peer side. The reply is the id of the peer. A refusal fails
/// with the ordinal of its [Refused] and a sentence for the operator.
public sealed interface PeerCommand {

  /// Adds a peer that is always dialled, also after a restart.
  record AddBootstrap(String address) implements PeerCommand {}

  /// Removes a peer that an operator has added.
  record RemoveBootstrap(String peer) implements PeerCommand {}

  /// Blocks a peer, also after a restart.
  record Block(String peer) implements PeerCommand {}

  /// Removes a block that an operator has set.
  record Unblock(String peer) implements PeerCommand {}

  enum Refused {
    INVALID,
    /// The peer is configured in the settings, so no command can change it.
    IN_SETTINGS,
    /// Another command of this kind is running, or the list of peers is full.
    BUSY,
    /// The exchange with the peer failed.
    PEER_FAILED,
    /// The change could not be written to disk.
    UNAVAILABLE
  }
}
