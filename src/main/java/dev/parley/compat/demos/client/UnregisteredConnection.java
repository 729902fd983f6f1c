package dev.parley.compat.demos.client;

import dev.parley.base.LateInit;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/// A connection for a single request that needs no registration.
final class UnregisteredConnection<T> implements ReconnectingSession.Protocol {

  private final DemosCall<T> question;
  @LateInit private T answer;

  UnregisteredConnection(DemosCall<T> question) {
    this.question = question;
  }

  T answer() {
    return answer;
  }

  @Override
  public Future<Integer> register(ReconnectingSession.Registration registration) {
    return registration
        .ask(question)
        .map(answered -> {
          answer = answered;
          return 1;
        });
  }

  @Override
  public Future<Void> pushed(JsonObject frame) {
    return Future.succeededFuture();
  }

  @Override
  public void connection(ConnectionState state) {}
}
