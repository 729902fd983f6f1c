package dev.parley.node;

import static dev.parley.Wait.await;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.Wait;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.read.RecordSnapshot;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Checks that nodes hold the same records in every domain.
public final class Convergence {

  private Convergence() {}

  /// Waits for nodes that may run in other processes, by reading their data directories.
  public static void awaitSame(List<Path> directories) {
    await()
        .atMost(Wait.LIMIT.multipliedBy(TestSize.of(1, 5)))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertSame(directories, Convergence::digests));
  }

  /// Fails with the first domain that differs, and with what each node has in it.
  static <N> void assertSame(Collection<N> nodes, Function<N, Map<Domain, RangeDigest>> digests) {
    Map<N, Map<Domain, RangeDigest>> all = new LinkedHashMap<>();
    nodes.forEach(node -> all.put(node, digests.apply(node)));
    for (Domain domain : Domain.values()) {
      Map<RangeDigest, List<N>> holders =
          nodes.stream().collect(groupingBy(node -> all.get(node).get(domain)));
      assertThat(holders).withFailMessage("the nodes differ in %s: %s", domain, holders).hasSize(1);
    }
  }

  static Map<Domain, RangeDigest> digests(Path data) {
    Map<Domain, RangeDigest> digests = new EnumMap<>(Domain.class);
    for (Domain domain : Domain.values()) {
      digests.put(domain, RangeDigest.EMPTY);
    }
    try (RecordSnapshot snapshot = RecordSnapshot.open(NodeOptions.storeIn(data))) {
      snapshot.forEach(
          record -> digests.compute(record.domain(), (_, before) -> add(before, record)));
    }
    return digests;
  }

  /// A chain of hashes will do, since all snapshots list the same records in the same order.
  private static RangeDigest add(RangeDigest before, SignedRecord record) {
    Blake3.Hasher hasher = new Blake3.Hasher();
    hasher.update(before.hash().view());
    hasher.update(RecordCodec.encode(record));
    return new RangeDigest(before.count() + 1, Bytes.of(hasher.digest()));
  }
}
