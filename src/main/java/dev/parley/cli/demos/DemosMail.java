package dev.parley.cli.demos;

import dev.parley.cli.demos.DemosInbox.Kept;
import dev.parley.cli.demos.DemosOutput.Line;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Passes messages from the server to the output. A command that shows no messages leaves them on
/// the server, or stores them in the inbox if the server has deleted them.
final class DemosMail {

  /// How often to look for messages that other commands have put into the inbox.
  private static final long LOOK_MS = 1_000;

  private final Vertx vertx;
  private final DemosOutput output;
  private final DemosInbox inbox;
  private final Function<JsonObject, Line> format;

  DemosMail(Vertx vertx, DemosOutput output, DemosInbox inbox, Function<JsonObject, Line> format) {
    this.vertx = vertx;
    this.output = output;
    this.inbox = inbox;
    this.format = format;
  }

  /// Handles an incoming message. The future succeeds when the server may delete it.
  ///
  /// @param retained whether the server still stores the message
  Future<Void> arrived(JsonObject message, boolean retained) {
    return retained
        ? output.message(format.apply(message))
        : vertx.executeBlocking(() -> keep(message), true);
  }

  private @Nullable Void keep(JsonObject message) {
    try {
      inbox.keep(message);
      output.wake();
    } catch (IOException _) {
      // Prints a message that cannot be stored, since showing it out of order beats losing it.
      output.say(format.apply(message));
    }
    return null;
  }

  void end() {
    output.end();
  }

  /// Waits for the next message or notice and prints it; true if it was a message.
  boolean print(long millis) throws InterruptedException {
    Optional<Kept> kept = output.isReading() ? inbox.oldest() : Optional.empty();
    if (kept.isPresent()) {
      return output.show(format.apply(kept.get().message()), kept.get()::remove);
    }
    return output.print(Math.min(millis, LOOK_MS));
  }
}
