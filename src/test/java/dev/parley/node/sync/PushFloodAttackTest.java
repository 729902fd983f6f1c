package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.Stream;
import dev.parley.libp2p.request.FramedStream;
import dev.parley.libp2p.request.FramedStream.Prefix;
import dev.parley.node.RecordSigner;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.peers.PeerNetwork;
import dev.parley.node.peers.PeerNetwork.Peer;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.node.sync.wire.SyncCodec;
import dev.parley.node.sync.wire.SyncRequest;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer that pushes faster than a node can store.
class PushFloodAttackTest {

  private static final int STREAMS = 64;
  private static final int PUSHES = 40;
  private static final int RECORDS = 3_000;
  private static final int AT_A_TIME = 2;

  @TempDir Path directory;

  private PeerNetwork network;
  private Peer victim;
  private Host flooder;
  private Busy busy;

  /// A store whose writer does not come to an end, and counts what waits for it.
  private static final class Busy implements RecordStore {

    private final RecordStore store;
    private int waiting;

    Busy(RecordStore store) {
      this.store = store;
    }

    @Override
    public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
      return store.ask(query);
    }

    @Override
    public Future<List<Outcome>> submit(List<SignedRecord> records) {
      waiting += records.size();
      return Promise.<List<Outcome>>promise().future();
    }

    @Override
    public void compareClocks(PeerClocks clocks) {
      store.compareClocks(clocks);
    }

    @Override
    public long cutoffMs(Domain domain) {
      return store.cutoffMs(domain);
    }

    @Override
    public long nowMs() {
      return store.nowMs();
    }
  }

  @BeforeEach
  void start() {
    network = new PeerNetwork(directory, 1).withSeam(store -> busy = new Busy(store));
    victim = network.start();
    flooder = network.stranger();
    network.connect(flooder, victim.host());
    network.run(1_000);
  }

  @AfterEach
  void close() {
    network.close();
  }

  @Test
  void at_most_two_pushes_are_pending_and_the_rest_gets_backpressure() {
    Stream stream = network.cluster().await(open());
    flood(stream);
    network.run(60_000);
    assertThat(busy.waiting).isBetween(1, AT_A_TIME * RECORDS);
    assertThat(stream.writeQueueFull()).isTrue();
  }

  @Test
  void many_streams_do_not_multiply_the_pending_pushes() {
    List<Future<Stream>> streams = new ArrayList<>();
    for (int i = 0; i < STREAMS; i++) {
      streams.add(open());
      network.run(100);
    }
    streams.stream().filter(Future::succeeded).forEach(stream -> flood(stream.result()));
    network.run(60_000);
    assertThat(busy.waiting).isBetween(1, SyncProtocol.SERVED * AT_A_TIME * RECORDS);
  }

  private Future<Stream> open() {
    return flooder.open(victim.host().peerId(), SyncProtocol.ID);
  }

  private void flood(Stream stream) {
    RecordSigner alice = victim.author(1);
    Message message =
        RecordSigner.stamped(alice.message(victim.author(2).address(), "spam", network.nowMs()));
    List<byte[]> records = Collections.nCopies(RECORDS, RecordCodec.encode(message));
    Buffer push = Buffer.buffer(SyncCodec.encode(new SyncRequest.Push(Domain.MESSAGES, records)));
    FramedStream frames = new FramedStream(stream, Prefix.INT32, SyncCodec.MAX_FRAME);
    int[] left = {PUSHES};
    Runnable more =
        () -> {
          while (left[0] > 0 && !stream.writeQueueFull()) {
            left[0]--;
            frames.write(push.copy());
          }
        };
    stream.drainHandler(_ -> more.run());
    more.run();
  }
}
