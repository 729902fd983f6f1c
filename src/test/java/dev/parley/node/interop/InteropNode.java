package dev.parley.node.interop;

import static dev.parley.Wait.await;

import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.BlockedLoops;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.config.NetworkOptions;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.sync.Range;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import org.awaitility.core.ThrowingRunnable;

/// A complete node with a blocking API, for tests against other implementations.
final class InteropNode implements AutoCloseable {

  private final Vertx vertx;
  private final BlockedLoops loops;
  private final Parley parley;

  private InteropNode(Vertx vertx, BlockedLoops loops, Parley parley) {
    this.vertx = vertx;
    this.loops = loops;
    this.parley = parley;
  }

  static InteropNode start(Path directory) {
    NetworkOptions local =
        NetworkOptions.DEFAULT.withListen(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/0")));
    NodeOptions options =
        NodeOptions.at(directory)
            .withHttp(HttpOptions.defaults().listenOn("127.0.0.1", 0).withInstances(1))
            .withNetwork(local);
    return start(options);
  }

  static InteropNode start(NodeOptions options) {
    Vertx vertx = Vertx.vertx(BlockedLoops.options());
    BlockedLoops loops = BlockedLoops.watch(vertx);
    return new InteropNode(vertx, loops, await(Parley.create(vertx, options)));
  }

  /// Where peers reach it, with its id at the end.
  Multiaddr address() {
    return Multiaddr.parse(parley.peerAddresses().getFirst());
  }

  PeerId libp2pId() {
    return PeerId.parse(parley.peerId().toString());
  }

  ParleyClient client(SigningKey user) {
    URI url = URI.create("http://127.0.0.1:" + parley.httpPort());
    return ParleyClient.create(vertx, ClientOptions.of(url, user));
  }

  /// Puts a record into the store as if it had been written here a while ago.
  void hold(SigningKey author, long age, Function<Signed, ? extends SignedRecord> content) {
    hold(List.of(written(author, System.currentTimeMillis() - age, content)));
  }

  /// A record as if it had been written here at that time. It is not stored.
  SignedRecord written(
      SigningKey author, long ts, Function<Signed, ? extends SignedRecord> content) {
    return new RequestSigner(author, SigningString.PLAIN, parley.peerId())
        .record(ts, content::apply)
        .withHlc(Hlc.of(ts, 0));
  }

  /// Puts records into the store as they are.
  void hold(List<SignedRecord> records) {
    Submission submission = new Submission(records, Source.REPLICA, false);
    Future<Message<Outcomes>> stored =
        vertx.eventBus().request(Addresses.of(parley.peerId()).writer(), submission);
    await(stored);
  }

  /// The encodings of all records of a domain, by their keys.
  List<String> records(Domain domain) {
    return ask(new SyncQuery.Scan(domain, Range.ALL, Integer.MAX_VALUE)).records().stream()
        .sorted(Comparator.comparing(record -> RecordCodec.decode(domain, record).key()))
        .map(record -> Bytes.of(record).toHex())
        .toList();
  }

  /// Asks the mesh for a record; how many came.
  int askMesh(Domain domain, String key) {
    Hash hash = Hash.of(HexFormat.of().parseHex(key));
    Future<Message<Outcomes>> answer =
        vertx
            .eventBus()
            .request(Addresses.of(parley.peerId()).mesh(), new MeshQuery(domain, List.of(hash)));
    return await(answer).body().outcomes().size();
  }

  NetworkState network() {
    Future<Message<NetworkState>> answer =
        vertx.eventBus().request(Addresses.of(parley.peerId()).network(), new NetworkQuery());
    return await(answer).body();
  }

  /// What the node makes of a connected peer.
  double scoreOf(JsNode peer) {
    return network().peers().stream()
        .filter(one -> one.id().equals(peer.id()))
        .mapToDouble(NetworkState.Peer::score)
        .findFirst()
        .orElseThrow();
  }

  /// How the last session ended that the node had with its only peer.
  String lastSession() {
    return network().peers().getFirst().lastSession();
  }

  private <T> T ask(Query<T> query) {
    Future<Message<T>> answer =
        vertx.eventBus().request(Addresses.of(parley.peerId()).reader(), query);
    return await(answer).body();
  }

  static void eventually(ThrowingRunnable holds) {
    // To list the records takes a seek for each bucket, so it is not done often.
    await().pollInterval(Duration.ofMillis(500)).untilAsserted(holds);
  }

  /// Stops, and fails if an event loop was blocked meanwhile.
  @Override
  public void close() {
    try {
      await(parley.close());
    } finally {
      await(vertx.close());
    }
    loops.requireNone();
  }
}
