package dev.parley.system.benchmarks.nostr;

import static dev.parley.Wait.await;
import static dev.parley.system.benchmarks.nostr.ComparedServer.CHATS;
import static dev.parley.system.benchmarks.nostr.ComparedServer.CONNECTIONS;
import static dev.parley.system.benchmarks.nostr.ComparedServer.LISTENERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.protocol.Bytes;
import dev.parley.system.benchmarks.nostr.ComparedServer.Listeners;
import dev.parley.system.benchmarks.nostr.ComparedServer.Request;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// The load that both servers get. Each step returns its figures by their names.
final class Workload {

  private static final int SENDS = 10_000;
  private static final int READS = 3_000;
  private static final int PACED_SECONDS = 3;
  private static final int SEND_RATE = 1_000;
  private static final int READ_RATE = 300;
  private static final int BROADCASTS = 40;
  private static final int CIPHERTEXT_BYTES = 256;

  /// A pause before each broadcast, so that no server can deliver two of them in one write.
  private static final int BROADCAST_PAUSE_MS = 20;

  private Workload() {}

  /// Stores a full page in each chat.
  static void fill(ComparedServer server) {
    for (int stored = 0; stored < CHATS * ComparedServer.PAGE; stored += SENDS) {
      sends(server);
    }
  }

  static Map<String, Double> sends(ComparedServer server) {
    return closedLoop(server, "send", SENDS, index -> server.send(index % CHATS, ciphertext()));
  }

  static Map<String, Double> reads(ComparedServer server) {
    return closedLoop(server, "read", READS, index -> server.read(index % CHATS, true));
  }

  static Map<String, Double> uncompressedReads(ComparedServer server) {
    return closedLoop(
        server, "uncompressed read", READS, index -> server.read(index % CHATS, false));
  }

  static Map<String, Double> pacedSends(ComparedServer server) {
    return paced(server, "send", SEND_RATE, index -> server.send(index % CHATS, ciphertext()));
  }

  static Map<String, Double> pacedReads(ComparedServer server) {
    return paced(server, "read", READ_RATE, index -> server.read(index % CHATS, true));
  }

  /// Sends each broadcast when all listeners have the previous one.
  static Map<String, Double> deliveries(ComparedServer server) throws InterruptedException {
    Semaphore delivered = new Semaphore(0);
    AtomicLong sentNanos = new AtomicLong();
    Histogram delayNanos = new ConcurrentHistogram(3);
    Listeners listeners =
        server.listen(() -> {
          delayNanos.recordValue(System.nanoTime() - sentNanos.get());
          delivered.release();
        });
    long cpuBefore = cpuMicros(server);
    for (int i = 0; i < BROADCASTS; i++) {
      Thread.sleep(BROADCAST_PAUSE_MS);
      Request broadcast = server.broadcast(ciphertext());
      sentNanos.set(System.nanoTime());
      await(broadcast.send(0));
      assertThat(delivered.tryAcquire(LISTENERS, Wait.LIMIT.toSeconds(), TimeUnit.SECONDS))
          .as("all listeners got the broadcast")
          .isTrue();
    }
    double cpu = cpuMicros(server) - cpuBefore;
    await(listeners.close());
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("CPU per delivery, µs", cpu / BROADCASTS / LISTENERS);
    figures.put("median delay of a delivery, ms", delayNanos.getValueAtPercentile(50) / 1e6);
    return figures;
  }

  /// The resident memory, and the part of it that the kernel cannot reclaim without swap.
  static Map<String, Double> memory(long pid, String when) throws IOException {
    List<String> status = Files.readAllLines(Path.of("/proc/" + pid + "/status"));
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("resident " + when + ", MiB", mebibytes(status, "VmRSS:"));
    figures.put("anonymous " + when + ", MiB", mebibytes(status, "RssAnon:"));
    return figures;
  }

  private static Map<String, Double> closedLoop(
      ComparedServer server, String name, int count, IntFunction<Request> prepare) {
    Queue<Request> requests =
        new ConcurrentLinkedQueue<>(
            IntStream.range(0, count).parallel().mapToObj(prepare).toList());
    long cpuBefore = cpuMicros(server);
    long start = System.nanoTime();
    List<Promise<Void>> connections =
        IntStream.range(0, CONNECTIONS).mapToObj(_ -> Promise.<Void>promise()).toList();
    for (int connection = 0; connection < CONNECTIONS; connection++) {
      sendNext(requests, connection, connections.get(connection));
    }
    await(Future.all(connections.stream().map(Promise::future).toList()), Wait.LONG);
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put(name + "s a second", count * 1e9 / (System.nanoTime() - start));
    figures.put("CPU per " + name + ", µs", (double) (cpuMicros(server) - cpuBefore) / count);
    return figures;
  }

  /// Gives both servers the same rate, since the cost of a request depends on how many are batched.
  private static Map<String, Double> paced(
      ComparedServer server, String name, int rate, IntFunction<Request> prepare) {
    List<Request> requests =
        IntStream.range(0, rate * PACED_SECONDS).parallel().mapToObj(prepare).toList();
    List<Future<?>> responses = new ArrayList<>();
    long cpuBefore = cpuMicros(server);
    long start = System.nanoTime();
    for (int i = 0; i < requests.size(); i++) {
      LockSupport.parkNanos(start + i * 1_000_000_000L / rate - System.nanoTime());
      if (i >= CONNECTIONS) {
        await(responses.get(i - CONNECTIONS));
      }
      responses.add(requests.get(i).send(i % CONNECTIONS));
    }
    await(Future.all(responses));
    double micros = (double) (cpuMicros(server) - cpuBefore) / requests.size();
    return Map.of("CPU per " + name + " at " + rate + " a second, µs", micros);
  }

  private static void sendNext(Queue<Request> requests, int connection, Promise<Void> drained) {
    Request request = requests.poll();
    if (request == null) {
      drained.complete();
      return;
    }
    request
        .send(connection)
        .onSuccess(_ -> sendNext(requests, connection, drained))
        .onFailure(drained::fail);
  }

  private static long cpuMicros(ComparedServer server) {
    return TimeUnit.MICROSECONDS.convert(
        ProcessHandle.of(server.pid()).orElseThrow().info().totalCpuDuration().orElseThrow());
  }

  private static double mebibytes(List<String> status, String field) {
    String line = status.stream().filter(one -> one.startsWith(field)).findFirst().orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
  }

  private static Bytes ciphertext() {
    byte[] noise = new byte[CIPHERTEXT_BYTES];
    ThreadLocalRandom.current().nextBytes(noise);
    return Bytes.of(noise);
  }
}
