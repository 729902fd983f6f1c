package dev.parley.node.http.operator;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.node.http.authentication.AuthenticatedCall;
import dev.parley.node.http.authentication.Handlers;
import dev.parley.node.http.request.Endpoint;
import dev.parley.node.http.request.ErrorCode;
import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.SmallBody;
import dev.parley.protocol.Address;
import dev.parley.protocol.codec.JsonWriter;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Endpoints for operators: blocking users at a node that is not private.
public final class BlockedUsersApi {

  private final Vertx vertx;
  private final @Nullable BlockedUsers blocked;
  private final Operators operators;
  private final OperatorAccess access;
  private final Consumer<Address> disconnect;

  /// @param blocked null at a private node, where the roster decides
  /// @param disconnect ends the streams and push subscriptions of a user
  public BlockedUsersApi(
      Vertx vertx,
      @Nullable BlockedUsers blocked,
      Operators operators,
      OperatorAccess access,
      Consumer<Address> disconnect) {
    this.vertx = vertx;
    this.blocked = blocked;
    this.operators = operators;
    this.access = access;
    this.disconnect = disconnect;
  }

  public void addTo(Handlers handlers) {
    handlers.onRequest(Endpoint.BLOCKED_USERS, this::list);
    handlers.onRequest(Endpoint.BLOCK_USER, this::block);
    handlers.onRequest(Endpoint.UNBLOCK_USER, this::unblock);
  }

  private void list(AuthenticatedCall call) {
    if (access.admits(call)) {
      List<Address> users = blocked().list();
      JsonWriter json = new JsonWriter(32 + 48 * users.size()).object().name("blocked").array();
      users.forEach(user -> json.string(user.toString()));
      call.answer(200, json.endArray().end());
    }
  }

  private void block(AuthenticatedCall call) {
    if (!access.admitsOnce(call)) {
      return;
    }
    Address user;
    try {
      user = Address.parse(SmallBody.text(call, "address"));
    } catch (MalformedException e) {
      throw HttpError.invalid("address", e.reason());
    }
    if (operators.contains(user)) {
      throw HttpError.invalid("address", "is that of an operator, who cannot be blocked");
    }
    change(call, user, true);
  }

  private void unblock(AuthenticatedCall call) {
    if (access.admitsOnce(call)) {
      change(call, call.addressParameter("address"), false);
    }
  }

  private void change(AuthenticatedCall call, Address user, boolean block) {
    BlockedUsers users = blocked();
    vertx
        .executeBlocking(() -> users.set(user, block))
        .onComplete(saved -> call.run(() -> answer(call, user, saved.cause(), saved.result())));
  }

  private void answer(
      AuthenticatedCall call, Address user, @Nullable Throwable failure, Boolean hasRoom) {
    if (failure != null) {
      throw HttpError.because(
          ErrorCode.UNAVAILABLE,
          "the list cannot be saved in the data directory: " + failure.getMessage());
    }
    if (!hasRoom) {
      throw HttpError.invalid(
          "address",
          String.format(
              Locale.ROOT, "cannot be blocked: the list has %d users", BlockedUsers.MAX_USERS));
    }
    disconnectIfBlocked(user);
    // Disconnect again later, in case a request raced with the block on another event loop.
    vertx.setTimer(1_000, _ -> disconnectIfBlocked(user));
    call.answer(200, new JsonWriter(64).object().field("address", user).end());
  }

  private void disconnectIfBlocked(Address user) {
    if (requireNonNull(blocked).contains(user)) {
      disconnect.accept(user);
    }
  }

  private BlockedUsers blocked() {
    if (blocked == null) {
      throw HttpError.because(
          ErrorCode.NOT_FOUND, "this node is private: an admin removes users from its roster");
    }
    return blocked;
  }
}
