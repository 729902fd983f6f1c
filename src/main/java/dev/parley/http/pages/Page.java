package dev.parley.http.pages;

import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A file that changes only with the software, in memory: as it is, compressed, and its ETags. */
public final class Page {

  private static final int MIN_GZIP_BYTES = 1_024;
  private static final String FILE_POLICY = "default-src 'none'; sandbox";

  /** It applies to what the worker does. */
  private static final String WORKER_POLICY =
      "default-src 'none'; script-src 'self'; connect-src 'self'";

  static final String SCRIPT = "text/javascript; charset=utf-8";
  private static final String FOR_MINUTES = "public, max-age=300";
  private static final String IF_UNCHANGED = "no-cache";
  private static final String FOR_A_YEAR = "public, max-age=31536000, immutable";

  private final String contentType;
  private final String policy;
  private final String caching;
  private final Buffer plain;
  private final Buffer gzipped;
  private final String tag;
  private final String gzippedTag;

  private Page(String contentType, String policy, String caching, byte[] content) {
    this.contentType = contentType;
    this.policy = policy;
    this.caching = caching;
    this.plain = Buffer.buffer(content);
    this.gzipped = content.length < MIN_GZIP_BYTES ? null : Gzip.compress(content);
    String hash = Bytes.of(Arrays.copyOf(Blake3.hash(content), 12)).toHex();
    this.tag = '"' + hash + '"';
    this.gzippedTag = '"' + hash + "-gzip\"";
  }

  static Page html(String policy, String html) {
    byte[] content = html.getBytes(StandardCharsets.UTF_8);
    return new Page("text/html; charset=utf-8", policy, IF_UNCHANGED, content);
  }

  static Page file(String contentType, byte[] content) {
    return new Page(contentType, FILE_POLICY, FOR_MINUTES, content);
  }

  /** A script that browsers run beside the pages below {@code /}. */
  static Page worker(byte[] content) {
    return new Page(SCRIPT, WORKER_POLICY, IF_UNCHANGED, content);
  }

  /** A file whose name changes with its content. */
  static Page lasting(String contentType, byte[] content) {
    return new Page(contentType, FILE_POLICY, FOR_A_YEAR, content);
  }

  /** Sets the headers of the response, and returns its body; null if the client has the page. */
  public Buffer respondTo(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    boolean gzip = gzipped != null && Gzip.isAccepted(request);
    response.putHeader(HttpHeaders.ETAG, gzip ? gzippedTag : tag);
    response.putHeader(HttpHeaders.VARY, "accept-encoding");
    response.putHeader(HttpHeaders.CACHE_CONTROL, caching);
    if (policy.equals(WORKER_POLICY)) {
      response.putHeader("service-worker-allowed", "/");
    }
    // Also without a body: browsers replace the headers of what they have.
    response.putHeader("content-security-policy", policy);
    if (policy.equals(FILE_POLICY)) {
      // The page of the reference is sandboxed, so for browsers it is of another origin.
      response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, "*");
    }
    if (isKnown(request.getHeader(HttpHeaders.IF_NONE_MATCH))) {
      return null;
    }
    response.putHeader(HttpHeaders.CONTENT_TYPE, contentType);
    if (gzip) {
      response.putHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
    }
    return gzip ? gzipped : plain;
  }

  /** Whether {@code If-None-Match} names the page in either form; proxies may make tags weak. */
  private boolean isKnown(String tags) {
    if (tags == null) {
      return false;
    }
    for (String known : tags.split(",", 32)) {
      String strong = known.trim().replaceFirst("^W/", "");
      if (strong.equals("*") || strong.equals(tag) || strong.equals(gzippedTag)) {
        return true;
      }
    }
    return false;
  }
}
