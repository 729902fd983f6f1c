package dev.parley.client;

import static dev.parley.Wait.await;

import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.Submission;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FilesVerticle;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpService;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/// An embedded node on a free port, for tests of the Java client and the commands.
public final class ClientTestNode implements AutoCloseable {

  private final Vertx vertx = Vertx.vertx();
  private final Store store;
  private final String files;
  private final HttpService http;
  private final NodeId peerId;

  private final Supplier<ClientTestNode> successor;

  private ClientTestNode(StoreOptions kept, RateLimit limit, InstantSource clock) {
    this(kept, limit, clock, PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()), 0);
  }

  private ClientTestNode(
      StoreOptions kept, RateLimit limit, InstantSource clock, PrivateKey key, int port) {
    peerId = NodeId.of(key.peerId().bytes());
    Addresses addresses = Addresses.of(peerId);
    BusCodec.registerAll(vertx.eventBus());
    store = Store.open(kept, clock);
    await(store.deploy(vertx, addresses));
    FileDirectory directory = FileDirectory.in(kept.directory());
    files = await(vertx.deployVerticle(FilesVerticle.of(addresses, directory, store, kept)));
    HttpOptions options =
        HttpOptions.defaults().listenOn("127.0.0.1", port).withInstances(1).withRates(limit, limit);
    http = HttpTestNode.serve(vertx, options, peerId, clock);
    int bound = http.port();
    successor = () -> new ClientTestNode(kept, limit, clock, key, bound);
  }

  public static ClientTestNode start(Path data) {
    return at(data, InstantSource.system());
  }

  public static ClientTestNode at(Path data, InstantSource clock) {
    return new ClientTestNode(StoreOptions.at(data), RateLimit.OFF, clock);
  }

  public static ClientTestNode keeping(Duration retention, Path data, InstantSource clock) {
    return new ClientTestNode(StoreOptions.at(data).withRetention(retention), RateLimit.OFF, clock);
  }

  public static ClientTestNode limited(Path data, RateLimit limit) {
    return new ClientTestNode(StoreOptions.at(data), limit, InstantSource.system());
  }

  /// Starts a closed node again, with the same data, key and port.
  public ClientTestNode startAgain() {
    return successor.get();
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + http.port());
  }

  public NodeId peerId() {
    return peerId;
  }

  /// Stores stamped records without a check of permissions, as if another node had sent them.
  public void receive(List<? extends SignedRecord> records) {
    for (int from = 0; from < records.size(); from += 500) {
      List<SignedRecord> some =
          List.copyOf(records.subList(from, Math.min(records.size(), from + 500)));
      Submission submission = new Submission(some, Submission.Source.REPLICA, false);
      await(vertx.eventBus().request(Addresses.of(peerId).writer(), submission));
    }
  }

  @Override
  public void close() {
    await(
        http.close()
            .eventually(() -> vertx.undeploy(files))
            .eventually(() -> store.undeploy(vertx))
            .eventually(vertx::close));
    store.close();
  }
}
