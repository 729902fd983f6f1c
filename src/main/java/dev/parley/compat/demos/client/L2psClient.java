package dev.parley.compat.demos.client;

import dev.parley.compat.demos.client.L2psListener.Arrival;
import dev.parley.compat.demos.proof.NetworkKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;

/// A client of an L2PS server, as a member of one network. Any thread may use it. Failures are
/// [DemosException] if the server refuses and [dev.parley.client.UnreachableException] if it does
/// not respond.
public final class L2psClient {

  /// The maximum page size of the history, which fits in one response even with the largest
  /// messages.
  public static final int MAX_PAGE = 50;

  private static final int MAX_ONLINE = 100_000;
  private static final int MAX_ADDRESS_LENGTH = 128;
  private static final int CONCURRENT = 64;
  private static final int ID_BYTES = 5;

  private final L2psOptions options;
  private final L2psListener listener;
  private final ReconnectingSession session;
  private final String address;
  private final SecureRandom random = new SecureRandom();
  private final AtomicLong lastTime = new AtomicLong();
  private final Set<String> online = ConcurrentHashMap.newKeySet();

  /// Whether the server echoes request ids in its responses, which older servers do not.
  private boolean echoing;

  /// Whether the server accepts only legacy proofs, without the network's name.
  private boolean older;

  private L2psClient(Vertx vertx, L2psOptions options, L2psListener listener) {
    this.options = options;
    this.listener = listener;
    this.address = L2psLetter.address(options.key());
    this.session = new ReconnectingSession(vertx, options.connection(), new Protocol());
  }

  /// Creates a client; call [#connect] to use it.
  public static L2psClient create(Vertx vertx, L2psOptions options, L2psListener listener) {
    return new L2psClient(vertx, options, listener);
  }

  /// The address of this client: its public key in hex.
  public String address() {
    return address;
  }

  /// Connects and registers. A connection that is lost later is restored automatically.
  public Future<Void> connect() {
    return session.connect();
  }

  /// The online members, as reported by the server.
  public Set<String> online() {
    return Set.copyOf(online);
  }

  /// Signs a text, encrypts it with the network's key and sends it.
  public Future<SendResult> send(String to, String text, NetworkKey key) {
    if (text.getBytes(StandardCharsets.UTF_8).length > L2psLetter.MAX_TEXT_BYTES) {
      return Future.failedFuture(new IllegalArgumentException("a message has at most 32 KiB"));
    }
    long time = nextTime();
    return session
        .compute(() -> L2psLetter.seal(options.key(), to, text, time, key, random))
        .compose(letter -> send(to, letter.encrypted(), letter.hash()));
  }

  /// Sends a message that is already encrypted.
  ///
  /// @param hash unique in the network; the server drops messages with a known hash
  public Future<SendResult> send(String to, Encrypted encrypted, String hash) {
    JsonObject payload =
        new JsonObject().put("to", to).put("encrypted", encrypted.json()).put("messageHash", hash);
    return call(
        "send",
        payload,
        nextTime(),
        answer ->
            Set.of("message_sent", "message_queued").contains(DemosFrameReader.type(answer))
                && DemosFrameReader.text(DemosFrameReader.payload(answer), "messageHash")
                    .equals(hash),
        answer ->
            DemosFrameReader.type(answer).equals("message_queued")
                ? SendResult.QUEUED
                : SendResult.FORWARDED);
  }

  /// Fetches a page of the history with a peer, newest first.
  ///
  /// @param before the upper time limit; the epoch for none
  /// @param limit the page size, 1 to 50
  public Future<HistoryPage> history(String peer, Instant before, int limit) {
    if (limit < 1 || limit > MAX_PAGE) {
      return Future.failedFuture(
          new IllegalArgumentException("a page has 1 to " + MAX_PAGE + " messages"));
    }
    long time = nextTime();
    return sign("history:" + peer + ":" + time)
        .compose(proof -> {
          JsonObject payload = new JsonObject().put("peerKey", peer).put("limit", limit);
          if (before.toEpochMilli() > 0) {
            payload.put("before", before.toEpochMilli());
          }
          return call(
              "history",
              payload.put("proof", proof),
              time,
              answer -> DemosFrameReader.type(answer).equals("history_response"),
              answer -> HistoryPage.of(DemosFrameReader.payload(answer)));
        });
  }

  /// The addresses of all online members, including this client.
  public Future<List<String>> discover() {
    return call(
        "discover",
        new JsonObject(),
        nextTime(),
        answer -> DemosFrameReader.type(answer).equals("discover_response"),
        answer -> DemosFrameReader.texts(DemosFrameReader.payload(answer), "peers"));
  }

