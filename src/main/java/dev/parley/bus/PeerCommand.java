package dev.parley.bus;

/**
 * What an operator asks of the peer-to-peer side. {@link Compare} is answered by {@link
 * PeerDifferences}, the others by the id of the peer. A refusal fails with the ordinal of its
 * {@link Refused} and a sentence for the operator.
 */
public sealed interface PeerCommand {

  /** Adds a peer that is always dialled, also after a restart. */
  record AddBootstrap(String address) implements PeerCommand {}

  /** Removes a peer that an operator has added. */
  record RemoveBootstrap(String peer) implements PeerCommand {}

  /** Never talks to a peer again, also after a restart. */
  record Block(String peer) implements PeerCommand {}

  /** Takes a block of an operator back. */
  record Unblock(String peer) implements PeerCommand {}

  /** Compares all records with a connected peer. */
  record Compare(String peer) implements PeerCommand {}

  /** Why a command was refused. */
  enum Refused {
    INVALID,
    /** No such peer. */
    UNKNOWN,
    /** Only the settings can change it. */
    IN_SETTINGS,
    /** The same is done already, or there are too many. */
    BUSY,
    /** The peer did not do its part. */
    PEER_FAILED,
    /** The disk did not. */
    UNAVAILABLE
  }
}
