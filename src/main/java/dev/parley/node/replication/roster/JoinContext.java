package dev.parley.node.replication.roster;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;

/// The state shared by all connections of a private node.
///
/// @param network the network id
record JoinContext(
    Host host, Hash network, RosterNodes nodes, RosterStore store, RecordVerifier verifier) {

  static final String PROTOCOL = "/parley/join/1.0.0";

  /// The join protocol's request options. The timeout is long, since a [JoinRequest.Show] completes
  /// only after all ops. Unadmitted peers have less time.
  static final RequestOptions REQUESTS =
      RequestOptions.DEFAULT
          .withMaxLength(JoinRequest.MAX_BYTES)
          .withTimeoutMillis(60_000)
          .withMaxPending(1);

  Future<Buffer> ask(Connection connection, JoinRequest request) {
    return Requests.request(host.loop(), connection, PROTOCOL, request.encode(), REQUESTS);
  }

  Future<Buffer> answer(JoinRequest.Has request) {
    return store.ops(new RosterQuery.InTrunk(request.ids())).map(JoinRequest::encodeIds);
  }
}
