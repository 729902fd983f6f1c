package dev.parley.client;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.KeyType;
import dev.parley.libp2p.PrivateKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Identity;
import dev.parley.protocol.Limits;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SignedRecord;
import dev.parley.protocol.SigningString;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.security.SecureRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** A node whose event streams are written by the test. */
final class ScriptedNode {

  private final NodeId id =
      NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
  private final BlockingQueue<Stream> streams = new LinkedBlockingQueue<>();
  private final Vertx vertx;
  private final CountDownLatch refused = new CountDownLatch(1);
  private volatile JsonObject refusal;
  private HttpServer server;

  ScriptedNode(Vertx vertx) {
    this.vertx = vertx;
    listen(0);
  }

  private void listen(int port) {
    server = await(vertx.createHttpServer().requestHandler(this::answer).listen(port, "127.0.0.1"));
  }

  private void answer(HttpServerRequest request) {
    if (request.path().equals("/events") && refusal != null) {
      request.response().setStatusCode(refusal.getInteger("status")).end(refusal.encode());
      refused.countDown();
    } else if (request.path().equals("/events")) {
      request.response().setChunked(true).putHeader("Content-Type", "text/event-stream");
      request.response().write("retry: 1000\n\n");
      streams.add(Stream.of(request));
    } else {
      JsonObject node = new JsonObject().put("peer_id", id.toString()).put("protocol", "p2p-mes-1");
      request.response().end(node.encode());
    }
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  /** Waits for the next stream that a client opens. */
  Stream accept() throws InterruptedException {
    return Wait.next(streams);
  }

  /** Ends like a killed process: all connections are lost, and new ones refused. */
  void kill() {
    await(server.close());
    FreePort.awaitRefusal(server.actualPort());
  }

  /** Comes back at the same address. */
  void restart() {
    listen(server.actualPort());
  }

  /** Refuses all streams from now on. */
  void refuse(int status, String code) {
    refusal = new JsonObject().put("status", status).put("code", code);
  }

  /** Accepts streams again, after it has refused one. */
  void recover() throws InterruptedException {
    await().until(() -> refused.getCount() == 0);
    refusal = null;
  }

  private <R extends SignedRecord> R record(SigningKey author, Function<Signed, R> content) {
    return new Author(author, SigningString.PLAIN, id).record(System.currentTimeMillis(), content);
  }

  private static long stamp(SignedRecord record) {
    return Hlc.of(record.signed().originTs(), 0);
  }

  /** The op that creates a group, as the node shows it. */
  JsonObject founding(SigningKey creator, String title) {
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    MemberOp op = record(creator, signed -> MemberOp.create(ChatKind.GROUP, nonce, title, signed));
    return RecordJson.op(op)
        .put("op_id", op.key().toHex())
        .put("chat_id", op.chat().toHex())
        .put("author", op.author().toString())
        .put("origin", id.toString())
        .put("hlc", Long.toString(stamp(op)));
  }

  Identity identity(SigningKey author, int content) {
    Bytes blob = Bytes.of(new byte[] {(byte) content});
    Identity identity = record(author, signed -> Identity.of(blob, signed));
    return identity.stamped(stamp(identity));
  }

  /** A message that was sent to this node. */
  Message message(SigningKey author, Address peer, String text) {
    Message message = record(author, signed -> Message.dialog(peer, 0, text, Bytes.EMPTY, signed));
    return message.stamped(stamp(message));
  }

  /** One client that listens. */
  record Stream(HttpServerRequest request, Promise<Void> closed) {

    static Stream of(HttpServerRequest request) {
      Promise<Void> closed = Promise.promise();
      request.response().closeHandler(closed::tryComplete);
      return new Stream(request, closed);
    }

    /** Waits until the client has gone. */
    void awaitEnd() {
      await(closed.future());
    }

    String after() {
      return request.getParam("after");
    }

    Stream ready(String cursor) {
      return event(cursor, "ready", new JsonObject());
    }

    Stream message(String cursor, Message message) {
      return event(cursor, "message", RecordJson.message(message));
    }

    Stream event(String cursor, String type, JsonObject data) {
      return raw("id: " + cursor + "\nevent: " + type + "\ndata: " + data.encode() + "\n\n");
    }

    Stream raw(String text) {
      request.response().write(text);
      return this;
    }

    void end() {
      request.response().end();
    }
  }
}
