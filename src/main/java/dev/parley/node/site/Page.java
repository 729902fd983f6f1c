package dev.parley.node.site;

import dev.parley.node.http.server.AcceptEncoding;
import dev.parley.node.http.server.Gzip;
import dev.parley.node.http.server.LocalMachine;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A static file in memory, in plain and compressed form, with its ETags. The `StaticHandler` of
/// vertx-web does not fit: it needs the files on the disk, and opens them on the event loop.
public final class Page {

  private static final int MIN_GZIP_BYTES = 1_024;
  private static final int TAG_BYTES = 12;
  private static final String FILE_POLICY = "default-src 'none'; sandbox";

  /// The CSP of the web client's scripts, which applies to those that run as workers. A sandbox
  /// would give a worker an opaque origin, and so take WebCrypto from it.
  private static final String SCRIPT_POLICY = "default-src 'none'";

  /// The CSP directive that lets the web client and its service worker connect to any HTTPS node.
  static final String ANY_NODE = "connect-src 'self' https:";

  /// The CSP directive for a web client on loopback, whose failover nodes may have no TLS
  /// certificates.
  private static final String ANY_NODE_OR_LOOPBACK = ANY_NODE + " http://127.0.0.1:*";

  /// The Content Security Policy of the service worker.
  private static final String WORKER_POLICY = "default-src 'none'; script-src 'self'; " + ANY_NODE;

  static final String SCRIPT = "text/javascript; charset=utf-8";
  private static final String FOR_MINUTES = "public, max-age=300";
  private static final String IF_UNCHANGED = "no-cache";
  private static final String FOR_A_YEAR = "public, max-age=31536000, immutable";

  private final String contentType;
  private final String policy;
  private final String caching;
  private final Buffer plain;
  private final @Nullable Buffer gzipped;
  private final String contentTag;
  private final @Nullable RotatingTag workerTag;

  /// The bytes of a page.
  ///
  /// @param gzipped null if the page is too short to be worth compressing
  /// @param tag a hash of the plain bytes, for the ETag
  record Content(byte[] plain, byte @Nullable [] gzipped, String tag) {

    /// Compresses and hashes the bytes. For the web client's files, the build has done that.
    static Content of(byte[] plain) {
      return new Content(
          plain,
          plain.length < MIN_GZIP_BYTES ? null : Gzip.compress(plain),
          Bytes.of(Arrays.copyOf(Blake3.hash(plain), TAG_BYTES)).toHex());
    }

    static Content of(String text) {
      return of(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private Page(String contentType, String policy, String caching, Content content) {
    this.contentType = contentType;
    this.policy = policy;
    this.caching = caching;
    this.plain = Buffer.buffer(content.plain());
    this.gzipped = content.gzipped() == null ? null : Buffer.buffer(content.gzipped());
    this.workerTag = policy.equals(WORKER_POLICY) ? new RotatingTag() : null;
    this.contentTag = content.tag();
  }

  static Page html(String policy, String html) {
    return new Page("text/html; charset=utf-8", policy, IF_UNCHANGED, Content.of(html));
  }

  static Page file(String contentType, byte[] content) {
    return file(contentType, Content.of(content));
  }

  static Page file(String contentType, Content content) {
    return new Page(contentType, FILE_POLICY, FOR_MINUTES, content);
  }

  /// A service worker with the scope `/`.
  static Page worker(Content content) {
    return new Page(SCRIPT, WORKER_POLICY, IF_UNCHANGED, content);
  }

  /// A file that may be cached forever, because its name changes with its content.
  static Page immutable(String contentType, Content content) {
    String policy = contentType.equals(SCRIPT) ? SCRIPT_POLICY : FILE_POLICY;
    return new Page(contentType, policy, FOR_A_YEAR, content);
  }

  /// A copy of this page with a piece of its text replaced.
  Page replacing(String text, String replacement) {
    String changed = plain.toString(StandardCharsets.UTF_8).replace(text, replacement);
    return new Page(contentType, policy, caching, Content.of(changed));
  }

  /// Sets the headers of the response, and returns its body; null if the client has the page.
  public @Nullable Buffer respondTo(RoutingContext routing) {
    HttpServerResponse response = routing.response();
    boolean gzip = gzipped != null && AcceptEncoding.of(routing.request()).gzip();
    String tag = workerTag == null ? contentTag : workerTag.at(System.nanoTime());
    routing.etag(gzip ? tag + "-gzip" : tag);
    response.putHeader(HttpHeaders.VARY, "accept-encoding");
    response.putHeader(HttpHeaders.CACHE_CONTROL, caching);
    if (policy.equals(WORKER_POLICY)) {
      response.putHeader("service-worker-allowed", "/");
    }
    // Send the CSP in a 304 too, since browsers update the headers of their cached copy.
    response.putHeader("content-security-policy", policyFor(routing.request().authority()));
    if (ClientFiles.isPolicy(policy)) {
      response.putHeader("permissions-policy", ClientFiles.PERMISSIONS);
    }
    if (policy.equals(FILE_POLICY)) {
      // The API reference is sandboxed, so browsers treat it as another origin.
      response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, "*");
    }
    if (isFresh(routing)) {
      return null;
    }
    response.putHeader(HttpHeaders.CONTENT_TYPE, contentType);
    if (gzip) {
      response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
    }
    return gzip ? gzipped : plain;
  }

  /// Whether the cached copy is current. For the client's entry points, a compromised node could
  /// have served modified code with any validator that it can predict, including a wildcard.
  private boolean isFresh(RoutingContext routing) {
    if (workerTag != null) {
      return routing
          .response()
          .headers()
          .get(HttpHeaders.ETAG)
          .equals(routing.request().getHeader(HttpHeaders.IF_NONE_MATCH));
    }
    return !ClientFiles.isPolicy(policy) && routing.isFresh();
  }

  private String policyFor(@Nullable HostAndPort authority) {
    boolean isLoopback = authority != null && LocalMachine.isHost(authority.host());
    return isLoopback ? policy.replace(ANY_NODE, ANY_NODE_OR_LOOPBACK) : policy;
  }
}
