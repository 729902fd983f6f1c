package dev.parley.cli.bot;

import dev.parley.base.HostPort;
import dev.parley.base.netty.PortUnavailableException;
import dev.parley.client.chat.ChatClientImpl;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The HTTP server of the bot gateway. It authenticates the secret in the path before reading a
/// body, and offloads blocking work to other threads. Paths contain secrets, and are never logged.
final class Gateway extends VerticleBase {

  static final String GUIDE =
      "The page /docs/build/gateway of your node says what the gateway has.";

  /// The limit on concurrent authenticated requests, each of which occupies a thread.
  static final int MAX_REQUESTS = 128;

  /// The connection limit, applied separately to authenticated and unauthenticated ones. A new
  /// connection evicts the oldest.
  static final int MAX_CONNECTIONS = 256;

  private static final int MAX_LINE_BYTES = 64 * 1024;
  private static final int IDLE_SECONDS = TelegramApi.MAX_POLL_SECONDS + 40;
  private static final int RETRY_SECONDS = 5;

  /// How long a rejected request's body is drained, since clients read the response only after
  /// sending all of it.
  private static final long LINGER_MS = 10_000;

  private static final String HOOKS = "/hooks/";
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  private interface Work<T> {
    T with(Body body) throws Exception;
  }

  private final HostPort listen;
  private final ChatClientImpl client;
  private final Secrets secrets;
  private final SendQueue queue;
  private final TelegramApi telegram;
  private final Budget bodyBytes = new Budget(Body.MAX_HELD_BYTES);
  private final Budget requests = new Budget(MAX_REQUESTS);
  private final Set<HttpConnection> strangers = new LinkedHashSet<>();
  private final Set<HttpConnection> callers = new LinkedHashSet<>();
  private volatile int port;

  Gateway(
      HostPort listen,
      ChatClientImpl client,
      Secrets secrets,
      SendQueue queue,
      TelegramApi telegram) {
    this.listen = listen;
    this.client = client;
    this.secrets = secrets;
    this.queue = queue;
    this.telegram = telegram;
  }

  int port() {
    return port;
  }

  static String pathOf(Secrets.Group group) {
    return HOOKS + group.hook();
  }

  @Override
  public Future<?> start() {
    Router router = Router.router(vertx);
    router.routeWithRegex("/bot(?<token>[^/]+)/(?<method>\\w+)/?").handler(serving(this::call));
    router.getWithRegex("/file/bot(?<token>[^/]+)/(?<id>[^/]+)").handler(serving(this::download));
    router.route(HOOKS + ":secret").handler(serving(this::hook));
    router.route().handler(serving(_ -> Future.failedFuture(new CallRefused(404, GUIDE))));
    router.errorHandler(
        400, it -> refuse(it.request(), CallRefused.badRequest("the URL is malformed")));
    router.errorHandler(404, it -> refuse(it.request(), new CallRefused(404, GUIDE)));
    HttpServerOptions options =
        new HttpServerOptions()
            .setHttp2ClearTextEnabled(false)
            .setHandle100ContinueAutomatically(true)
            .setIdleTimeout(IDLE_SECONDS)
            .setMaxInitialLineLength(MAX_LINE_BYTES);
    return vertx
        .createHttpServer(options)
        .connectionHandler(this::connected)
        .requestHandler(router)
        .listen(listen.port(), listen.host())
        .recover(failure ->
            PortUnavailableException.diagnose(vertx, listen.host(), listen.port(), failure))
        .onSuccess(server -> port = server.actualPort());
  }

  private void connected(HttpConnection connection) {
    connection.closeHandler(
        _ -> List.of(strangers, callers).forEach(all -> all.remove(connection)));
    addNewest(strangers, connection);
  }

  private static void addNewest(Set<HttpConnection> all, HttpConnection connection) {
    all.add(connection);
    if (all.size() > MAX_CONNECTIONS) {
      HttpConnection oldest = all.iterator().next();
      all.remove(oldest);
      oldest.close();
    }
  }

  private Handler<RoutingContext> serving(Function<RoutingContext, Future<?>> route) {
    return context -> {
      HttpServerRequest request = context.request();
      if (!request.isEnded()) {
        request.pause();
      }
      if (isFromWebPage(request)) {
        refuse(request, new CallRefused(403, "the gateway does not serve web pages"));
      } else {
        route.apply(context).onFailure(failure -> refuse(request, failure));
      }
    };
  }

  /// Detects requests made by a web page (CSRF). Browsers report the site "none" if the user has
  /// typed the URL.
  private static boolean isFromWebPage(HttpServerRequest request) {
    String site = request.getHeader("Sec-Fetch-Site");
    return request.headers().contains(HttpHeaders.ORIGIN) || site != null && !site.equals("none");
  }

