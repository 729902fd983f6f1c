package dev.parley.node.http;

import static dev.parley.Wait.await;

import dev.parley.OptionsEditor;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.pool.PoolOptions;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;

/// Options of the nodes of a pool, and requests that go to a node of the test's choice.
final class PoolNodes {

  static final String SECRET = "the secret of the nodes in this test";

  private PoolNodes() {}

  static UnaryOperator<NodeOptions> inPool(Duration drain, String secret) {
    return options ->
        options.withHttp(
            OptionsEditor.with(options.http(), "pool", new PoolOptions(drain, secret)));
  }

  static Reply get(Parley node, String path) {
    return HttpTestUser.exchange(request(node, path).build());
  }

  /// The same as a proxy would send it.
  static Reply getForwarded(Parley node, String path) {
    return HttpTestUser.exchange(
        request(node, path).header("X-Forwarded-For", "192.0.2.1").build());
  }

  static Parley ready(Parley node) {
    await().until(() -> get(node, "/health/ready").status() == 200);
    return node;
  }

  static Reply signed(Parley node, SigningKey key, String method, String path, JsonObject json) {
    byte[] body = json == null ? new byte[0] : json.encode().getBytes(StandardCharsets.UTF_8);
    long ts = System.currentTimeMillis();
    String id = node.peerId().toString();
    byte[] text = SigningString.ofRequest(method, path, key.address(), ts, id, body);
    return send(node, key, method, path, body, ts, text);
  }

  /// Sends the message with which a new device asks for a user's keys.
  static Reply askForKeys(Parley node, SigningKey key, Address meeting) {
    long ts = System.currentTimeMillis();
    byte[] control = new byte[64];
    Signed unsigned = new Signed(key.address(), ts, node.peerId(), SigningString.PLAIN, null, 0);
    byte[] text =
        SigningString.ofRecord(Message.dialog(meeting, 9, "", Bytes.of(control), unsigned));
    JsonObject body = new JsonObject(HttpTestUser.control(9, control)).put("text", "");
    return send(
        node,
        key,
        "POST",
        "/dialogs/" + meeting + "/messages",
        body.toBuffer().getBytes(),
        ts,
        text);
  }

  private static Reply send(
      Parley node, SigningKey key, String method, String path, byte[] body, long ts, byte[] text) {
    return HttpTestUser.exchange(
        request(node, path)
            .header("Content-Type", "application/json")
            .header("X-User", key.address().toString())
            .header("X-Ts", Long.toString(ts))
            .header("X-Node", node.peerId().toString())
            .header("X-Sig", key.sign(SigningString.PLAIN, text).toHex())
            .header("X-Sig-Version", Integer.toString(SigningString.PLAIN))
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
            .build());
  }

  private static HttpRequest.Builder request(Parley node, String path) {
    return HttpRequest.newBuilder(TestNetwork.url(node).resolve(path));
  }
}
