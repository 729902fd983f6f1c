package dev.parley.node.store.db;

import static java.util.Objects.requireNonNull;

import dev.parley.node.bus.Refusal;
import io.vertx.core.Context;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The bounded queue behind group commit: requests that arrive while the writer is busy share its
/// next commit. Rejects requests while the store is not writable. Confined to the writer's thread.
///
/// @param <T> a request, with one or more changes
public final class WriteQueue<T> {

  /// The size of requests and the bounds of the queue.
  ///
  /// @param oversize whether a request above `maxBytes` is taken while no other waits
  public record Bounds<T>(
      ToIntFunction<T> changes,
      int maxChanges,
      ToLongFunction<T> bytes,
      long maxBytes,
      boolean oversize) {}

  private final Context context;
  private final Bounds<T> bounds;
  private final AtomicInteger queued;
  private final DiskGuard disk;
  private final StoreHealth health;
  private final Consumer<List<Message<T>>> commit;
  private List<Message<T>> waiting = new ArrayList<>();
  private long waitingBytes;

  /// When the first of the waiting requests arrived.
  private long waitingSince;

  private boolean stopped;
  private Predicate<T> isUrgent = _ -> false;

  /// @param queued counts the changes that wait or are being written
  public WriteQueue(
      Context context,
      Bounds<T> bounds,
      AtomicInteger queued,
      DiskGuard disk,
      StoreHealth health,
      Consumer<List<Message<T>>> commit) {
    this.context = context;
    this.bounds = bounds;
    this.queued = queued;
    this.disk = disk;
    this.health = health;
    this.commit = commit;
  }

  /// Sets which requests are committed although the disk has only its reserve left.
  public void useReserveFor(Predicate<T> urgent) {
    isUrgent = urgent;
  }

  public void add(Message<T> request) {
    if (stopped) {
      refuse(request, Refusal.UNAVAILABLE, "the node is stopping");
      return;
    }
    int changes = bounds.changes().applyAsInt(request.body());
    long bytes = bounds.bytes().applyAsLong(request.body());
    boolean alone = waiting.isEmpty() && bounds.oversize();
    boolean tooLong = !alone && waitingBytes + bytes > bounds.maxBytes();
    if (tooLong || queued.get() + changes > bounds.maxChanges()) {
      refuse(request, Refusal.OVERLOADED, "the writer's queue is full");
      return;
    }
    queued.addAndGet(changes);
    waitingBytes += bytes;
    waiting.add(request);
    if (waiting.size() == 1) {
      waitingSince = System.nanoTime();
      // Group commit: the drain runs after the requests already queued on the context, and commits
      // them together.
      context.runOnContext(_ -> drain());
    }
  }

  private void drain() {
    List<Message<T>> taken = waiting;
    waiting = new ArrayList<>();
    waitingBytes = 0;
    try {
      disk.checkIfDue();
      List<Message<T>> allowed = disk.mayWrite() ? taken : refuseAllButUrgent(taken);
      if (!allowed.isEmpty()) {
        health.timeWrite(() -> commit.accept(allowed));
        health.committedAfter(System.nanoTime() - waitingSince);
      }
    } finally {
      taken.forEach(request -> queued.addAndGet(-bounds.changes().applyAsInt(request.body())));
    }
  }

  private List<Message<T>> refuseAllButUrgent(List<Message<T>> requests) {
    boolean hasReserve = disk.mayUseReserve();
    Map<Boolean, List<Message<T>>> byUrgency =
        requests.stream()
            .collect(Collectors.partitioningBy(one -> hasReserve && isUrgent.test(one.body())));
    refuseAll(requireNonNull(byUrgency.get(false)));
    return requireNonNull(byUrgency.get(true));
  }

  /// Writes the waiting requests, and rejects later ones.
  public void stop() {
    drain();
    disk.syncIfNeeded();
    stopped = true;
  }

  public boolean isStopped() {
    return stopped;
  }

  /// Rejects all requests, since nothing can be written. This has no effect on requests that were
  /// answered.
  public void refuseAll(List<Message<T>> requests) {
    Refusal refusal = health.lacksOnlySpace() ? Refusal.DISK_FULL : Refusal.UNAVAILABLE;
    requests.forEach(request -> refuse(request, refusal, health.reasonForClients()));
  }

  public static void refuse(Message<?> request, Refusal refusal, String detail) {
    request.fail(refusal.ordinal(), detail);
  }
}
