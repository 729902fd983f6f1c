package dev.parley.node.http.events;

import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Guard;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.ClientIp;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoint for live events.
public final class EventsApi {

  private static final CharSequence LAST_EVENT_ID = HttpHeaders.createOptimized("last-event-id");

  /// Matches this node's cursors, and also any format that another node might use.
  private static final Pattern CURSOR = Pattern.compile("[A-Za-z0-9._-]{1,256}");

  private final ClientIp clientIp;
  private final EventStreams streams;

  public EventsApi(ClientIp clientIp, EventStreams streams) {
    this.clientIp = clientIp;
    this.streams = streams;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.EVENTS, this::open);
  }

  private void open(AuthenticatedCall call) {
    String cursor = cursor(call);
    int maxMissed = call.query().maxMissed();
    Duration poll = call.query().poll();
    if (HttpMethod.HEAD.equals(call.request().method())) {
      ServerSentEvents.putHeaders(call.response());
      call.end(200, null);
      return;
    }
    Object ip = clientIp.of(call.exchange());
    Duration lifetime = Guard.of(call).streamLifetime();
    streams.open(call.exchange(), ip, call.user(), cursor, maxMissed, poll, lifetime);
  }

  /// Returns the cursor from which the client resumes its event stream; null for a new client.
  private static @Nullable String cursor(AuthenticatedCall call) {
    String after = call.query().text("after");
    if (after != null) {
      return checked("after", after);
    }
    // An empty header is treated as absent.
    String last = call.request().headers().get(LAST_EVENT_ID);
    return last == null || last.isEmpty() ? null : checked("Last-Event-ID", last);
  }

  private static String checked(String field, String cursor) {
    if (!CURSOR.matcher(cursor).matches()) {
      throw HttpError.invalid(field, "must be the id of an event");
    }
    return cursor;
  }
}
