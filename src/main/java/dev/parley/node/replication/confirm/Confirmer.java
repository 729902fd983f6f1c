package dev.parley.node.replication.confirm;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Implements synchronous replication: sends records to all connected siblings in parallel, and
/// completes on the first acknowledgement, so a dead or slow sibling adds no latency. Confined to
/// the libp2p event loop.
public final class Confirmer {

  /// The memory for the records that wait for a confirmation.
  static final long MAX_WAITING_BYTES = 16 << 20;

  private final Host host;
  private final Predicate<PeerId> isSibling;
  private final Map<PeerId, SiblingLink> links = new LinkedHashMap<>();
  private long waitingBytes;

  /// @param isSibling whether the operator trusts a peer to keep what it confirms
  public Confirmer(Host host, Predicate<PeerId> isSibling) {
    this.host = host;
    this.isSibling = isSibling;
    host.addListener(
        new PeerListener() {
          @Override
          public void disconnected(PeerId peer) {
            links.remove(peer);
          }
        });
  }

  /// Completes with a result for each record, after the timeout at the latest. Never fails.
  public Future<ConfirmRequest.Answer> confirm(ConfirmRequest request) {
    List<SiblingLink> siblings = answeringSiblings();
    List<Unconfirmed> waiting = new ArrayList<>();
    List<Future<ConfirmResult>> results = new ArrayList<>();
    for (SignedRecord record : request.records()) {
      if (siblings.isEmpty()) {
        results.add(Future.succeededFuture(ConfirmResult.ALONE));
      } else if (waitingBytes >= MAX_WAITING_BYTES) {
        results.add(Future.succeededFuture(ConfirmResult.OVERLOADED));
      } else {
        Unconfirmed one = send(record, siblings);
        waiting.add(one);
        results.add(one.result());
      }
    }
    Loop.Timer timeout =
        host.loop()
            .schedule(ConfirmRequest.TIMEOUT_MILLIS, () -> waiting.forEach(Unconfirmed::timedOut));
    return Future.all(results)
        .onComplete(_ -> timeout.cancel())
        .map(all -> new ConfirmRequest.Answer(all.list()));
  }

  private Unconfirmed send(SignedRecord record, List<SiblingLink> siblings) {
    Unconfirmed one = new Unconfirmed(ConfirmProtocol.encode(record), siblings.size());
    int bytes = one.encoded().length;
    waitingBytes += bytes;
    one.result()
        .onComplete(_ -> {
          waitingBytes -= bytes;
          siblings.forEach(sibling -> sibling.cancel(one));
        });
    siblings.forEach(sibling -> sibling.send(one));
    return one;
  }

  private List<SiblingLink> answeringSiblings() {
    List<SiblingLink> found = new ArrayList<>();
    for (Connection connection : host.connections()) {
      PeerId peer = connection.remotePeer();
      // Nodes that dialled each other at the same time have two connections for a moment.
      if (isSibling.test(peer) && connection == host.connection(peer)) {
        SiblingLink link = linkOver(connection);
        if (!link.isStalled()) {
          found.add(link);
        }
      }
    }
    return found;
  }

  /// Returns the link over a sibling's current connection. After the sibling restarts, its old
  /// connection may still hang.
  private SiblingLink linkOver(Connection connection) {
    return links.compute(
        connection.remotePeer(),
        (_, old) ->
            old != null && old.connection() == connection
                ? old
                : new SiblingLink(connection, host.loop()));
  }
}
