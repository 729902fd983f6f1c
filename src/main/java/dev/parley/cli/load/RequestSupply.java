package dev.parley.cli.load;

import dev.parley.protocol.Limits;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Signs requests on background threads, shortly before they are sent. A request that has waited too
 * long is signed again, so none expires, however slowly the node answers. Only one thread may take
 * requests.
 */
final class RequestSupply implements AutoCloseable {

  private static final long MAX_AGE_MS = Limits.REQUEST_WINDOW_MS / 6;
  private static final int BATCH_SIZE = 8;
  private static final int BATCHES = 128;

  private record Request(long index, long signedAt, byte[] bytes) {}

  private final long total;
  private final LongFunction<byte[]> signer;
  private final InstantSource clock;
  private final AtomicLong claimed = new AtomicLong();
  private final BlockingQueue<List<Request>> ready = new ArrayBlockingQueue<>(BATCHES);
  private final List<Thread> threads = new ArrayList<>();
  private volatile @Nullable RuntimeException failure;
  private Iterator<Request> batch = Collections.emptyIterator();
  private long taken;

  /**
   * @param total the number of requests, {@link Long#MAX_VALUE} for no limit
   * @param signer creates the request with an index, on any thread
   */
  RequestSupply(long total, LongFunction<byte[]> signer, InstantSource clock) {
    this.total = total;
    this.signer = signer;
    this.clock = clock;
    for (int i = 0; i < Math.max(1, Runtime.getRuntime().availableProcessors() / 2); i++) {
      Thread thread = new Thread(this::sign, "bench-signer-" + i);
      thread.setDaemon(true);
      threads.add(thread);
      thread.start();
    }
  }

  private void sign() {
    try {
      for (long from = claim(); from < total; from = claim()) {
        ready.put(
            LongStream.range(from, Math.min(from + BATCH_SIZE, total))
                .mapToObj(index -> new Request(index, clock.millis(), signer.apply(index)))
                .toList());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  private long claim() {
    return claimed.getAndAdd(BATCH_SIZE);
  }

  byte @Nullable [] next() {
    if (failure != null) {
      throw failure;
    }
    if (!batch.hasNext()) {
      List<Request> following = ready.poll();
      if (following == null) {
        return null;
      }
      batch = following.iterator();
    }
    taken++;
    Request request = batch.next();
    return clock.millis() - request.signedAt() > MAX_AGE_MS
        ? signer.apply(request.index())
        : request.bytes();
  }

  boolean exhausted() {
    return taken == total;
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
