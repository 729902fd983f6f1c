package dev.parley.node.http.server;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/// The id of a request, with which an operator finds a reported error in the log. Clients and
/// proxies may choose it; an id that is unsafe in a log line is replaced.
final class RequestId {

  static final CharSequence HEADER = HttpHeaders.createOptimized("x-request-id");

  private static final int MAX_LENGTH = 64;

  private RequestId() {}

  static String of(HttpServerRequest request) {
    String sent = request.headers().get(HEADER);
    return sent != null && isSafe(sent) ? sent : create();
  }

  static String create() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  }

  private static boolean isSafe(String id) {
    return !id.isEmpty()
        && id.length() <= MAX_LENGTH
        && id.chars()
            .allMatch(c -> c < 128 && (Character.isLetterOrDigit(c) || "-_.".indexOf(c) >= 0));
  }
}
