package dev.parley.libp2p.autonat;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.FramedStream.Prefix;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.MessageBudget;
import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.RequestOptions;
import dev.parley.libp2p.Requests;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.autonat.AutoNatMessage.Request;
import dev.parley.libp2p.autonat.AutoNatMessage.Response;
import dev.parley.libp2p.autonat.AutoNatMessage.Status;
import dev.parley.libp2p.peers.Reach;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Dials back peers that ask for it. It dials only the IP address of the request, with a rate limit,
 * so that nobody can use this host to attack others.
 */
final class DialBackServer {

  static final int MAX_PER_PEER = 3;
  static final int MAX_IN_ALL = 30;
  static final long PERIOD_MILLIS = 60_000;

  private static final int MAX_ADDRESSES = 8;
  private static final long TIMEOUT_MILLIS = 10_000;

  static final RequestOptions REQUESTS =
      RequestOptions.DEFAULT
          .withPrefix(Prefix.VARINT)
          .withMaxLength(AutoNatMessage.MAX_LENGTH)
          .withTimeoutMillis(2 * TIMEOUT_MILLIS)
          .withMaxPending(1);

  private final Host dialler;
  private final Loop loop;
  private final MessageBudget partialRequests = new MessageBudget(64 << 10);
  private final Loop.Timer period;

  /** The requests of each peer in this period; the total dial limit bounds its size. */
  private final Map<PeerId, Integer> dials = new HashMap<>();

  private int dialsInAll;

  /**
   * Registers the protocol handler.
   *
   * @param dialler a host with a key of its own: the peer must not mistake the dial for the
   *     connection that it has already
   */
  DialBackServer(Host host, Host dialler) {
    this.dialler = dialler;
    this.loop = host.loop();
    host.handle(
        AutoNat.PROTOCOL,
        new StreamLimits(1, 1),
        stream ->
            Requests.answer(
                stream,
                loop,
                REQUESTS,
                partialRequests,
                request -> answer(stream.connection(), request).map(Response::encoded)));
    period =
        loop.every(
            PERIOD_MILLIS,
            () -> {
              dials.clear();
              dialsInAll = 0;
            });
  }

  void close() {
    period.cancel();
  }

  private Future<Response> answer(Connection asker, Buffer encoded) {
    Request request = Request.decode(encoded);
    PeerId peer = asker.remotePeer();
    if (request.peer() != null && !request.peer().equals(peer)) {
      return no(Status.BAD_REQUEST, "only your own addresses are dialled");
    }
    String ip = asker.remoteAddress().host();
    List<Multiaddr> addresses =
        request.addresses().stream()
            .filter(Multiaddr::isTcp)
            .filter(address -> Reach.of(address) != Reach.NOWHERE && address.host().equals(ip))
            .distinct()
            .limit(MAX_ADDRESSES)
            .toList();
    if (addresses.isEmpty()) {
      return no(Status.DIAL_REFUSED, "no TCP address is at " + ip + ", where you come from");
    }
    if (dialsInAll == MAX_IN_ALL || dials.getOrDefault(peer, 0) == MAX_PER_PEER) {
      return no(Status.DIAL_REFUSED, "too many requests");
    }
    dialsInAll++;
    dials.merge(peer, 1, Integer::sum);
    return dial(peer, addresses);
  }

  private static Future<Response> no(Status status, String text) {
    return Future.succeededFuture(new Response(status, text, null));
  }

  private Future<Response> dial(PeerId peer, List<Multiaddr> addresses) {
    dialler.addressBook().forget(peer);
    dialler.addressBook().add(peer, addresses, TIMEOUT_MILLIS);
    return dialler
        .connect(peer)
        .map(reached -> new Response(Status.OK, "", reached.remoteAddress().withoutPeer()))
        .otherwise(failure -> new Response(status(failure), failure.getMessage(), null))
        .onSuccess(done -> dialler.disconnect(peer, "the dial back is done"));
  }

  /** A dial that was not even tried says nothing about the peer. */
  private static Status status(Throwable failure) {
    boolean tried =
        failure instanceof Libp2pException known
            && known.reason() != Reason.LIMIT
            && known.reason() != Reason.DENIED
            && known.reason() != Reason.CLOSED;
    return tried ? Status.DIAL_ERROR : Status.DIAL_REFUSED;
  }
}
