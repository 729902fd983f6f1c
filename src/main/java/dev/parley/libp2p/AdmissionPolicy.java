package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;
import org.jspecify.annotations.Nullable;

/// Access control for a private host. Each new connection, inbound or outbound, is a [Guest] until
/// this policy admits it. Called on the host's event loop.
public interface AdmissionPolicy {

  /// Returns the only protocol allowed on unadmitted connections. The host must have a handler for
  /// it.
  String protocol();

  /// Whether a peer is eligible for admission. Ineligible guests have few slots, and never evict an
  /// eligible one.
  boolean expects(PeerId peer);

  /// Why the host must not dial now; null if it may.
  default @Nullable String whyNotDial() {
    return null;
  }

  /// Called for each new unadmitted connection, before its first stream.
  void arrived(Guest guest);
}
