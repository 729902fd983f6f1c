package dev.parley.node.push;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// A browser that wants push notifications.
///
/// @param endpoint the browser's URL at its push service; anyone who knows it can send
///   notifications
public record Subscription(Address user, URI endpoint) {

  private static final int ID_BYTES = 16;

  /// A stable id: a hash of user and endpoint, which does not reveal the endpoint.
  public String id() {
    byte[] named = (user + " " + endpoint).getBytes(StandardCharsets.US_ASCII);
    return HexFormat.of().formatHex(Blake3.hash(named), 0, ID_BYTES);
  }

  public String host() {
    return endpoint.getHost();
  }

  /// Returns the path and query of the push endpoint.
  String target() {
    String path = endpoint.getRawPath().isEmpty() ? "/" : endpoint.getRawPath();
    return endpoint.getRawQuery() == null ? path : path + "?" + endpoint.getRawQuery();
  }
}
