package dev.parley.node.store.integrity;

import dev.parley.base.LateInit;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.StoreCondition;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.TableFile;
import dev.parley.node.store.db.Upgrade;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks a database in the background, on its own worker thread: it verifies the checksums of all
/// tables once a day and on request, and clears the warning about missing records when a peer has
/// the same records. Each round also deletes old databases that an upgrade has kept.
public final class IntegrityVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(IntegrityVerticle.class);

  /// The delay of the first checksum round, which keeps it out of the startup.
  public static final long FIRST_ROUND_MS = 60_000;

  private static final long ROUND_MS = 86_400_000;
  private static final long PEERS_MS = 5_000;

  /// Sync does not compare the records of the last ten seconds, and clocks differ. So only a
  /// comparison at least this long after the start covers everything that was lost.
  static final long UNCOMPARED_MS = 30_000;

  /// The average read rate. A single table of about 32 MB is read at full speed.
  private static final long BYTES_PER_MS = 8_000;

  private final Database database;
  private final @Nullable Addresses addresses;
  private final long startedMs;
  private final long firstRoundMs;
  private final Queue<String> tables = new ArrayDeque<>();
  @LateInit private P2pClient network;
  private long nextRound;
  private long roundStartedMs;
  private int roundTables;
  private volatile int rounds;

  /// @param addresses where to ask for peers; null if peers don't store the same data
  /// @param startedMs the time when the database was opened
  public IntegrityVerticle(
      Database database, @Nullable Addresses addresses, long startedMs, long firstRoundMs) {
    this.database = database;
    this.addresses = addresses;
    this.startedMs = startedMs;
    this.firstRoundMs = firstRoundMs;
  }

  int rounds() {
    return rounds;
  }

  @Override
  public Future<?> start() {
    nextRound = vertx.setTimer(firstRoundMs, _ -> begin());
    if (addresses != null && !database.damage().isComplete()) {
      network = new P2pClient(vertx, addresses, System::nanoTime);
      vertx.setPeriodic(PEERS_MS, this::askPeers);
    }
    return addresses == null
        ? Future.succeededFuture()
        : vertx
            .eventBus()
            .<StoreCondition.CheckTables>consumer(addresses.integrity())
            .handler(this::checkNow)
            .completion();
  }

  /// Starts a checksum round, unless one is running.
  private void checkNow(Message<StoreCondition.CheckTables> request) {
    if (tables.isEmpty()) {
      database.damage().checking(true, System.currentTimeMillis(), 0, 0);
      vertx.cancelTimer(nextRound);
      // Start asynchronously, so that the reply does not wait for the first table.
      nextRound = vertx.setTimer(1, _ -> begin());
    }
    request.reply(null);
  }

  private void begin() {
    Upgrade.deleteOldDatabases(database.directory(), Instant.now());
    tables.addAll(database.tables().keySet());
    roundTables = tables.size();
    roundStartedMs = System.currentTimeMillis();
    next();
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // Only this verticle writes.
  private void next() {
    database
        .damage()
        .checking(!tables.isEmpty(), roundStartedMs, roundTables, roundTables - tables.size());
    String table = tables.peek();
    if (table == null) {
      rounds++;
      LOG.info(
          "all tables of {} were read and compared with their checksums", database.directory());
      nextRound = vertx.setTimer(ROUND_MS, _ -> begin());
      return;
    }
    long bytes = verify(database.directory().resolve(table));
    vertx.setTimer(
        Math.max(1, bytes / BYTES_PER_MS),
        _ -> {
          tables.remove();
          next();
        });
  }

  /// Verifies a table and returns its size.
  private long verify(Path table) {
    try {
      long bytes = Files.size(table);
      TableFile.verify(table);
      return bytes;
    } catch (RocksDBException e) {
      database.damaged(e);
    } catch (IOException e) {
      // The table was removed by a compaction.
      LOG.debug("cannot read {}", table, e);
    }
    return 0;
  }

  private void askPeers(long timer) {
    network
        .state()
        .onSuccess(state -> {
          if (state.peers().stream().anyMatch(peer -> holdsTheSame(peer, startedMs))) {
            vertx.cancelTimer(timer);
            database.damage().setComplete();
            LOG.info(
                "a peer has the same records, so the warning ends; records that no peer had are only in your backups");
          }
        });
  }

  /// Whether sync found that a peer has all records from before `startedMs`. A peer with fewer
  /// domains cannot show that.
  static boolean holdsTheSame(NetworkState.Peer peer, long startedMs) {
    return peer.domains().size() == Domain.values().length
        && peer.domains().stream()
            .allMatch(domain -> domain.equalAt() >= startedMs + UNCOMPARED_MS);
  }
}
