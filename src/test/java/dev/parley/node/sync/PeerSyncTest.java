package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.protocol.records.Domain;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerSyncTest {

  private static final boolean DIALLED = true;

  private final PeerSync peer = new PeerSync(null, 0, DIALLED);

  private void lacks(Domain domain, long records) {
    peer.compared(
        new SyncReport(domain, false, true, 0, records, Stored.NONE, 0, 0, 0, 1), null, 1);
  }

  @ParameterizedTest
  @CsvSource({"0, true", "100, false"})
  void a_peer_gets_a_push_only_if_it_pulls_no_domain(int pulledPerSession, boolean isPushed) {
    for (int session = 0; session < 10; session++) {
      lacks(Domain.MEMBERS, 5_000 - session * pulledPerSession);
      lacks(Domain.MESSAGES, 5_000);
    }

    assertThat(peer.needsPush(Domain.MESSAGES)).isEqualTo(isPushed);
  }
}
