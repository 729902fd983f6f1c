package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A joining node gets answers of its store and published rosters, in either order.
class RosterNodesTest {

  private static final Hash ID = Hash.of(new byte[Hash.LENGTH]);

  private final PeerId self = randomPeer();
  private final PeerId introducer = randomPeer();
  private RosterStatus rosterStatus = RosterStatus.STRANGER;

  private final RosterStore store =
      new RosterStore() {
        @Override
        public Future<List<RosterStatus>> rosterStatuses(List<Address> keys) {
          return Future.succeededFuture(keys.stream().map(_ -> rosterStatus).toList());
        }

        @Override
        public <T> Future<T> query(Query<T> query) {
          throw new AssertionError(query);
        }

        @Override
        public Future<Outcome> publish(SignedRecord record) {
          throw new AssertionError(record);
        }
      };

  private final RosterNodes nodes = new RosterNodes(store, self, List.of(introducer), () -> {});

  private static PeerId randomPeer() {
    return PrivateKey.generate(KeyType.SECP256K1, new Random()).peerId();
  }

  private void publish(long version, PeerId... peers) {
    List<RosterSummary.Node> listed =
        Stream.of(peers).map(peer -> new RosterSummary.Node(nodes.addressOf(peer), ID)).toList();
    nodes.update(
        new RosterSummary(
            ID, version, 0, "", null, 0, List.of(), NetworkSettings.DEFAULTS, listed));
  }

  @Test
  void nobody_looks_removed_while_the_store_is_ahead_of_the_published_roster() {
    publish(1);
    rosterStatus = RosterStatus.NODE;

    publish(2);

    assertThat(nodes.isRemoved()).isFalse();
    assertThat(nodes.accepts(introducer)).isTrue();
  }

  @Test
  void a_removal_after_that_counts() {
    publish(1);
    rosterStatus = RosterStatus.NODE;
    publish(2, self, introducer);
    rosterStatus = RosterStatus.FORMER;

    publish(3);

    assertThat(nodes.isRemoved()).isTrue();
    assertThat(nodes.accepts(introducer)).isFalse();
  }
}
