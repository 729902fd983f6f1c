package dev.parley.node;

import static dev.parley.Wait.await;

import dev.parley.bus.NetworkQuery;
import dev.parley.bus.NetworkState;
import dev.parley.bus.Submission;
import dev.parley.bus.Submission.Source;
import dev.parley.bus.SyncAnswer;
import dev.parley.bus.SyncQuery;
import dev.parley.libp2p.Multiaddr;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Message;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Real nodes without a port for peers, so that they can meet only by WebSocket. Blocks. */
final class WebSocketNodes implements AutoCloseable {

  private final Vertx vertx;
  private final Path directory;
  private final List<Parley> nodes = new ArrayList<>();

  WebSocketNodes(Vertx vertx, Path directory) {
    this.vertx = vertx;
    this.directory = directory;
  }

  /** Starts a node. Each setting is written as {@code name=value}. */
  Parley start(String... settings) {
    JsonObject json =
        new JsonObject()
            .put("data", directory.resolve("node" + nodes.size()).toString())
            .put("http.port", 0)
            .put("http.instances", 2)
            .put("p2p.listen", List.of())
            .put("p2p.kademlia", false)
            .put("p2p.sync_interval", "200ms");
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      json.put(parts[0], parts[1]);
    }
    Parley node = await(Parley.create(vertx, ParleyOptions.fromJson(json)));
    nodes.add(node);
    return node;
  }

  /** Starts an open node that dials another one at a URL, and waits until both are connected. */
  Parley dialling(Parley other, String url) {
    Multiaddr address = Multiaddr.ofUrl(URI.create(url));
    Parley node = start("access=open", "p2p.bootstrap=" + address + "/p2p/" + other.peerId());
    await().until(() -> knows(other, node) && knows(node, other));
    return node;
  }

  Parley dialling(Parley other) {
    return dialling(other, "http://127.0.0.1:" + other.httpPort());
  }

  private boolean knows(Parley node, Parley peer) {
    return state(node).peers().stream().anyMatch(one -> one.id().equals(peer.peerId().toString()));
  }

  NetworkState state(Parley node) {
    String address = node.addresses().network();
    return await(vertx.eventBus().<NetworkState>request(address, new NetworkQuery())).body();
  }

  /** Writes a message at each node, and waits until the other has it. */
  void replicate(Parley one, Parley other) {
    awaitAt(other, write(one));
    awaitAt(one, write(other));
  }

  private Message write(Parley node) {
    Message message =
        new Author(1, node.peerId())
            .message(
                new Author(2, node.peerId()).address(),
                UUID.randomUUID().toString(),
                System.currentTimeMillis());
    Submission submission = new Submission(List.of(message), Source.LOCAL, false);
    await(vertx.eventBus().request(node.addresses().writer(), submission));
    return message;
  }

  private void awaitAt(Parley node, Message message) {
    SyncQuery<?> query = new SyncQuery.ByKey(Domain.MESSAGES, List.of(message.key()), 1_000);
    String reader = node.addresses().reader();
    await()
        .until(
            () -> await(vertx.eventBus().<SyncAnswer.Records>request(reader, query)).body(),
            found -> !found.records().isEmpty());
  }

  @Override
  public void close() {
    nodes.forEach(node -> await(node.close()));
  }
}
