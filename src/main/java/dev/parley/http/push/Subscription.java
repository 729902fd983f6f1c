package dev.parley.http.push;

import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A browser that wants to be told when something is new.
 *
 * @param endpoint where its push service takes notifications for it; who knows it can send some
 */
public record Subscription(Address user, URI endpoint) {

  private static final int ID_BYTES = 16;

  /** The same for the same endpoint of a user, and no help to find that out. */
  public String id() {
    byte[] named = (user + " " + endpoint).getBytes(StandardCharsets.US_ASCII);
    return HexFormat.of().formatHex(Blake3.hash(named), 0, ID_BYTES);
  }

  public String host() {
    return endpoint.getHost();
  }

  /** Path and query. */
  String target() {
    String path = endpoint.getRawPath().isEmpty() ? "/" : endpoint.getRawPath();
    return endpoint.getRawQuery() == null ? path : path + "?" + endpoint.getRawQuery();
  }
}
