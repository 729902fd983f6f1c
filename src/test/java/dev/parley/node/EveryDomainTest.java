package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.integrity.Verifier;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What must hold for every kind of record, also for one that is added later.
class EveryDomainTest {

  private static final int DOMAINS = Domain.values().length;

  @TempDir Path directory;

  private static SignedRecord sample(Domain domain, Peer node) {
    RecordSigner alice = node.author(1);
    RecordSigner bob = node.author(2);
    long now = node.nowMs();
    return switch (domain) {
      case MESSAGES -> alice.message(bob.address(), "hello", now);
      case MEMBERS -> alice.create("crew", now);
      case IDENTITY -> alice.identity("Alice", now);
      case READS -> alice.read(Ids.dmChat(alice.address(), bob.address()), Hlc.of(now, 0), now);
      case FILES -> alice.file(bob.address(), Hash.of(new byte[Hash.LENGTH]), 1_040, now);
    };
  }

  @Test
  void every_kind_is_gossiped_synced_repaired_and_verified() {
    long nowMs;
    try (PeerNetwork network = new PeerNetwork(directory, 1)) {
      Peer origin = network.start();
      Peer neighbour = network.start();
      Peer latecomer = network.start();
      network.connect(origin.host(), neighbour.host());
      network.run(5_000);

      Stream.of(Domain.values()).forEach(domain -> origin.write(sample(domain, origin)));
      // Sync leaves records of the last ten seconds to gossip.
      network.run(1_000);
      assertSameRecords(neighbour, origin);

      network.run(60_000);
      network.connect(latecomer.host(), neighbour.host());
      network.run(5_000);
      assertSameRecords(latecomer, origin);
      nowMs = network.nowMs();
    }

    StoreOptions options = StoreOptions.at(directory.resolve("node-0"));
    assertThat(Store.repair(options, true, _ -> {})).isTrue();
    List<String> problems = new ArrayList<>();
    Verifier.Summary summary =
        Verifier.verify(options, _ -> true, (_, problem) -> problems.add(problem));
    assertThat(problems).isEmpty();
    assertThat(summary.records()).isEqualTo(DOMAINS);
    try (Store store = Store.open(options, () -> Instant.ofEpochMilli(nowMs))) {
      assertThat(store.reads().stats().records()).isEqualTo(Collections.nCopies(DOMAINS, 1L));
    }
  }

  @Test
  void the_description_of_the_api_lists_every_kind() throws IOException {
    String kinds =
        Stream.of(Domain.values())
            .map(domain -> '"' + domain.kind() + '"')
            .collect(Collectors.joining(", ", "[", "]"));
    assertThat(Files.readString(Path.of("src/main/resources/openapi.json"))).contains(kinds);
  }

  private static void assertSameRecords(Peer node, Peer origin) {
    for (Domain domain : Domain.values()) {
      assertThat(node.export(domain)).as(domain.kind()).hasSize(1).isEqualTo(origin.export(domain));
    }
  }
}
