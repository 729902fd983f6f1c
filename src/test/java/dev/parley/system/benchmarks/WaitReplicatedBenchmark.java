package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNetwork;
import dev.parley.system.fixtures.TcpProxy;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// What `wait=replicated` adds to `wait=committed`, beside the round trip between nodes. Three
/// nodes in this JVM sync each commit, and talk through cables with a delay. The three measurements
/// take turns, so other work on the machine slows them alike.
final class WaitReplicatedBenchmark {

  private static final int NODES = 3;
  private static final int WRITERS = 16;
  private static final int TURNS = 40;
  private static final List<Integer> ONE_WAY_MILLIS = List.of(0, 25, 100);
  private static final List<Integer> AT_ONCE = List.of(1, WRITERS);

  private final Recipient peer = new Recipient.Peer(SigningKey.random().address());
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger unconfirmed = new AtomicInteger();
  private final ParleyClient client;
  private final NetSocket echo;

  private WaitReplicatedBenchmark(ParleyClient client, NetSocket echo) {
    this.client = client;
    this.echo = echo;
  }

  public static void main(String[] args) throws Exception {
    Jar.useLauncher();
    Path directory = Files.createTempDirectory("parley-replicated");
    Vertx vertx = Vertx.vertx();
    try (JarNetwork network = new JarNetwork(vertx, directory, NODES)) {
      network.set("PARLEY_STORE_DURABILITY", "always");
      network.makeSiblings();
      network.hide();
      network.embedAll();
      NetServer server =
          await(
              vertx
                  .createNetServer()
                  .connectHandler(in -> in.handler(in::write))
                  .listen(0, "127.0.0.1"));
      TcpProxy cable = await(TcpProxy.lay(vertx, server.actualPort()));
      URI first = network.url(0);
      NetClient dialer = vertx.createNetClient();
      WaitReplicatedBenchmark benchmark =
          new WaitReplicatedBenchmark(
              ParleyClient.create(vertx, ClientOptions.of(first, SigningKey.random())),
              await(dialer.connect(cable.port(), "127.0.0.1")));
      await().until(() -> await(benchmark.send(WriteConcern.REPLICATED)).isReplicated());
      System.out.println("warm-up: " + benchmark.measure(WRITERS));
      for (int millis : ONE_WAY_MILLIS) {
        network.delay(millis);
        cable.delay(millis);
        for (int atOnce : AT_ONCE) {
          System.out.printf(
              Locale.ROOT,
              "delay %d ms, %d at once: %s%n",
              millis,
              atOnce,
              benchmark.measure(atOnce));
        }
      }
      await(dialer.close());
    } finally {
      await(vertx.close());
      Benchmarks.delete(directory);
    }
  }

  private String measure(int atOnce) throws Exception {
    Histogram roundTrip = new ConcurrentHistogram(3);
    Histogram committed = new ConcurrentHistogram(3);
    Histogram replicated = new ConcurrentHistogram(3);
    unconfirmed.set(0);
    for (int turn = 0; turn < TURNS; turn++) {
      time(1, this::ping, roundTrip);
      time(atOnce, () -> send(WriteConcern.COMMITTED), committed);
      time(atOnce, () -> send(WriteConcern.REPLICATED).onSuccess(this::count), replicated);
    }
    return String.format(
        Locale.ROOT,
        "medians: round trip %.1f ms, committed %.1f ms, replicated %.1f ms; %d not replicated",
        median(roundTrip),
        median(committed),
        median(replicated),
        unconfirmed.get());
  }

  private static double median(Histogram micros) {
    return micros.getValueAtPercentile(50) / 1e3;
  }

  private static void time(int atOnce, Supplier<Future<?>> action, Histogram micros)
      throws Exception {
    List<Future<?>> running = new ArrayList<>();
    for (int i = 0; i < atOnce; i++) {
      long start = System.nanoTime();
      running.add(
          action.get().andThen(_ -> micros.recordValue((System.nanoTime() - start) / 1_000)));
    }
    await(Future.all(running));
  }

  private Future<Void> ping() {
    Promise<Void> back = Promise.promise();
    echo.handler(_ -> back.complete()).write("x");
    return back.future();
  }

  private Future<Receipt> send(WriteConcern concern) {
    return client.send(peer, Draft.text("hello " + sent.incrementAndGet()), concern);
  }

  private void count(Receipt receipt) {
    unconfirmed.addAndGet(receipt.isReplicated() ? 0 : 1);
  }
}
