package dev.parley.node.interop;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.interop.JsOptions;
import dev.parley.libp2p.interop.JsPeer;
import dev.parley.libp2p.interop.JsStack;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/// A member of the network on js-libp2p; `src/test/interoperability/js/foreign` is its program.
final class JsNode implements AutoCloseable {

  private final JsPeer peer;

  /// What a session found and moved, and what it cost. `sketched` counts its own records in
  /// sketches, and `scanned` the records that came by Scan.
  record Session(
      int missing,
      int surplus,
      int fetched,
      int pushed,
      int sketched,
      int scanned,
      long bytes,
      int rounds) {}

  private JsNode(JsPeer peer) {
    this.peer = peer;
  }

  /// One that joins the network, and starts sync sessions but answers none.
  static JsNode join(JsStack stack) {
    return join(JsOptions.of(stack));
  }

  static JsNode join(JsOptions options) {
    return join(options, false);
  }

  /// One that joins the network and answers sync.
  static JsNode responder(JsStack stack) {
    return join(JsOptions.of(stack), true);
  }

  private static JsNode join(JsOptions options, boolean answersSync) {
    JsNode joined = new JsNode(JsPeer.start(options));
    joined.tell("join", new JsonObject().put("answersSync", answersSync));
    return joined;
  }

  String id() {
    return peer.id().toString();
  }

  /// Connects to a node and waits until both pass messages on to each other.
  void meet(InteropNode node) {
    dial(node);
    peer.awaitInMesh("p2p-mes/commands", node.libp2pId());
  }

  void dial(InteropNode node) {
    peer.dial(node.address());
  }

  /// Connects to a node; the addresses that it announces.
  List<String> dialAndIdentify(Multiaddr address) {
    return peer.identify(peer.dial(address)).addresses();
  }

  /// Writes a record as a user of its own and keeps it; the record's key.
  String write(SigningKey author, Domain domain, JsonObject fields, long age) {
    JsonObject record =
        new JsonObject()
            .put("key", Bytes.of(author.privateKey()).toHex())
            .put("domain", domain.ordinal())
            .put("fields", fields)
            .put("age", age);
    return (String) tell("write", record);
  }

  /// Gives it records to keep as they are.
  void hold(Domain domain, List<SignedRecord> records) {
    List<String> encoded =
        records.stream().map(record -> Bytes.of(RecordCodec.encode(record)).toHex()).toList();
    tell(
        "hold",
        new JsonObject().put("domain", domain.ordinal()).put("records", new JsonArray(encoded)));
  }

  /// All that it makes of a record on the way to its signature and its encoding.
  JsonObject describe(Domain domain, JsonObject author, JsonObject fields) {
    JsonObject record = new JsonObject().put("domain", domain.ordinal()).put("fields", fields);
    return (JsonObject) tell("describe", record.put("key", author.getString("private")));
  }

  /// All that it makes of items in a session of 2.0.0.
  JsonObject describeSketch(JsonObject given) {
    return (JsonObject) tell("describeSketch", given);
  }

  /// The digests of the set that a vector describes.
  JsonObject describeDigest(JsonObject given) {
    return (JsonObject) tell("describeDigest", given);
  }

  /// For each sync stream that it has answered: how often each request was asked about messages.
  List<JsonObject> answered() {
    JsonArray streams = (JsonArray) tell("answered", new JsonObject());
    return streams.stream().map(JsonObject.class::cast).toList();
  }

  /// Publishes a record that it holds.
  void announce(Domain domain, String key) {
    tell("announce", new JsonObject().put("domain", domain.ordinal()).put("key", key));
  }

  /// Publishes a damaged copy of a record that it holds.
  void announceDamaged(Domain domain, String key, String damage) {
    JsonObject record = new JsonObject().put("domain", domain.ordinal()).put("key", key);
    tell("announce", record.put("damage", damage));
  }

  /// Publishes whatever bytes.
  void say(byte[] bytes) {
    tell("say", new JsonObject().put("hex", Bytes.of(bytes).toHex()));
  }

  /// Waits until it holds so many records of a domain; the encodings of all, by their keys.
  List<String> records(Domain domain, int count) {
    JsonObject which = new JsonObject().put("domain", domain.ordinal());
    tell("holds", which.copy().put("count", count));
    return strings(tell("records", which));
  }

  /// How often it heard each variant of gossip.
  Map<String, Object> heard() {
    return ((JsonObject) tell("heard", new JsonObject())).getMap();
  }

  /// Asks the mesh for records.
  void query(Domain domain, List<String> keys) {
    JsonObject which = new JsonObject().put("domain", domain.ordinal());
    tell("query", which.put("keys", new JsonArray(keys)));
  }

  /// Compares a domain with a node and moves what differs, both ways.
  Session sync(InteropNode node, Domain domain) {
    JsonObject session = session(node).put("domain", domain.ordinal());
    JsonObject report = (JsonObject) tell("sync", session);
    return new Session(
        report.getInteger("missing"),
        report.getInteger("surplus"),
        report.getInteger("fetched"),
        report.getInteger("pushed"),
        report.getInteger("sketched", 0),
        report.getInteger("scanned", 0),
        report.getLong("bytes"),
        report.getInteger("rounds"));
  }

  /// Sends frames over one stream; the names of the answers, or the codes of errors.
  List<String> exchange(InteropNode node, List<byte[]> frames) {
    JsonArray hex = new JsonArray(frames.stream().map(frame -> Bytes.of(frame).toHex()).toList());
    return strings(tell("exchange", session(node).put("frames", hex)));
  }

  /// Pushes damaged copies of records that it holds; what the node says to it.
  JsonObject pushDamaged(InteropNode node, List<String> messages, String damage) {
    JsonObject session = session(node).put("domain", Domain.MESSAGES.ordinal());
    session.put("keys", new JsonArray(messages)).put("damage", damage);
    return (JsonObject) tell("pushDamaged", session);
  }

  private static JsonObject session(InteropNode node) {
    return new JsonObject().put("peer", node.libp2pId().toString());
  }

  private Object tell(String name, JsonObject arguments) {
    return peer.tell(name, arguments);
  }

  private static List<String> strings(Object array) {
    return ((JsonArray) array).stream().map(String.class::cast).toList();
  }

  @Override
  public void close() {
    peer.close();
  }
}