  private Future<?> call(RoutingContext context) {
    String method = context.pathParam("method");
    String query = context.request().query();
    Runnable check = tokenCheck(context);
    Work<Object> call =
        body -> {
          Object result =
              telegram.call(method, Parameters.of(query, body), context.pathParam("token"));
          if (method.equalsIgnoreCase("getUpdates")) {
            // Authenticates again, since the token may have been replaced during the long poll.
            check.run();
          }
          return result;
        };
    return serve(context, Budget.TOKEN, check, call)
        .onSuccess(
            result -> answer(context.response(), JsonObject.of("ok", true, "result", result)));
  }

  private Future<?> download(RoutingContext context) {
    String id = context.pathParam("id");
    HttpServerResponse response = context.response();
    return serve(context, Budget.TOKEN, tokenCheck(context), _ -> telegram.download(id))
        .compose(download -> {
          long size = download.file().size();
          response.putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream");
          response.putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(size));
          ReadStream<Buffer> content = client.stream(download, 0, size);
          response.closeHandler(_ -> content.handler(null));
          return content.pipe().endOnFailure(false).to(response);
        });
  }

  private Runnable tokenCheck(RoutingContext context) {
    String token = context.pathParam("token");
    return () -> {
      if (!secrets.isToken(token)) {
        throw new CallRefused(401, "the token is wrong");
      }
    };
  }

  private Future<?> hook(RoutingContext context) {
    String secret = context.pathParam("secret");
    if (context.request().method() != HttpMethod.POST) {
      return Future.failedFuture(new CallRefused(405, "a webhook takes only POST"));
    }
    return serve(context, secret, () -> groupOf(secret), body -> post(groupOf(secret), body))
        .onSuccess(_ -> answer(context.response(), "ok"));
  }

  private Secrets.Group groupOf(String hook) {
    return secrets
        .withHook(hook)
        .orElseThrow(() -> new CallRefused(404, "there is no such webhook"));
  }

  private int post(Secrets.Group group, Body body) {
    Text text = IncomingWebhook.textOf(body.text(), body.hasType("application/json"));
    return queue.add(Job.message(group.recipient(), text, 0));
  }

  /// Reads a request's body, and runs its handler.
  ///
  /// @param check authenticates the request, both before and after the body is read
  private <T> Future<T> serve(RoutingContext context, String caller, Runnable check, Work<T> work) {
    HttpConnection connection = context.request().connection();
    Body body = new Body(context.request(), bodyBytes, caller);
    Callable<T> checkedWork =
        () -> {
          check.run();
          return work.with(body);
        };
    return vertx
        .executeBlocking(Executors.callable(check), false)
        .compose(_ -> {
          if (strangers.remove(connection) || callers.remove(connection)) {
            addNewest(callers, connection);
          }
          return body.read();
        })
        .compose(_ -> onOwnThread(caller, checkedWork))
        .andThen(_ -> body.release());
  }

  private <T> Future<T> onOwnThread(String caller, Callable<T> work) {
    if (!requests.tryTake(caller, 1)) {
      return Future.failedFuture(new CallRefused(429, "too many requests at the same time"));
    }
    return client
        .encrypted()
        .plain()
        .procedures()
        .spawn(work)
        .andThen(_ -> requests.release(caller, 1));
  }

  private void refuse(HttpServerRequest request, Throwable failure) {
    HttpServerResponse response = request.response();
    CallRefused refusal = CallRefused.of(failure);
    if (response.closed() || response.headWritten()) {
      request.connection().close();
      return;
    } else if (refusal == null) {
      LOG.error("A request has failed", failure);
      refusal = new CallRefused(500, "the log of the gateway says why");
    }
    response.setStatusCode(refusal.status).headers().clear();
    // Matches Telegram's wording, such as "Bad Request: chat not found", which bot programs compare
    // against.
    String description = response.getStatusMessage() + ": " + refusal.getMessage();
    JsonObject json =
        JsonObject.of("ok", false, "error_code", refusal.status, "description", description);
    if (refusal.status == 429) {
      response.putHeader(HttpHeaders.RETRY_AFTER, String.valueOf(RETRY_SECONDS));
      json.put("parameters", JsonObject.of("retry_after", RETRY_SECONDS));
    }
    answer(response, request.uri().startsWith(HOOKS) ? description + '\n' : json);
    discardBody(request);
  }

  private void discardBody(HttpServerRequest request) {
    if (!request.isEnded()) {
      long timer = vertx.setTimer(LINGER_MS, _ -> request.connection().close());
      request.handler(null).endHandler(_ -> vertx.cancelTimer(timer)).resume();
    }
  }

  private static void answer(HttpServerResponse response, Object content) {
    if (!response.closed()) {
      response
          .putHeader(
              HttpHeaders.CONTENT_TYPE,
              content instanceof JsonObject ? "application/json" : "text/plain; charset=utf-8")
          .putHeader("X-Content-Type-Options", "nosniff")
          .end(content.toString());
    }
  }
}
