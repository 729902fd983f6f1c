package dev.parley.system;

import static dev.parley.Wait.await;
import static dev.parley.system.fixtures.BalancedNetwork.NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.client.ClientOptions;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.client.network.LinkClient;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Hash;
import dev.parley.system.fixtures.BalancedNetwork;
import dev.parley.system.fixtures.Balancer;
import dev.parley.system.fixtures.JarNetwork;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes behind round robin. While users write, one after the other is killed, loses its disk
/// and is replaced: no send fails, and nothing is lost that was answered as replicated.
///
/// `-Dparley.kills` sets the number of kills, `-Dparley.balancer` the program, and `-Dparley.pause`
/// the milliseconds between two messages of a sender. With `-Dparley.wait=committed` the test
/// trusts that answer instead, and should fail.
@Tag("slow")
@Order(2)
class LostDiskIT {

  private static final int KILLS = Integer.getInteger("parley.kills", 1);
  private static final String WAIT = System.getProperty("parley.wait", "replicated");
  private static final String BALANCER = System.getProperty("parley.balancer", "caddy");
  private static final int SENDERS = 8;
  private static final long PAUSE_MS = Long.getLong("parley.pause", KILLS == 1 ? 1_000 : 250);

  /// The confirmed writes before each kill, and as many after it.
  private static final int WRITES = 30;

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /// The log of one round, which has a dialog of its own. No node can change it.
  private record Round(Recipient dialog, Set<Hash> confirmed) {

    Round() {
      this(new Recipient.Peer(SigningKey.random().address()), ConcurrentHashMap.newKeySet());
    }
  }

  @TempDir private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final SigningKey user = SigningKey.random();
  private final List<Round> rounds = new ArrayList<>();
  private final List<Future<Void>> senders = new ArrayList<>();
  private final Recorder waits = new Recorder(3);
  private final AtomicInteger unconfirmed = new AtomicInteger();
  private volatile Round round = new Round();
  private volatile boolean isOver;

  @AfterEach
  void stop() throws Exception {
    isOver = true;
    await(vertx.close());
  }

  @Test
  void nothing_replicated_is_lost_with_a_disk() throws Exception {
    Balancer.Kind kind = Balancer.Kind.valueOf(BALANCER.toUpperCase(Locale.ROOT));
    try (BalancedNetwork network = new BalancedNetwork(vertx, directory, kind)) {
      network.start(0);
      for (int node = 1; node < NODES; node++) {
        start(network, node);
      }
      startSenders(network);
      for (int kill = 0; kill < KILLS; kill++) {
        killAndReplace(network, kill % NODES);
      }
      isOver = true;
      await(Future.all(senders), Wait.LONG);
      network.converged();
      for (int node = 0; node < NODES; node++) {
        awaitAllOn(network, node, rounds);
      }
      System.out.printf(
          Locale.ROOT,
          "%d kills: %d messages were answered as %s and are on all nodes; %d got another answer%n",
          KILLS,
          rounds.stream().mapToInt(one -> one.confirmed().size()).sum(),
          WAIT,
          unconfirmed.get());
    }
  }

  /// The moment that a kill hits only by chance: the node has answered, and its peer has nothing.
  @Test
  void a_write_that_is_only_committed_is_lost_with_a_disk() throws Exception {
    try (JarNetwork network = new JarNetwork(vertx, directory, 2)) {
      network.makeSiblings();
      network.hide();
      network.embedAll();
      ParleyClientImpl client =
          ParleyClientImpl.create(vertx, ClientOptions.of(network.url(0), user));
      Callable<Receipt> send =
          () -> await(client.send(round.dialog(), Draft.text("hello"), WriteConcern.REPLICATED));
      Receipt safe = await().atMost(PATIENCE).until(send, Receipt::isReplicated);

      network.partition(Set.of(0));
      Receipt unsafe = send.call();
      network.terminate(0);

      assertThat(unsafe.status()).isEqualTo("committed");
      ParleyClientImpl survivor =
          ParleyClientImpl.create(vertx, ClientOptions.of(network.url(1), user));
      assertThat(stored(survivor, round.dialog()))
          .contains(safe.key())
          .doesNotContain(unsafe.key());
      network.terminate(1);
    }
  }

