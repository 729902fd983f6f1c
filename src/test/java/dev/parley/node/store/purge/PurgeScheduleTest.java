package dev.parley.node.store.purge;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.node.store.RecordFactory.dialog;
import static dev.parley.node.store.RecordFactory.signed;
import static dev.parley.node.store.purge.PrivateStore.BEN;
import static dev.parley.node.store.purge.PrivateStore.CLEO;
import static dev.parley.node.store.purge.PrivateStore.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.base.DiskSpace;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Purges in a store with its verticles.
@ExpectedErrors("the disk is nearly full")
class PurgeScheduleTest {

  private final Addresses addresses = Addresses.of(RecordFactory.node(0));
  private final Random random = new Random(1);

  @TempDir Path directory;
  private Vertx vertx;
  private PrivateStore club;
  private Store store;

  @BeforeEach
  void open() {
    vertx = Vertx.vertx();
    BusCodec.registerAll(vertx.eventBus());
    club = new PrivateStore(directory);
  }

  @AfterEach
  void close() {
    await(store.undeploy(vertx));
    store.close();
    await(vertx.close());
    club.close();
  }

  private void deploy(StoreOptions options) {
    club.close();
    store = club.openStore(options);
    await(store.deploy(vertx, addresses));
  }

  private Future<?> submit(SignedRecord record) {
    Submission submission =
        new Submission(List.of(PrivateStore.stamped(record)), Source.REPLICA, false);
    return vertx.eventBus().request(addresses.writer(), submission);
  }

  /// Random, so that compression leaves it as it is.
  private String secret() {
    return random
        .ints(40, '0', 'z')
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private Message withControl(String secret) {
    // Among enough random bytes, the block of a table is not compressed at all.
    byte[] control = new byte[30_000];
    random.nextBytes(control);
    System.arraycopy(secret.getBytes(StandardCharsets.US_ASCII), 0, control, 100, secret.length());
    return Message.dialog(CLEO, 0, "", Bytes.of(control), signed(BEN, club.tick()));
  }

  private static boolean isIn(Path directory, String secret) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        if (Files.isRegularFile(file)
            && Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret)) {
          return true;
        }
      }
    } catch (NoSuchFileException compactedMeanwhile) {
      return isIn(directory, secret);
    }
    return false;
  }

  @Test
  void purged_bytes_leave_tables_and_logs_and_the_operator_deletes_the_copy() throws IOException {
    String inTable = secret();
    String inLog = secret();
    String title = secret();
    club.receive(withControl(inTable));
    MemberOp group = RecordFactory.create(CLEO, 1, ChatKind.GROUP, title, club.tick());
    Message late = withControl(inLog);
    MemberOp purge =
        club.purgeOp(Terms.NONE.with(Term.AUTHORS, BEN).with(Term.CHATS, group.chat()));
    deploy(club.options);
    await(submit(group));
    await(submit(late));
    Path database = club.options.directory();
    assertThat(isIn(database, inTable) && isIn(database, inLog) && isIn(database, title)).isTrue();

    await(submit(purge));

    await()
        .until(() -> !isIn(database, inTable) && !isIn(database, inLog) && !isIn(database, title));
    assertThat(isIn(club.undo, inTable)).isTrue();
    await().until(() -> store.reads().stats().purgedBytes() > 60_000);

    await(vertx.eventBus().request(addresses.purged(), null));

    assertThat(club.undoFiles()).isEmpty();
    assertThat(store.reads().stats().purgedBytes()).isZero();
  }

  @Test
  void a_purge_is_carried_out_on_a_disk_that_takes_no_more_messages() {
    club.receive(dialog(STRANGER, BEN, "junk", club.tick()));
    Message text = dialog(BEN, CLEO, "hello", club.tick());
    MemberOp purge = club.purgeOp(Terms.NONE.with(Term.STRANGERS));
    long free = DiskSpace.free(directory).orElseThrow();
    deploy(OptionsEditor.with(club.options, "minFreeDiskBytes", free / 2 * 3));

    assertThat(Refusal.of(failure(submit(text)))).isEqualTo(Refusal.DISK_FULL);
    await(submit(purge));

    await().until(() -> store.reads().answer(new Query.StoredBy(STRANGER)).equals(0L));
  }
}
