package dev.parley.system.benchmarks.nostr;

import static dev.parley.Wait.await;

import dev.parley.protocol.Bytes;
import fr.acinq.secp256k1.Secp256k1;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.web3j.crypto.Hash;

/// A client of a relay that speaks NIP-01. A chat is the notes that share a `t` tag.
final class NostrRelay implements ComparedServer {

  private static final int NOTE = 1;
  private static final HexFormat HEX = HexFormat.of();
  private static final String CLOSE = JsonArray.of("CLOSE", "page").encode();

  private final URI url;
  private final long pid;
  private final WebSocketClient client;
  private final List<Author> authors = Stream.generate(Author::random).limit(CHATS).toList();
  private final List<Connection> connections;
  private final WebSocketClient compressingClient;
  private final List<Connection> compressedConnections;

  /// Keeps the chats of this run apart from whatever the relay has stored before.
  private final String run = UUID.randomUUID().toString().substring(0, 8);

  NostrRelay(Vertx vertx, URI url, long pid) {
    this.url = url;
    this.pid = pid;
    WebSocketClientOptions options =
        new WebSocketClientOptions().setMaxConnections(CONNECTIONS + 2 * LISTENERS);
    client = vertx.createWebSocketClient(options);
    compressingClient =
        vertx.createWebSocketClient(
            new WebSocketClientOptions(options)
                .setTryUsePerMessageCompression(true)
                .setCompressionAllowClientNoContext(true));
    connections = connect(client, CONNECTIONS, () -> {});
    compressedConnections = connect(compressingClient, CONNECTIONS, () -> {});
  }

  @Override
  public long pid() {
    return pid;
  }

  @Override
  public Request send(int chat, Bytes ciphertext) {
    return publish(authors.get(chat), topic(chat), ciphertext);
  }

  @Override
  public Request read(int chat, boolean isCompressed) {
    String query = subscription("page", topic(chat), PAGE);
    return index -> {
      Connection connection = (isCompressed ? compressedConnections : connections).get(index);
      return connection
          .request(query)
          .expecting(notes -> notes == PAGE)
          .compose(_ -> connection.socket.writeTextMessage(CLOSE));
    };
  }

  @Override
  public Request broadcast(Bytes ciphertext) {
    return publish(authors.getFirst(), topic("all"), ciphertext);
  }

  @Override
  public Listeners listen(Runnable onDelivery) {
    String query = subscription("live", topic("all"), 0);
    List<Connection> listeners = connect(client, LISTENERS, onDelivery);
    await(Future.all(listeners.stream().map(listener -> listener.request(query)).toList()));
    return () -> Future.all(listeners.stream().map(listener -> listener.socket.close()).toList());
  }

  private Request publish(Author author, String topic, Bytes ciphertext) {
    String content = Base64.getEncoder().encodeToString(ciphertext.view());
    String frame = JsonArray.of("EVENT", author.sign(topic, content)).encode();
    return index -> connections.get(index).request(frame);
  }

  private String topic(Object chat) {
    return run + "-" + chat;
  }

  private static String subscription(String id, String topic, int limit) {
    return JsonArray.of("REQ", id, JsonObject.of("#t", JsonArray.of(topic), "limit", limit))
        .encode();
  }

  private List<Connection> connect(WebSocketClient through, int count, Runnable onDelivery) {
    WebSocketConnectOptions options = new WebSocketConnectOptions();
    options.setAbsoluteURI(url.toString());
    return Stream.generate(
            () -> await(through.connect(options).map(socket -> new Connection(socket, onDelivery))))
        .limit(count)
        .toList();
  }

  private record Author(byte[] privateKey, String publicKey) {

    static Author random() {
      byte[] privateKey = new byte[32];
      new SecureRandom().nextBytes(privateKey);
      // BIP-340 uses only the x coordinate, which follows the prefix byte.
      return new Author(privateKey, HEX.formatHex(Secp256k1.get().pubkeyCreate(privateKey), 1, 33));
    }

    JsonObject sign(String topic, String text) {
      long now = Instant.now().getEpochSecond();
      JsonArray tags = JsonArray.of(JsonArray.of("t", topic));
      String canonical = JsonArray.of(0, publicKey, now, NOTE, tags, text).encode();
      byte[] id = Hash.sha256(canonical.getBytes(StandardCharsets.UTF_8));
      return new JsonObject()
          .put("id", HEX.formatHex(id))
          .put("pubkey", publicKey)
          .put("created_at", now)
          .put("kind", NOTE)
          .put("tags", tags)
          .put("content", text)
          .put("sig", HEX.formatHex(Secp256k1.get().signSchnorr(id, privateKey, null)));
    }
  }

  /// A WebSocket with at most one request in flight.
  private static final class Connection {

    private final WebSocket socket;
    private final Runnable onDelivery;
    private Promise<Integer> response = Promise.promise();
    private int notes;

    Connection(WebSocket socket, Runnable onDelivery) {
      this.socket = socket;
      this.onDelivery = onDelivery;
      socket.textMessageHandler(this::receive);
      socket.closeHandler(_ -> fail("the connection was closed"));
    }

    /// Completes with the number of notes that came before the end of the response.
    synchronized Future<Integer> request(String frame) {
      response = Promise.promise();
      notes = 0;
      socket.writeTextMessage(frame);
      return response.future();
    }

    private synchronized void receive(String frame) {
      // Notes are only counted, as are the node's messages: parsing would load the shared cores.
      if (frame.startsWith("[\"EVENT\"")) {
        if (response.future().isComplete()) {
          onDelivery.run();
        }
        notes++;
        return;
      }
      JsonArray message = new JsonArray(frame);
      String type = message.getString(0);
      if (type.equals("EOSE") || type.equals("OK") && message.getBoolean(2)) {
        response.tryComplete(notes);
      } else {
        fail(frame);
      }
    }

    private synchronized void fail(String reason) {
      response.tryFail("the relay refused a request: " + reason);
    }
  }
}
