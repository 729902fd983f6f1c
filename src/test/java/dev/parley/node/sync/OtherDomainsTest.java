package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncCodecTest;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.RawCbor;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node syncs with peers that have one domain more, or one less.
@Tag("slow")
class OtherDomainsTest {

  private static final int MESSAGES = 20;
  private static final int NEXT = Domain.values().length;
  private static final Domain LAST = Domain.of(NEXT - 1);
  private static final List<Domain> OLDER = List.of(Domain.values()).subList(0, NEXT - 1);

  /// Answers as a node without the last domain does.
  private static final Impostor.Lie WITHOUT_LAST =
      Impostor.Lie.of((request, truth) ->
          request instanceof SyncRequest.Digests asked && asked.domain() == LAST
              ? new SyncResponse.Error("unknown_domain", "")
              : truth);

  @TempDir Path directory;

  private SyncAttack attack;
  private Sync sync;
  private Host peer;

  @BeforeEach
  void start() {
    attack = new SyncAttack(directory, MESSAGES);
    sync = attack.victim.peers().sync();
    peer = attack.network.stranger();
  }

  @AfterEach
  void close() {
    attack.close();
  }

  @Test
  void requests_about_an_unknown_domain_get_an_error_and_the_stream_goes_on() {
    attack.network.connect(peer, attack.victim.host());
    Stream stream =
        attack.network.cluster().await(peer.open(attack.victim.host().peerId(), SyncProtocol.ID));
    FramedStream frames = new FramedStream(stream, Prefix.INT32, SyncCodec.MAX_FRAME);
    List<SyncResponse> answers = new ArrayList<>();
    frames.handler(frame -> answers.add(SyncCodecTest.decodeAnswer(frame.getBytes())));
    byte[] all = new RawCbor(8).array(2).bytes(new byte[0]).bytes(new byte[] {-128}).toArray();
    List<RawCbor> unknown =
        List.of(
            aboutNext("Digests", 2).text("ranges").array(1).raw(all),
            aboutNext("Sketch", 4)
                .text("ranges")
                .array(0)
                .text("from")
                .uint(0)
                .text("count")
                .uint(1),
            aboutNext("Fetch", 3).text("ranges").array(0).text("short").bytes(new byte[8]),
            aboutNext("Scan", 2).text("range").raw(all),
            aboutNext("Push", 2).text("records").array(1).bytes(new byte[300]));
    List<byte[]> messages = attack.messages.stream().map(RecordCodec::encode).toList();

    frames.write(Buffer.buffer(SyncCodec.encode(new SyncRequest.Hello(Bytes.of(new byte[16]), 0))));
    unknown.forEach(request -> frames.write(Buffer.buffer(request.toArray())));
    frames.write(Buffer.buffer(SyncCodec.encode(new SyncRequest.Push(Domain.MESSAGES, messages))));
    attack.network.run(SyncAttack.SECOND);

    assertThat(answers).hasSize(unknown.size() + 2).endsWith(new SyncResponse.Push(MESSAGES, 0, 0));
    assertThat(answers.subList(1, 1 + unknown.size()))
        .extracting(answer -> ((SyncResponse.Error) answer).code())
        .containsOnly("unknown_domain");
    assertThat(sync.score(peer.peerId())).isZero();
  }

  @Test
  void a_domain_that_the_peer_does_not_know_is_skipped() {
    assertInSync(connect(WITHOUT_LAST), OLDER);
  }

  @Test
  void a_peer_without_any_domain_does_not_count_as_equal() {
    SyncResponse unknown = new SyncResponse.Error("unknown_domain", "");
    connect(Impostor.Lie.of((_, _) -> unknown));
    attack.network.run(SyncAttack.MINUTE);
    assertThat(sync.isCatchingUp()).isTrue();
    assertThat(sync.domainsOf(peer.peerId())).isEmpty();
  }

  private Impostor connect(Impostor.Lie answers) {
    MemoryReplica replica = new MemoryReplica(attack.network.nowMs());
    attack.messages.forEach(replica::add);
    Impostor impostor = new Impostor(peer, replica, answers);
    attack.network.connect(attack.victim.host(), peer);
    return impostor;
  }

  private void assertInSync(Impostor other, List<Domain> shared) {
    attack.network.run(10 * SyncAttack.MINUTE);
    assertThat(attack.held()).isEqualTo(MESSAGES);
    assertThat(other.sessions()).hasSizeLessThan(SyncAttack.SESSIONS_IN_TEN_MINUTES);
    assertThat(sync.lastSessionWith(peer.peerId())).isEqualTo("equal");
    assertThat(sync.state().failures()).isZero();
    assertThat(sync.warnings()).isEmpty();
    assertThat(sync.isCatchingUp()).isFalse();
    assertThat(sync.domainsOf(peer.peerId()))
        .allMatch(state -> state.equalAt() > 0)
        .extracting(DomainState::domain)
        .isEqualTo(shared.stream().map(Domain::kind).toList());
  }

  private static RawCbor aboutNext(String request, int fields) {
    return new RawCbor(64).map(1).text(request).map(fields).text("domain").uint(NEXT);
  }
}
