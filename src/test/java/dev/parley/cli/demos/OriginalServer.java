package dev.parley.cli.demos;

import static dev.parley.Wait.await;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Both Demos messaging servers on one port, as the original has them: who registers gets all that
/// waits at once, and what was written to a socket is forgotten. Runs on one event loop.
final class OriginalServer implements AutoCloseable {

  /// Somebody who is there.
  private record Peer(ServerWebSocket socket, JsonArray key) {}

  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private final Map<String, List<JsonObject>> waiting = new LinkedHashMap<>();
  private final HttpServer server;

  private OriginalServer(HttpServer server) {
    this.server = server;
  }

  static OriginalServer start(Vertx vertx) {
    HttpServer server = vertx.createHttpServer();
    OriginalServer original = new OriginalServer(server);
    server.webSocketHandler(original::accept);
    await(server.listen(0, "127.0.0.1"));
    return original;
  }

  String url() {
    return "ws://127.0.0.1:" + server.actualPort();
  }

  private void accept(ServerWebSocket socket) {
    socket.closeHandler(_ -> peers.values().removeIf(peer -> peer.socket() == socket));
    socket.textMessageHandler(text -> received(socket, new JsonObject(text)));
  }

  private void received(ServerWebSocket socket, JsonObject frame) {
    JsonObject payload = frame.getJsonObject("payload");
    switch (frame.getString("type")) {
      case "register" -> register(socket, payload);
      case "discover" ->
          write(
              socket,
              isL2ps(frame) ? "discover_response" : "discover",
              new JsonObject().put("peers", new JsonArray(List.copyOf(peers.keySet()))));
      case "request_public_key" -> key(socket, payload.getString("targetId"));
      case "message" -> {
        String to = payload.getString("targetId");
        JsonObject message = payload.copy().put("fromId", name(socket));
        message.remove("targetId");
        if (!deliver(to, message)) {
          write(socket, "message_queued", new JsonObject().put("targetId", to));
        }
      }
      case "send" -> {
        JsonObject message = payload.copy().put("from", name(socket));
        JsonObject answer = new JsonObject().put("messageHash", payload.getString("messageHash"));
        boolean sent = deliver(payload.getString("to"), message);
        write(socket, sent ? "message_sent" : "message_queued", answer);
      }
      case "history" ->
          write(socket, "history_response", new JsonObject().put("messages", new JsonArray()));
      default -> refuse(socket, "INVALID_MESSAGE", "Unknown message type: " + frame);
    }
  }

  private static boolean isL2ps(JsonObject frame) {
    return frame.containsKey("timestamp");
  }

  private void register(ServerWebSocket socket, JsonObject payload) {
    boolean l2ps = payload.containsKey("l2psUid");
    String name = payload.getString(l2ps ? "publicKey" : "clientId");
    if (peers.containsKey(name)) {
      refuse(socket, "CLIENT_ID_TAKEN", "Client ID " + name + " is already taken");
      return;
    }
    peers.put(name, new Peer(socket, l2ps ? null : payload.getJsonArray("publicKey")));
    write(socket, l2ps ? "registered" : "register", new JsonObject().put("success", true));
    List<JsonObject> letters = waiting.remove(name);
    if (letters != null) {
      letters.forEach(letter -> write(socket, "message", letter.put("offline", true)));
    }
  }

  private void key(ServerWebSocket socket, String name) {
    Peer peer = peers.get(name);
    if (peer == null) {
      refuse(socket, "PEER_NOT_FOUND", "Target peer " + name + " not found");
    } else {
      JsonObject answer = new JsonObject().put("peerId", name).put("publicKey", peer.key());
      write(socket, "public_key_response", answer);
    }
  }

  private boolean deliver(String to, JsonObject message) {
    Peer peer = peers.get(to);
    if (peer == null) {
      waiting.computeIfAbsent(to, _ -> new ArrayList<>()).add(message);
    } else {
      write(peer.socket(), "message", message);
    }
    return peer != null;
  }

  private String name(ServerWebSocket socket) {
    return peers.entrySet().stream()
        .filter(peer -> peer.getValue().socket() == socket)
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static void refuse(ServerWebSocket socket, String code, String details) {
    write(socket, "error", new JsonObject().put("errorType", code).put("details", details));
  }

  private static void write(ServerWebSocket socket, String type, JsonObject payload) {
    JsonObject frame = new JsonObject().put("type", type).put("payload", payload);
    socket.writeTextMessage(frame.put("timestamp", 1).encode());
  }

  @Override
  public void close() {
    Future<Void> closed = server.close();
    await(closed);
  }
}
