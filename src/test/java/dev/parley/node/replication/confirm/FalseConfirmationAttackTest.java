package dev.parley.node.replication.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.StreamLimits;
import dev.parley.libp2p.request.RequestOptions;
import dev.parley.libp2p.request.Requests;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers confirm records that they drop, or send a node what it must not store.
class FalseConfirmationAttackTest {

  private PeerNetwork network;
  private Siblings siblings;

  @BeforeEach
  void start(@TempDir Path directory) {
    network = new PeerNetwork(directory, 1);
    siblings = new Siblings(network);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  /// Connects a host that stores nothing, and gives this answer to every request.
  private Host liar(byte... answer) {
    Host liar = network.stranger();
    Requests.serve(
        liar,
        ConfirmProtocol.ID,
        StreamLimits.DEFAULT,
        RequestOptions.DEFAULT,
        _ -> Future.succeededFuture(Buffer.buffer(answer)));
    network.connect(liar, siblings.origin.host());
    network.run(1_000);
    return liar;
  }

  private ConfirmResult confirmOne() {
    return siblings.confirm(siblings.message("hello")).result();
  }

  /// The answer to a request; null if the stream is reset.
  private byte[] push(Host from, Peer to, byte[] request) {
    Future<Buffer> answer =
        Requests.request(
            from,
            to.host().peerId(),
            ConfirmProtocol.ID,
            Buffer.buffer(request),
            RequestOptions.DEFAULT);
    return network.cluster().await(answer.map(Buffer::getBytes).otherwiseEmpty());
  }

  @Test
  void a_confirmation_counts_only_while_the_operator_trusts_its_node() {
    Host liar = liar(ConfirmProtocol.CONFIRMED);
    assertThat(confirmOne()).isEqualTo(ConfirmResult.ALONE);

    siblings.trusted.add(liar.peerId());
    assertThat(confirmOne()).isEqualTo(ConfirmResult.REPLICATED);

    siblings.trusted.remove(liar.peerId());
    assertThat(confirmOne()).isEqualTo(ConfirmResult.ALONE);
  }

  @Test
  void a_stranger_cannot_answer_for_a_frozen_sibling() {
    liar(ConfirmProtocol.CONFIRMED);
    siblings.freeze(siblings.add());

    assertThat(confirmOne()).isEqualTo(ConfirmResult.TIMEOUT);
  }

  @Test
  void an_answer_that_does_not_fit_confirms_nothing() {
    byte[] tooLong = new byte[ConfirmProtocol.MAX_RECORDS + 1];
    Arrays.fill(tooLong, ConfirmProtocol.CONFIRMED);
    for (byte[] answer : List.of(new byte[0], new byte[] {1, 1}, new byte[] {7}, tooLong)) {
      siblings.trusted.add(liar(answer).peerId());
    }

    assertThat(confirmOne()).isEqualTo(ConfirmResult.REFUSED);
  }

  @Test
  void a_stranger_gets_nothing_stored() {
    Peer sibling = siblings.add();
    Host stranger = network.stranger();
    network.connect(stranger, sibling.host());

    assertThat(push(stranger, sibling, ConfirmProtocol.encode(siblings.message("hi")))).isNull();
    assertThat(sibling.records(Domain.MESSAGES)).isEmpty();
  }

  @Test
  void a_sibling_gets_no_forged_or_malformed_record_stored() {
    Peer sibling = siblings.add();
    Host from = siblings.origin.host();
    byte[] good = ConfirmProtocol.encode(siblings.message("hi"));
    byte[] forged = ConfirmProtocol.encode(RecordSigner.forged(siblings.message("hi")));
    byte[] ofLaterDomain = {(byte) 200, 0, 0, 0, 0};
    byte[] tooMany = new byte[ofLaterDomain.length * (ConfirmProtocol.MAX_RECORDS + 1)];
    for (int at = 0; at < tooMany.length; at += ofLaterDomain.length) {
      tooMany[at] = ofLaterDomain[0];
    }

    assertThat(push(from, sibling, forged)).containsExactly(ConfirmProtocol.REFUSED);
    assertThat(push(from, sibling, ofLaterDomain)).containsExactly(ConfirmProtocol.REFUSED);
    assertThat(push(from, sibling, Arrays.copyOf(good, good.length - 1))).isNull();
    assertThat(push(from, sibling, new byte[] {0, -1, -1, -1, -1})).isNull();
    assertThat(push(from, sibling, tooMany)).isNull();
    assertThat(push(from, sibling, new byte[ConfirmProtocol.MAX_REQUEST_BYTES + 1])).isNull();
    assertThat(sibling.records(Domain.MESSAGES)).isEmpty();
    assertThat(push(from, sibling, good)).containsExactly(ConfirmProtocol.CONFIRMED);
  }
}
