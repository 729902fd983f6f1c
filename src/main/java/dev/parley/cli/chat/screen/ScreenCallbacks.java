package dev.parley.cli.chat.screen;

import dev.parley.client.ApiException;
import dev.parley.client.UnreachableException;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import io.vertx.core.Future;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Passes the node's responses to the screen thread. */
final class ScreenCallbacks {

  private final ChatModel model;
  private final Executor screen;

  ScreenCallbacks(ChatModel model, Executor screen) {
    this.model = model;
    this.screen = screen;
  }

  /** Handles a result on the screen thread, or shows the failure. */
  <T> void use(Future<T> answer, Consumer<T> use) {
    use(answer, use, failure -> model.notice = text(failure));
  }

  <T> void use(Future<T> answer, Consumer<T> use, Consumer<Throwable> failed) {
    answer.onComplete(
        result ->
            screen.execute(
                () -> {
                  if (result.succeeded()) {
                    use.accept(result.result());
                  } else {
                    failed.accept(result.cause());
                  }
                }));
  }

  /** A one-line description of a failure. */
  static String text(Throwable failure) {
    if (failure instanceof UnreachableException) {
      return "No connection. Try again later.";
    }
    if (failure instanceof MissingKeysException missing) {
      return text(missing.status());
    }
    return failure instanceof ApiException refusal ? text(refusal) : message(failure);
  }

  /** Advice for when this device lacks the user's keys; empty if it has them. */
  static String text(KeyStatus status) {
    if (status instanceof KeyStatus.Elsewhere) {
      return "Your keys for encrypted messages are on another device. Type `parley chat keys words`"
          + " there and `parley chat keys enter` here.";
    } else if (status instanceof KeyStatus.Unpublished) {
      return "You have no keys for encrypted messages. If no other device of yours has any, type"
          + " `parley chat keys publish`.";
    }
    return status instanceof KeyStatus.Ready
        ? ""
        : "The node is still fetching messages. Some may be missing.";
  }

  private static String text(ApiException refusal) {
    return switch (refusal.code()) {
      case "not_member" -> "You are no longer in this group.";
      case "not_admin" -> "Only admins can do that.";
      case "group_busy" -> "This change is taking longer than usual. Check the group in a moment.";
      case "group_frozen" ->
          "Nothing was changed: this node can't update this group any more. Start a new group, or tell the node's operator.";
      case "rate_limited", "overloaded" -> "The node is busy. Try again in a few seconds.";
      case "unavailable", "store_timeout" -> "The node has a problem right now. Try again later.";
      default -> message(refusal);
    };
  }

  private static String message(Throwable failure) {
    String text = failure.getMessage();
    return text == null ? failure.getClass().getSimpleName() : text;
  }
}
