package dev.parley.node.files;

import static dev.parley.Wait.await;
import static dev.parley.node.bus.files.FileRequest.LIST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.Durability;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesVerticleTest {

  private static final Duration NEVER = Duration.ofHours(1);

  private final Addresses addresses = Addresses.of(RecordFactory.node(0));
  private final FakeLiveness records = new FakeLiveness();
  private final SampleFile file =
      records.add(SampleFile.of(RecordFactory.user(1), Pieces.PIECE_BYTES, 1));
  private final Vertx vertx = Vertx.vertx();
  private FileDirectory directory;
  private FileStore store;

  @BeforeEach
  void open(@TempDir Path data) {
    BusCodec.registerAll(vertx.eventBus());
    directory = FileDirectory.in(data);
    store = records.storeIn(directory);
  }

  @AfterEach
  void close() {
    await(vertx.close());
  }

  private String deploy(Duration sync, Duration wait) {
    return await(vertx.deployVerticle(new FilesVerticle(addresses, store, records, sync, wait)));
  }

  /// A new one for each call, since a client is for one thread.
  private FilesClient client() {
    return new FilesClient(vertx, addresses, 1);
  }

  private byte mark() throws IOException {
    try (StoredFile stored = StoredFile.open(directory.file(file.ref()), false)) {
      return stored.mark(0);
    }
  }

  @Test
  void a_reader_publishes_what_it_misses_and_gets_it_when_it_arrives() {
    deploy(NEVER, NEVER);
    Promise<FileWanted> wanted = Promise.promise();
    await(client().onWanted(wanted::tryComplete).completion());

    Future<Bytes> reading = client().await(file.live(), 0);
    assertThat(await(wanted.future())).isEqualTo(new FileWanted(file.live(), 0));
    await(client().putList(file.live(), file.list()));
    await(client().putPiece(file.live(), 0, file.piece(0)));

    assertThat(await(reading)).isEqualTo(file.piece(0));
  }

  @Test
  void a_reader_gives_up_when_nothing_arrives() {
    deploy(NEVER, Duration.ofMillis(1));

    assertThat(await(client().await(file.live(), LIST))).isNull();
  }

  @Test
  void pieces_are_synced_after_the_interval() {
    deploy(Duration.ofMillis(1), NEVER);
    await(client().putList(file.live(), file.list()));
    await(client().putPiece(file.live(), 0, file.piece(0)));

    await().until(() -> mark() == StoredFile.SYNCED);
  }

  @Test
  void a_stop_syncs_all_pieces() throws IOException {
    String deployment = deploy(NEVER, NEVER);
    await(client().putList(file.live(), file.list()));
    await(client().putPiece(file.live(), 0, file.piece(0)));
    assertThat(mark()).isEqualTo(StoredFile.WRITTEN);

    await(vertx.undeploy(deployment));

    assertThat(mark()).isEqualTo(StoredFile.SYNCED);
  }

  @Test
  void a_slow_disk_gets_a_bounded_queue() throws IOException {
    file.putInto(store);
    CompletableFuture<Boolean> disk = new CompletableFuture<>();
    store = new FileStore(directory, records, Durability.INTERVAL, _ -> disk.join());
    deploy(NEVER, NEVER);
    List<Future<Boolean>> queued = new ArrayList<>();
    for (int i = 0; i < FilesVerticle.MAX_QUEUED_BYTES / Pieces.PIECE_BYTES; i++) {
      queued.add(client().upload(file.live(), 0, file.piece(0), firstId()));
    }

    Future<Boolean> beyond = client().putPiece(file.live(), 0, file.piece(0));
    Refusal refusal =
        await(beyond.transform(end -> Future.succeededFuture(Refusal.of(end.cause()))));
    disk.complete(true);

    assertThat(refusal).isEqualTo(Refusal.OVERLOADED);
    await(Future.all(queued));
  }

  private Hash firstId() {
    return Hash.of(file.list().view());
  }

  @Test
  void a_dead_file_is_kept_while_records_may_be_missing_and_deleted_afterwards()
      throws IOException {
    file.putInto(store, 0);
    records.live.clear();
    records.isReliable = false;
    store.collector().sweep();
    assertThat(directory.file(file.ref())).exists();
    deploy(NEVER, NEVER);

    records.isReliable = true;

    await().until(() -> SampleFile.allIn(directory).isEmpty());
  }

  @Test
  void a_change_of_many_files_starts_a_sweep() throws IOException {
    file.putInto(store, 0);
    store = records.storeIn(directory);
    deploy(NEVER, NEVER);
    await().until(() -> await(client().stats()).files() == 1);
    records.live.clear();

    vertx.eventBus().publish(addresses.filesChanged(), new FilesChanged(List.of()));

    await().until(() -> await(client().stats()).freed() == 1);
    assertThat(SampleFile.allIn(directory)).isEmpty();
  }
}
