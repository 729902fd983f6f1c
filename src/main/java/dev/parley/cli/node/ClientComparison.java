package dev.parley.cli.node;

import dev.parley.base.BaseUrl;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.UnreachableException;
import dev.parley.node.Parley;
import dev.parley.node.http.WebClientVerticle;
import dev.parley.node.http.pages.ClientFiles;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/**
 * Compares the web client that a node serves with that of this program: each file and the headers
 * that tell browsers what the page may do. It asks as a browser does, since a node could change its
 * answers for browsers alone.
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

  private static final String USER_AGENT =
      "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko)"
          + " Chrome/150.0.0.0 Safari/537.36";

  /** What a browser says about the purpose of a request. */
  private record Purpose(String destination, String mode, String accept) {}

  private static final Purpose PAGE =
      new Purpose(
          "document",
          "navigate",
          "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8");
  private static final Purpose WORKER = new Purpose("serviceworker", "same-origin", "*/*");

  /** A script's own request. The service worker fetches the page and its files in this way. */
  private static final Purpose FETCH = new Purpose("empty", "cors", "*/*");

  private static final Map<String, Purpose> BY_EXTENSION =
      Map.of(
          "js", new Purpose("script", "cors", "*/*"),
          "css", new Purpose("style", "no-cors", "text/css,*/*;q=0.1"),
          "png", new Purpose("image", "no-cors", "image/avif,image/webp,image/*,*/*;q=0.8"),
          "webmanifest", new Purpose("manifest", "cors", "*/*"));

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
    for (String path : paths) {
      Set<String> found = new LinkedHashSet<>();
      for (Purpose purpose : purposesOf(path)) {
        compare(get(own.resolve(path), purpose), get(BaseUrl.resolve(node, path), purpose), found);
      }
      found.forEach(difference -> print(path, difference));
    }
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

  private static List<Purpose> purposesOf(String path) {
    if (path.equals(ClientFiles.WORKER)) {
      return List.of(WORKER);
    }
    Purpose ofPage =
        path.equals("/") ? PAGE : BY_EXTENSION.get(path.substring(path.lastIndexOf('.') + 1));
    return ofPage == null ? List.of(FETCH) : List.of(ofPage, FETCH);
  }

  private static void compare(Answer own, Answer served, Set<String> found) {
    if (served.status() != own.status()) {
      String where = served.headers().firstValue("location").map(to -> ", to " + to).orElse("");
      found.add("the node answers with status " + served.status() + where);
      return;
    }
    if (!Arrays.equals(own.body(), served.body())) {
      found.add("has other content");
    }
    for (String header : HEADERS) {
      List<String> values = served.headers().allValues(header);
      if (!values.equals(own.headers().allValues(header))) {
        found.add("has another header " + header + ": " + String.join(", ", values));
      }
    }
  }

  private void print(String path, String difference) {
    differences++;
    out.accept(
        json
            ? new JsonObject().put("path", path).put("difference", difference).encode()
            : Printable.of(path + " " + difference));
  }

  private record Answer(int status, HttpHeaders headers, byte[] body) {}

  private static HttpRequest request(URI file, Purpose purpose) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(file)
            .timeout(TIMEOUT)
            .header("User-Agent", USER_AGENT)
            .header("Accept", purpose.accept())
            .header("Accept-Encoding", "gzip, deflate, br, zstd")
            .header("Sec-CH-UA", "\"Chromium\";v=\"150\", \"Google Chrome\";v=\"150\"")
            .header("Sec-CH-UA-Mobile", "?0")
            .header("Sec-CH-UA-Platform", "\"Windows\"")
            .header("Accept-Language", "en-US,en;q=0.9")
            .header("Sec-Fetch-Dest", purpose.destination())
            .header("Sec-Fetch-Mode", purpose.mode())
            .header("Sec-Fetch-Site", purpose == PAGE ? "none" : "same-origin");
    if (purpose == PAGE) {
      request.header("Sec-Fetch-User", "?1").header("Upgrade-Insecure-Requests", "1");
    }
    if (purpose == WORKER) {
      request.header("Service-Worker", "script");
    }
    // No browser offers HTTP/2 without TLS.
    if (file.getScheme().equals("http")) {
      request.version(HttpClient.Version.HTTP_1_1);
    }
    return request.build();
  }

  private Answer get(URI file, Purpose purpose) {
    try {
      HttpResponse<InputStream> answer =
          http.send(request(file, purpose), BodyHandlers.ofInputStream());
      boolean isGzip = answer.headers().allValues("content-encoding").contains("gzip");
      try (InputStream sent = answer.body();
          InputStream body = isGzip ? new GZIPInputStream(sent) : sent) {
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
