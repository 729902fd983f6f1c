package dev.parley.node.store;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.group.GroupReplay;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.IntConsumer;

/// What a group costs in CPU however large it is, printed; to be run by hand with a number of
/// members. There are ten ops for each.
final class GroupBenchmark {

  private static final int TIMES = 2_000;

  private final TestStore store;
  private final Address admin;
  private final Hash group;
  private final int number;
  private final int members;
  private long ts = NOW;
  private int rounds;

  private GroupBenchmark(TestStore store, int number, int members) {
    this.store = store;
    this.number = number;
    this.members = members;
    admin = user(number);
    group = RecordFactory.group(admin, number);
  }

  public static void main(String[] arguments) throws Exception {
    int members = arguments.length == 0 ? 10_000 : Integer.parseInt(arguments[0]);
    Path directory = Files.createTempDirectory("parley-groups");
    StoreOptions wholeHeap =
        OptionsEditor.with(StoreOptions.at(directory), "maxReplayBytes", Long.MAX_VALUE);
    try (TestStore store = new TestStore(wholeHeap, NOW + 3_600_000)) {
      GroupBenchmark small = new GroupBenchmark(store, 1, 10);
      GroupBenchmark large = new GroupBenchmark(store, 2, members);
      small.fill();
      large.fill();
      // Before the writes, since rows of removed members make later pages slower.
      for (int round = 0; round < 3; round++) {
        small.measurePages();
        large.measurePages();
      }
      for (int round = 0; round < 3; round++) {
        small.measureWrites();
        large.measureWrites();
      }
      for (int round = 0; round < 3; round++) {
        small.measureLatency("alone");
        Thread replays = new Thread(() -> replayUntilInterrupted(store, large.group));
        replays.start();
        small.measureLatency("during replays of the large group");
        replays.interrupt();
        replays.join();
      }
      large.measure("replay", 3, _ -> GroupReplay.of(store.database, large.group));
    }
    slow(20_000);
    long start = cpuNanos();
    new TestStore(directory, NOW + 3_600_000).close();
    System.out.printf(Locale.ROOT, "restart: %d ms%n", (cpuNanos() - start) / 1_000_000);
  }

  /// A group that somebody founds to be slow: all are admins, act at once and are removed.
  private static void slow(int count) {
    Address founder = user(3);
    Hash chat = RecordFactory.group(founder, 3);
    MemberOp create = RecordFactory.create(founder, 3, ChatKind.GROUP, "slow", NOW);
    List<MemberOp> ops = new ArrayList<>(List.of(create));
    for (int i = 0; ops.size() < count; i++) {
      Address admin = user(1_000 + i);
      MemberOp appointment = op(founder, chat, OpType.ADD, admin, Role.ADMIN, NOW + i, create);
      ops.add(appointment);
      ops.add(op(admin, chat, OpType.ADD, founder, Role.ADMIN, NOW + i, appointment));
      ops.add(op(founder, chat, OpType.REMOVE, admin, Role.MEMBER, NOW + i, appointment));
    }
    GroupGraph graph = new GroupGraph(ops.stream().map(GroupOp::of).toList());
    long before = cpuNanos();
    GroupState.of(graph);
    System.out.printf(
        Locale.ROOT, "%d slow ops: %d ms%n", count, (cpuNanos() - before) / 1_000_000);
  }

  private static MemberOp op(
      Address author, Hash chat, OpType type, Address target, Role role, long ts, MemberOp prev) {
    return RecordFactory.op(author, chat, type, target, role, ChatKind.GROUP, ts, prev.key());
  }

  private void fill() {
    store.replica(stamped(RecordFactory.create(admin, number, ChatKind.GROUP, "title", ts)));
    List<SignedRecord> batch = new ArrayList<>();
    for (int i = 0; i < 10 * members; i++) {
      OpType type = i < members || i % 2 == 1 ? OpType.ADD : OpType.REMOVE;
      batch.add(stamped(op(type, 1_000 + (i < members ? i : i / 2 % members))));
      if (batch.size() == 1_000 || i == 10 * members - 1) {
        store.apply(batch, Source.REPLICA);
        batch.clear();
      }
    }
  }

  private void measurePages() {
    measure("page", TIMES, _ -> store.reads.answer(new Query.Members(admin, group, 10, null)));
  }

  private void measureWrites() {
    ts = Math.max(ts, store.nowMs);
    int first = 1_000_000 + TIMES * rounds++;
    measure(
        "send",
        TIMES,
        i ->
            store.local(
                RecordFactory.toGroup(
                    admin, group, ChatKind.GROUP, "hi " + first + i, store.nowMs)));
    measure(
        "add or remove",
        TIMES,
        i -> store.local(op(i % 2 == 0 ? OpType.ADD : OpType.REMOVE, first + i / 2)));
  }

  private static void replayUntilInterrupted(TestStore store, Hash chat) {
    try {
      while (!Thread.interrupted()) {
        GroupReplay.of(store.database, chat);
      }
    } catch (CancellationException _) {
      // The measurement is over.
    }
  }

  private void measureLatency(String when) {
    long[] nanos = new long[TIMES];
    int first = 1_000_000 + TIMES * rounds++;
    for (int i = 0; i < TIMES; i++) {
      long before = System.nanoTime();
      store.local(
          RecordFactory.toGroup(admin, group, ChatKind.GROUP, "hi " + first + i, store.nowMs));
      nanos[i] = System.nanoTime() - before;
    }
    Arrays.sort(nanos);
    System.out.printf(
        Locale.ROOT,
        "%d members, send %s: median %d us, 99%% below %d us%n",
        members,
        when,
        nanos[TIMES / 2] / 1_000,
        nanos[TIMES * 99 / 100] / 1_000);
  }

  private void measure(String what, int times, IntConsumer work) {
    long before = cpuNanos();
    for (int i = 0; i < times; i++) {
      work.accept(i);
    }
    double micros = (cpuNanos() - before) / 1e3 / times;
    System.out.printf(Locale.ROOT, "%d members, %s: %.0f us%n", members, what, micros);
  }

  private MemberOp op(OpType type, int target) {
    ts++;
    return RecordFactory.op(admin, group, type, user(target), Role.MEMBER, ChatKind.GROUP, ts);
  }

  private static MemberOp stamped(MemberOp op) {
    return op.withHlc(Hlc.of(op.signed().originTs(), 0));
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
