package dev.parley.libp2p.gossipsub;

/// Whether messages are signed by their publisher. Each policy refuses the messages of the other.
public enum SigningPolicy {
  /// StrictSign: publisher, sequence number and signature are required.
  STRICT_SIGN,
  /// StrictNoSign: publisher, sequence number and signature must be absent.
  STRICT_NO_SIGN
}
