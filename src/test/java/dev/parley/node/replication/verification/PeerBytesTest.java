package dev.parley.node.replication.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.ListedGroupOps;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.Storage;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.RandomRecords;
import io.vertx.core.Future;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class PeerBytesTest {

  @Test
  void joins_by_a_group_link_count_as_written_by_strangers_only_in_a_flood() {
    RandomRecords random = new RandomRecords(1);
    MemberOp join =
        new ListedGroupOps(random.message().signed().origin())
            .join(random.hash(), ChatKind.GROUP, random.hash(), random.address(), 1);
    PeerBytes bytes = new PeerBytes(() -> 0);
    bytes.countStrangers(
        keys -> Future.succeededFuture(Collections.nCopies(keys.size(), RosterStatus.STRANGER)));

    bytes.add("peer", join, 500);
    bytes.add("peer", random.message(), 70);
    bytes.checkAuthors();
    assertThat(bytes.lastDay()).containsEntry("peer", new PeerBytes.Total(570, 70));

    bytes.add("peer", join, Storage.ORDINARY_JOIN_BYTES);
    bytes.checkAuthors();
    assertThat(bytes.lastDay().get("peer").strangerBytes())
        .isEqualTo(Storage.ORDINARY_JOIN_BYTES + 570);
  }
}
