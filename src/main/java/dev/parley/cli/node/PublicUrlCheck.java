package dev.parley.cli.node;

import static dev.parley.client.http.JsonFields.integer;
import static dev.parley.client.http.JsonFields.object;
import static dev.parley.client.http.JsonFields.objects;
import static dev.parley.client.http.JsonFields.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.parley.base.BaseUrl;
import dev.parley.base.TlsFailure;
import dev.parley.base.async.HttpClients;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Await;
import dev.parley.client.http.HttpTransport;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.Pieces;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodySubscribers;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tests the way of members and peers to a node, through its public URL and any proxy there. It
/// never signs with the operator's key, since anybody may answer at that URL. Blocks.
final class PublicUrlCheck {

  static final String HELP = "/docs/run/tls#proxy-requirements";

  /// Shorter than the node's stream probe, at whose end even a proxy that buffers passes it on.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// Enough for the peer id, or the code of an error, which begin the node's responses.
  private static final int HEAD_BYTES = 512;

  private static final Pattern WEB_SOCKET_ADDRESS = Pattern.compile("/wss?(/|$)");

  /// The status of a response, and the beginning of its body.
  private record Answer(int status, String head) {

    boolean has(String jsonString) {
      return head.contains('"' + jsonString + '"');
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final JsonObject report;
  private final JsonObject node;
  private final URI url;

  private PublicUrlCheck(JsonObject report, URI url) {
    this.report = report;
    this.node = object(report, "node");
    this.url = url;
  }

  /// Tests the URL in a response of `GET /operator`; no result if the node has none.
  static List<CheckResult> of(JsonObject report) {
    String url = object(report, "node").getString("url");
    return url == null ? List.of() : new PublicUrlCheck(report, URI.create(url)).check();
  }

  private List<CheckResult> check() {
    Answer answer;
    try {
      answer = send(request("/node"), HEAD_BYTES);
    } catch (CompletionException e) {
      return List.of(unreachable(e));
    }
    Stream<JsonObject> nodes = Stream.concat(Stream.of(node), objects(report, "peers").stream());
    if (nodes.noneMatch(known -> answer.has(text(known, "peer_id")))) {
      return List.of(
          CheckResult.warning(
              url
                  + " does not lead to this node: something else answers, with status "
                  + answer.status()
                  + ".",
              "Check the DNS records, the address to which the proxy forwards, and http.url."));
    }
    List<CheckResult> results = new ArrayList<>();
    results.add(CheckResult.ok(url + " leads to this node or one of its peers."));
    results.add(events());
    if (report.getJsonArray("join").stream()
        .map(String::valueOf)
        .anyMatch(WEB_SOCKET_ADDRESS.asPredicate())) {
      results.add(webSocket());
    }
    // Last, because the node charges the refused body to the sender's rate limit.
    results.add(body());
    return results;
  }

  /// Only a note: a router without hairpin NAT may answer with a certificate of its own.
  private CheckResult unreachable(CompletionException e) {
    // The remedy is part of the text, since a note's step is printed only as JSON.
    String why =
        TlsFailure.explain(e)
            .map(refusal ->
                refusal
                    + ". If other devices refuse it too, install a valid one with its full chain")
            .orElseGet(() -> why(e));
    return CheckResult.note(
        "This machine cannot reach " + url + ": " + why + ".",
        "Open it on another device. A router without hairpin NAT blocks only its own network.");
  }

  private CheckResult events() {
    String claim = "passes events at once";
    try {
      Answer answer = send(request("/events/probe").header("Accept", "text/event-stream"), 1);
      return answer.status() == 200 ? passed(claim) : unknown(claim, "status " + answer.status());
    } catch (CompletionException e) {
      return e.getCause() instanceof TimeoutException
          ? CheckResult.warning(
              "A proxy buffers the event stream, so devices must poll, which is slower and takes more requests.",
              "Turn buffering off in each proxy; in nginx with `proxy_buffering off`.")
          : unknown(claim, why(e));
    }
  }

  /// Uploads a piece with an invalid signature, which a node reads in full and never stores.
  private CheckResult body() {
    String claim = "passes request bodies of 256 KiB";
    SigningKey nobody = SigningKey.random();
    String path = "/files/" + nobody.address() + "/0x" + "0".repeat(64) + "/pieces/0";
    HttpRequest.Builder upload =
        request(path)
            .header("Content-Type", "application/octet-stream")
            .PUT(BodyPublishers.ofByteArray(new byte[Pieces.PIECE_BYTES]));
    RequestSigner signer =
        new RequestSigner(nobody, SigningString.PLAIN, NodeId.parse(text(node, "peer_id")));
    HttpTransport.signatureHeaders(signer.request("PUT", path, integer(node, "now"), new byte[0]))
        .forEach(upload::header);
    try {
      Answer answer = send(upload, HEAD_BYTES);
      if (answer.status() == 413) {
        return CheckResult.warning(
            "A proxy refuses request bodies of 256 KiB, so nobody can send photos or files.",
            "Raise its limit; in nginx with `client_max_body_size 256k`.");
      }
      return answer.has("bad_signature")
          ? passed(claim)
          : unknown(claim, "status " + answer.status());
    } catch (CompletionException e) {
      return unknown(claim, why(e));
    }
  }

  private CheckResult webSocket() {
    String claim = "passes WebSockets";
    Answer answer;
    try {
      answer = upgrade();
    } catch (CompletionException e) {
      return unknown(claim, why(e));
    }
    if (answer.status() == 429 || answer.status() >= 500) {
      return unknown(claim, "status " + answer.status());
    }
    // A node that refuses peers has received the upgrade.
    return answer.status() == 101 || answer.has("peers_refused")
        ? passed(claim)
        : CheckResult.warning(
            "A proxy drops WebSockets, so other nodes cannot connect through " + url + ".",
            "Let each proxy in the chain pass them; in nginx with `proxy_http_version 1.1`,"
                + " `proxy_set_header Upgrade $http_upgrade` and"
                + " `proxy_set_header Connection \"upgrade\"`.");
  }

  /// Asks for a WebSocket with Vert.x, since the JDK's client reads a refusal without any limit.
  private Answer upgrade() {
    RequestOptions request =
        new RequestOptions()
            .setAbsoluteURI(BaseUrl.resolve(url, "/").toString())
            .putHeader("Connection", "Upgrade")
            .putHeader("Upgrade", "websocket")
            .putHeader("Sec-WebSocket-Version", "13")
            .putHeader("Sec-WebSocket-Key", newWebSocketKey());
    Vertx vertx = Await.vertx();
    HttpClientAgent client = vertx.createHttpClient();
    try {
      return client
          .request(request)
          .compose(opened -> opened.connect().compose(PublicUrlCheck::headOf))
          .toCompletionStage()
          .toCompletableFuture()
          .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
    } finally {
      Await.await(HttpClients.close(client));
      Await.await(vertx.close());
    }
  }

  private static String newWebSocketKey() {
    byte[] nonce = new byte[16];
    new SecureRandom().nextBytes(nonce);
    return Base64.getEncoder().encodeToString(nonce);
  }

  private static Future<Answer> headOf(HttpClientResponse response) {
    if (response.statusCode() == 101) {
      // Without these handlers, Vert.x logs an error when the connection is closed.
      response.request().exceptionHandler(_ -> {});
      response.exceptionHandler(_ -> {});
      return Future.succeededFuture(new Answer(101, ""));
    }
    Promise<Void> read = Promise.promise();
    StringBuilder head = new StringBuilder();
    response.exceptionHandler(read::tryFail).endHandler(read::tryComplete);
    response.handler(chunk -> {
      if (head.append(chunk.toString(ISO_8859_1)).length() >= HEAD_BYTES) {
        response.pause();
        read.tryComplete();
      }
    });
    return read.future().map(_ -> new Answer(response.statusCode(), head.toString()));
  }

  private static CheckResult passed(String claim) {
    return CheckResult.ok("The public URL " + claim + ".");
  }

  private static CheckResult unknown(String claim, String why) {
    return CheckResult.note(
        "It could not be checked that the public URL " + claim + ": " + why + ".",
        "Run this command again, or review the proxy's configuration.");
  }

  private static String why(CompletionException e) {
    Throwable cause = e.getCause() == null ? e : e.getCause();
    if (cause instanceof TimeoutException) {
      return "it timed out";
    }
    // The JDK's client gives this exception no message.
    return cause instanceof ConnectException ? "the connection failed" : FailureText.of(cause);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(BaseUrl.resolve(url, path));
  }

  /// Waits until the response has ended or has at least this many bytes, and drops the rest.
  private Answer send(HttpRequest.Builder request, int bytes) {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    StringBuilder head = new StringBuilder();
    CompletableFuture<?> exchange =
        http.sendAsync(
            request.build(),
            response ->
                BodySubscribers.ofByteArrayConsumer(chunk -> {
                  if (!answer.isDone()) {
                    chunk.ifPresent(more -> head.append(new String(more, ISO_8859_1)));
                  }
                  if (chunk.isEmpty() || head.length() >= bytes) {
                    answer.complete(new Answer(response.statusCode(), head.toString()));
                  }
                }));
    try {
      CompletableFuture.anyOf(answer, exchange)
          .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .join();
      return answer.orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } finally {
      exchange.cancel(true);
    }
  }
}
