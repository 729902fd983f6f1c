package dev.parley.client.chat;

import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.store.Coverage;
import dev.parley.client.store.FetchProgress;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps the storage of a {@link ChatModel} complete while it is connected. Use it on the model's
 * thread.
 */
public final class BackgroundFetch {

  /** Events bring the new messages. A run also finds late ones, and those whose key has come. */
  private static final long REPEAT_MS = Duration.ofHours(6).toMillis();

  private static final long RETRY_MS = Duration.ofMinutes(1).toMillis();

  private final ChatModel model;
  private final Coverage coverage;
  private final Consumer<FetchProgress.Period> missing;

  FetchProgress progress = FetchProgress.NONE;
  private Throwable failure;

  /** The accepted chats when the last run began. */
  private Set<Recipient> known = Set.of();

  private long dueMs;
  boolean isRunning;
  private volatile boolean isOn;

  /**
   * @param missing is told once of each period whose messages the nodes have deleted unfetched
   */
  public BackgroundFetch(ChatModel model, Consumer<FetchProgress.Period> missing) {
    this.model = model;
    this.coverage = model.client.storage().coverage();
    this.missing = missing;
  }

  /** Call it before the model starts, on any thread. */
  public void start() {
    isOn = true;
    model.use(
        model.client.fetched(), stored -> progress = progress.listed() == null ? stored : progress);
  }

  /** Any thread may call it. */
  public void stop() {
    isOn = false;
  }

  public FetchProgress progress() {
    return progress;
  }

  /** Why the last run failed; null if it did not. */
  public Throwable failure() {
    return failure;
  }

  /** Call it after each connection. */
  public void connected() {
    dueMs = 0;
    tick();
  }

  /** Call it a few times a minute. */
  public void tick() {
    if (!isOn || isRunning || model.connection != ChatModel.Connection.LIVE) {
      return;
    }
    Set<Recipient> accepted =
        model.chats.sorted().stream()
            .filter(chat -> !chat.isRequest())
            .map(Chat::recipient)
            .collect(Collectors.toSet());
    if (plain().nowMs() >= dueMs || model.mayLackMessages || !known.containsAll(accepted)) {
      known = accepted;
      run();
    }
  }

  private void run() {
    isRunning = true;
    model.mayLackMessages = false;
    failure = null;
    dueMs = plain().nowMs() + REPEAT_MS;
    model.use(
        model.client.fetch(chat -> true, now -> model.execute(() -> progress = now), () -> isOn),
        end -> {
          isRunning = false;
          progress = end;
          model.use(
              plain().procedures().call(coverage::takeUntold), untold -> untold.ifPresent(missing));
        },
        cause -> {
          isRunning = false;
          failure = cause;
          dueMs = Math.min(dueMs, plain().nowMs() + RETRY_MS);
        });
  }

  private ParleyClient plain() {
    return model.client.encrypted().plain();
  }
}
