package dev.parley.cli.demos;

import dev.parley.cli.shell.Await;
import dev.parley.cli.shell.ShutdownHook;
import dev.parley.compat.demos.client.DemosException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A connected client of a Demos server, with its incoming messages.
final class DemosLink<C> implements AutoCloseable {

  private final Vertx vertx;
  private final C client;
  private final DemosMail mail;
  private final Supplier<Future<Void>> closing;
  private final ShutdownHook exit;

  /// @param closing closes the client; completes when all received messages are stored or shown
  DemosLink(Vertx vertx, C client, DemosMail mail, Supplier<Future<Void>> closing) {
    this.vertx = vertx;
    this.client = client;
    this.mail = mail;
    this.closing = closing;
    this.exit = new ShutdownHook(this::disconnect);
  }

  /// Waits for a client to connect. If the server limits the rate of connections, this waits and
  /// tries again, so that a script with a hundred messages gets slow but doesn't fail.
  ///
  /// @param notices receives the reason for waiting
  static void connect(Supplier<Future<Void>> connecting, Consumer<String> notices) {
    while (true) {
      try {
        Await.await(connecting.get());
        return;
      } catch (DemosException e) {
        if (e.retryAfter().isZero()) {
          throw e;
        }
        notices.accept(e.getMessage() + ": waiting");
        pause(e);
      }
    }
  }

  private static void pause(DemosException why) {
    try {
      Thread.sleep(why.retryAfter().toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw why;
    }
  }

  C client() {
    return client;
  }

  DemosMail mail() {
    return mail;
  }

  private void disconnect() {
    mail.end();
    Await.await(closing.get());
  }

  @Override
  public void close() {
    disconnect();
    exit.close();
    Await.await(vertx.close());
  }
}
