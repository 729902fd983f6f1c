package dev.parley.node.http.operator;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.authentication.OneTimeCode;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.HttpExchange;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

/// Endpoints for operators: the state of the node, the one-time code, store and log.
public final class AdminApi {

  private final Vertx vertx;
  private final Addresses addresses;
  private final InstantSource clock;
  private final Operators operators;
  private final LogLevel log;
  private final OperatorAccess access;
  private final ClientIp clientIp;

  public AdminApi(
      Vertx vertx,
      Addresses addresses,
      InstantSource clock,
      Operators operators,
      LogLevel log,
      OperatorAccess access,
      ClientIp clientIp) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.clock = clock;
    this.operators = operators;
    this.log = log;
    this.access = access;
    this.clientIp = clientIp;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(
        Endpoint.OPERATOR, call -> sendHealth(call, HealthVerticle.OVERVIEW, "application/json"));
    handlers.onRequest(
        Endpoint.OPERATOR_REPORT,
        call -> sendHealth(call, HealthVerticle.REPORT, "text/plain; charset=utf-8"));
    handlers.onRequest(Endpoint.OPERATOR_CODE, this::enterCode);
    handlers.onRequest(Endpoint.CHECK_STORE, this::checkStore);
    handlers.onRequest(Endpoint.DELETE_PURGED, this::deletePurged);
    handlers.onRequest(Endpoint.LOG_LEVEL, this::changeLogLevel);
  }

  private void sendHealth(AuthenticatedCall call, String what, String type) {
    if (!access.admits(call)) {
      return;
    }
    call.then(
        vertx.eventBus().<Buffer>request(addresses.health(), what, HealthVerticle.LOCAL),
        answer -> {
          call.response().putHeader(HttpHeaders.CONTENT_TYPE, type);
          call.response().putHeader(HttpHeaders.CACHE_CONTROL, HttpExchange.NO_STORE);
          call.end(200, answer.body());
        });
  }

  private void enterCode(AuthenticatedCall call) {
    call.validateQuery();
    String entered = SmallBody.text(call, "code");
    Address user = call.user();
    OneTimeCode code = operators.redeem(entered, clientIp.of(call.exchange()));
    vertx
        .executeBlocking(() -> {
          operators.save(user);
          return new JsonWriter(32).object().field("operator", true).end();
        })
        .onComplete(
            done -> call.run(() -> call.answer(200, done)),
            failure -> {
              operators.giveBack(code);
              call.run(() -> {
                throw HttpError.because(
                    ErrorCode.UNAVAILABLE,
                    "the operator cannot be saved in the data directory; use the setting"
                        + " `operators`: "
                        + failure.getMessage());
              });
            });
  }

  private void checkStore(AuthenticatedCall call) {
    if (!access.admitsOnce(call)) {
      return;
    }
    SmallBody.empty(call);
    call.then(
        vertx.eventBus().request(addresses.integrity(), new StoreCondition.CheckTables()),
        _ -> call.answer(202, new JsonWriter(32).object().field("running", true).end()));
  }

  private void deletePurged(AuthenticatedCall call) {
    if (!access.admitsOnce(call)) {
      return;
    }
    call.validateQuery();
    call.then(
        vertx.eventBus().request(addresses.purged(), null),
        _ -> call.answer(200, new JsonWriter(32).object().field("purged", 0).end()));
  }

  private void changeLogLevel(AuthenticatedCall call) {
    if (!access.admitsOnce(call)) {
      return;
    }
    LogLevelBody wanted = LogLevelBody.of(call);
    if (log.level() == null) {
      throw HttpError.because(
          ErrorCode.IN_SETTINGS, "the program that embeds this node controls the log level");
    }
    log.change(wanted.level(), clock.millis(), TimeUnit.MINUTES.toMillis(wanted.minutes()));
    JsonWriter json = new JsonWriter(64).object().field("level", log.level());
    call.answer(200, json.field("until", log.untilMs()).end());
  }
}
