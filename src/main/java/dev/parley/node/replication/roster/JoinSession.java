package dev.parley.node.replication.roster;

import dev.parley.base.MalformedException;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Guest;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.RosterQuery;
import dev.parley.node.replication.roster.JoinRequest.Verdict;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Supplier;

/// The admission handshake with one peer. The dialer sends Hello. If either side rejects the other,
/// both send the roster ops that they may disclose, and the dialer retries once.
final class JoinSession {

  /// The limit on an unadmitted peer's requests since it last delivered a new op.
  private static final int MAX_REQUESTS = 24;

  /// The state shared by all join sessions.
  interface Shared {

    /// Serializes the tasks of all sessions, so that an invitation's last use cannot be spent
    /// twice.
    <T> Future<T> inTurn(Supplier<Future<T>> task);

    /// Whether the removal of this peer may be looked up now, which reads the whole roster.
    boolean mayLookUpRemoval(PeerId peer);

    /// Logs a rejected inbound peer for the operator.
    void refused(PeerId peer, String reason);
  }

  private final JoinContext context;
  private final RosterNodes nodes;
  private final Shared shared;
  private final Guest guest;
  private final Connection connection;
  private final PeerId peer;
  private final GuestOps shown;

  /// Whether the guest has proved that it knows the network id.
  private boolean sameNetwork;

  /// Whether the guest would admit this node.
  private boolean accepted;

  private boolean hasShown;
  private int requests;

  JoinSession(JoinContext context, Shared shared, Guest guest) {
    this.context = context;
    this.nodes = context.nodes();
    this.shared = shared;
    this.guest = guest;
    this.connection = guest.connection();
    this.peer = connection.remotePeer();
    this.shown =
        new GuestOps(context.network(), nodes.addressOf(peer), context.store(), context.verifier());
  }

  /// Asks a peer that this node has dialled to admit it.
  void start() {
    hello()
        .compose(
            done -> done ? Future.succeededFuture(true) : exchangeRosters().compose(_ -> hello()))
        .onComplete(
            admitted -> {
              if (!admitted) {
                guest.refuse(refusal());
              }
            },
            failure -> guest.refuse(explain(failure)));
  }

  /// Returns whether both sides have admitted each other.
  private Future<Boolean> hello() {
    Hash proof = JoinRequest.Hello.proof(context.network(), context.host().peerId(), peer);
    return nodes
        .refresh()
        .map(_ -> new JoinRequest.Hello(proof, nodes.accepts(peer)))
        .compose(hello ->
            context.ask(connection, hello).map(answer -> answered(hello, Verdict.decode(answer))));
  }

  private boolean answered(JoinRequest.Hello hello, Verdict verdict) {
    if (verdict == Verdict.OTHER_NETWORK) {
      throw new Libp2pException(Reason.DENIED, "it belongs to another private network");
    }
    sameNetwork = true;
    accepted = verdict == Verdict.ACCEPTED;
    if (accepted && hello.accepts()) {
      guest.admit();
    }
    return accepted && hello.accepts();
  }

  private Future<Void> exchangeRosters() {
    return context.ask(connection, new JoinRequest.Show(List.of())).compose(_ -> show());
  }

  private String refusal() {
    return nodes.accepts(peer)
        ? "its roster does not have this node"
        : "it is not a node in this node's roster";
  }

  private static String explain(Throwable failure) {
    return failure instanceof Libp2pException known && known.reason() == Reason.UNSUPPORTED
        ? "it is not a node of a private network, and this node is"
        : String.valueOf(failure.getMessage());
  }

  /// Handles a request of the unadmitted peer. Any failure ends the session.
  Future<Buffer> answer(Buffer request) {
    return Future.succeededFuture(request)
        .map(JoinRequest::decode)
        .compose(this::answer)
        .onFailure(
            failure -> guest.refuse("a request of the peer failed: " + failure.getMessage()));
  }

  private Future<Buffer> answer(JoinRequest request) {
    if (++requests > MAX_REQUESTS) {
      throw new MalformedException("requests", "are too many");
    }
    boolean isInOrder =
        request instanceof JoinRequest.Hello ? !connection.isInitiator() : sameNetwork;
    if (!isInOrder) {
      throw new MalformedException("request", "is out of order");
    }
    return switch (request) {
      case JoinRequest.Hello hello -> greet(hello).map(Verdict::encode);
      case JoinRequest.Has has -> context.answer(has);
      case JoinRequest.Ops ops -> shared.inTurn(() -> take(ops)).map(Buffer.buffer());
      case JoinRequest.Show _ -> show().map(Buffer.buffer());
    };
  }

  private Future<Verdict> greet(JoinRequest.Hello hello) {
    if (!hello
        .proof()
        .equals(JoinRequest.Hello.proof(context.network(), peer, context.host().peerId()))) {
      shared.refused(peer, "it belongs to another private network");
      return Future.succeededFuture(Verdict.OTHER_NETWORK);
    }
    boolean isSecond = sameNetwork;
    sameNetwork = true;
    accepted = hello.accepts();
    return nodes
        .refresh()
        .map(_ -> {
          boolean accepts = nodes.accepts(peer);
          if (accepts && accepted) {
            guest.admitOnFirstUse();
          } else if (isSecond) {
            shared.refused(peer, refusal());
          }
          return accepts ? Verdict.ACCEPTED : Verdict.NOT_A_NODE;
        });
  }

  private Future<Void> take(JoinRequest.Ops ops) {
    if (connection.isClosed()) {
      return Future.succeededFuture();
    }
    return shown
        .take(ops.ops())
        .map(anyNew -> {
          if (anyNew) {
            requests = 0;
            guest.renew();
          }
          return null;
        });
  }

  /// Sends the roster's ops to a node that rejects this one. A removed node is sent only its
  /// removal.
  private Future<Void> show() {
    if (hasShown) {
      return Future.succeededFuture();
    }
    hasShown = true;
    return nodes
        .refresh()
        .compose(_ -> tips())
        .compose(tips -> MissingOpsSender.show(context.store(), this::send, tips, List.of()));
  }

  private Future<List<Hash>> tips() {
    if (nodes.accepts(peer)) {
      return accepted ? Future.succeededFuture(List.of()) : nodes.tipsFor(peer);
    }
    Address address = nodes.addressOf(peer);
    return address != null && shared.mayLookUpRemoval(peer)
        ? context.store().ops(new RosterQuery.RemovalsOf(address))
        : Future.succeededFuture(List.of());
  }

  private Future<Buffer> send(JoinRequest request) {
    guest.renew();
    return context.ask(connection, request);
  }
}
