package dev.parley.node.push;

import dev.parley.base.Backoff;
import dev.parley.base.BoundedMap;
import dev.parley.base.async.HttpClients;
import dev.parley.base.netty.Routes;
import dev.parley.node.push.PushMetrics.Result;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.tracing.TracingPolicy;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Sends notifications without content to push services (RFC 8030). Confined to one Vert.x context.
final class PushSender {

  private static final int MAX_SENDING = 16;
  private static final int CONNECT_MS = 5_000;
  private static final int TIMEOUT_MS = 10_000;

  /// With the default backoff, the attempts of one push span about two minutes.
  private static final int MAX_RETRIES = 6;

  private static final int MAX_REASON_BYTES = 120;

  /// Apple asks for at most one new VAPID token an hour. A token is valid for twelve.
  private static final long TOKEN_REUSE_MS = TimeUnit.HOURS.toMillis(6);

  private static final int MAX_TOKENS = 256;

  /// iOS neither replaces a notification nor lets a worker close it before it is 30 seconds old:
  /// https://github.com/WebKit/WebKit/pull/65495
  private static final long APPLE_REPEAT_MS = 35_000;

  /// The TTL of a push. A user who is offline for longer sees the new messages when opening the web
  /// client.
  private static final long KEPT_SECONDS = TimeUnit.DAYS.toSeconds(1);

  private record Audience(String host, VapidKey key) {}

  private record Token(String authorization, long madeAtMs) {}

  /// A push that waits for a timer, after so many attempts.
  private record Scheduled(long timer, int attempts) {}

  private final Vertx vertx;
  private final WebPush push;
  private final WorkerExecutor worker;
  private final PushMetrics metrics;
  private final Predicate<Address> hasNews;
  private final HttpClient client;
  private final LimitedQueue<Subscription> queue = new LimitedQueue<>(MAX_SENDING, this::attempt);

  /// At most one entry for each subscription. It stays until the attempt starts.
  private final Map<Subscription, Scheduled> scheduled = new HashMap<>();

  /// The workers use these tokens.
  private final Map<Audience, Token> tokens =
      Collections.synchronizedMap(new BoundedMap<>(MAX_TOKENS));

  private boolean isStopped;

  /// @param hasNews whether a user still has something unread, which a delayed push needs
  PushSender(
      Vertx vertx,
      WebPush push,
      WorkerExecutor worker,
      PushMetrics metrics,
      Predicate<Address> hasNews) {
    this.vertx = vertx;
    this.push = push;
    this.worker = worker;
    this.metrics = metrics;
    this.hasNews = hasNews;
    HttpClientOptions options = new HttpClientOptions().setSsl(true).setConnectTimeout(CONNECT_MS);
    // A span would record the subscription's URL, which is a secret.
    options.setTracingPolicy(TracingPolicy.IGNORE);
    if (push.options().network().trust() != null) {
      options.setTrustOptions(push.options().network().trust());
    }
    this.client = vertx.createHttpClient(options);
  }

  /// Sends a push, and retries it after temporary failures. It replaces a push that is waiting.
  void send(Subscription to) {
    unschedule(to);
    queue.add(to);
  }

  /// Sends a push that only updates a notification on display.
  void repeat(Subscription to) {
    if (PushServices.isApple(to.host())) {
      schedule(to, APPLE_REPEAT_MS, 0);
    } else {
      send(to);
    }
  }

  /// Sends a push at once and without a retry. The result never fails.
  Future<PushOutcome> sendOnce(Subscription to) {
    return post(to).onSuccess(outcome -> push.failures().record(to.host(), outcome));
  }

  private void schedule(Subscription to, long delayMs, int attempts) {
    if (!scheduled.containsKey(to)) {
      scheduled.put(to, new Scheduled(vertx.setTimer(delayMs, _ -> resume(to)), attempts));
    }
  }

  /// Cancels the push that is waiting, if there is one. Returns the number of its attempts.
  private int unschedule(Subscription to) {
    Scheduled waiting = scheduled.remove(to);
    if (waiting == null) {
      return 0;
    }
    vertx.cancelTimer(waiting.timer());
    return waiting.attempts();
  }

  private void resume(Subscription to) {
    if (push.subscriptions().of(to.user()).contains(to) && hasNews.test(to.user())) {
      queue.add(to);
    } else {
      scheduled.remove(to);
    }
  }

