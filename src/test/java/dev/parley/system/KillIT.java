package dev.parley.system;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.backup.Backup;
import dev.parley.node.backup.BackupCheck;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupProgress;
import dev.parley.node.backup.Restore;
import dev.parley.node.config.NodeOptions;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.system.fixtures.AcknowledgementLog;
import dev.parley.system.fixtures.AcknowledgementLog.Contents;
import dev.parley.system.fixtures.DataDirectoryChecks;
import dev.parley.system.fixtures.Jar;
import dev.parley.system.fixtures.JarNode;
import dev.parley.system.fixtures.KillWorkload;
import dev.parley.system.fixtures.SteeredNode;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Kills the process of a private node at random moments, while it stores messages, ops and files,
/// expires, purges and makes backups. After each kill, its directory and its backups are compared
/// with a [AcknowledgementLog] of all answers.
///
/// `-Dparley.kills` sets the number of kills. `-Dparley.seed` chooses the work and the moments, but
/// not what the threads happen to do at them. The node's clock moves on by a day at every other
/// start, so records expire, and the store stays small.
@Tag("slow")
@Order(2)
class KillIT {

  private static final int KILLS = Integer.getInteger("parley.kills", 3);
  private static final long SEED = Long.getLong("parley.seed", 20);
  private static final int MOST_ANSWERS = KILLS < 10 ? 300 : 500;

  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /// With so many kills, each kind of work must have been hit.
  private static final int MANY_KILLS = 100;

  /// What a kill has interrupted. One kill can hit several of these.
  private enum During {
    START,
    RECOVERY,
    LOAD,
    UPLOAD,
    EXPIRY,
    PURGE,
    BACKUP
  }

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  private final Vertx vertx = Vertx.vertx();
  private final Random random = new Random(SEED);
  private final URI url = URI.create("http://127.0.0.1:" + FreePort.next());

  /// The test begins at one in the night, so that no day ends by itself.
  private final AtomicLong aheadMs =
      new AtomicLong(3_600_000 - System.currentTimeMillis() % Hlc.DAY_MS);

  private final InstantSource clock = () -> Instant.now().plusMillis(aheadMs.get());
  private final AcknowledgementLog ledger = new AcknowledgementLog(clock);
  private final Map<During, Integer> hits = new EnumMap<>(During.class);
  private final Set<Hash> deletedRecords = new HashSet<>();
  private final Set<FileRef> deletedFiles = new HashSet<>();
  private KillWorkload workload;
  private Path data;
  private BackupDirectory backups;
  private Contents before;
  private long startedMs;
  private long lastStartMs;
  private int lastBackup;
  private int restoredBackups;
  private int expired;

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  @Test
  void nothing_acknowledged_is_lost_and_nothing_deleted_comes_back() throws Exception {
    found();
    for (int kill = 1; kill <= KILLS; kill++) {
      try {
        startAndKill(kill);
      } catch (Exception | AssertionError e) {
        throw new AssertionError(
            String.format(Locale.ROOT, "kill %d of seed %d, in %s", kill, SEED, directory), e);
      }
      if (kill % 10 == 0) {
        System.out.printf(
            Locale.ROOT, "%tT %d kills, during %s%n", System.currentTimeMillis(), kill, hits);
      }
    }
    runToACleanStop();

    System.out.printf(
        Locale.ROOT,
        "kills=%d seed=%d during=%s%nacknowledged: messages=%d ops=%d file_records=%d pieces=%d%n"
            + "expired=%d purges=%d purged=%d withdrawals=%d backups=%d restored=%d%n",
        KILLS,
        SEED,
        hits,
        ledger.count(Domain.MESSAGES),
        ledger.count(Domain.MEMBERS),
        ledger.count(Domain.FILES),
        ledger.pieces(),
        expired,
        workload.purges(),
        ledger.purged().size(),
        workload.withdrawals(),
        lastBackup,
        restoredBackups);
    assertThat(List.of(expired, workload.purges(), restoredBackups)).doesNotContain(0);
    if (KILLS >= MANY_KILLS) {
      assertThat(hits).containsOnlyKeys(During.values());
    }
  }

