package dev.parley.host;

import static dev.parley.Wait.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.node.http.events.EventStreamLimits;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Anna closes her tab while the application looks up her session. That harms nobody.
class AbandonedRequestTest {

  private static final Duration LIFETIME = Duration.ofMillis(200);

  private final AtomicInteger begunLookups = new AtomicInteger();
  private final AtomicInteger finishedLookups = new AtomicInteger();
  private TestHost test;
  private URI slowSession;

  @BeforeEach
  void start(@TempDir Path data) {
    test = new TestHost(data);
    test.put("anna", "ben");
    slowSession = test.mount(test.host.router(this::lookUpUntilClosed, "/login", null, LIFETIME));
  }

  @AfterEach
  void stop() {
    test.close();
  }

  @Test
  void other_users_keep_getting_their_events() throws IOException {
    Hash group = test.group(Map.of("anna", Role.MEMBER, "ben", Role.MEMBER));
    abandon("/events");
    URI expiring =
        test.mount(test.host.router(_ -> Future.succeededFuture("anna"), "/", null, LIFETIME));
    try (Request later = new Request(expiring, "anna", "/events")) {
      later.awaitText("\r\n0\r\n\r\n");
    }

    try (Request bens = new Request(test.sessionOf("ben"), "ben", "/events")) {
      bens.awaitText("event: ready");
      post(test.peer("anna"));
      bens.awaitText(post(test.peer("ben")));
      bens.awaitText(post(new Recipient.Group(group)));
    }
  }

  @Test
  void abandoned_streams_and_polls_take_no_slots() throws IOException {
    for (int i = 0; i < EventStreamLimits.defaults().perUser(); i++) {
      abandon(i % 2 == 0 ? "/events" : "/events?poll=25");
    }

    try (Request stream = new Request(test.sessionOf("anna"), "anna", "/events")) {
      assertThat(stream.awaitText("\r\n")).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void a_write_that_has_arrived_is_stored() {
    URI url =
        test.mount(
            test.host.router(
                routing -> {
                  if (!routing.normalizedPath().endsWith("/messages") || begunLookups.get() > 0) {
                    return Promise.<String>promise().future();
                  }
                  Future<String> user = lookUpUntilClosed(routing);
                  routing.request().connection().close();
                  return user;
                },
                "/login"));
    List<String> committed = new CopyOnWriteArrayList<>();
    test.node.committed().handler(message -> committed.add(message.text()));

    test.client(url, test.account("anna").key())
        .send(test.peer("ben"), Draft.text("last words"), WriteConcern.COMMITTED);

    await().untilAsserted(() -> assertThat(committed).contains("last words"));
  }

  @Test
  @ExpectedErrors("an event stream has failed")
  void a_stream_whose_writes_throw_is_closed_and_stops_no_other() throws IOException {
    Hash group = test.group(Map.of("anna", Role.MEMBER, "ben", Role.MEMBER));
    Promise<RoutingContext> annasRequest = Promise.promise();
    URI annasSession =
        test.mount(
            test.host.router(
                routing -> {
                  annasRequest.complete(routing);
                  return Future.succeededFuture("anna");
                },
                "/login"));

    try (Request annas = new Request(annasSession, "anna", "/events");
        Request bens = new Request(test.sessionOf("ben"), "ben", "/events")) {
      annas.awaitText("event: ready");
      bens.awaitText("event: ready");
      // A faulty application ends the response without the stream's knowledge.
      await(await(annasRequest.future()).response().endHandler(null).end());

      bens.awaitText(post(new Recipient.Group(group)));
      bens.awaitText(post(new Recipient.Group(group)));
      annas.socket.getInputStream().readAllBytes();
    }
  }

  /// A session lookup that finishes only after the client has gone.
  private Future<String> lookUpUntilClosed(RoutingContext routing) {
    Promise<String> user = Promise.promise();
    routing.addEndHandler(_ ->
        routing
            .vertx()
            .runOnContext(_ -> {
              if (user.tryComplete("anna")) {
                finishedLookups.incrementAndGet();
              }
            }));
    begunLookups.incrementAndGet();
    return user.future();
  }

  private void abandon(String target) throws IOException {
    int count = begunLookups.get() + 1;
    try (Request _ = new Request(slowSession, "anna", target)) {
      await().pollInterval(Duration.ofMillis(2)).until(() -> begunLookups.get() == count);
    }
    await().pollInterval(Duration.ofMillis(2)).until(() -> finishedLookups.get() == count);
  }

  /// Sends a message from the application, and returns its id.
  private String post(Recipient to) {
    return await(test.host.chat().send(to, "text")).receipt().key().toHex();
  }

  /// A signed GET on a connection of its own.
  private final class Request implements AutoCloseable {

    private final Socket socket;
    private final StringBuilder response = new StringBuilder();

    Request(URI url, String user, String target) throws IOException {
      SigningKey key = test.account(user).key();
      long ts = System.currentTimeMillis();
      String node = test.node.peerId().toString();
      byte[] text = SigningString.ofRequest("GET", target, key.address(), ts, node, new byte[0]);
      String head =
          String.join(
              "\r\n",
              "GET " + url.getPath() + target.substring(1) + " HTTP/1.1",
              "Host: 127.0.0.1",
              "X-User: " + key.address(),
              "X-Ts: " + ts,
              "X-Node: " + node,
              "X-Sig: " + key.sign(SigningString.PLAIN, text).toHex(),
              "X-Sig-Version: 1",
              "\r\n");
      socket = new Socket(url.getHost(), url.getPort());
      socket.getOutputStream().write(head.getBytes(UTF_8));
    }

    /// Reads until the response contains a text, and returns all that was read.
    String awaitText(String text) {
      await()
          .until(() -> {
            byte[] bytes = socket.getInputStream().readNBytes(socket.getInputStream().available());
            return response.append(new String(bytes, UTF_8)).indexOf(text) >= 0;
          });
      return response.toString();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