  private Future<?> attempt(Subscription to) {
    int retries = unschedule(to);
    return post(to)
        .onSuccess(outcome -> {
          if (outcome.isTemporary() && retries < MAX_RETRIES) {
            schedule(to, retryDelayMs(outcome, retries), retries + 1);
          } else {
            push.failures().record(to.host(), outcome);
          }
        });
  }

  private long retryDelayMs(PushOutcome outcome, int retries) {
    Backoff backoff = push.options().retry();
    long askedMs = Math.min(outcome.retryAfterMs(), backoff.maxMillis());
    return Math.max(askedMs, backoff.jittered(retries, ThreadLocalRandom.current()));
  }

  /// Ends all sending. A retry's timer can fire after the workers were closed.
  void stop() {
    isStopped = true;
  }

  Future<Void> close() {
    return HttpClients.close(client);
  }

  private Future<PushOutcome> post(Subscription to) {
    if (isStopped) {
      return Future.succeededFuture(PushOutcome.UNREACHABLE);
    }
    return worker
        .executeBlocking(() -> requests(to), false)
        .compose(this::connect)
        .compose(PushSender::exchange)
        .otherwise(PushOutcome.UNREACHABLE)
        .onSuccess(outcome -> {
          metrics.count(outcome.result());
          if (outcome.result() == Result.GONE) {
            push.subscriptions().remove(to.user(), to.id());
          }
        });
  }

  /// Tries the first address, then the last: Java lists IPv4 first, and the host may be IPv6-only.
  private Future<HttpClientRequest> connect(List<RequestOptions> requests) {
    return client.request(requests.getFirst()).recover(_ -> client.request(requests.getLast()));
  }

  /// Creates a request for each checked address. Blocks on the DNS lookup.
  private List<RequestOptions> requests(Subscription to) throws Exception {
    PushNetwork network = push.options().network();
    InetAddress[] addresses = network.find(to.host());
    String authorization = authorizationFor(to);
    return Stream.of(addresses)
        .map(ip -> Routes.server(ip, network.port()))
        .map(server -> request(to, authorization).setServer(server))
        .toList();
  }

  private String authorizationFor(Subscription to) throws GeneralSecurityException {
    Audience audience = new Audience(to.host(), push.subscriptions().keyOf(to));
    long nowMs = System.currentTimeMillis();
    Token token = tokens.get(audience);
    if (token == null || Math.abs(nowMs - token.madeAtMs()) > TOKEN_REUSE_MS) {
      token =
          new Token(audience.key().authorize(to.host(), push.options().subject(), nowMs), nowMs);
      tokens.put(audience, token);
    }
    return token.authorization();
  }

  private static RequestOptions request(Subscription to, String authorization) {
    return new RequestOptions()
        .setMethod(HttpMethod.POST)
        .setHost(to.host())
        .setPort(PushNetwork.HTTPS)
        .setURI(to.target())
        .setFollowRedirects(false)
        .putHeader("Authorization", authorization)
        .putHeader("TTL", Long.toString(KEPT_SECONDS))
        // Without high urgency, a sleeping phone may delay the push by an hour.
        .putHeader("Urgency", "high")
        // The topic makes this push replace an earlier undelivered one. Apple refuses a length of
        // 4n + 1.
        .putHeader("Topic", "parley")
        .putHeader("Content-Length", "0");
  }

  private static Future<PushOutcome> exchange(HttpClientRequest request) {
    return request
        .send()
        .compose(PushSender::outcomeOf)
        .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .onFailure(_ -> request.reset());
  }

  /// Reads a response, of whose body only the start is kept.
  private static Future<PushOutcome> outcomeOf(HttpClientResponse response) {
    Buffer start = Buffer.buffer();
    response.handler(chunk ->
        start.appendBuffer(chunk, 0, Math.min(chunk.length(), MAX_REASON_BYTES - start.length())));
    String seconds = String.valueOf(response.getHeader("Retry-After"));
    long retryAfterMs =
        seconds.matches("[0-9]{1,6}") ? TimeUnit.SECONDS.toMillis(Long.parseLong(seconds)) : 0;
    return response
        .end()
        .map(_ -> start.toString(StandardCharsets.ISO_8859_1).replaceAll("[^!-~]+", " ").strip())
        .map(reason -> new PushOutcome(response.statusCode(), reason, retryAfterMs));
  }
}
