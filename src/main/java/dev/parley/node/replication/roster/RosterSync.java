package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Compares the roster with an admitted peer, in both directions. Confined to the libp2p event
/// loop.
final class RosterSync {

  private static final Logger LOG = LoggerFactory.getLogger(RosterSync.class);

  private final JoinContext context;
  private final RosterNodes nodes;

  RosterSync(JoinContext context) {
    this.context = context;
    this.nodes = context.nodes();
  }

  /// Exchanges the admins' roster ops with a peer. Fails only if the peer disconnects, since a
  /// roster failure must not block other records.
  Future<Void> compare(PeerId peer) {
    Connection connection = context.host().connection(peer);
    return (connection == null ? Future.<Void>succeededFuture() : exchange(connection))
        .onFailure(failure -> LOG.debug("roster sync failed with {}: {}", peer, failure.toString()))
        .eventually(nodes::refresh)
        .transform(_ ->
            context.host().connection(peer) != null
                ? Future.succeededFuture()
                : Future.failedFuture(
                    nodes.accepts(peer)
                        ? "the connection has ended"
                        : "the peer is no longer a node of the roster"));
  }

  private Future<Void> exchange(Connection connection) {
    return nodes
        .tipsFor(connection.remotePeer())
        .compose(tips -> context.ask(connection, new JoinRequest.Show(tips)))
        .map(JoinRequest::decodeIds)
        .compose(theirs -> {
          nodes.compared();
          return nodes.refresh().compose(_ -> show(connection, theirs));
        })
        .mapEmpty();
  }

  /// Sends a peer the roster ops that it is missing, and returns this node's tips.
  private Future<List<Hash>> show(Connection connection, List<Hash> theirs) {
    return nodes
        .tipsFor(connection.remotePeer())
        .compose(tips ->
            MissingOpsSender.show(
                    context.store(), request -> context.ask(connection, request), tips, theirs)
                .map(tips));
  }

  /// Handles a roster request of an admitted peer. Its ops are not filtered, since it could send
  /// any op by sync too.
  Future<Buffer> answer(Connection connection, JoinRequest request) {
    return switch (request) {
      case JoinRequest.Show(var tips) -> show(connection, tips).map(JoinRequest::encodeIds);
      case JoinRequest.Has has -> context.answer(has);
      case JoinRequest.Ops(var ops) -> {
        String peer = connection.remotePeer().toString();
        yield context.verifier().store(Domain.MEMBERS, ops, peer, false).map(Buffer.buffer());
      }
      case JoinRequest.Hello _ -> throw new MalformedException("request", "is out of order");
    };
  }
}
