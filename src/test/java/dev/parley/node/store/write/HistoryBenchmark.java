package dev.parley.node.store.write;

import com.sun.management.OperatingSystemMXBean;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.retention.ReclaimableSpace;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.rocksdb.RocksDBException;

/// Prints the CPU time of new messages, late messages, pages and expiry in a store with four days
/// of history. Its arguments are the numbers of messages and of dialogs.
final class HistoryBenchmark {

  private static final int DAYS = 4;
  private static final long FIRST_MS = RecordFactory.NOW - DAYS * Hlc.DAY_MS;
  private static final NodeId NODE = RecordFactory.node(0);
  private static final int BATCH = 32;
  private static final int SAMPLE = 20_000;
  private static final int TURN = 8_000;

  private final TestStore store;
  private final int dialogs;
  private final Random random = new Random(1);

  /// The CPU time of this thread in the store, without the time to make messages.
  private long nanos;

  private HistoryBenchmark(TestStore store, int dialogs) {
    this.store = store;
    this.dialogs = dialogs;
  }

  public static void main(String[] arguments) throws IOException, RocksDBException {
    int count = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_000_000;
    int dialogs = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 10_000;
    Path directory = Files.createTempDirectory("parley-history");
    try (TestStore store = new TestStore(directory)) {
      new HistoryBenchmark(store, dialogs).run(count);
    } finally {
      DamagedFiles.delete(directory, ".*");
      Files.delete(directory);
    }
  }

  private void run(int count) throws RocksDBException {
    long history = DAYS * Hlc.DAY_MS;
    write(count, i -> FIRST_MS + i * history / count);
    print("filling", count);
    store.database.compact();
    for (int round = 0; round < 2; round++) {
      long now = store.nowMs;
      store.nowMs += SAMPLE;
      write(SAMPLE, i -> now + i);
      print("new message", SAMPLE);
      write(SAMPLE, _ -> FIRST_MS + random.nextLong(history));
      print("late message", SAMPLE);
      readPages();
    }
    replaceDay(count / DAYS);
    readPages();
    freeSpace();
  }

  private void write(int count, LongUnaryOperator timeOf) {
    for (int done = 0; done < count; ) {
      List<Message> batch = new ArrayList<>();
      while (batch.size() < BATCH && done < count) {
        batch.add(message(timeOf.applyAsLong(done++)));
      }
      nanos -= threadNanos();
      store.apply(batch, Source.REPLICA);
      nanos += threadNanos();
    }
  }

  /// As large as a short encrypted text.
  private Message message(long ms) {
    int dialog = random.nextInt(dialogs);
    byte[] control = new byte[196];
    random.nextBytes(control);
    Signed signed =
        new Signed(RecordFactory.user(dialog), ms, NODE, 1, RecordFactory.signature(ms), 0);
    return Message.dialog(RecordFactory.user(dialog + 1), 0, "", Bytes.of(control), signed)
        .withHlc(Hlc.of(ms, 0));
  }

  private void readPages() {
    int pages = 3_000;
    for (int i = 0; i < pages; i++) {
      int dialog = random.nextInt(dialogs);
      Address reader = RecordFactory.user(dialog);
      Address peer = RecordFactory.user(dialog + 1);
      Query.Messages page =
          new Query.Messages(reader, Ids.dmChat(reader, peer), peer, MessageRange.latest(50));
      nanos -= threadNanos();
      store.reads.answer(page);
      nanos += threadNanos();
    }
    print("page", pages);
  }

  /// Expires the first day. Writing a new day takes turns with it, to meet the same machine.
  private void replaceDay(int count) throws RocksDBException {
    long dayMs = FIRST_MS + Hlc.DAY_MS + store.options.retention().toMillis();
    store.nowMs = dayMs + Hlc.DAY_MS - 1;
    long expiryNanos = 0;
    int deleted = 0;
    for (int last = TURN; last == TURN; deleted += last) {
      expiryNanos -= threadNanos();
      last = expire();
      expiryNanos += threadNanos();
      int first = deleted;
      write(last, i -> dayMs + (first + i) % count * Hlc.DAY_MS / count);
    }
    print("next day", deleted);
    nanos = expiryNanos;
    print("expiry", deleted);
  }

  private int expire() throws RocksDBException {
    int deleted = 0;
    for (int i = 0; i < TURN / Expiry.SLICE; i++) {
      deleted += store.writes.expire(Expiry.SLICE);
    }
    return deleted;
  }

  private void freeSpace() throws RocksDBException {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long before = store.database.diskBytes();
    long start = system.getProcessCpuTime();
    ReclaimableSpace.free(store.database, () -> false);
    System.out.printf(
        Locale.ROOT,
        "compaction    from %d to %d MiB (estimated waste: %d MiB) in %.1f s of CPU%n",
        before >> 20,
        store.database.diskBytes() >> 20,
        ReclaimableSpace.bytes(store.database) >> 20,
        (system.getProcessCpuTime() - start) / 1e9);
  }

  private void print(String name, int count) {
    System.out.printf(Locale.ROOT, "%-13s %8d times %6.1f µs%n", name, count, nanos / 1e3 / count);
    nanos = 0;
  }

  private static long threadNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
