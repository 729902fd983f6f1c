package dev.parley.node.http.tls;

import static dev.parley.Wait.await;

import com.sun.management.OperatingSystemMXBean;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/// Measures the CPU time of a signed send with and without TLS, without that of the senders. Each
/// connection has one request at a time, as a person's has. Argument: sends a round.
public final class TlsLoad {

  private static final int CONNECTIONS = 32;
  private static final int ROUNDS = 6;

  private enum Way {
    PLAIN,
    TLS,
    HTTP2
  }

  private record Send(RequestOptions head, String body) {}

  private final HttpTestNode node;
  private final Vertx clients = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Context loop = clients.getOrCreateContext();

  private TlsLoad(HttpTestNode node) {
    this.node = node;
  }

  public static void main(String[] arguments) throws Exception {
    int sends = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 16_000;
    TlsLoad load = new TlsLoad(TestTls.node(Files.createTempDirectory("load"), TestTls.options()));
    // The node's threads would keep the process alive.
    Thread.currentThread()
        .setUncaughtExceptionHandler((_, failure) -> {
          failure.printStackTrace();
          System.exit(1);
        });
    for (int round = 0; round < ROUNDS; round++) {
      for (Way way : Way.values()) {
        System.out.printf(Locale.ROOT, "%s %.0f us  ", way, load.measure(way, sends / CONNECTIONS));
      }
      System.out.println();
    }
    System.exit(0);
  }

  /// The microseconds of the node's CPU for one send.
  private double measure(Way way, int each) {
    HttpClientOptions options = new HttpClientOptions().setSsl(way != Way.PLAIN).setTrustAll(true);
    if (way == Way.HTTP2) {
      options.setUseAlpn(true).setProtocolVersion(HttpVersion.HTTP_2);
    }
    var client = clients.createHttpClient(options);
    HttpConnectOptions to = new HttpConnectOptions().setHost("127.0.0.1");
    to.setPort(way == Way.PLAIN ? node.port() : node.httpsPort());
    List<Supplier<Future<Void>>> senders = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      List<Send> signed = signed(each);
      HttpClientConnection connection = onLoop(() -> client.connect(to));
      senders.add(() -> send(connection, signed.iterator(), Promise.promise()));
    }
    long before = nodeCpu();
    onLoop(() -> Future.all(senders.stream().map(Supplier::get).toList()));
    long nanos = nodeCpu() - before;
    await(client.close());
    return nanos / 1e3 / (each * CONNECTIONS);
  }

  private long nodeCpu() {
    long senders =
        onLoop(() ->
            Future.succeededFuture(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime()
        - senders;
  }

  private <T> T onLoop(Supplier<Future<T>> task) {
    Promise<T> done = Promise.promise();
    loop.runOnContext(_ -> task.get().onComplete(done));
    return await(done.future());
  }

  private static Future<Void> send(
      HttpClientConnection connection, Iterator<Send> left, Promise<Void> done) {
    if (!left.hasNext()) {
      done.complete();
      return done.future();
    }
    Send next = left.next();
    connection
        .request(next.head)
        .compose(request -> request.send(next.body))
        .expecting(HttpResponseExpectation.SC_ACCEPTED)
        .compose(HttpClientResponse::end)
        .onComplete(_ -> send(connection, left, done), done::fail);
    return done.future();
  }

  private List<Send> signed(int count) {
    HttpTestUser user = new HttpTestUser(node);
    Address peer = new HttpTestUser(node).address();
    List<Send> sends = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String text = "x".repeat(246) + String.format(Locale.ROOT, "%010d", i);
      Message message = Message.dialog(peer, 0, text, Bytes.EMPTY, user.unsigned(user.ts + i));
      RequestOptions head = new RequestOptions().setMethod(HttpMethod.POST);
      head.setURI("/dialogs/" + peer + "/messages").putHeader("content-type", "application/json");
      user.headers(message).forEach(head::putHeader);
      sends.add(new Send(head, "{\"text\":\"" + text + "\"}"));
    }
    return sends;
  }
}
