package dev.parley.cli.load;

import dev.parley.protocol.Limits;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Provides signed requests: first those that were [signed ahead][#signAhead], and then those that
/// background threads sign. A request whose timestamp is too far off is signed again, so none
/// expires, however slowly the node answers. Only one thread may take requests.
final class RequestSupply implements AutoCloseable {

  /// Creates the request with an index, on any thread.
  interface Signer {
    byte[] sign(long index, long timestamp);
  }

  private static final long MAX_DRIFT_MS = Limits.REQUEST_WINDOW_MS * 2 / 3;
  private static final int BATCH_SIZE = 8;
  private static final int BATCHES = 128;

  /// How many requests are signed to estimate the time and the memory for all.
  private static final int SAMPLE_SIZE = 2_000;

  private record Request(long index, long timestamp, byte[] bytes) {}

  private final long total;
  private final Signer signer;
  private final InstantSource clock;
  private final AtomicLong claimed = new AtomicLong();
  private final BlockingQueue<List<Request>> batches = new ArrayBlockingQueue<>(BATCHES);
  private final Queue<Request> ready = new ArrayDeque<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile @Nullable RuntimeException failure;
  private long taken;

  /// @param total the number of requests, [Long#MAX_VALUE] for no limit
  RequestSupply(long total, Signer signer, InstantSource clock) {
    this.total = total;
    this.signer = signer;
    this.clock = clock;
  }

  /// Signs the requests of a run that begins when this returns, so that signing takes no CPU time
  /// from a node on the same machine. Each is dated at the time when it is expected to be sent.
  ///
  /// @param maxBytes the memory for them; later requests are signed during the run
  void signAhead(int rate, int seconds, long maxBytes) {
    long wanted = Math.min(total, (long) rate * seconds);
    if (wanted == 0) {
      return;
    }
    long began = clock.millis();
    List<Request> sample = signAll(Math.min(wanted, SAMPLE_SIZE), began, rate);
    long sampleBytes = sample.stream().mapToLong(request -> request.bytes().length).sum();
    long count = Math.min(wanted, maxBytes / Math.max(1, sampleBytes / sample.size()));
    long sampled = clock.millis();
    long start = sampled + (sampled - began) * count / sample.size();
    List<Request> requests = signAll(count, start, rate);
    long now = clock.millis();
    if (Math.abs(now - start) > MAX_DRIFT_MS / 2) {
      // The sample was misleading. Signing during the run instead would count as latency.
      requests = signAll(count, now + (now - sampled), rate);
    }
    ready.addAll(requests);
    claimed.set(count);
  }

  private List<Request> signAll(long count, long start, int rate) {
    return LongStream.range(0, count)
        .parallel()
        .mapToObj(index -> request(index, start + index * 1_000 / rate))
        .toList();
  }

  private Request request(long index, long timestamp) {
    return new Request(index, timestamp, signer.sign(index, timestamp));
  }

  private void startThreads() {
    for (int i = 0; i < Math.max(1, Runtime.getRuntime().availableProcessors() / 2); i++) {
      Thread thread = new Thread(this::signBatches, "bench-signer-" + i);
      thread.setDaemon(true);
      threads.add(thread);
      thread.start();
    }
  }

  private void signBatches() {
    try {
      for (long from = claim(); from < total; from = claim()) {
        batches.put(
            LongStream.range(from, Math.min(from + BATCH_SIZE, total))
                .mapToObj(index -> request(index, clock.millis()))
                .toList());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  private long claim() {
    return claimed.getAndAdd(BATCH_SIZE);
  }

  /// Returns the next request, or null if none is signed yet.
  byte @Nullable [] next() {
    if (failure != null) {
      throw failure;
    }
    if (ready.isEmpty()) {
      takeBatch();
    }
    Request request = ready.poll();
    if (request == null) {
      return null;
    }
    taken++;
    long now = clock.millis();
    return Math.abs(now - request.timestamp()) > MAX_DRIFT_MS
        ? signer.sign(request.index(), now)
        : request.bytes();
  }

  private void takeBatch() {
    if (threads.isEmpty()) {
      startThreads();
    }
    List<Request> batch = batches.poll();
    if (batch != null) {
      ready.addAll(batch);
    }
  }

  boolean exhausted() {
    return taken == total;
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
