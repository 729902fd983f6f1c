package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Notification;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.SmallBody;
import dev.parley.node.push.Subscriptions.TooMany;
import dev.parley.protocol.Address;
import dev.parley.protocol.codec.JsonWriter;
import java.time.InstantSource;
import java.util.Locale;

/// Endpoints with which browsers ask for notifications by Web Push.
public final class PushApi {

  private final InstantSource clock;
  private final WebPush push;
  private final SharedSubscriptions shared;
  private final ClientIp clientIp;

  public PushApi(WebPush push, SharedSubscriptions shared, InstantSource clock, ClientIp clientIp) {
    this.clock = clock;
    this.push = push;
    this.shared = shared;
    this.clientIp = clientIp;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.SUBSCRIPTIONS, this::list);
    handlers.onRequest(Endpoint.SUBSCRIBE, this::add);
    handlers.onRequest(Endpoint.MUTE, this::mute);
    handlers.onRequest(Endpoint.UNSUBSCRIBE, this::remove);
    handlers.onRequest(Endpoint.TEST_PUSH, this::test);
  }

  private Address user(AuthenticatedCall call) {
    call.validateQuery();
    if (!push.isOn()) {
      throw HttpError.because(ErrorCode.UNAVAILABLE, "this node sends no notifications");
    }
    return call.user();
  }

  private void list(AuthenticatedCall call) {
    Address user = user(call);
    JsonWriter json =
        new JsonWriter(512).object().field("key", push.subscriptions().key().publicKey());
    json.name("subscriptions").array();
    for (Subscription one : push.subscriptions().of(user)) {
      json.object().field("id", one.id()).field("host", one.host()).end();
    }
    json.endArray().name("news").array();
    push.subscriptions().news(user, clock.millis()).forEach(one -> write(one, json));
    call.answer(200, json.endArray().end());
  }

  private static void write(Notification notification, JsonWriter json) {
    json.object().field("chat_id", notification.chat()).name("hlc").decimal(notification.hlc());
    if (notification.inDialog()) {
      json.field("peer", notification.author());
    }
    if (notification.id() != null) {
      json.field("msg_id", notification.id());
    }
    if (notification.cause() == Notification.Cause.REQUEST) {
      json.field("applicant", notification.author());
    }
    json.field("cause", notification.cause().name().toLowerCase(Locale.ROOT));
    json.end();
  }

  private void mute(AuthenticatedCall call) {
    Address user = user(call);
    Mutes mutes = Mutes.fromJson(call.body());
    try {
      if (!push.subscriptions().mute(user, mutes)) {
        throw HttpError.because(ErrorCode.NOT_FOUND, "you have no subscription at this node");
      }
    } catch (TooMany full) {
      throw HttpError.tooManySubscriptions(String.valueOf(full.getMessage()));
    }
    answerShared(call, new JsonWriter(32).object().field("entries", mutes.size()).end());
  }

  private void add(AuthenticatedCall call) {
    Address user = user(call);
    String endpoint = SmallBody.text(call, "endpoint");
    Object ip = clientIp.of(call.exchange());
    ClientNetwork network = ClientNetwork.of(clientIp.address(call.request()));
    try {
      long nowMs = clock.millis();
      answer(call, push.subscriptions().add(user, endpoint, ip, network, nowMs).id());
    } catch (MalformedException malformed) {
      throw HttpError.invalid(malformed);
    } catch (TooMany full) {
      throw HttpError.tooManySubscriptions(String.valueOf(full.getMessage()));
    }
  }

  private void remove(AuthenticatedCall call) {
    if (!push.subscriptions().remove(user(call), call.requireParameter())) {
      throw HttpError.because(ErrorCode.NOT_FOUND, "you have no subscription with this id");
    }
    answer(call, call.requireParameter());
  }

  private void test(AuthenticatedCall call) {
    SmallBody.empty(call);
    Subscription to =
        push.subscriptions().of(user(call)).stream()
            .filter(one -> one.id().equals(call.requireParameter()))
            .findAny()
            .orElseThrow(() ->
                HttpError.because(ErrorCode.NOT_FOUND, "you have no subscription with this id"));
    call.then(push.tests().send(to), outcome -> call.answer(200, json(to, outcome)));
  }

  private static JsonWriter json(Subscription to, PushOutcome outcome) {
    JsonWriter json = new JsonWriter(256).object().field("host", to.host());
    json.field("result", outcome.result().name().toLowerCase(Locale.ROOT));
    if (outcome.result() == PushMetrics.Result.REFUSED) {
      json.field("status", outcome.status()).field("reason", outcome.reason());
    }
    return json.end();
  }

  private void answer(AuthenticatedCall call, String id) {
    answerShared(call, new JsonWriter(64).object().field("id", id).end());
  }

  /// Responds after replicating the subscriptions to the pool, since the browser's next request may
  /// reach another node.
  private void answerShared(AuthenticatedCall call, JsonWriter json) {
    call.then(shared.share(call.user()), _ -> call.answer(200, json));
  }
}
