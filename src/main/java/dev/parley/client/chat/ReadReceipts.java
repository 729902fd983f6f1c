package dev.parley.client.chat;

import dev.parley.client.Recipient;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Paces the read receipts of each chat. The first goes at once. Of those that come within a pause
 * after it, only the last one goes, when the pause ends. Thread-safe.
 */
final class ReadReceipts {

  private static final long PAUSE_SECONDS = 3;

  private final Executor afterPause;
  private final Set<Recipient> paused = new HashSet<>();
  private final Map<Recipient, Supplier<Future<?>>> waiting = new HashMap<>();

  ReadReceipts() {
    this(CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS, Runnable::run));
  }

  ReadReceipts(Executor afterPause) {
    this.afterPause = afterPause;
  }

  /**
   * @param request sends the receipt; it must not block
   */
  synchronized void send(Recipient chat, Supplier<Future<?>> request) {
    if (paused.add(chat)) {
      request.get().onComplete(done -> afterPause.execute(() -> resume(chat)));
    } else {
      waiting.put(chat, request);
    }
  }

  private synchronized void resume(Recipient chat) {
    paused.remove(chat);
    if (waiting.containsKey(chat)) {
      send(chat, waiting.remove(chat));
    }
  }

  /** Sends all that wait, without a pause. */
  synchronized Future<?> flush() {
    List<Future<?>> sent = waiting.values().stream().<Future<?>>map(Supplier::get).toList();
    waiting.clear();
    return Future.join(sent);
  }
}