  private void found() throws IOException {
    try (TestNetwork network =
        TestNetwork.found(vertx, directory, options -> options.withClock(clock))) {
      Terms days =
          Terms.NONE
              .with(Term.MESSAGE_DAYS, AcknowledgementLog.MESSAGE_DAYS)
              .with(Term.FILE_DAYS, AcknowledgementLog.FILE_DAYS);
      network.byRoot(OpType.CONFIGURE, network.root().address(), Role.MEMBER, days);
      SigningKey ada = network.addPerson(Role.ADMIN);
      workload = new KillWorkload(vertx, clock, ledger, ada, network.addPerson(Role.MEMBER));
      data = network.data("first");
    }
    backups = new BackupDirectory(Files.createDirectory(directory.resolve("backups")));
    before = ledger.read(data);
  }

  private void startAndKill(int kill) throws Exception {
    During aim = kill == 1 ? During.LOAD : kill == 2 ? During.RECOVERY : anyAim();
    // A shorter retention takes effect after a week.
    int days = kill == 2 ? 8 : aim == During.EXPIRY ? 1 : random.nextInt(2);
    aheadMs.addAndGet(days * Hlc.DAY_MS);
    boolean works = aim != During.START && aim != During.RECOVERY;
    Set<Hash> purgedBefore = ledger.purged();
    Set<String> databaseFiles = databaseFiles();
    String log;
    try (JarNode node = start()) {
      if (works) {
        node.awaitReady();
        lastStartMs = System.currentTimeMillis() - startedMs;
        work(node, aim);
      } else if (aim == During.RECOVERY) {
        awaitQuickly(() -> !databaseFiles().equals(databaseFiles));
        pause(lastStartMs / 4);
      } else {
        pause(lastStartMs);
      }
      hit(During.UPLOAD, workload.isUploading());
      workload.windDown();
      assertThat(node.process().isAlive()).as(node.log()).isTrue();
      node.kill();
      if (works) {
        workload.awaitEnd();
      }
      hit(During.LOAD, works);
      hit(During.START, node.output().isEmpty());
      hit(During.RECOVERY, node.output().isEmpty() && !databaseFiles().equals(databaseFiles));
      log = node.log();
    }
    hit(During.BACKUP, isBackingUp());

    int expiredBefore = expired;
    Contents now = check(log);
    hit(During.EXPIRY, expired > expiredBefore && !now.expired().isEmpty());
    hit(During.PURGE, works && now.records().stream().anyMatch(ledger.purged()::contains));
    if (log.contains(" purged records")) {
      assertThat(now.records()).as("left by a purge").noneMatch(purgedBefore::contains);
    }
  }

  /// Short tasks would seldom be hit by chance, so each is the aim of one kill in ten.
  private During anyAim() {
    int choice = random.nextInt(10);
    return choice < During.values().length ? During.values()[choice] : During.LOAD;
  }

  /// Lets people work for a random number of answers, and then until the aim has begun.
  private void work(JarNode node, During aim) throws Exception {
    int answers = 1 + random.nextInt(MOST_ANSWERS);
    int untilExpiry = aim == During.EXPIRY ? answers : 1 + random.nextInt(answers);
    tell(node, "confirm");
    workload.start(url, random);
    awaitQuickly(() -> workload.answers() >= untilExpiry);
    tell(node, "expire");
    awaitQuickly(() -> workload.answers() >= answers);
    int purges = workload.purges();
    switch (aim) {
      case UPLOAD -> awaitQuickly(workload::isUploading);
      case PURGE -> awaitQuickly(() -> workload.purges() > purges);
      case BACKUP -> awaitQuickly(this::isBackingUp);
      default -> {}
    }
    pause(aim == During.BACKUP ? 600 : aim == During.UPLOAD ? 40 : 200);
  }

  private void pause(long mostMs) throws InterruptedException {
    Thread.sleep((long) (random.nextDouble() * mostMs));
  }

  private boolean isBackingUp() {
    return backups.path().resolve(".parley-unfinished").toFile().lastModified() > startedMs;
  }

