package dev.parley.node.http.api;

import static dev.parley.client.Procedures.await;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.parley.base.Backoff;
import dev.parley.base.DigestCache;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.http.authentication.AccessControl;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.request.Siblings;
import dev.parley.node.http.server.ClientIp;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Provides read-your-writes consistency across siblings. A write's response carries a token in a
/// header, which the client sends with its next requests. Such a request waits until this node has
/// the record too. Confined to one event loop.
public final class ReadYourWrites implements AccessControl {

  /// The longest wait while all siblings are connected, so that the record must be in transit.
  static final long MAX_WAIT_MS = 5_000;

  /// The timeout while a sibling is disconnected, since the record may be lost with that sibling.
  static final long SHORT_WAIT_MS = 1_000;

  /// How long to wait for gossip before querying the peers for a record.
  private static final long ASK_PEERS_MS = 250;

  private static final Backoff BACKOFF = new Backoff(2, 100);
  static final int MAX_WAITING = 256;
  static final int MAX_WAITING_PER_IP = 64;

  /// The limit on waiting requests of non-members, who may have just joined at a sibling.
  static final int MAX_WAITING_STRANGERS = 64;

  /// A cache of writes that no request needs to wait for, because they have arrived or a wait has
  /// timed out. Thread-safe.
  public static final class Settled {
    private static final int MAX_REMEMBERED = 32_768;
    private static final int KEY_BYTES = Address.LENGTH + 1 + Hash.LENGTH + Long.BYTES;

    private final DigestCache writes = new DigestCache(MAX_REMEMBERED);

    void add(Address user, Query.Write write) {
      writes.add(digestOf(user, write));
    }

    boolean contains(Address user, Query.Write write) {
      return writes.contains(digestOf(user, write));
    }

    private static byte[] digestOf(Address user, Query.Write write) {
      return DigestCache.digest(
          ByteBuffer.allocate(KEY_BYTES)
              .put(user.view())
              .put((byte) write.domain().ordinal())
              .put(write.key().view())
              .putLong(write.version()));
    }
  }

  private final Vertx vertx;
  private final Siblings siblings;
  private final Settled settled;
  private final ClientIp clientIp;
  private final ReaderClient reader;
  private final P2pClient network;
  private final Function<Address, Future<Boolean>> isStranger;
  private final AccessControl next;
  private final Map<Object, Integer> waitingByIp = new HashMap<>();
  private int waiting;
  private int waitingStrangers;
  private @Nullable NetworkState countedState;
  private long connectedSiblings;

  /// @param isStranger whether the node is private, and a user is not a member
  /// @param next the access control, which runs after the wait, since the awaited write may be the
  ///   user's join
  public ReadYourWrites(
      Vertx vertx,
      Siblings siblings,
      Settled settled,
      ClientIp clientIp,
      ReaderClient reader,
      P2pClient network,
      Function<Address, Future<Boolean>> isStranger,
      AccessControl next) {
    this.vertx = vertx;
    this.siblings = siblings;
    this.settled = settled;
    this.clientIp = clientIp;
    this.reader = reader;
    this.network = network;
    this.isStranger = isStranger;
    this.next = next;
  }

  @Override
  public void enter(AuthenticatedCall call, Runnable handler) {
    if (siblings.addresses().isEmpty()) {
      next.enter(call, handler);
      return;
    }
    Address user = call.user();
    List<Query.Write> written = new ArrayList<>();
    call.exchange().onWrite(record -> nameInResponse(call, written, record));
    List<Query.Write> open =
        WriteTokens.read(call.request().headers()).stream()
            .filter(write -> mayWaitFor(call, write) && !settled.contains(user, write))
            .toList();
    if (open.isEmpty()) {
      next.enter(call, handler);
      return;
    }
    call.then(
        missing(user, open),
        missing -> {
          if (missing.isEmpty()) {
            next.enter(call, handler);
          } else {
            call.then(
                isStranger.apply(user),
                stranger ->
                    call.then(await(call, missing, stranger), _ -> next.enter(call, handler)));
          }
        });
  }

