package dev.parley.node.peers;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerInfo;
import dev.parley.libp2p.PeerListener;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.request.MessageBudget;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.pool.Pool;
import dev.parley.node.pool.PoolOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the peers that know the pool's secret, and carries requests between them. A peer id is not
/// enough to trust a connection, because every backup has its node's key. So a proof is bound to
/// one connection and one direction, and requests use only such connections. Only the methods of
/// [Pool] may be called outside the loop.
public final class PoolLink implements Pool, PeerListener {

  public static final String PROOF_PROTOCOL = "/parley/pool-proof/2.0.0";
  public static final String PROTOCOL = "/parley/pool/1.0.0";

  private static final Logger LOG = LoggerFactory.getLogger(PoolLink.class);
  private static final long TICK_MILLIS = 1_000;
  private static final int MAX_IN_FLIGHT = 32;
  private static final int MAX_WAITING = 4_096;
  private static final RequestOptions REQUESTS =
      RequestOptions.DEFAULT.withMaxLength(256 * 1024).withTimeoutMillis(5_000).withMaxPending(1);
  private static final RequestOptions PROOFS = REQUESTS.withMaxLength(32);

  private record Service(UnaryOperator<JsonObject> answer, Runnable onJoin) {}

  private record Waiting(Buffer request, Promise<JsonObject> answer) {}

  private final Vertx vertx;
  private final Host host;
  private final PoolOptions options;
  private final Map<Topic, Service> services = new ConcurrentHashMap<>();
  private final MessageBudget budget = new MessageBudget(Long.MAX_VALUE);

  /// The connections on which the peer has sent its proof, and whose requests are served.
  private final Set<Connection> proven = new HashSet<>();

  /// The connections on which the peer has responded with its proof, in that order.
  private final Map<Connection, Member> members = new LinkedHashMap<>();

  /// The connections whose peer is being asked for its proof, or has another secret.
  private final Set<Connection> asked = new HashSet<>();

  private Loop.@Nullable Timer timer;

  /// Registers the pool's protocols. Must be called before the host listens.
  public PoolLink(Vertx vertx, Host host, PoolOptions options) {
    this.vertx = vertx;
    this.host = host;
    this.options = options;
    host.handle(PROOF_PROTOCOL, new StreamLimits(2, 2), this::serveProof);
    host.handle(PROTOCOL, new StreamLimits(4 * MAX_IN_FLIGHT, 4 * MAX_IN_FLIGHT), this::serve);
    host.addListener(this);
  }

  /// Begins to look for the pool's nodes. All topics must be served by now.
  public void start() {
    timer = host.loop().every(TICK_MILLIS, this::greetAll);
    greetAll();
  }

  public void close() {
    if (timer != null) {
      timer.cancel();
    }
    host.removeListener(this);
  }

  /// Returns the peer ids of the pool's connected nodes.
  List<String> members() {
    return recipients().keySet().stream().map(PeerId::toString).toList();
  }

  @Override
  public void identified(Connection connection, PeerInfo info) {
    if (info.speaks(PROOF_PROTOCOL)) {
      greet(connection);
    }
  }

  @Override
  public void disconnected(PeerId peer) {
    forgetClosed();
  }

  private void forgetClosed() {
    proven.removeIf(Connection::isClosed);
    asked.removeIf(Connection::isClosed);
    for (Member member : List.copyOf(members.values())) {
      if (member.connection.isClosed()) {
        member.drop("the connection has ended");
      }
    }
  }

  private void greetAll() {
    // The host reports only the end of a peer's last connection.
    forgetClosed();
    for (Connection connection : List.copyOf(host.connections())) {
      if (connection.info() != null) {
        identified(connection, connection.info());
      }
    }
  }

  private void greet(Connection connection) {
    if (timer == null || members.containsKey(connection) || !asked.add(connection)) {
      return;
    }
    Requests.request(host.loop(), connection, PROOF_PROTOCOL, ownProof(connection), PROOFS)
        .onSuccess(answer -> greeted(connection, answer))
        .onFailure(_ -> asked.remove(connection));
  }

  private void greeted(Connection connection, Buffer answer) {
    PeerId peer = connection.remotePeer();
    if (!isProof(connection, answer)) {
      LOG.info("the node {} has another http.pool_secret, so it is not in this pool", peer);
      return;
    }
    if (!recipients().containsKey(peer)) {
      LOG.info("the node {} is in this pool", peer);
    }
    asked.remove(connection);
    members.put(connection, new Member(connection));
    sendFullState();
  }

  private void sendFullState() {
    services.values().forEach(service -> service.onJoin().run());
  }

  private void serveProof(Stream stream) {
    Requests.answer(
        stream, host.loop(), PROOFS, budget, proof -> answerProof(stream.connection(), proof));
  }