  /// The node finishes all that was interrupted, and serves what it must.
  private void runToACleanStop() throws Exception {
    try (JarNode node = start()) {
      node.awaitReady();
      tell(node, "confirm");
      workload.start(url, random);
      awaitQuickly(() -> workload.answers() > 0 && workload.purges() > 0 && ledger.pieces() > 0);
      workload.windDown();
      workload.awaitEnd();
      tell(node, "expire");
      Set<Hash> purged = ledger.purged();
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> {
            Contents now = ledger.read(data);
            assertThat(now.expired()).isEmpty();
            assertThat(now.records()).noneMatch(purged::contains);
            assertThat(now.files()).noneMatch(ledger::isDead);
            assertThat(backups.backups()).isNotEmpty();
          });
      workload.requireAllServed(url);
      node.process().getOutputStream().close();
      awaitQuickly(() -> !node.process().isAlive());
      check(node.log());
    }
  }

  /// Checks the directory and the backups of a node that has ended, and changes neither.
  private Contents check(String log) throws IOException {
    assertThat(log).doesNotContain("ERROR", "damaged", "no backup was made");
    DataDirectoryChecks.assertSound(data);
    Contents now = ledger.requireAllIn(data, Long.MAX_VALUE);
    assertThat(now.records()).as("deleted, and back").noneMatch(deletedRecords::contains);
    assertThat(now.files()).as("deleted, and back").noneMatch(deletedFiles::contains);
    if (log.contains(" expired records")) {
      assertThat(now.expired()).as("left by the expiry").isEmpty();
    }
    for (Hash key : before.records()) {
      if (!now.records().contains(key)) {
        deletedRecords.add(key);
        expired += ledger.hasOnlyExpired(key) ? 1 : 0;
      }
    }
    before.files().stream().filter(file -> !now.files().contains(file)).forEach(deletedFiles::add);
    before = now;
    checkBackups();
    return now;
  }

  /// All listed backups are whole, and each new one restores all that was answered before it.
  private void checkBackups() throws IOException {
    BackupCheck checksums = new BackupCheck();
    for (Backup backup : backups.backups()) {
      assertThat(checksums.problems(backup, BackupProgress.NONE)).isEmpty();
      if (backup.number() > lastBackup) {
        Path restored = directory.resolve("restored");
        Restore.run(backup, null, restored, BackupProgress.NONE);
        Instant begun = backup.manifest().time();
        DataDirectoryChecks.assertSound(restored);
        ledger.requireAllIn(restored, begun.toEpochMilli());
        try (Stream<Path> all = Files.walk(restored)) {
          all.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
        lastBackup = backup.number();
        restoredBackups++;
      }
    }
    assertThat(backups.backups().size()).isGreaterThanOrEqualTo(Math.min(lastBackup, 4));
  }

  private JarNode start() throws IOException {
    Map<String, String> settings = new HashMap<>(JarNode.UNLIMITED);
    settings.put("PARLEY_DATA", data.toString());
    settings.put("PARLEY_HTTP_HOST", url.getHost());
    settings.put("PARLEY_HTTP_PORT", String.valueOf(url.getPort()));
    settings.put(
        "PARLEY_STORE_DURABILITY", List.of("always", "interval", "never").get(random.nextInt(3)));
    // Small memory tables, so that kills hit flushes and compactions too.
    settings.put("PARLEY_STORE_CACHE_MB", "8");
    settings.put("PARLEY_BACKUP_DIRECTORY", backups.path().toString());
    settings.put("PARLEY_BACKUP_INTERVAL", "2s");
    settings.put("PARLEY_BACKUP_KEEP", "4");
    ProcessBuilder node =
        Jar.process(SteeredNode.class, directory, settings, String.valueOf(aheadMs.get()));
    startedMs = System.currentTimeMillis();
    return JarNode.starting(node);
  }

  private static void tell(JarNode node, String line) throws IOException {
    node.process().getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
    node.process().getOutputStream().flush();
  }

  private Set<String> databaseFiles() {
    return Set.copyOf(List.of(NodeOptions.database(data).toFile().list()));
  }

  private void hit(During work, boolean isHit) {
    if (isHit) {
      hits.merge(work, 1, Integer::sum);
    }
  }

  private static void awaitQuickly(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollInSameThread().pollInterval(Duration.ofMillis(5)).until(condition);
  }
}
