package dev.parley.cli.bot;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Backoff;
import dev.parley.base.async.HttpClients;
import dev.parley.base.failure.FailureText;
import dev.parley.base.netty.Routes;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ClosedException;
import dev.parley.libp2p.peers.Reach;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Posts the [Updates] to the URL of `setWebhook`, one at a time and in order. An update is retried
/// until it is acknowledged or has expired, unless the program refuses it or keeps failing on it.
/// The URL is a secret, and is never logged. Thread-safe; the methods block.
final class OutgoingWebhook {

  private static final Logger LOG = LoggerFactory.getLogger(OutgoingWebhook.class);

  private static final Backoff BACKOFF = new Backoff(500, 60_000);

  /// How often the program may respond to one update with 500. Libraries do that when a handler
  /// throws, and one such update must not block all others. Polling would not repeat it at all.
  private static final int MAX_HANDLER_FAILURES = 7;

  /// The statuses that refuse an update for its content, which any member can choose. A retry would
  /// fail again, and only delay the other updates.
  private static final Set<Integer> CONTENT_REFUSALS = Set.of(400, 406, 413, 422);

  private static final long TIMEOUT_MS = 60_000;
  private static final int MAX_RESPONSE_BYTES = 256 * 1024;
  private static final int MAX_URL_CHARS = 2_048;
  private static final Pattern SECRET_TOKEN = Pattern.compile("[\\w-]{0,256}");

  /// Runs a call of the Bot API with which the program has responded to an update.
  interface Caller {
    void call(String method, Parameters given, String token) throws InterruptedException;
  }

  private record Response(int status, String reason, String contentType, Buffer body) {}

  private record LastError(Instant time, String message) {}

  private final Vertx vertx;
  private final Secrets secrets;
  private final Updates updates;
  private final TelegramJson json;
  private final InstantSource clock;

  private @Nullable LastError lastError;
  private int failures;

  /// How often the program has failed on the first update. Confined to the delivering thread.
  private int handlerFailures;

  OutgoingWebhook(
      Vertx vertx, Secrets secrets, Updates updates, TelegramJson json, InstantSource clock) {
    this.vertx = vertx;
    this.secrets = secrets;
    this.updates = updates;
    this.json = json;
    this.clock = clock;
  }

  boolean isSet() {
    return !secrets.outgoingWebhook().isEmpty();
  }

  /// Sets the webhook, or deletes it if the call has no URL.
  boolean set(Parameters given, String token) {
    String url = given.text("url");
    JsonObject settings = new JsonObject();
    if (!url.isEmpty()) {
      addressOf(parse(url));
      if (!SECRET_TOKEN.matcher(given.text("secret_token")).matches()) {
        throw CallRefused.badRequest(
            "secret_token has 1 to 256 letters, digits, hyphens and underscores");
      } else if (given.file("certificate").isPresent()) {
        throw CallRefused.badRequest(
            "a custom certificate is unsupported: use one that Java trusts");
      }
      settings.put("url", url).put("secret_token", given.text("secret_token"));
      settings.put("allowed_updates", new JsonArray(given.strings("allowed_updates", "type")));
    }
    if (given.flag("drop_pending_updates")) {
      updates.confirmAll();
    }
    secrets.setOutgoingWebhook(settings, token);
    if (!url.isEmpty()) {
      updates.endPoll();
    }
    restart();
    return true;
  }

  private synchronized void restart() {
    lastError = null;
    failures = 0;
    notifyAll();
  }

  /// Builds a WebhookInfo object.
  synchronized JsonObject info() {
    JsonObject settings = secrets.outgoingWebhook();
    JsonObject info =
        JsonObject.of(
            "url",
            settings.getString("url", ""),
            "has_custom_certificate",
            false,
            "pending_update_count",
            updates.pendingCount());
    if (settings.isEmpty()) {
      return info;
    }
    if (lastError != null) {
      info.put("last_error_date", lastError.time.getEpochSecond())
          .put("last_error_message", lastError.message);
    }
    return info.put("max_connections", 1)
        .put("allowed_updates", settings.getJsonArray("allowed_updates"));
  }

  private static URI parse(String url) {
    try {
      URI parsed = new URI(url);
      if (url.length() <= MAX_URL_CHARS
          && url.matches("https?://.*")
          && parsed.getHost() != null
          && parsed.getPort() <= 65_535) {
        return parsed;
      }
    } catch (URISyntaxException _) {
      // Refused below, without the exception's message, which quotes the URL.
    }
    throw CallRefused.badRequest("bad webhook: the URL must begin with https:// and a host");
  }

  /// Resolves the host. The request goes to exactly this address, so DNS cannot change it after the
  /// check.
  private static InetAddress addressOf(URI url) {
    try {
      InetAddress address = Routes.resolve(url.getHost());
      if (url.getScheme().equals("http") && !isPrivate(address)) {
        throw CallRefused.badRequest(
            "bad webhook: an HTTPS URL must be provided, except for loopback and private addresses");
      }
      return address;
    } catch (UnknownHostException _) {
      throw CallRefused.badRequest("bad webhook: failed to resolve host");
    }
  }

