package dev.parley.cli.node;

import dev.parley.base.BaseUrl;
import dev.parley.client.UnreachableException;
import dev.parley.http.WebClientVerticle;
import dev.parley.http.pages.ClientFiles;
import dev.parley.node.Parley;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Failure;
import dev.parley.shell.Printable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Compares the web client that a node serves with that of this program: each file and the headers
 * that tell browsers what the page may do.
 */
final class ClientComparison {

  /** The headers that affect browsers. This program sends none of the last four. */
  private static final List<String> HEADERS =
      List.of(
          "content-type",
          "content-security-policy",
          "permissions-policy",
          "x-content-type-options",
          "referrer-policy",
          "cache-control",
          "service-worker-allowed",
          "refresh",
          "link",
          "set-cookie",
          "clear-site-data");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Longer than any file of the client. */
  private static final int MAX_BYTES = 1 << 24;

  private final HttpClient http = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
  private final URI node;
  private final boolean json;
  private final Consumer<String> out;
  private int differences;

  private ClientComparison(URI node, boolean json, Consumer<String> out) {
    this.node = node;
    this.json = json;
    this.out = out;
  }

  /** Prints what differs; true if nothing does. */
  static boolean of(URI node, boolean json, Consumer<String> out) {
    if (ClientFiles.paths().isEmpty()) {
      throw new Failure("this program was built without the web client");
    }
    try (BlockingClient link = BlockingClient.anonymous(node)) {
      String version = link.await(link.client().node()).version();
      WebClientVerticle own = new WebClientVerticle(node, 0);
      link.await(link.vertx().deployVerticle(own));
      return new ClientComparison(node, json, out).run(own.page(), version);
    }
  }

  private boolean run(URI own, String version) {
    List<String> paths = ClientFiles.paths();
    paths.forEach(path -> compare(path, get(own.resolve(path)), get(BaseUrl.resolve(node, path))));
    if (json) {
      JsonObject line = new JsonObject().put("files", paths.size());
      line.put("differences", differences).put("version", version);
      out.accept(line.put("own_version", Parley.version()).encode());
    } else {
      out.accept(
          differences == 0
              ? "the same: all " + paths.size() + " files, as the node served them just now"
              : "not the same: " + differences + " differences");
      if (!version.equals(Parley.version())) {
        out.accept(
            Printable.of(
                "The node runs Parley %s and this is %s: compare with a program of its version"
                    .formatted(version, Parley.version())));
      }
    }
    return differences == 0;
  }

  private void compare(String path, Answer own, Answer served) {
    if (served.status() != own.status()) {
      String where = served.headers().firstValue("location").map(to -> ", to " + to).orElse("");
      found(path, "the node answers with status " + served.status() + where);
      return;
    }
    if (!Arrays.equals(own.body(), served.body())) {
      found(path, "has other content");
    }
    for (String header : HEADERS) {
      List<String> expected = own.headers().allValues(header);
      List<String> found = served.headers().allValues(header);
      if (!expected.equals(found)) {
        found(path, "has another header " + header + ": " + String.join(", ", found));
      }
    }
  }

  private void found(String path, String difference) {
    differences++;
    out.accept(
        json
            ? new JsonObject().put("path", path).put("difference", difference).encode()
            : Printable.of(path + " " + difference));
  }

  private record Answer(int status, HttpHeaders headers, byte[] body) {}

  private Answer get(URI file) {
    HttpRequest.Builder request = HttpRequest.newBuilder(file).timeout(TIMEOUT);
    if (file.getPath().endsWith(ClientFiles.WORKER)) {
      request.header("Service-Worker", "script");
    }
    try {
      HttpResponse<InputStream> answer = http.send(request.build(), BodyHandlers.ofInputStream());
      try (InputStream body = answer.body()) {
        return new Answer(answer.statusCode(), answer.headers(), body.readNBytes(MAX_BYTES));
      }
    } catch (IOException e) {
      throw new UnreachableException(node, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnreachableException(node, new InterruptedIOException("interrupted"));
    }
  }
}
