package dev.parley.libp2p;

import io.vertx.core.Future;

/// A connection that the [AdmissionPolicy] has not admitted yet. The host does not list it,
/// notifies no listener, and closes it after a few seconds or a few hundred kilobytes.
public interface Guest {

  Connection connection();

  /// Resets the time and byte limits of an unadmitted connection that has made progress.
  void renew();

  /// Admits the connection as a peer, if the admission policy still allows it.
  void admit();

  /// Admits the connection when the peer opens a stream in another protocol. One side must wait
  /// like this, or its streams could arrive before the other side has admitted it.
  void admitOnFirstUse();

  /// Closes the connection; a dial fails with this reason.
  void refuse(String reason);

  /// Succeeds when the guest is admitted, and fails when it is closed before that.
  Future<Connection> admitted();
}