  /// Excludes link-local addresses, at which clouds serve a machine's credentials.
  private static boolean isPrivate(InetAddress address) {
    return switch (Reach.of(address)) {
      case SAME_MACHINE, SAME_NETWORK -> !address.isLinkLocalAddress();
      case NOWHERE, ANYWHERE -> false;
    };
  }

  /// Delivers updates until the thread is interrupted.
  void run(Caller caller) throws InterruptedException {
    HttpClient http = vertx.createHttpClient();
    try {
      deliverAll(http, caller);
    } finally {
      HttpClients.close(http);
    }
  }

  private void deliverAll(HttpClient http, Caller caller) throws InterruptedException {
    while (true) {
      try {
        awaitSet();
        Updates.Update next = updates.awaitFirst();
        // Reads the settings after the wait, since another process may have replaced the token.
        JsonObject settings = secrets.outgoingWebhook();
        if (!settings.isEmpty()) {
          deliver(http, settings, next, caller);
        }
      } catch (ClosedException _) {
        return;
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        // Vert.x also fails with checked exceptions, such as that of a refused connection.
        backOff(Printable.of(FailureText.of(e)));
      }
    }
  }

  private synchronized void awaitSet() throws InterruptedException {
    while (!isSet()) {
      wait();
    }
  }

  private void deliver(HttpClient http, JsonObject settings, Updates.Update next, Caller caller)
      throws InterruptedException {
    List<String> kinds =
        settings.getJsonArray("allowed_updates").stream().map(String::valueOf).toList();
    JsonObject update = json.update(next, kinds).orElse(null);
    if (update != null) {
      Response response = await(post(http, settings, update));
      String reason =
          "Wrong response from the webhook: "
              + response.status
              + " "
              + Printable.of(response.reason);
      if (response.status / 100 == 2) {
        noteDelivered();
        if (settings.equals(secrets.outgoingWebhook())) {
          runCallIn(response, caller);
        }
      } else if (CONTENT_REFUSALS.contains(response.status)
          || response.status == 500 && ++handlerFailures == MAX_HANDLER_FAILURES) {
        noteDropped(next, reason);
      } else {
        backOff(reason);
        return;
      }
    }
    handlerFailures = 0;
    updates.confirmBefore(next.id() + 1L);
  }

  private Future<Response> post(HttpClient http, JsonObject settings, JsonObject update) {
    URI url = parse(settings.getString("url"));
    RequestOptions request =
        new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(url.toASCIIString());
    request.setServer(Routes.server(addressOf(url), request.getPort()));
    request
        .setFollowRedirects(false)
        .setConnectTimeout(TIMEOUT_MS)
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
    if (!settings.getString("secret_token").isEmpty()) {
      request.putHeader("X-Telegram-Bot-Api-Secret-Token", settings.getString("secret_token"));
    }
    return http.request(request)
        .compose(open ->
            open.send(update.toBuffer())
                .compose(OutgoingWebhook::read)
                .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .onFailure(_ -> open.reset()));
  }

  /// Reads a response. It discards the rest of a long body, which cannot be a call.
  private static Future<Response> read(HttpClientResponse response) {
    Buffer body = Buffer.buffer();
    response.handler(chunk ->
        body.appendBuffer(chunk, 0, Math.min(chunk.length(), MAX_RESPONSE_BYTES - body.length())));
    String type = Objects.requireNonNullElse(response.getHeader(HttpHeaders.CONTENT_TYPE), "");
    return response
        .end()
        .map(_ -> new Response(response.statusCode(), response.statusMessage(), type, body));
  }

  /// The program cannot learn the result of such a call, so a failure is logged.
  private void runCallIn(Response response, Caller caller) throws InterruptedException {
    try {
      Parameters given = Parameters.ofResponse(response.contentType, response.body);
      if (!given.text("method").isEmpty()) {
        caller.call(given.text("method"), given, secrets.token());
      }
    } catch (RuntimeException e) {
      LOG.warn(
          "The call in the webhook's response has failed: {}", Printable.of(FailureText.of(e)));
    }
  }

  private synchronized void noteDelivered() {
    if (failures > 0) {
      LOG.warn("Delivery to the webhook has resumed");
    }
    failures = 0;
  }

  private synchronized void noteDropped(Updates.Update update, String reason) {
    LOG.warn("Update {} was dropped: {}", update.id(), reason);
    lastError = new LastError(clock.instant(), reason);
    failures = 0;
  }

  /// Waits before the next attempt, or until the webhook is set again.
  private synchronized void backOff(String reason) throws InterruptedException {
    if (failures == 0) {
      LOG.warn("Delivery to the webhook is delayed: {}", reason);
    }
    lastError = new LastError(clock.instant(), reason);
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKOFF.delay(failures++));
    while (failures > 0 && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }
}
