package dev.parley.node.replication.files;

import static dev.parley.node.replication.files.TransferNetwork.MINUTE;
import static dev.parley.node.replication.files.TransferNetwork.SECOND;
import static dev.parley.node.replication.files.TransferNetwork.TRACKED;
import static dev.parley.node.replication.files.TransferNetwork.pieces;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.netty.Buffers;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.libp2p.request.RequestChannel;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.replication.files.TransferNetwork.Node;
import dev.parley.protocol.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Peers that lie, stall or flood cannot keep a file from a node.
class HostilePeerAttackTest {

  private final TransferNetwork network = new TransferNetwork();
  private final Node victim = network.start();
  private final Node honest = network.start();
  private final Node hostile = network.start();

  @Test
  void peer_that_sent_a_wrong_piece_is_not_asked_again_after_it_reconnects() {
    hostile.files().onRead = _ -> Bytes.of(new byte[] {1, 2, 3});
    LiveFile file = network.upload(hostile, pieces(2));
    network.connect(hostile, victim);
    network.run(SECOND);
    assertThat(victim.transfer().state().wrongPieces()).isOne();

    hostile.host().disconnect(victim.host().peerId(), "to be forgotten");
    network.run(SECOND);
    network.connect(hostile, victim);
    network.run(PeerRules.PENALTY_MILLIS - MINUTE);
    assertThat(hostile.files().reads).isOne();

    hostile.files().onRead = bytes -> bytes;
    network.awaitFile(victim, file, 2 * MINUTE);
  }

  @Test
  void stalling_origin_delays_a_file_only_until_the_timeout() {
    LiveFile file = stalledFile();

    network.awaitFile(victim, file, RequestChannel.TIMEOUT_MILLIS + 5 * SECOND);
  }

  @Test
  void stalling_origin_delays_neither_a_reader_nor_other_files() {
    LiveFile stalled = stalledFile();

    victim.transfer().want(stalled, 0);
    LiveFile other = network.upload(honest, 100);

    network.awaitFile(victim, other, SECOND);
    network.awaitFile(victim, stalled, Download.TAKEOVER_MILLIS + 2 * SECOND);
  }

  private LiveFile stalledFile() {
    hostile.files().readMillis = 60 * MINUTE;
    network.connect(victim, hostile);
    network.connect(victim, honest);
    network.run(SECOND);
    LiveFile file = network.upload(hostile, 100);
    network.run(SECOND);
    assertThat(hostile.files().reads).isOne();
    honest.files().hold(file, 0, 1);
    return file;
  }

  @Test
  void peer_that_offers_pieces_and_sends_none_cannot_keep_them_from_the_node() {
    hostile.files().onRead = _ -> null;
    network.connect(victim, hostile);
    network.connect(victim, honest);
    LiveFile file = network.upload(hostile, pieces(2));
    honest.files().hold(file, 0, 2);

    network.awaitFile(victim, file, 3 * SECOND);
  }

  @Test
  void uploads_that_never_end_do_not_starve_a_real_one() {
    network.connect(victim, hostile);
    network.connect(victim, honest);
    for (int i = 0; i < 20 * TRACKED; i++) {
      hostile.files().hold(network.announce(hostile, pieces(100)), 0, 0);
    }
    network.run(SECOND);

    LiveFile real = network.upload(honest, pieces(2));

    network.awaitFile(victim, real, 3 * SECOND);
  }

  @Test
  void flood_of_requests_is_bounded_and_others_are_served_meanwhile() {
    victim.files().readMillis = 50;
    LiveFile bait = network.upload(victim, 100);
    Host flooder = network.stranger();
    network.connect(flooder, victim.host());
    byte[] request = TransferCodec.encode(new TransferRequest.Get(bait.ref(), 0));
    List<Stream> open = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      FramedStream frames = open(flooder, open);
      for (int j = 0; j < 1_000; j++) {
        frames.write(Buffers.wrap(request));
      }
    }
    network.run(SECOND);

    network.connect(honest, victim);

    network.awaitFile(honest, bait, SECOND);
    assertThat(open).hasSize(FileServer.STREAMS.inbound());
    assertThat(victim.files().mostReadsAtOnce).isEqualTo(FileServer.MAX_RUNNING);
  }

  @Test
  void peer_that_does_not_read_gets_few_pieces_and_loses_its_stream() {
    LiveFile bait = network.upload(victim, pieces(1));
    Host flooder = network.stranger();
    network.connect(flooder, victim.host());
    List<Stream> open = new ArrayList<>();
    FramedStream frames = open(flooder, open);
    frames.pause();
    for (int i = 0; i < 1_000; i++) {
      frames.write(Buffers.wrap(TransferCodec.encode(new TransferRequest.Get(bait.ref(), 0))));
    }

    network.run(2 * MINUTE);

    assertThat(victim.files().reads).isBetween(1, 2 * FileServer.REQUESTS_PER_STREAM);
    assertThat(open).isEmpty();
  }

  /// Opens a stream to the victim, which is in the list until it is closed.
  private FramedStream open(Host from, List<Stream> open) {
    Stream stream =
        network.cluster.await(from.open(victim.host().peerId(), TransferCodec.PROTOCOL));
    open.add(stream);
    stream.closeHandler(_ -> open.remove(stream));
    return new FramedStream(stream, Prefix.INT32, TransferCodec.MAX_ANSWER_BYTES).handler(_ -> {});
  }
}
