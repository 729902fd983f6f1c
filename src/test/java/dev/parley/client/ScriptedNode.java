package dev.parley.client;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.Wait;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.json.SubmittedOpJson;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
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

/// A node whose event streams are written by the test.
public final class ScriptedNode {

  private final NodeId id =
      NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes());
  private final BlockingQueue<Stream> streams = new LinkedBlockingQueue<>();
  private final Vertx vertx;
  private final CountDownLatch refused = new CountDownLatch(1);
  private volatile JsonObject refusal;
  private volatile boolean holdsHeaders;
  private HttpServer server;

  public ScriptedNode(Vertx vertx) {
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
    } else if (request.path().equals("/events") && holdsHeaders) {
      request.response().putHeader("Connection", "close");
      request.response().setChunked(true).putHeader("Content-Type", "text/event-stream");
      streams.add(Stream.of(request));
    } else if (request.path().equals("/events")) {
      request.response().setChunked(true).putHeader("Content-Type", "text/event-stream");
      request.response().write("retry: 1000\n\n");
      streams.add(Stream.of(request));
    } else {
      JsonObject node = new JsonObject().put("peer_id", id.toString()).put("protocol", "p2p-mes-1");
      request.response().end(node.encode());
    }
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  /// Waits for the next stream that a client opens.
  public Stream accept() throws InterruptedException {
    return Wait.next(streams);
  }

  /// Ends like a killed process: all connections are lost, and new ones refused.
  public void kill() {
    await(server.close());
    FreePort.awaitRefusal(server.actualPort());
  }

  /// Comes back at the same address.
  public void restart() {
    listen(server.actualPort());
  }

  /// From now on, sends the headers of a stream only with its first event.
  public void holdHeaders() {
    holdsHeaders = true;
  }

  /// Refuses all streams from now on.
  public void refuse(int status, String code) {
    refusal = new JsonObject().put("status", status).put("code", code);
  }

  /// Accepts streams again, after it has refused one.
  public void recover() throws InterruptedException {
    await().until(() -> refused.getCount() == 0);
    refusal = null;
  }

  private <R extends SignedRecord> R record(SigningKey author, Function<Signed, R> content) {
    return new RequestSigner(author, SigningString.PLAIN, id)
        .record(System.currentTimeMillis(), content);
  }

  private static long stamp(SignedRecord record) {
    return Hlc.of(record.signed().originTs(), 0);
  }

  /// The op that creates a group, as the node shows it.
  public JsonObject founding(SigningKey creator, String title) {
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    MemberOp op = record(creator, signed -> MemberOp.create(ChatKind.GROUP, nonce, title, signed));
    return JsonTrees.of(SubmittedOpJson::write, op)
        .put("op_id", op.key().toHex())
        .put("chat_id", op.chat().toHex())
        .put("author", op.author().toString())
        .put("origin", id.toString())
        .put("hlc", Long.toString(stamp(op)));
  }

  public Identity identity(SigningKey author, int content) {
    Bytes blob = Bytes.of(new byte[] {(byte) content});
    Identity identity = record(author, signed -> Identity.of(blob, signed));
    return identity.withHlc(stamp(identity));
  }

  /// A message that was sent to this node.
  public Message message(SigningKey author, Address peer, String text) {
    Message message = record(author, signed -> Message.dialog(peer, 0, text, Bytes.EMPTY, signed));
    return message.withHlc(stamp(message));
  }

  /// One client that listens.
  public record Stream(HttpServerRequest request, Promise<Void> closed) {

    static Stream of(HttpServerRequest request) {
      Promise<Void> closed = Promise.promise();
      request.response().closeHandler(closed::tryComplete);
      return new Stream(request, closed);
    }

    /// Waits until the client has gone.
    public void awaitEnd() {
      await(closed.future());
    }

    public String after() {
      return request.getParam("after");
    }

    public String poll() {
      return request.getParam("poll");
    }

    /// Ends a poll, and closes its connection as a node does.
    public void endPoll(String cursor) {
      event(cursor, "end", new JsonObject().put("reason", "poll"));
      request.response().end().onComplete(_ -> request.connection().close());
    }

    public Stream ready(String cursor) {
      return event(cursor, "ready", new JsonObject());
    }

    public Stream message(String cursor, Message message) {
      return event(cursor, "message", JsonTrees.of(ApiJson::writeMessage, message));
    }

    public Stream event(String cursor, String type, JsonObject data) {
      return raw("id: " + cursor + "\nevent: " + type + "\ndata: " + data.encode() + "\n\n");
    }

    public Stream raw(String text) {
      request.response().write(text);
      return this;
    }

    public void end() {
      request.response().end();
    }
  }
}