  private Future<Buffer> answerProof(Connection connection, Buffer proof) {
    if (timer == null) {
      return Future.failedFuture("the node is starting");
    }
    if (!isProof(connection, proof)) {
      return Future.succeededFuture(Buffer.buffer());
    }
    proven.add(connection);
    greet(connection);
    return Future.succeededFuture(ownProof(connection));
  }

  private Buffer ownProof(Connection connection) {
    return Buffer.buffer(proof(connection, connection.isInitiator()));
  }

  private boolean isProof(Connection connection, Buffer given) {
    return MessageDigest.isEqual(proof(connection, !connection.isInitiator()), given.getBytes());
  }

  private byte[] proof(Connection connection, boolean ofInitiator) {
    String role = ofInitiator ? "initiator" : "responder";
    return options.derive(
        "proof " + role + " " + HexFormat.of().formatHex(connection.handshakeHash()));
  }

  /// Chooses one proven connection to each pool node. It is the host's primary one if possible, so
  /// that a redundant one falls idle and is closed.
  private Map<PeerId, Member> recipients() {
    Map<PeerId, Member> chosen = new HashMap<>();
    for (Member member : members.values()) {
      PeerId peer = member.connection.remotePeer();
      if (!member.connection.isClosed()) {
        chosen.put(peer, members.getOrDefault(host.connection(peer), member));
      }
    }
    return chosen;
  }

  /// Serves a pool stream. The limits on stream count and message length bound its memory.
  private void serve(Stream stream) {
    if (proven.contains(stream.connection())) {
      Requests.answer(stream, host.loop(), REQUESTS, budget, this::answer);
    } else {
      stream.reset();
    }
  }

  /// A topic that this node does not serve, or does not know, gets an empty response.
  private Future<Buffer> answer(Buffer bytes) {
    try {
      JsonObject request = bytes.toJsonObject();
      JsonObject answer =
          services.entrySet().stream()
              .filter(entry -> entry.getKey().name().equals(request.getString("topic")))
              .findAny()
              .map(entry -> entry.getValue().answer().apply(request.getJsonObject("body")))
              .orElseGet(JsonObject::new);
      return Future.succeededFuture(answer.toBuffer());
    } catch (RuntimeException malformed) {
      return Future.failedFuture(malformed);
    }
  }

  @Override
  public void serve(Topic topic, UnaryOperator<JsonObject> answer, Runnable onJoin) {
    services.put(topic, new Service(answer, onJoin));
  }

  @Override
  public Future<List<JsonObject>> broadcast(Topic topic, JsonObject request) {
    Buffer bytes = new JsonObject().put("topic", topic.name()).put("body", request).toBuffer();
    Context caller = vertx.getOrCreateContext();
    Promise<List<JsonObject>> answers = Promise.promise();
    host.loop()
        .execute(
            () -> askAll(bytes).onSuccess(all -> caller.runOnContext(_ -> answers.complete(all))));
    return answers.future();
  }

  private Future<List<JsonObject>> askAll(Buffer request) {
    List<Future<JsonObject>> answers =
        recipients().values().stream().map(member -> member.ask(request)).toList();
    return Future.all(answers)
        .map(_ -> answers.stream().map(Future::result).filter(Objects::nonNull).toList());
  }

  /// A proven connection to a pool node. After any failure it is dropped, and the node receives the
  /// full state when it rejoins.
  private final class Member {

    private final Connection connection;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private int inFlight;

    Member(Connection connection) {
      this.connection = connection;
    }

    /// Sends a request to this pool node. The result is null if it does not respond.
    Future<@Nullable JsonObject> ask(Buffer request) {
      Promise<JsonObject> answer = Promise.promise();
      waiting.add(new Waiting(request, answer));
      if (waiting.size() > MAX_WAITING) {
        drop("it is too slow");
      }
      sendNext();
      return answer.future();
    }

    private void sendNext() {
      if (inFlight == MAX_IN_FLIGHT || waiting.isEmpty()) {
        return;
      }
      inFlight++;
      Waiting next = waiting.remove();
      Requests.request(host.loop(), connection, PROTOCOL, next.request(), REQUESTS)
          .map(Buffer::toJsonObject)
          .onFailure(failure -> drop(failure.getMessage()))
          .onComplete(done -> {
            inFlight--;
            next.answer().complete(done.result());
            sendNext();
          });
    }

    void drop(@Nullable String reason) {
      PeerId peer = connection.remotePeer();
      if (members.remove(connection, this)) {
        if (recipients().containsKey(peer)) {
          // Requests may have been lost with this connection.
          sendFullState();
        } else {
          LOG.info("the node {} has left this pool: {}", peer, reason);
        }
      }
      while (!waiting.isEmpty()) {
        waiting.remove().answer().complete();
      }
    }
  }
}
