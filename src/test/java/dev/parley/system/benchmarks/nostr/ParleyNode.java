package dev.parley.system.benchmarks.nostr;

import static dev.parley.Wait.await;

import com.github.luben.zstd.Zstd;
import dev.parley.base.async.HttpClients;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadReport;
import dev.parley.client.ClientOptions;
import dev.parley.client.ParleyClient;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SigningString;
import dev.parley.system.fixtures.Benchmarks;
import dev.parley.system.fixtures.EventListeners;
import dev.parley.system.fixtures.JarNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// An open node without rate limits, and a client of it. A chat is a dialog.
final class ParleyNode implements ComparedServer {

  private static final Pattern MESSAGE = Pattern.compile("\"sig\":", Pattern.LITERAL);

  private final Vertx vertx;
  private final JarNode node;
  private final URI url;
  private final HttpClient client;
  private final List<RequestSigner> users;
  private final RequestSigner broadcaster;
  private final Hash group;

  ParleyNode(Vertx vertx, JarNode node) throws IOException {
    this.vertx = vertx;
    this.node = node;
    url = node.url();
    client = httpClient(CONNECTIONS);
    NodeId id = node.id();
    users = Stream.generate(() -> signer(SigningKey.random(), id)).limit(LISTENERS).toList();
    SigningKey admin = SigningKey.random();
    broadcaster = signer(admin, id);
    group = createGroupOfAll(admin);
  }

  static JarNode start(Path data) throws IOException {
    Map<String, String> settings = new HashMap<>(EventListeners.settingsFor(2 * LISTENERS));
    settings.putAll(LoadReport.LIMITS_OFF);
    return JarNode.start(data, settings);
  }

  @Override
  public long pid() {
    return node.pid();
  }

  @Override
  public Request send(int chat, Bytes ciphertext) {
    Address peer = peerIn(chat);
    Message message =
        users.get(chat).record(now(), signed -> Message.dialog(peer, 0, "", ciphertext, signed));
    return post("/dialogs/" + peer, message);
  }

  @Override
  public Request read(int chat, boolean isCompressed) {
    RequestOptions request =
        Benchmarks.signedGet(
                users.get(chat), "/dialogs/" + peerIn(chat) + "/messages?limit=" + PAGE)
            .putHeader("Accept-Encoding", isCompressed ? LoadPlan.BROWSER_ENCODINGS : "identity");
    return _ ->
        client
            .request(request)
            .compose(open ->
                open.send().expecting(HttpResponseExpectation.SC_OK).compose(ParleyNode::decode))
            .expecting(body -> MESSAGE.matcher(body).results().count() == PAGE);
  }

  @Override
  public Request broadcast(Bytes ciphertext) {
    Message message =
        broadcaster.record(
            now(), signed -> Message.group(group, ChatKind.GROUP, 0, "", ciphertext, signed));
    return post("/groups/" + group, message);
  }

  @Override
  public Listeners listen(Runnable onDelivery) {
    HttpClient streams = httpClient(LISTENERS);
    for (RequestSigner user : users) {
      await(
          streams
              .request(Benchmarks.signedGet(user, "/events"))
              .compose(open ->
                  open.send()
                      .expecting(HttpResponseExpectation.SC_OK)
                      .compose(stream -> follow(stream, onDelivery))));
    }
    return streams::close;
  }

  private static Future<String> decode(HttpClientResponse response) {
    String coding = Objects.requireNonNullElse(response.getHeader("Content-Encoding"), "identity");
    return response
        .body()
        .map(body ->
            switch (coding) {
              case "zstd" -> Zstd.decompress(body.getBytes());
              // The node uses gzip until it has loaded zstd.
              case "gzip" -> gunzip(body.getBytes());
              default -> body.getBytes();
            })
        .map(body -> new String(body, StandardCharsets.ISO_8859_1));
  }

  private static byte[] gunzip(byte[] compressed) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Completes when the stream is ready.
  private static Future<Void> follow(HttpClientResponse stream, Runnable onDelivery) {
    Promise<Void> ready = Promise.promise();
    RecordParser.newDelimited("\n\n", stream)
        .exceptionHandler(ready::tryFail)
        .handler(bytes -> {
          String event = bytes.toString(StandardCharsets.ISO_8859_1);
          if (event.contains("event: message")) {
            onDelivery.run();
          } else if (event.contains("event: ready")) {
            ready.tryComplete();
          }
        });
    return ready.future();
  }

  private Hash createGroupOfAll(SigningKey admin) {
    ParleyClient founder = ParleyClient.create(vertx, ClientOptions.of(url, admin));
    Hash chat = await(founder.groups().create(ChatKind.GROUP, "all")).chat();
    users.forEach(user -> await(founder.groups().add(chat, user.address(), Role.MEMBER)));
    await(founder.close());
    return chat;
  }

  private Address peerIn(int chat) {
    return users.get((chat + 1) % CHATS).address();
  }

  private Request post(String chatPath, Message message) {
    RequestOptions request =
        Benchmarks.signedRequest(
                HttpMethod.POST, chatPath + "/messages?wait=committed", message.signed())
            .putHeader("Content-Type", "application/json");
    String control = Base64.getEncoder().encodeToString(message.control().view());
    String body = JsonObject.of("text", "", "control", control).encode();
    return _ ->
        client
            .request(request)
            .compose(open ->
                open.send(body)
                    .expecting(HttpResponseExpectation.SC_CREATED)
                    .compose(HttpClientResponse::body));
  }

  private HttpClient httpClient(int connections) {
    return vertx.createHttpClient(
        new HttpClientOptions()
            .setDefaultHost(url.getHost())
            .setDefaultPort(url.getPort())
            .setKeepAliveTimeout(HttpClients.KEEP_ALIVE_SECONDS),
        new PoolOptions().setHttp1MaxSize(connections));
  }

  private static RequestSigner signer(SigningKey key, NodeId node) {
    return new RequestSigner(key, SigningString.PLAIN, node);
  }

  private static long now() {
    return System.currentTimeMillis();
  }
}
