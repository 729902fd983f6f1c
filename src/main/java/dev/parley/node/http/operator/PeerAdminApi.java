package dev.parley.node.http.operator;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.network.PeerCommand;
import dev.parley.node.bus.network.PeerCommand.Refused;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Endpoints for operators: adding and blocking peers.
public final class PeerAdminApi {

  /// An event-bus timeout longer than that of a dial.
  private static final DeliveryOptions LONG_TIMEOUT = new DeliveryOptions().setSendTimeout(25_000);

  private final Vertx vertx;
  private final Addresses addresses;
  private final OperatorAccess access;

  public PeerAdminApi(Vertx vertx, Addresses addresses, OperatorAccess access) {
    this.vertx = vertx;
    this.addresses = addresses;
    this.access = access;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.ADD_BOOTSTRAP, change("address", PeerCommand.AddBootstrap::new));
    handlers.onRequest(Endpoint.REMOVE_BOOTSTRAP, change(null, PeerCommand.RemoveBootstrap::new));
    handlers.onRequest(Endpoint.BLOCK, change("peer_id", PeerCommand.Block::new));
    handlers.onRequest(Endpoint.UNBLOCK, change(null, PeerCommand.Unblock::new));
  }

  /// @param field the field of the body that names the peer; null if the path does
  private Consumer<AuthenticatedCall> change(
      @Nullable String field, Function<String, PeerCommand> command) {
    return call -> {
      if (access.admitsOnce(call)) {
        String peer = field == null ? call.parameter() : SmallBody.text(call, field);
        send(call, command.apply(peer));
      }
    };
  }

  private void send(AuthenticatedCall call, PeerCommand command) {
    vertx
        .eventBus()
        .<String>request(addresses.peers(), command, LONG_TIMEOUT)
        .map(reply -> new JsonWriter(96).object().field("peer_id", reply.body()).end())
        .onComplete(
            body -> call.run(() -> call.answer(200, body)),
            failure ->
                call.run(() -> {
                  throw error(failure);
                }));
  }

  private static HttpError error(Throwable failure) {
    ReplyFailure type =
        failure instanceof ReplyException reply ? reply.failureType() : ReplyFailure.ERROR;
    return switch (type) {
      case RECIPIENT_FAILURE ->
          HttpError.because(
              code(Refused.values()[((ReplyException) failure).failureCode()]),
              String.valueOf(failure.getMessage()));
      case NO_HANDLERS ->
          HttpError.because(ErrorCode.UNAVAILABLE, "no process with the role p2p is running");
      default -> HttpError.because(ErrorCode.PEER_FAILED, "the request timed out");
    };
  }

  private static ErrorCode code(Refused refused) {
    return switch (refused) {
      case INVALID -> ErrorCode.VALIDATION;
      case IN_SETTINGS -> ErrorCode.IN_SETTINGS;
      case BUSY -> ErrorCode.OVERLOADED;
      case PEER_FAILED -> ErrorCode.PEER_FAILED;
      case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
    };
  }
}