  private void killAndReplace(BalancedNetwork network, int victim) throws Exception {
    round = rounds.isEmpty() ? round : new Round();
    rounds.add(round);
    waits.reset();
    awaitWrites();
    Histogram before = waits.getIntervalHistogram();
    String lost = network.destroy(victim);
    awaitWrites();
    Histogram after = waits.getIntervalHistogram();
    // The promise is for one disk at a time, so both survivors must have everything before the
    // next.
    for (int node = 0; node < NODES; node++) {
      if (node != victim) {
        awaitAllOn(network, node, rounds.subList(Math.max(0, rounds.size() - 2), rounds.size()));
      }
    }
    if (rounds.size() < KILLS) {
      network.remove(lost);
    }
    start(network, victim);
    System.out.printf(
        Locale.ROOT,
        "kill %d: users waited %d ms at most (median %d); before it %d ms (%d); during the replacement %d ms%n",
        rounds.size(),
        after.getMaxValue(),
        after.getValueAtPercentile(50),
        before.getMaxValue(),
        before.getValueAtPercentile(50),
        waits.getIntervalHistogram().getMaxValue());
  }

  /// With one kill, only its victim must be a process. The other nodes cost less in this JVM.
  private static void start(BalancedNetwork network, int node) throws Exception {
    if (KILLS == 1) {
      network.embed(node);
    } else {
      network.start(node);
    }
  }

  private void startSenders(BalancedNetwork network) throws Exception {
    ParleyClientImpl client =
        network.client(ClientOptions.of(network.url(), user).withRetry(PATIENCE));
    await(LinkClient.of(client).join(JoinLink.parse(network.invite())));
    for (int node = 0; node < NODES; node++) {
      ParleyClientImpl direct = network.client(ClientOptions.of(network.url(node), user));
      await()
          .alias("the join at each node")
          .atMost(PATIENCE)
          .ignoreExceptions()
          .until(() -> stored(direct, round.dialog()).isEmpty());
    }
    for (int i = 0; i < SENDERS; i++) {
      Promise<Void> end = Promise.promise();
      senders.add(end.future());
      vertx.setTimer(1 + i * PAUSE_MS / SENDERS, _ -> send(client, end));
    }
  }

  private void send(ParleyClientImpl client, Promise<Void> end) {
    if (isOver) {
      end.complete();
      return;
    }
    Round current = round;
    long start = System.nanoTime();
    client
        .send(
            current.dialog(),
            Draft.text("at " + start),
            WriteConcern.valueOf(WAIT.toUpperCase(Locale.ROOT)))
        .onSuccess(receipt -> {
          waits.recordValue((System.nanoTime() - start) / 1_000_000);
          log(current, receipt);
          vertx.setTimer(PAUSE_MS, _ -> send(client, end));
        })
        .onFailure(end::fail);
  }

  private void log(Round current, Receipt receipt) {
    if (receipt.status().equals(WAIT)) {
      current.confirmed().add(receipt.key());
    } else {
      unconfirmed.incrementAndGet();
    }
  }

  private void awaitWrites() {
    int goal = round.confirmed().size() + WRITES;
    await()
        .atMost(PATIENCE)
        .until(() -> round.confirmed().size() >= goal || senders.stream().anyMatch(Future::failed));
    assertThat(senders).filteredOn(Future::failed).map(Future::cause).as("failed sends").isEmpty();
  }

  /// Waits until a node itself lists all that was confirmed in these rounds so far.
  private void awaitAllOn(BalancedNetwork network, int node, List<Round> checked) throws Exception {
    ParleyClientImpl client =
        ParleyClientImpl.create(vertx, ClientOptions.of(network.url(node), user));
    for (Round one : checked) {
      Set<Hash> missing = new HashSet<>(one.confirmed());
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofSeconds(2))
          .untilAsserted(() -> {
            missing.removeAll(stored(client, one.dialog()));
            assertThat(missing).as("answered as %s, and not on node %d", WAIT, node).isEmpty();
          });
    }
    await(client.close());
  }

  private static Set<Hash> stored(ParleyClientImpl client, Recipient dialog) throws Exception {
    Set<Hash> stored = new HashSet<>();
    MessageFilter filter = MessageFilter.latest(500);
    while (true) {
      MessagePage page = await(client.messages(dialog, filter));
      page.messages().forEach(message -> stored.add(message.key()));
      if (page.next() == null) {
        return stored;
      }
      filter = filter.next(page.next());
    }
  }
}
