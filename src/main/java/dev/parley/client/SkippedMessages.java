package dev.parley.client;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.base.ParleyException;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// Isolates the failure of one message, so that it stops no batch, page or stream, and logs it
/// once. Failures of the storage or the node are rethrown, since they must skip nothing.
/// Thread-safe.
public final class SkippedMessages {

  private static final int MAX_LOGGED = 4_096;

  private final Map<Hash, Boolean> logged =
      Collections.synchronizedMap(new BoundedMap<>(MAX_LOGGED));

  /// Whether a failure may be due to the record at hand, and not to the storage or the node.
  public static boolean isCausedByRecord(RuntimeException failure) {
    return failure instanceof MalformedException || !(failure instanceof ParleyException);
  }

  /// Returns the result of work on one message; empty if it is null, or the message is skipped.
  public <T> Optional<T> attempt(Hash chat, Hash id, Supplier<@Nullable T> work) {
    try {
      return Optional.ofNullable(work.get());
    } catch (RuntimeException e) {
      if (!isCausedByRecord(e)) {
        throw e;
      }
      log(chat, id, e);
      return Optional.empty();
    }
  }

  /// Tests a condition on one message; false if the message is skipped.
  public boolean test(Hash chat, Hash id, BooleanSupplier condition) {
    return attempt(chat, id, condition::getAsBoolean).orElse(false);
  }

  /// Runs work on one message, and returns false if the message is skipped.
  public boolean tryRun(Hash chat, Hash id, Runnable work) {
    return test(
        chat,
        id,
        () -> {
          work.run();
          return true;
        });
  }

  /// Runs idempotent work on a batch and, if that fails, on each message alone.
  ///
  /// @return the skipped messages
  public List<Message> runBatch(List<Message> batch, Consumer<List<Message>> work) {
    try {
      work.accept(batch);
      return List.of();
    } catch (RuntimeException e) {
      if (!isCausedByRecord(e) || batch.isEmpty()) {
        throw e;
      }
    }
    return batch.stream()
        .filter(one -> !tryRun(one.chat(), one.key(), () -> work.accept(List.of(one))))
        .toList();
  }

  /// Logs a skipped message, unless it was logged before.
  public void log(Hash chat, Hash id, RuntimeException failure) {
    if (logged.put(id, true) == null) {
      LoggerFactory.getLogger(SkippedMessages.class)
          .warn("The message {} in the chat {} was skipped", id, chat, traceOf(failure));
    }
  }

  /// Returns a failure's type and stack without its text, which may quote a message's content.
  private static Throwable traceOf(RuntimeException failure) {
    Throwable trace = new Throwable(failure.getClass().getName());
    trace.setStackTrace(failure.getStackTrace());
    return trace;
  }
}
