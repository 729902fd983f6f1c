package dev.parley.node.http.authentication;

import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.Endpoint.Access;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.records.Signed;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The handlers of one event loop's endpoints, by what their callers sign.
public final class Handlers {

  /// Parses a request whose signature covers the record or signal that it creates.
  @FunctionalInterface
  public interface RecordParser {

    /// Returns what the caller may have signed, the likeliest first. It runs before authentication,
    /// so it must have no effect and must not read the store.
    Stream<Candidate> parse(HttpCall request, Signed claimed);
  }

  private final Map<Endpoint, Consumer<HttpCall>> anonymous = new EnumMap<>(Endpoint.class);
  private final Map<Endpoint, Consumer<AuthenticatedCall>> requests = new EnumMap<>(Endpoint.class);
  private final Map<Endpoint, RecordParser> records = new EnumMap<>(Endpoint.class);

  /// The mutable map of the handlers for calls without a signature.
  public Map<Endpoint, Consumer<HttpCall>> anonymous() {
    return anonymous;
  }

  /// Sets the handler of an endpoint whose callers sign the request.
  public void onRequest(Endpoint endpoint, Consumer<AuthenticatedCall> handler) {
    if (endpoint.access() != Access.REQUEST && !endpoint.maySign()) {
      throw new IllegalArgumentException(endpoint + " takes no signed request");
    }
    requests.put(endpoint, handler);
  }

  /// Sets the parser of an endpoint whose callers sign a record or a signal.
  public void onRecord(Endpoint endpoint, RecordParser parser) {
    if (endpoint.access() != Access.RECORD) {
      throw new IllegalArgumentException(endpoint + " takes no signed record");
    }
    records.put(endpoint, parser);
  }

  @Nullable Consumer<AuthenticatedCall> ofRequest(Endpoint endpoint) {
    return requests.get(endpoint);
  }

  @Nullable RecordParser ofRecord(Endpoint endpoint) {
    return records.get(endpoint);
  }

  Set<Endpoint> endpoints() {
    Set<Endpoint> all = EnumSet.noneOf(Endpoint.class);
    all.addAll(anonymous.keySet());
    all.addAll(requests.keySet());
    all.addAll(records.keySet());
    return all;
  }
}