  /// Prevents a timing side channel. A record's signature can be replayed, so it does not
  /// authenticate the caller; such a call waits only for ops, or its delay would reveal what the
  /// author has written.
  private static boolean mayWaitFor(AuthenticatedCall call, Query.Write write) {
    return call.endpoint().access() != Endpoint.Access.RECORD || write.domain() == Domain.MEMBERS;
  }

  /// Adds a write token to the response. An op's parents need none, since the op takes effect only
  /// after them.
  private void nameInResponse(
      AuthenticatedCall call, List<Query.Write> written, SignedRecord record) {
    if (record instanceof MemberOp op) {
      written.removeIf(earlier -> op.prev().contains(earlier.key()));
    }
    if (written.size() == WriteTokens.MAX_IN_RESPONSE) {
      written.removeFirst();
    }
    Query.Write write = Query.Write.of(record);
    written.add(write);
    settled.add(call.user(), write);
    if (!call.response().headWritten()) {
      WriteTokens.write(written, call.response().headers());
    }
  }

  private Future<List<Query.Write>> missing(Address user, List<Query.Write> writes) {
    return reader
        .missingWrites(user, writes)
        .onSuccess(missing ->
            writes.stream()
                .filter(write -> !missing.contains(write))
                .forEach(write -> settled.add(user, write)));
  }

  private Future<Void> await(
      AuthenticatedCall call, List<Query.Write> missing, boolean isStranger) {
    Object ip = clientIp.of(call.exchange());
    // Avoid 503 here: a load balancer would take the node out of service.
    if (waitingByIp.getOrDefault(ip, 0) == MAX_WAITING_PER_IP) {
      throw HttpError.rateLimited("IP address", 0);
    }
    if (isStranger && waitingStrangers == MAX_WAITING_STRANGERS) {
      throw HttpError.rateLimited("address and others outside of the network", 0);
    }
    if (waiting == MAX_WAITING) {
      throw HttpError.because(
          ErrorCode.OVERLOADED, "too many requests wait for records of other nodes: try again");
    }
    int strangers = isStranger ? 1 : 0;
    waitingStrangers += strangers;
    waiting++;
    waitingByIp.merge(ip, 1, Integer::sum);
    return new Wait(call.user())
        .pause(missing, 0)
        .andThen(_ -> {
          waiting--;
          waitingStrangers -= strangers;
          waitingByIp.compute(ip, (_, count) -> count == 1 ? null : count - 1);
        });
  }

  private long limitMs(NetworkState state) {
    if (state != countedState) {
      countedState = state;
      connectedSiblings =
          state.peers().stream().filter(peer -> siblings.find(peer.id()) != null).count();
    }
    return connectedSiblings < siblings.addresses().size() ? SHORT_WAIT_MS : MAX_WAIT_MS;
  }

  /// One request's wait for its writes. It polls the store, which unlike a commit listener costs
  /// nothing while no request waits.
  private final class Wait {
    private final Address user;

    /// The sum of the backoff delays. It replaces wall-clock time, so that a busy node does not
    /// time out before it has polled.
    private long waitedMs;

    private long askPeersAtMs = ASK_PEERS_MS;

    Wait(Address user) {
      this.user = user;
    }

    Future<Void> pause(List<Query.Write> writes, int polls) {
      return vertx
          .timer(BACKOFF.delay(polls))
          .compose(_ -> missing(user, writes))
          .compose(missing ->
              missing.isEmpty()
                  ? Future.succeededFuture()
                  : network.state().compose(state -> goOn(missing, polls, limitMs(state))));
    }

    private Future<Void> goOn(List<Query.Write> missing, int polls, long limitMs) {
      waitedMs += BACKOFF.delay(polls);
      if (waitedMs >= limitMs) {
        missing.forEach(write -> settled.add(user, write));
        return Future.succeededFuture();
      }
      if (waitedMs >= askPeersAtMs) {
        askPeersAtMs = 4 * waitedMs;
        missing.stream()
            .collect(groupingBy(Query.Write::domain, mapping(Query.Write::key, toList())))
            .forEach(network::askPeers);
      }
      return pause(missing, polls + 1);
    }
  }
}
