package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Records of a later version cost an honest peer nothing, and take an attacker nowhere.
class UnknownDomainAttackTest {

  private static final int FLOOD = 200;

  @TempDir Path directory;

  @Test
  void unknown_records_and_queries_are_neither_rejected_nor_passed_on() {
    try (GossipAttack attack = new GossipAttack(directory)) {
      for (int i = 0; i < FLOOD; i++) {
        attack.commands.publish(reaction(i));
        attack.commands.publish(aboutNextDomain("Query", "keys", i));
        attack.responses.publish(aboutNextDomain("QueryResponse", "records", i));
        attack.network.run(10);
      }
      attack.network.run(GossipAttack.SECOND);
      assertThat(attack.state().ignored()).isEqualTo(3 * FLOOD);
      assertThat(attack.state().rejected()).isZero();

      attack.tell(attack.message("hello"));
      assertThat(attack.heldByVictim()).isEqualTo(1);
      assertThat(attack.passedOn()).isEqualTo(1);
    }
  }

  @Test
  void a_peer_with_a_further_topic_stays_in_the_mesh() {
    try (GossipAttack attack = new GossipAttack(directory)) {
      Host newer = attack.network.stranger();
      List<Topic> topics = PeerNetwork.tattle(newer, RecordGossip.COMMANDS, "p2p-mes/reactions");
      attack.network.connect(newer, attack.victim.host());
      for (int i = 0; i < FLOOD; i++) {
        topics.get(1).publish(reaction(i));
        attack.network.run(GossipAttack.SECOND);
      }
      assertThat(attack.state().received()).isZero();

      topics.get(0).publish(Buffer.buffer(GossipCodec.encode(attack.message("hello"))));
      attack.network.run(GossipAttack.SECOND);

      assertThat(attack.heldByVictim()).isEqualTo(1);
      assertThat(attack.victim.peers().gossip().meshesWith(newer.peerId()))
          .containsExactly(RecordGossip.COMMANDS);
    }
  }

  private static Buffer reaction(int number) {
    RawCbor out = new RawCbor(64).map(1).text("PutReactionBatch").array(1);
    return Buffer.buffer(out.map(1).text("to").array(1).uint(number).toArray());
  }

  private static Buffer aboutNextDomain(String variant, String itemsKey, int number) {
    byte[] id = new byte[GossipMessage.Query.ID_LENGTH];
    id[0] = (byte) number;
    RawCbor out = new RawCbor(64).map(1).text(variant).map(3).text("id").bytes(id);
    out.text("domain").uint(Domain.values().length);
    return Buffer.buffer(out.text(itemsKey).array(1).bytes(new byte[32]).toArray());
  }
}
