package dev.parley.cli.direct;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.LineConsole.Input;
import dev.parley.cli.shell.ShutdownHook;
import dev.parley.compat.direct.DirectEnd;
import dev.parley.compat.direct.DirectEvent;
import dev.parley.compat.direct.DirectSession;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// An interactive chat over direct sessions, one after the other. One thread handles all events in
/// order; both inputs have bounded queues.
final class DirectChat {

  private static final int LINES_AHEAD = 8;
  private static final int EVENTS_AHEAD = 64;
  private static final long GOODBYE_SECONDS = 3;

  /// An input to the chat's single event-handling thread.
  private sealed interface Event {
    record Entered(Input input) implements Event {}

    record Joined(DirectSession session) implements Event {}

    record Received(DirectSession session, DirectEvent event) implements Event {}

    record Output(String line) implements Event {}

    record Closed(DirectEnd end) implements Event {}
  }

  private final LineConsole screen;
  private final boolean keep;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Semaphore lines = new Semaphore(LINES_AHEAD);

  private final DirectInput commands;
  private volatile @Nullable DirectSession session;
  private int eventsAhead;
  private boolean inputEnded;

  /// Input that arrived before the first session.
  private final Deque<Input> early = new ArrayDeque<>();

  private int code;
  private boolean ending;
  private boolean done;
  private Future<Void> lastSent = Future.succeededFuture();

  DirectChat(LineConsole screen, Nickname nickname, boolean keep) {
    this.screen = screen;
    commands =
        new DirectInput(screen, nickname, line -> events.add(new Event.Output(line)), this::quit);
    this.keep = keep;
  }

  /// Adds a new session. Thread-safe.
  void join(DirectSession joined) {
    events.add(new Event.Joined(joined));
    joined.closed().onComplete(end -> events.add(new Event.Closed(end.result())));
  }

  /// Runs until the user quits; returns the exit code.
  int run() {
    ShutdownHook exit = new ShutdownHook(this::sayGoodbye);
    screen.read(this::enter);
    try {
      while (!done) {
        handle(events.take());
      }
      return code;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return LineConsole.INTERRUPTED;
    } finally {
      exit.close();
    }
  }

  void say(String text) {
    screen.show(DirectInput.notice(text));
  }

  <T> T await(Future<T> future, String what) {
    try {
      return future.toCompletionStage().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new Failure(what + ": " + requireNonNull(e.getCause()).getMessage(), e.getCause());
    }
  }

  /// Shutdown hook: says goodbye to the peer.
  private void sayGoodbye() {
    DirectSession left = session;
    if (left != null) {
      try {
        left.leave(commands.farewell()).await(GOODBYE_SECONDS, TimeUnit.SECONDS);
      } catch (Exception _) {
        // A failed goodbye is ignored, since the process is exiting.
      }
    }
    screen.close();
  }

  private void enter(Input input) {
    try {
      lines.acquire();
      events.add(new Event.Entered(input));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Called on the session's event loop. When the queue is full, the socket is paused.
  private synchronized void receive(DirectSession from, DirectEvent event) {
    events.add(new Event.Received(from, event));
    if (++eventsAhead == EVENTS_AHEAD) {
      from.pause();
    }
  }

  private synchronized void caughtUp(DirectSession from) {
    if (--eventsAhead == EVENTS_AHEAD / 2) {
      from.resume();
    }
  }

  private void handle(Event event) {
    switch (event) {
      case Event.Entered(Input input) -> {
        if (session == null && !screen.isInteractive() && !isQuit(input)) {
          early.add(input);
        } else {
          handleInput(input);
        }
      }
      case Event.Joined joined -> begin(joined.session());
      case Event.Received received -> {
        show(received.session(), received.event());
        caughtUp(received.session());
      }
      case Event.Output(String line) -> screen.show(line);
      case Event.Closed closed -> end(closed.end());
    }
  }

  private void begin(DirectSession joined) {
    session = joined;
    commands.switchTo(joined);
    String address = DirectFormat.address(joined.remoteAddress());
    say("Connected with " + address + ", encrypted." + hint());
    joined.handler(event -> receive(joined, event));
    if (inputEnded && !keep) {
      closeSilently();
    }
    while (!early.isEmpty()) {
      handleInput(early.remove());
    }
  }

  private boolean isQuit(Input input) {
    return early.isEmpty() && input instanceof Input.Typed typed && typed.line().equals("/quit");
  }

  private String hint() {
    return screen.isInteractive() ? " /help shows what you can type." : "";
  }

  private void end(DirectEnd end) {
    session = null;
    commands.switchTo(null);
    if (!keep && !ending && !end.orderly()) {
      throw new Failure(end.text());
    }
    if (end.orderly()) {
      say(end == DirectEnd.LEFT ? "Disconnected" : "Disconnected: " + end.text());
    } else {
      showError("Disconnected: " + end.text());
    }
    done = ending || !keep;
  }

  private void show(DirectSession from, DirectEvent event) {
    if (event instanceof DirectEvent.Proven proof) {
      commands.proven(proof.address());
    }
    screen.show(DirectFormat.of(event, from));
  }

  private void showError(String text) {
    screen.show(DirectInput.error(text));
  }

  private void handleInput(Input input) {
    Future<Void> sent = Future.succeededFuture();
    try {
      sent = execute(input);
    } catch (RuntimeException e) {
      showError(String.valueOf(e.getMessage()));
    }
    if (screen.isInteractive()) {
      // Don't wait for the send: the user must be able to quit even if the peer doesn't read.
      lines.release();
    } else {
      sent.onComplete(_ -> lines.release());
    }
  }

  private Future<Void> execute(Input input) {
    switch (input) {
      case Input.Typed(String line) -> {
        lastSent = commands.execute(line);
        return lastSent;
      }
      case Input.TooLong _ -> showError("not sent: the line is too long for a message");
      case Input.Interrupted _ -> {
        code = LineConsole.INTERRUPTED;
        ending = true;
        quit();
      }
      case Input.Ended _ when screen.isInteractive() -> quit();
      case Input.Ended _ -> {
        inputEnded = true;
        if (!keep && session != null) {
          closeSilently();
        }
      }
    }
    return Future.succeededFuture();
  }

  /// Ends this session, and also the program unless it keeps listening.
  private void quit() {
    DirectSession current = session;
    if (current == null) {
      done = true;
    } else {
      say("Disconnecting...");
      current.leave(commands.farewell());
    }
  }

  /// Closes the session after a script's last line was sent, without a goodbye, as in p2p-chat.
  private void closeSilently() {
    DirectSession current = session;
    lastSent.eventually(requireNonNull(current)::close);
  }
}
