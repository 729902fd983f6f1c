package dev.parley.cli.chat.interactive;

import dev.parley.cli.shell.LineConsole;
import dev.parley.cli.shell.LineConsole.Input;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatModel.Connection;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * The chat that prints line after line, for screen readers and scripts. A line runs when the one
 * before it is done, so a script can write to a group that it has just created.
 */
public final class LineChat {

  /** How long a person's line waits for earlier work. It may be the one that cancels that work. */
  private static final long PERSON_WAITS_MS = 1_000;

  private final LineConsole console;
  private final ModelThread thread;
  private final LineModel model;
  private final Commands commands;
  private final CompletableFuture<Integer> end = new CompletableFuture<>();

  /** Opens when the model has nothing to do. Only the model's thread replaces it. */
  private CountDownLatch idle = new CountDownLatch(0);

  /**
   * @param downloads the directory for files that the user saves
   * @param marksRead whether to publish the user's read positions
   */
  public LineChat(LineConsole console, ChatClient client, Path downloads, boolean marksRead) {
    this.console = console;
    this.thread = new ModelThread(this::failed, this::update);
    this.model = new LineModel(client, thread, console, marksRead);
    this.commands = new Commands(model, downloads);
  }

  /** Runs until the user leaves; returns the exit code, which is 1 if something was not sent. */
  public int run() throws InterruptedException {
    try {
      model.core.start();
      thread.onTick(model.core::tick);
      awaitIdle(Long.MAX_VALUE);
      thread.execute(model::greet);
      console.read(this::take);
      return end.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } finally {
      model.core.stop();
      thread.stop();
    }
  }

  /** Runs on the thread that reads, so no more is read than the model handles. */
  private void take(Input input) {
    if (end.isDone()) {
      return;
    }
    try {
      if (!(input instanceof Input.Interrupted)) {
        awaitIdle(console.isInteractive() ? PERSON_WAITS_MS : Long.MAX_VALUE);
      }
      thread.call(() -> handle(input)).ifPresent(end::complete);
    } catch (InterruptedException | RuntimeException e) {
      end.completeExceptionally(e);
    }
  }

  /** Returns the exit code if the input ends the chat. */
  private Optional<Integer> handle(Input input) {
    model.typed();
    if (input instanceof Input.TooLong) {
      model.warn("Not sent. The line is too long for a message.");
      return Optional.empty();
    } else if (input instanceof Input.Typed typed && commands.run(typed.line().strip())) {
      return Optional.empty();
    }
    Optional<String> unsent = model.unsentNotice();
    unsent.ifPresent(model::warn);
    return Optional.of(
        input instanceof Input.Interrupted ? LineConsole.INTERRUPTED : unsent.isPresent() ? 1 : 0);
  }

  private void awaitIdle(long ms) throws InterruptedException {
    CountDownLatch reached = new CountDownLatch(1);
    thread.execute(() -> idle = reached);
    reached.await(ms, TimeUnit.MILLISECONDS);
  }

  private void update() {
    print(model::update);
    if (model.core.idle() && model.core.connection() != Connection.CONNECTING) {
      idle.countDown();
    }
  }

  private void failed(Throwable failure) {
    print(() -> model.failed(failure));
  }

  /** A broken output ends the chat, since there is nowhere to report it. */
  private void print(Runnable printing) {
    try {
      printing.run();
    } catch (RuntimeException e) {
      end.completeExceptionally(e);
    }
  }
}
