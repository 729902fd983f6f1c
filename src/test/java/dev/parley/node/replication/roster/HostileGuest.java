package dev.parley.node.replication.roster;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.request.Requests;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/// Speaks the join protocol with a running node. For the host's loop.
public record HostileGuest(Host host, Connection connection, Hash network) {

  /// After this, a node of the roster may open any stream. Anybody else may show ops.
  public Future<?> hello() {
    Hash proof = JoinRequest.Hello.proof(network, host.peerId(), connection.remotePeer());
    return ask(new JoinRequest.Hello(proof, true));
  }

  /// Shows each list of ops in a request.
  public Future<?> show(List<List<byte[]>> requests) {
    Future<?> shown = Future.succeededFuture();
    for (List<byte[]> ops : requests) {
      shown = shown.compose(_ -> ask(new JoinRequest.Ops(ops)));
    }
    return shown;
  }

  private Future<Buffer> ask(JoinRequest request) {
    return Requests.request(
        host.loop(), connection, JoinContext.PROTOCOL, request.encode(), JoinContext.REQUESTS);
  }
}
