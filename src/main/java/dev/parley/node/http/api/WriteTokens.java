package dev.parley.node.http.api;

import dev.parley.node.bus.Query;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The header `X-Written`: tokens of the form `KIND.KEY` or `KIND.KEY.VERSION`.
final class WriteTokens {

  static final int MAX_IN_REQUEST = 16;
  static final int MAX_IN_RESPONSE = 8;

  private static final CharSequence HEADER = HttpHeaders.createOptimized("X-Written");
  private static final Pattern TOKEN =
      Pattern.compile("([a-z]{1,16})\\.([0-9a-f]{64})(?:\\.([0-9]{1,19}))?");

  private WriteTokens() {}

  /// Parses a request's write tokens, and skips those of unknown record kinds.
  static List<Query.Write> read(MultiMap headers) {
    String header = headers.get(HEADER);
    if (header == null || header.isEmpty()) {
      return List.of();
    }
    String[] tokens = header.split(",", MAX_IN_REQUEST + 1);
    List<Query.Write> writes = new ArrayList<>();
    for (String token : tokens) {
      Matcher parts = TOKEN.matcher(token.strip());
      if (tokens.length > MAX_IN_REQUEST || !parts.matches()) {
        throw HttpError.invalid(
            HEADER.toString(), "must be up to " + MAX_IN_REQUEST + " tokens, separated by commas");
      }
      long version = parts.group(3) == null ? 0 : Long.parseUnsignedLong(parts.group(3));
      for (Domain domain : Domain.values()) {
        if (domain.kind().equals(parts.group(1))) {
          writes.add(new Query.Write(domain, Hash.parse(parts.group(2)), version));
        }
      }
    }
    return writes;
  }

  static void write(List<Query.Write> writes, MultiMap headers) {
    headers.set(HEADER, writes.stream().map(WriteTokens::token).collect(Collectors.joining(",")));
  }

  private static String token(Query.Write write) {
    String name = write.domain().kind() + "." + write.key().toHex();
    return write.version() == 0 ? name : name + "." + write.version();
  }
}
