package dev.parley.cli;

import dev.parley.Copy;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Signature;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.Signed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * The store of a node that has run for 3 000 days: a thirtieth of its messages on the first day, a
 * third on the last, and the others in between. Their signatures are made up.
 *
 * @param data the data directory
 * @param records how many messages it has
 * @param firstDay days since 1970
 */
record LargeStore(Path data, long records, int firstDay) {

  static final int DAYS = 3_000;
  static final int RETENTION_DAYS = 3_650;

  private static final Signed TEMPLATE = new RandomRecords(1).signed();
  private static final int BATCH = 1_000;

  /** The number of dialogs at a time. */
  private static final int DIALOGS = 2_000;

  /** So many messages follow each other in one dialog. */
  private static final int IN_A_ROW = 20;

  /** Creates the store, or uses one that an earlier call has completed in this directory. */
  static LargeStore in(Path data, long records, LongConsumer progress) throws IOException {
    Path done = data.resolve("first-day-of-" + records);
    if (Files.exists(done)) {
      return new LargeStore(data, records, Integer.parseInt(Files.readString(done)));
    }
    LargeStore large = new LargeStore(data, records, today() - DAYS);
    large.fill(progress);
    Files.writeString(done, String.valueOf(large.firstDay));
    return large;
  }

  private static int today() {
    return (int) (System.currentTimeMillis() / Hlc.DAY_MS);
  }

  long onFirstDay() {
    return records / 30;
  }

  /** The retention with which the first day has expired, and no other. */
  int retentionWithoutFirstDay() {
    return today() - firstDay - 1;
  }

  private void fill(LongConsumer progress) {
    Random random = new Random(1);
    List<Message> batch = new ArrayList<>(BATCH);
    try (InlineStore store = openForFilling(data)) {
      for (long i = 0; i < records; i++) {
        batch.add(message(i / IN_A_ROW, timeOf(i), random));
        if (batch.size() == BATCH || i == records - 1) {
          store.apply(batch, Source.REPLICA);
          batch.clear();
          progress.accept(i + 1);
        }
      }
    }
  }

  private long timeOf(long number) {
    long onLastDay = records / 3;
    long between = records - onFirstDay() - onLastDay;
    double days;
    if (number < onFirstDay()) {
      days = (double) number / onFirstDay();
    } else if (number < onFirstDay() + between) {
      days = 1 + (double) (number - onFirstDay()) / between * (DAYS - 2);
    } else {
      days = DAYS - 1 + (double) (number - onFirstDay() - between) / onLastDay;
    }
    return firstDay * Hlc.DAY_MS + (long) (days * Hlc.DAY_MS);
  }

  /**
   * A message with a made-up signature.
   *
   * @param turn chooses the dialog
   */
  static Message message(long turn, long ts, Random random) {
    byte[] signature = TEMPLATE.signature().toArray();
    for (int i = 1; i < 64; i++) {
      // The first byte of each half stays, so that both numbers remain in their range.
      signature[i] = i == 32 ? signature[i] : (byte) random.nextInt();
    }
    Signed signed =
        new Signed(
            TEMPLATE.author(),
            ts,
            TEMPLATE.origin(),
            TEMPLATE.version(),
            Signature.of(signature),
            Hlc.of(ts, 0));
    // Half of the dialogs go on for all the years, the others for a month.
    int dialog = new SplittableRandom(turn).nextInt(DIALOGS);
    long month = dialog % 2 == 0 ? 0 : ts / (30 * Hlc.DAY_MS);
    byte[] peer = ByteBuffer.allocate(Address.LENGTH).putInt(dialog).putLong(month).array();
    return Message.dialog(
        Address.of(peer), 0, "message " + random.nextInt(100_000_000), Bytes.EMPTY, signed);
  }

  /** Opens a data directory with the retention that keeps all days. */
  static InlineStore open(Path data) {
    return Store.open(options(data), InstantSource.system()).inline();
  }

  /** The same with more memory than a node has, which only makes filling faster. */
  private static InlineStore openForFilling(Path data) {
    StoreOptions options =
        Copy.with(options(data), "cacheBytes", 1L << 30, "writeBufferBytes", 256L << 20);
    return Store.open(options, InstantSource.system()).inline();
  }

  private static StoreOptions options(Path data) {
    StoreOptions options = StoreOptions.at(NodeOptions.database(data));
    return options.withRetention(Duration.ofDays(RETENTION_DAYS));
  }

  /** Copies the database as a checkpoint does: tables never change, so they are only linked. */
  void copyTo(Path otherData) throws IOException {
    Path target = Files.createDirectories(NodeOptions.database(otherData));
    try (Stream<Path> files = Files.list(NodeOptions.database(data))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = target.resolve(file.getFileName());
        if (file.toString().endsWith(".sst")) {
          Files.createLink(copy, file);
        } else {
          Files.copy(file, copy);
        }
      }
    }
  }

  /** The size of the tables and logs in a data directory, also while its node runs. */
  static long bytesIn(Path data) throws IOException {
    try (Stream<Path> files = Files.list(NodeOptions.database(data))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
