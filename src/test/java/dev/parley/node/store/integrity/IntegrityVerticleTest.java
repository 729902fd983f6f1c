package dev.parley.node.store.integrity;

import static dev.parley.Wait.await;
import static dev.parley.node.store.RecordFactory.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.Warning;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.NetworkState.Peer;
import dev.parley.node.store.DamagedFiles;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What a node finds out about its own files while it runs.
@ExtendWith(VertxExtension.class)
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors("is damaged")
class IntegrityVerticleTest {

  @TempDir Path directory;

  private final Addresses addresses = Addresses.of(RecordFactory.node(0));

  @BeforeEach
  void fill() {
    try (TestStore store = new TestStore(directory)) {
      store.apply(RecordFactory.random(3, 1_000), Source.REPLICA);
    }
  }

  private IntegrityVerticle look(Vertx vertx, Database database) {
    IntegrityVerticle verticle = new IntegrityVerticle(database, addresses, NOW, 1);
    await(vertx.deployVerticle(verticle));
    return verticle;
  }

  @Test
  void intact_tables_pass_verification(Vertx vertx) {
    try (TestStore store = new TestStore(directory)) {
      IntegrityVerticle verticle = look(vertx, store.database);
      await().until(() -> verticle.rounds() == 1);
      assertThat(store.database.damage().warnings()).isEmpty();
      await(vertx.close());
    }
  }

  @Test
  void a_damaged_table_is_found_before_anybody_reads_it(Vertx vertx) {
    DamagedFiles.files(directory, ".*\\.sst").stream()
        .max(Comparator.comparingLong(table -> table.toFile().length()))
        .ifPresent(table -> DamagedFiles.alter(table, (int) table.toFile().length() / 2));
    try (TestStore store = new TestStore(directory)) {
      look(vertx, store.database);
      await().until(() -> !store.database.damage().warnings().isEmpty());
      assertThat(store.database.damage().warnings())
          .extracting(Warning::code)
          .containsExactly(Warning.Code.TABLE_DAMAGED);
      await(vertx.close());
    }
  }

  @Test
  @Tag("slow")
  void records_are_reported_missing_until_the_node_is_in_sync_with_a_peer(Vertx vertx) {
    BusCodec.registerAll(vertx.eventBus());
    try (TestStore store = new TestStore(directory)) {
      store.database.damage().setMissing(7);
      Peer behind = peer(Stream.of(new DomainState("message", 0, 7, 0)));
      // This comparison left out the last records before the start.
      Peer early = equalAt(NOW + 1_000);
      Peer equal = equalAt(NOW + IntegrityVerticle.UNCOMPARED_MS);
      assertThat(IntegrityVerticle.holdsTheSame(behind, NOW)).isFalse();
      assertThat(IntegrityVerticle.holdsTheSame(early, NOW)).isFalse();
      NetworkState state =
          new NetworkState(
              List.of(),
              false,
              List.of(behind, early, equal),
              List.of(),
              NetworkState.Gossip.NONE,
              NetworkState.Sync.NONE,
              NetworkState.Discovery.NONE,
              NetworkState.Files.NONE,
              NetworkState.Received.NONE);
      vertx.eventBus().consumer(addresses.network(), asked -> asked.reply(state));
      look(vertx, store.database);
      await().until(() -> store.database.damage().isComplete());
      await(vertx.close());
    }
  }

  private static Peer equalAt(long time) {
    return peer(
        Stream.of(Domain.values()).map(domain -> new DomainState(domain.kind(), time, 0, 0)));
  }

  private static Peer peer(Stream<DomainState> domains) {
    return new Peer("id", "", 0, true, "", 1, null, 0, List.of(), 0, domains.toList(), "");
  }
}
