package dev.parley.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sync does not bring back what an author has deleted, or what has disappeared.
class DeletedMessagesSyncTest {

  private static final long MINUTE = 60_000;

  @Test
  void a_node_that_was_away_loses_such_messages_and_sync_comes_to_rest(@TempDir Path directory) {
    try (PeerNetwork network = new PeerNetwork(directory, 1).start(2)) {
      Peer home = network.peer(0);
      Peer away = network.peer(1);
      RecordSigner ada = home.author(1);
      long ts = network.nowMs();
      Message deleted = message(ada, ts, Directive.NONE);
      Message disappearing = message(ada, ts, Directive.until(ts + 1));
      Message eraser = message(ada, ts, Directive.erases(List.of(deleted.key())));
      away.hold(List.of(RecordSigner.stamped(deleted), RecordSigner.stamped(disappearing)));
      home.write(deleted, disappearing, eraser);
      List<Peer> both = List.of(home, away);
      both.forEach(peer -> peer.setClock(Hlc.HOUR_MS + 1));
      assertThat(home.expire(10)).isOne();

      network.connectAll().run(MINUTE);
      assertThat(away.expire(10)).isOne();
      network.run(MINUTE);
      long transferred = transferred(both);
      network.run(5 * MINUTE);

      assertThat(transferred(both)).isPositive().isEqualTo(transferred);
      for (Peer peer : both) {
        assertThat(peer.records(Domain.MESSAGES))
            .map(SignedRecord::key)
            .containsExactly(eraser.key());
      }
      assertThat(home.peers().sync().score(away.host().peerId())).isZero();
    }
  }

  private static Message message(RecordSigner author, long ts, Directive directive) {
    return author.sign(
        ts, by -> Message.dialog(author.address(), 0, "hi", Bytes.EMPTY, directive, by));
  }

  private static long transferred(List<Peer> peers) {
    return peers.stream()
        .map(peer -> peer.peers().sync().state())
        .mapToLong(sync -> sync.stored() + sync.refused() + sync.pushed())
        .sum();
  }
}
