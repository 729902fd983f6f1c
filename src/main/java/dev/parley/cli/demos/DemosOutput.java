package dev.parley.cli.demos;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.compat.demos.client.ConnectionState;
import dev.parley.compat.demos.client.DemosException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A bounded queue of lines from a client's event loop to the thread that prints them, since the
/// event loop must not wait for a terminal. When it is full, notices are dropped.
final class DemosOutput {

  private static final int MAX_LINES = 1_024;
  private static final long LOCK_TIMEOUT_MS = 1_000;

  record Line(String text, JsonObject json) {}

  /// A queued line.
  ///
  /// @param done completes when the line was printed; null for notices
  private record Queued(@Nullable Line line, @Nullable Promise<Void> done) {}

  private static final Queued WAKE = new Queued(null, null);

  private final BlockingQueue<Queued> lines = new ArrayBlockingQueue<>(MAX_LINES);
  private final Consumer<String> printer;
  private final boolean json;
  private final ReentrantLock printing = new ReentrantLock();
  private volatile boolean reading;
  private volatile boolean away;

  /// @param printer prints a line, or throws
  DemosOutput(Consumer<String> printer, boolean json) {
    this.printer = printer;
    this.json = json;
  }

  /// Starts to accept messages, which the caller will print.
  DemosOutput reading() {
    reading = true;
    return this;
  }

  boolean isReading() {
    return reading;
  }

  /// Stops accepting messages; those that were not printed fail.
  void end() {
    boolean quiet = false;
    try {
      // Wait for a message that is being printed, but with a timeout: the output may be blocked.
      quiet = printing.tryLock(LOCK_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    stopReading();
    if (quiet) {
      printing.unlock();
    }
  }

  private synchronized void stopReading() {
    reading = false;
    List<Queued> left = new ArrayList<>();
    lines.drainTo(left);
    left.stream().filter(line -> line.done() != null).forEach(line -> line.done().fail(unread()));
  }

  private static Failure unread() {
    return new Failure("messages are not being read now");
  }

  /// Queues a message; the future succeeds when it was printed.
  synchronized Future<Void> message(Line line) {
    if (!reading) {
      return Future.failedFuture(unread());
    }
    Promise<Void> done = Promise.promise();
    Queued message = new Queued(line, done);
    if (!lines.offer(message)) {
      // Drops a notice to make room. The queue holds no other message, since messages are queued
      // one at a time.
      lines.poll();
      lines.add(message);
    }
    return done.future();
  }

  /// Queues a notice, or drops it if the queue is full.
  void notice(String text, JsonObject object) {
    lines.offer(new Queued(new Line(text, object), null));
  }

  void connection(ConnectionState state) {
    if (state == ConnectionState.LOST) {
      away = true;
      notice("-- connection lost, reconnecting", new JsonObject().put("event", "connection_lost"));
    } else if (state == ConnectionState.REGISTERED && away) {
      away = false;
      notice("-- connected again", new JsonObject().put("event", "connected_again"));
    }
  }

  void error(DemosException error) {
    notice(
        "!! " + Printable.of(String.valueOf(error.getMessage())),
        new JsonObject()
            .put("event", "error")
            .put("code", error.code())
            .put("details", error.details()));
  }

  /// Makes [#print] return.
  void wake() {
    lines.offer(WAKE);
  }

  /// Waits for the next line and prints it; true if it was a message.
  boolean print(long millis) throws InterruptedException {
    Queued next = lines.poll(millis, TimeUnit.MILLISECONDS);
    if (next == null || next == WAKE) {
      return false;
    }
    if (next.done() == null) {
      say(requireNonNull(next.line()));
      return false;
    }
    boolean shown = show(requireNonNull(next.line()), next.done()::complete);
    if (!shown) {
      next.done().fail(unread());
    }
    return shown;
  }

  /// Prints a message, unless the output has stopped.
  ///
  /// @param markShown marks the message as shown
  boolean show(Line message, Runnable markShown) {
    printing.lock();
    try {
      if (reading) {
        say(message);
        markShown.run();
        return true;
      }
      return false;
    } finally {
      printing.unlock();
    }
  }

  void say(Line line) {
    say(json ? line.json().encode() : line.text());
  }

  void say(String text) {
    printer.accept(text);
  }
}
