package dev.parley.node.replication.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.files.FilesClient;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.P2pClient;
import dev.parley.node.files.SampleFile;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/// The files of a real node, over its event bus. Its methods block.
public record NodeFiles(Vertx vertx, Parley node) {

  /// Stores a record that was signed for this node some time ago; the size 0 withdraws.
  public void announce(SigningKey author, SampleFile file, long size, Duration age) {
    long ts = System.currentTimeMillis() - age.toMillis();
    SignedRecord record =
        new RequestSigner(author, SigningString.PLAIN, node.peerId())
            .record(ts, signed -> FileRecord.dialog(author.address(), file.id(), size, signed));
    Submission submission =
        age.isZero()
            ? new Submission(List.of(record), Submission.Source.LOCAL, false)
            : new Submission(
                List.of(record.withHlc(Hlc.of(ts, 0))), Submission.Source.REPLICA, false);
    Outcomes outcomes =
        await(vertx.eventBus().<Outcomes>request(Addresses.of(node.peerId()).writer(), submission))
            .body();
    assertThat(outcomes.outcomes().getFirst().refusal()).isNull();
  }

  /// Stores the list and all pieces of a live file.
  public void put(SampleFile file) {
    LiveFile live = live(file);
    await(bytes().putList(live, file.list()));
    for (int index = 0; index < file.pieces().size(); index++) {
      await(bytes().putPiece(live, index, file.piece(index)));
    }
  }

  /// Null unless the file is live here.
  public LiveFile live(SampleFile file) {
    ReaderClient reader = new ReaderClient(vertx, Addresses.of(node.peerId()), 1);
    return await(reader.fileOf(new Query.FileOf(file.ref(), null)));
  }

  /// Waits until the node has the whole file, and compares its bytes. It asks no peer.
  public void awaitFile(SampleFile file) {
    await().until(() -> live(file) != null && await(bytes().state(live(file))).complete());
    for (int index = 0; index < file.pieces().size(); index++) {
      assertThat(await(bytes().piece(live(file), index))).isEqualTo(file.piece(index));
    }
  }

  NetworkState network() {
    return await(
        new P2pClient(vertx, Addresses.of(node.peerId()), System::nanoTime).currentState(60_000));
  }

  FilesClient bytes() {
    return new FilesClient(vertx, Addresses.of(node.peerId()), 1);
  }
}
