package dev.parley.libp2p.net;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.WebSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Random;

/** The client's side of the opening handshake of WebSocket (RFC 6455, section 4.1). */
final class WebSocketUpgrade {

  private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  private final WebSocketAddress address;
  private final String key;

  WebSocketUpgrade(WebSocketAddress address, Random random) {
    byte[] nonce = new byte[16];
    random.nextBytes(nonce);
    this.address = address;
    this.key = Base64.getEncoder().encodeToString(nonce);
  }

  String request() {
    return String.join(
        "\r\n",
        "GET " + address.path() + " HTTP/1.1",
        "Host: " + address.authority(),
        "User-Agent: parley",
        "Connection: Upgrade",
        "Upgrade: websocket",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: " + key,
        "\r\n");
  }

  /** Throws unless the server has accepted the request. */
  void check(ResponseHead answer) {
    if (answer.status() != 101) {
      String message = "the server answered with HTTP status " + answer.status() + hint(answer);
      throw new Libp2pException(Reason.UNREACHABLE, message);
    }
    if (!answer.header("upgrade").equalsIgnoreCase("websocket")
        || !answer.header("sec-websocket-accept").equals(accept(key))
        || !answer.header("sec-websocket-extensions").isEmpty()) {
      throw new Libp2pException(
          Reason.VIOLATION, "the server's answer breaks the rules of WebSocket");
    }
  }

  private static String hint(ResponseHead answer) {
    String location = answer.header("location");
    return switch (answer.status()) {
      case 200, 400, 426 ->
          ", not with a WebSocket. If a reverse proxy is in front of the node, check that it"
              + " passes the headers Upgrade and Connection";
      case 301, 302, 303, 307, 308 ->
          ", a redirect" + (location.matches("\\p{Graph}{1,200}") ? " to " + location : "");
      case 401 -> " (a login is required)";
      case 403 ->
          " (access denied). Ask its operator whether the node accepts peers on its HTTP port"
              + " (p2p.websocket)";
      case 404 -> " (not found). Check the path of the URL";
      case 429 -> " (too many requests)";
      case 502, 504 -> ": a reverse proxy there gets no answer from the node";
      case 503 -> " (service unavailable)";
      default -> "";
    };
  }

  /** The value of Sec-WebSocket-Accept with which a server answers a key. */
  static String accept(String key) {
    try {
      byte[] text = (key + ACCEPT_SUFFIX).getBytes(StandardCharsets.US_ASCII);
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-1", e);
    }
  }
}
