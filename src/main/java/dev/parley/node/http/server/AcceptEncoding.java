package dev.parley.node.http.server;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The content codings of an `Accept-Encoding` header that a node can produce. The wildcard stands
/// for gzip only, since few of the clients that send it can decode zstd.
public record AcceptEncoding(boolean gzip, boolean zstd) {

  private static final int MAX_CODINGS = 32;

  public static AcceptEncoding of(HttpServerRequest request) {
    return parse(request.getHeader(HttpHeaders.ACCEPT_ENCODING));
  }

  static AcceptEncoding parse(@Nullable String header) {
    if (header == null) {
      return new AcceptEncoding(false, false);
    }
    Boolean gzip = null;
    boolean zstd = false;
    boolean anything = false;
    for (String choice : header.toLowerCase(Locale.ROOT).split(",", MAX_CODINGS)) {
      int semicolon = choice.indexOf(';');
      boolean isWanted = semicolon < 0 || !isZero(choice.substring(semicolon + 1));
      switch ((semicolon < 0 ? choice : choice.substring(0, semicolon)).trim()) {
        case "gzip" -> gzip = isWanted;
        case "zstd" -> zstd = isWanted;
        case "*" -> anything = isWanted;
        default -> {}
      }
    }
    return new AcceptEncoding(gzip == null ? anything : gzip, zstd);
  }

  /// Whether a weight such as `q=0.000` excludes the coding.
  private static boolean isZero(String weight) {
    return weight.replace(" ", "").matches("q=0(\\.0*)?");
  }
}
