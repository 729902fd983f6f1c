package dev.parley.libp2p;

import dev.parley.libp2p.keys.PeerId;
import org.jspecify.annotations.Nullable;

/**
 * Decides who becomes a peer of a host that is not open to all. Each new connection, dialled or
 * accepted, is a {@link Guest} until the reception admits it. Called on the host's loop.
 */
public interface AdmissionPolicy {

  /** The only protocol of guests, in both directions. The host must have a handler for it. */
  String protocol();

  /** Whether a peer may be admitted. Other guests are few, and never take the place of this one. */
  boolean expects(PeerId peer);

  /** Why the host must not dial now; null if it may. */
  default @Nullable String whyNotDial() {
    return null;
  }

  /** Called before the guest's first stream. */
  void arrived(Guest guest);
}
