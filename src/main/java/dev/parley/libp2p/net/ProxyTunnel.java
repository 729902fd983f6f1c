package dev.parley.libp2p.net;

import dev.parley.base.HttpsProxy;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Multiaddr;
import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Asks an HTTP proxy for a tunnel to a server. The proxy resolves the server's name. */
record ProxyTunnel(HttpsProxy proxy, Multiaddr server) {

  String request() {
    return "CONNECT %1$s HTTP/1.1\r\nHost: %1$s\r\n%2$s\r\n".formatted(target(), authorization());
  }

  private String target() {
    return NetUtil.toSocketAddressString(server.host(), server.port());
  }

  private String authorization() {
    if (proxy.user() == null) {
      return "";
    }
    byte[] login = (proxy.user() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
    return "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(login) + "\r\n";
  }

  /** Throws unless the tunnel is open. */
  void check(ResponseHead answer) {
    if (answer.status() / 100 != 2) {
      String message = "it " + refusal(answer.status()) + " (HTTP status " + answer.status() + ")";
      throw new Libp2pException(Reason.UNREACHABLE, message);
    }
  }

  private String refusal(int status) {
    if (status != 407) {
      return "opened no tunnel to " + target();
    }
    return proxy.user() == null
        ? "wants a user and a password"
        : "refused the user or the password";
  }
}
