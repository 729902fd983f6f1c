package dev.parley.system.benchmarks;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.system.fixtures.Benchmarks;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Measures the writer alone, with an fsync for each batch, in one store that keeps growing. The
/// messages are those of `parley bench http`. The arguments are the batch sizes.
final class WriterBenchmark {

  private static final int CHATS = Benchmarks.CHATS;
  private static final int CHATS_PER_GROUP = 5;
  private static final int GROUP_SIZE = 10;
  private static final int SENDS_PER_NEW_DIALOG = 100;
  private static final int CIPHERTEXT_BYTES = 256;
  private static final int WARM_UP_ROUNDS = 3;
  private static final int ROUNDS = 5;
  private static final int MAX_RECORDS_PER_ROUND = 40_960;
  private static final int MAX_BATCHES_PER_ROUND = 4_096;

  private final SplittableRandom random = new SplittableRandom(1);
  private final NodeId node =
      NodeId.of(PrivateKey.of(KeyType.SECP256K1, bytes(Hash.LENGTH)).peerId().bytes());
  private final List<Address> users = Stream.generate(this::newUser).limit(CHATS).toList();
  private final Addresses addresses = Addresses.of(node);
  private final Vertx vertx = Vertx.vertx();
  private final List<Hash> groups = new ArrayList<>();

  private WriterBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    List<Integer> batches =
        arguments.length == 0
            ? List.of(1, 8, 64, 512)
            : Stream.of(arguments).map(Integer::valueOf).toList();
    Path directory = Files.createTempDirectory("writer");
    try (Store store = Store.open(StoreOptions.at(directory), InstantSource.system())) {
      new WriterBenchmark().run(store, batches);
    } finally {
      Benchmarks.delete(directory);
    }
  }

  private void run(Store store, List<Integer> batches) {
    try {
      BusCodec.registerAll(vertx.eventBus());
      await(store.deploy(vertx, addresses));
      for (int chat = 0; chat < CHATS; chat += CHATS_PER_GROUP) {
        groups.add(createGroup(chat));
      }
      batches.forEach(this::measure);
      await(store.undeploy(vertx));
    } finally {
      await(vertx.close());
    }
  }

  private void measure(int batch) {
    List<Double> micros = new ArrayList<>();
    List<Double> rates = new ArrayList<>();
    int count = Math.min(MAX_BATCHES_PER_ROUND, MAX_RECORDS_PER_ROUND / batch);
    for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
      List<List<SignedRecord>> all =
          Stream.generate(() -> Stream.generate(this::message).limit(batch).toList())
              .limit(count)
              .toList();
      long cpuBefore = writerCpuNanos();
      long before = System.nanoTime();
      all.forEach(this::write);
      if (round >= 0) {
        rates.add(1e9 * count * batch / (System.nanoTime() - before));
        micros.add((writerCpuNanos() - cpuBefore) / 1e3 / count / batch);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "batches of %d: %s records a second, %s us of the writer's CPU for each%n",
        batch,
        Comparison.cell("%.0f", rates),
        Comparison.cell("%.1f", micros));
  }

  private void write(List<SignedRecord> records) {
    Submission submission = new Submission(records, Submission.Source.LOCAL, true);
    Outcomes written =
        await(vertx.eventBus().<Outcomes>request(addresses.writer(), submission)).body();
    assertThat(written.outcomes()).allMatch(one -> one.status() == Outcome.Status.STORED);
  }

  private static long writerCpuNanos() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().contains("writer"))
        .mapToLong(
            thread -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId()))
        .sum();
  }

  private Hash createGroup(int chat) {
    Address creator = user(chat);
    MemberOp op =
        MemberOp.create(ChatKind.GROUP, Bytes.of(bytes(Limits.NONCE_BYTES)), "", signed(creator));
    List<SignedRecord> ops = new ArrayList<>(List.of(op));
    for (int member = 1; member < GROUP_SIZE; member++) {
      op =
          MemberOp.of(
              op.chat(),
              user(chat + member),
              OpType.ADD,
              Role.MEMBER,
              ChatKind.GROUP,
              Bytes.EMPTY,
              "",
              List.of(op.key()),
              signed(creator));
      ops.add(op);
    }
    write(ops);
    return op.chat();
  }

  private SignedRecord message() {
    int chat = random.nextInt(CHATS);
    Bytes control = Bytes.of(bytes(CIPHERTEXT_BYTES));
    if (random.nextInt(SENDS_PER_NEW_DIALOG) == 0) {
      return Message.dialog(newUser(), 0, "", control, signed(user(chat)));
    }
    if (chat % CHATS_PER_GROUP == 0) {
      Signed signed = signed(user(chat + random.nextInt(GROUP_SIZE)));
      return Message.group(
          groups.get(chat / CHATS_PER_GROUP), ChatKind.GROUP, 0, "", control, signed);
    }
    int author = random.nextInt(2);
    return Message.dialog(user(chat + 1 - author), 0, "", control, signed(user(chat + author)));
  }

  /// Returns a signature that is well-formed but not genuine, since the writer verifies none.
  private Signed signed(Address author) {
    byte[] signature = bytes(Signature.LENGTH);
    signature[32] = 0;
    signature[64] = 1;
    return new Signed(
        author, System.currentTimeMillis(), node, SigningString.PLAIN, Signature.of(signature), 0);
  }

  private Address user(int index) {
    return users.get(index % users.size());
  }

  private Address newUser() {
    return Address.of(bytes(Address.LENGTH));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
