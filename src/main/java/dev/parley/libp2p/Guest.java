package dev.parley.libp2p;

import io.vertx.core.Future;

/**
 * A connection that the {@link AdmissionPolicy} has not admitted yet. The host does not list it,
 * tells no listener of it, and closes it after a few seconds or a few hundred kilobytes.
 */
public interface Guest {

  Connection connection();

  /** Starts the limits of time and bytes again, for a guest that has brought something useful. */
  void renew();

  /** Makes the guest a peer, if the reception still expects it. */
  void admit();

  /**
   * Admits the guest when it opens a stream in another protocol. One side must wait like this: a
   * stream that it opened could arrive before the other side has admitted it.
   */
  void admitOnFirstUse();

  /** Closes the connection; a dial fails with this reason. */
  void refuse(String reason);

  /** Succeeds when the guest is admitted, and fails when it is closed before that. */
  Future<Connection> admitted();
}
