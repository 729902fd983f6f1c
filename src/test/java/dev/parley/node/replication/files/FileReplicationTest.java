package dev.parley.node.replication.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.client.Recipient;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.files.FileClient;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.SampleFile;
import dev.parley.node.store.Writers;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Files in a private network of real nodes.
@Tag("slow")
class FileReplicationTest {

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;
  private volatile Duration ahead = Duration.ZERO;
  private TestNetwork network;
  private SigningKey ada;
  private NodeFiles first;
  private NodeFiles second;

  @BeforeEach
  void found() {
    network =
        TestNetwork.found(
            vertx, directory, options -> options.withClock(() -> Instant.now().plus(ahead)));
    ada = network.addPerson(Role.MEMBER);
    first = new NodeFiles(vertx, network.first());
    second = new NodeFiles(vertx, network.addNode("second"));
    // A node that gets a file before the roster keeps all files for a week.
    ReaderClient reader = new ReaderClient(vertx, Addresses.of(second.node().peerId()), 1);
    await().until(() -> await(reader.roster()).root() != null);
  }

  @AfterEach
  void close() {
    network.close();
    await(vertx.close());
  }

  @Test
  void second_node_has_the_file_unasked_and_serves_it_when_the_first_is_gone() {
    byte[] content = new byte[600_000];
    new Random(1).nextBytes(content);
    FileUpload upload = FileUpload.of("report.pdf", content);
    Recipient chat = new Recipient.Peer(network.root().address());
    Future<List<Attachment>> sent =
        client(first.node())
            .send(chat, List.of(upload), Content.Text.of(""), false, Future::succeededFuture);
    Attachment file = await(sent).getFirst();

    long size = Pieces.sizeFor(content.length);
    await().until(() -> await(second.bytes().stats()).bytes() == size);
    network.stop("first");

    FileDownload download = FileDownload.of(chat, ada.address(), file);
    assertThat(await(client(second.node()).read(download))).isEqualTo(content);
  }

  private FileClient client(Parley node) {
    EncryptedClient client = EncryptedClient.of(network.client(node, ada), DeviceStore.inMemory());
    return FileClient.of(client, DeviceStore.inMemory());
  }

  @Test
  void new_node_fetches_all_files_through_a_node_that_is_not_their_origin() {
    List<SampleFile> files =
        List.of(
            upload(SampleFile.THREE_PIECES, Duration.ZERO),
            upload(1_040, Duration.ZERO),
            upload(2_064, Duration.ofDays(20)));
    files.forEach(second::awaitFile);
    long served = first.network().files().servedBytes();

    NodeFiles third = new NodeFiles(vertx, network.addNode("third", this::knowsOnlyTheSecond));

    files.forEach(third::awaitFile);
    await().until(() -> third.network().files().missing() == 0);
    assertThat(first.network().files().servedBytes()).isEqualTo(served);
  }

  private NodeOptions knowsOnlyTheSecond(NodeOptions options) {
    ConnectionRules rules =
        options.network().rules().withDeniedPeers(List.of(PeerId.of(first.node().peerId().view())));
    List<Multiaddr> bootstrap =
        second.node().peerAddresses().stream().map(Multiaddr::parse).toList();
    return options.withNetwork(
        OptionsEditor.with(options.network().withRules(rules), "bootstrap", bootstrap));
  }

  @Test
  void withdrawn_expired_and_purged_files_free_their_space_on_all_nodes() throws IOException {
    Terms year = Terms.NONE.with(Term.MESSAGE_DAYS, 365);
    network.byRoot(OpType.CONFIGURE, network.root().address(), Role.MEMBER, year);
    SampleFile withdrawn = upload(1_040, Duration.ZERO);
    SampleFile expired = upload(2_064, Duration.ofDays(364));
    SampleFile purged = upload(3_088, Duration.ZERO);
    SampleFile kept = upload(4_112, Duration.ZERO);
    List.of(withdrawn, expired, purged, kept).forEach(second::awaitFile);

    first.announce(ada, withdrawn, 0, Duration.ZERO);
    await().until(() -> allHold(3));

    Terms terms = Terms.NONE.with(Term.RECORDS, purged.ref().purgeId());
    network.byRoot(OpType.PURGE, network.root().address(), Role.MEMBER, terms);
    await().until(() -> first.live(purged) == null && second.live(purged) == null);
    // A purge can be undone until the operator deletes the copies of its records.
    await()
        .until(() -> {
          await(vertx.eventBus().request(Addresses.of(first.node().peerId()).purged(), null));
          await(vertx.eventBus().request(Addresses.of(second.node().peerId()).purged(), null));
          return allHold(2);
        });

    // The shorter retention takes effect after a week.
    passDays(9);
    Writers.expireNow(vertx);
    await().until(() -> allHold(1));

    first.awaitFile(kept);
    second.awaitFile(kept);
  }

  /// Whether each node has this many files on its disk.
  private boolean allHold(int count) throws IOException {
    return SampleFile.allIn(FileDirectory.in(network.data("first"))).size() == count
        && SampleFile.allIn(FileDirectory.in(network.data("second"))).size() == count;
  }

  /// In steps that each node sees, since none expires records after a jump of more than a day.
  private void passDays(int days) {
    for (int step = 0; step < 2 * days; step++) {
      ahead = ahead.plusHours(12);
      for (NodeFiles node : List.of(first, second)) {
        String reader = Addresses.of(node.node().peerId()).reader();
        await(vertx.eventBus().request(reader, new SyncQuery.Cutoff(Domain.FILES)));
      }
    }
  }

  private SampleFile upload(long size, Duration age) {
    SampleFile file = SampleFile.of(ada.address(), size, size);
    first.announce(ada, file, size, age);
    first.put(file);
    return file;
  }
}
