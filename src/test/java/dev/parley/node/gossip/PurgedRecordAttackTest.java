package dev.parley.node.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node of a private network sends what a purge takes.
class PurgedRecordAttackTest {

  private static final Address ROOT = RecordFactory.user(1);
  private static final Hash ROSTER = RecordFactory.group(ROOT, 0, ChatKind.NETWORK);

  @Test
  void a_purged_record_is_neither_stored_nor_forwarded_nor_penalized(@TempDir Path directory) {
    try (GossipAttack attack = new GossipAttack(directory, ROSTER)) {
      Message purged = attack.message("spam");
      long now = attack.network.nowMs();
      MemberOp create = RecordFactory.create(ROOT, 0, ChatKind.NETWORK, "Club", now);
      MemberOp purge =
          MemberOp.of(
              ROSTER,
              ROOT,
              OpType.PURGE,
              Role.MEMBER,
              ChatKind.NETWORK,
              Bytes.EMPTY,
              "",
              List.of(create.key()),
              Terms.NONE.with(Term.RECORDS, purged.key()),
              RecordFactory.signed(ROOT, now));
      attack.victim.hold(List.of(create.withHlc(Hlc.of(now, 0)), purge.withHlc(Hlc.of(now, 1))));

      attack.tell(purged);

      assertThat(attack.heldByVictim()).isZero();
      assertThat(attack.passedOn()).isZero();
      assertThat(attack.state().rejected()).isZero();

      attack.tell(attack.message("hello"));
      assertThat(attack.passedOn()).isOne();
    }
  }
}