  public Future<Boolean> isOnline(String peer) {
    return call(
        "request_public_key",
        new JsonObject().put("targetId", peer),
        nextTime(),
        answer ->
            DemosFrameReader.type(answer).equals("public_key_response")
                && DemosFrameReader.text(DemosFrameReader.payload(answer), "targetId").equals(peer),
        answer -> !DemosFrameReader.text(DemosFrameReader.payload(answer), "publicKey").isEmpty());
  }

  public Future<Void> close() {
    return session.close();
  }

  private <T> Future<T> call(
      String type,
      JsonObject payload,
      long time,
      Predicate<JsonObject> mine,
      Function<JsonObject, T> read) {
    return session.call(() -> Future.succeededFuture(prepare(type, payload, time, mine, read)));
  }

  /// Builds a request. Responses are correlated by request id, or else with the first request that
  /// they match.
  private <T> DemosCall<T> prepare(
      String type,
      JsonObject payload,
      long time,
      Predicate<JsonObject> mine,
      Function<JsonObject, T> read) {
    String requestId = requestId(time);
    String frame =
        new JsonObject()
            .put("type", type)
            .put("payload", payload)
            .put("timestamp", time)
            .put("requestId", requestId)
            .encode();
    return new DemosCall.Single<>(
        frame,
        answer -> {
          String id = DemosFrameReader.text(answer, "requestId");
          if (!id.isEmpty()) {
            return id.equals(requestId);
          }
          return DemosFrameReader.isError(answer) ? !echoing : mine.test(answer);
        },
        read);
  }

  private String requestId(long time) {
    byte[] bytes = new byte[ID_BYTES];
    random.nextBytes(bytes);
    return "req_" + time + "_" + HexFormat.of().formatHex(bytes);
  }

  private Future<String> sign(String text) {
    return session.compute(
        () -> HexFormat.of().formatHex(options.key().sign(text.getBytes(StandardCharsets.UTF_8))));
  }

  private long nextTime() {
    return lastTime.updateAndGet(last -> Math.max(last + 1, options.clock().millis()));
  }

  private final class Protocol implements ReconnectingSession.Protocol {

    /// Registers, and falls back to a legacy proof without the network's name for older servers.
    @Override
    public Future<Integer> register(ReconnectingSession.Registration registration) {
      echoing = false;
      if (older) {
        return register(registration, "");
      }
      return register(registration, options.network() + ":")
          .recover(failure ->
              failure instanceof DemosException error && error.code().equals("INVALID_PROOF")
                  ? register(registration, "").onSuccess(_ -> older = true)
                  : WrongServerException.recognize(failure, false));
    }

    private Future<Integer> register(
        ReconnectingSession.Registration registration, String network) {
      long time = nextTime();
      return sign("register:" + network + address + ":" + time)
          .compose(proof ->
              registration.ask(
                  prepare(
                      "register",
                      new JsonObject()
                          .put("publicKey", address)
                          .put("l2psUid", options.network())
                          .put("proof", proof)
                          .put("acks", true),
                      time,
                      answer -> DemosFrameReader.type(answer).equals("registered"),
                      this::registered)));
    }

    private int registered(JsonObject answer) {
      echoing = !DemosFrameReader.text(answer, "requestId").isEmpty();
      online.clear();
      DemosFrameReader.texts(DemosFrameReader.payload(answer), "onlinePeers")
          .forEach(this::appeared);
      return echoing ? CONCURRENT : 1;
    }

    @Override
    public Future<Void> pushed(JsonObject frame) {
      JsonObject payload = DemosFrameReader.payload(frame);
      String peer = DemosFrameReader.text(payload, "publicKey");
      switch (DemosFrameReader.type(frame)) {
        case "message" -> {
          return listener.message(arrival(frame, payload));
        }
        case "peer_joined" -> {
          appeared(peer);
          listener.joined(peer);
        }
        case "peer_left" -> {
          online.remove(peer);
          listener.left(peer);
        }
        case "error" -> listener.error(DemosException.of(frame));
        default -> {}
      }
      return Future.succeededFuture();
    }

    private void appeared(String peer) {
      if (online.size() < MAX_ONLINE && peer.length() <= MAX_ADDRESS_LENGTH) {
        online.add(peer);
      }
    }

    private Arrival arrival(JsonObject frame, JsonObject payload) {
      return new Arrival(
          DemosFrameReader.text(payload, "from"),
          Encrypted.of(DemosFrameReader.object(payload, "encrypted")),
          DemosFrameReader.text(payload, "messageHash"),
          Instant.ofEpochMilli(DemosFrameReader.number(frame, "timestamp").orElse(0L)),
          Boolean.TRUE.equals(payload.getValue("offline")),
          !DemosFrameReader.text(payload, "ackId").isEmpty());
    }

    @Override
    public void connection(ConnectionState state) {
      if (state != ConnectionState.REGISTERED) {
        online.clear();
      }
      listener.connection(state);
    }
  }
}
