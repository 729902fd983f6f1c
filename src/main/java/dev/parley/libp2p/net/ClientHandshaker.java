package dev.parley.libp2p.net;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.address.WebSocketAddress;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker13;
import io.netty.handler.codec.http.websocketx.WebSocketHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.net.URI;

/// Netty's WebSocket handshake, with errors that an operator can act on. It leaves the pipeline
/// alone, because [WebSocketLink] installs its own codec.
final class ClientHandshaker extends WebSocketClientHandshaker13 {

  private final WebSocketAddress address;

  ClientHandshaker(WebSocketAddress address) {
    // A multiaddress may have a host name that is invalid in a URI, so request() sets it.
    super(URI.create("ws://localhost/"), WebSocketVersion.V13, null, false, null, 0);
    this.address = address;
  }

  HttpRequest request() {
    HttpRequest request = newHandshakeRequest().setUri(address.path());
    request
        .headers()
        .remove(HttpHeaderNames.ORIGIN)
        .set(HttpHeaderNames.HOST, address.authority())
        .set(HttpHeaderNames.USER_AGENT, "parley");
    return request;
  }

  /// Throws unless the server has accepted the WebSocket upgrade.
  void check(HttpResponse answer) {
    if (!answer.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
      String message =
          "the server answered with HTTP status " + answer.status().code() + hint(answer);
      throw new Libp2pException(Reason.UNREACHABLE, message);
    }
    if (!isValid(answer)) {
      throw new Libp2pException(
          Reason.VIOLATION, "the server's answer breaks the rules of WebSocket");
    }
  }

  private boolean isValid(HttpResponse answer) {
    FullHttpResponse full =
        new DefaultFullHttpResponse(
            answer.protocolVersion(), answer.status(), Unpooled.EMPTY_BUFFER);
    full.headers().set(answer.headers());
    try {
      verify(full);
    } catch (WebSocketHandshakeException _) {
      // Discard the exception, whose message quotes the server and would allow log injection.
      return false;
    }
    return !answer.headers().contains(HttpHeaderNames.SEC_WEBSOCKET_EXTENSIONS);
  }

  private static String hint(HttpResponse answer) {
    String location = answer.headers().get(HttpHeaderNames.LOCATION, "");
    return switch (answer.status().code()) {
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
}
