package dev.parley.client.http;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BaseUrl;
import dev.parley.base.HttpsProxy;
import dev.parley.base.netty.RoutedSocketFactory;
import dev.parley.client.ClientOptions;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.HttpTransport.Response;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/// Sends requests with the JDK's HTTP client, one at a time, on the caller's thread.
public final class BlockingHttp implements HttpTransport.Http {

  private final ClientOptions options;
  private final NodeList nodes;
  private @Nullable SSLSocketFactory sockets;

  public BlockingHttp(ClientOptions options, NodeList nodes) {
    this.nodes = nodes;
    this.options = options;
  }

  @Override
  public Future<Response> send(
      URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body) {
    return compute(() -> exchange(node, method, path, headers, body, boundsOf(node, path)));
  }

  @Override
  public Future<Response> transfer(
      URI node, String method, String path, Map<String, String> headers, byte @Nullable [] body) {
    Duration whole = Timeouts.transfer(options);
    // The response to an upload comes only when the system's buffers have been sent.
    Duration idle = body == null ? Timeouts.perNode(options) : whole;
    Bounds bounds = new Bounds(whole, idle, Pieces.PIECE_BYTES);
    return compute(() -> exchange(node, method, path, headers, body, bounds));
  }

  @Override
  public Future<HttpClientResponse> open(
      URI node, String path, Map<String, String> headers, Duration held) {
    return Future.failedFuture(new UnsupportedOperationException("events need an event loop"));
  }

  private Response exchange(
      URI node,
      String method,
      String path,
      Map<String, String> headers,
      byte @Nullable [] body,
      Bounds bounds)
      throws IOException {
    long deadline = System.nanoTime() + bounds.whole.toNanos();
    HttpURLConnection request = connection(BaseUrl.resolve(node, path));
    if (request instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(sockets());
    }
    request.setInstanceFollowRedirects(false);
    request.setConnectTimeout((int) options.connectTimeout().toMillis());
    request.setReadTimeout((int) bounds.idle.toMillis());
    request.setRequestMethod(method);
    request.setRequestProperty("Accept", "application/json");
    headers.forEach(request::setRequestProperty);
    if (body != null) {
      // Avoids streaming mode, in which the JDK drops the body of a 401 response.
      request.setDoOutput(true);
      try (OutputStream out = request.getOutputStream()) {
        out.write(body);
      }
    }
    int status = request.getResponseCode();
    try (InputStream in = status < 400 ? request.getInputStream() : request.getErrorStream()) {
      byte[] answer = in == null ? new byte[0] : read(in, deadline, bounds.maxBytes);
      return new Response(
          status,
          request.getHeaderField(HttpTransport.NODE_TIME),
          request.getHeaderField(HttpTransport.WRITTEN),
          answer);
    }
  }

  /// The timeouts of a whole exchange and of each read, and the size limit of its response.
  private record Bounds(Duration whole, Duration idle, int maxBytes) {}

  /// The cheap first request of a command has a shorter timeout, to detect a hanging node early.
  private Bounds boundsOf(URI node, String path) {
    boolean isProbe =
        path.equals("/node") && node.equals(nodes.given().getFirst()) && nodes.hasSeveral();
    Duration whole = Timeouts.perNode(options);
    Duration early = Timeouts.unresponsive(options);
    Duration idle = isProbe && early.compareTo(whole) < 0 ? early : whole;
    return new Bounds(whole, idle, HttpTransport.MAX_RESPONSE_BYTES);
  }

  /// The JDK reuses a connection only with the same factory. Plain HTTP need not load TLS.
  private synchronized SSLSocketFactory sockets() {
    if (sockets == null) {
      sockets = new RoutedSocketFactory(HttpsURLConnection.getDefaultSSLSocketFactory(), _ -> {});
    }
    return sockets;
  }

  private static HttpURLConnection connection(URI url) throws IOException {
    HttpsProxy proxy = HttpsProxy.forUrl(url).orElse(null);
    if (proxy == null) {
      return (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    }
    Proxy tunnel =
        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port()));
    HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection(tunnel);
    request.setAuthenticator(new ProxyLogin(proxy));
    return request;
  }

  /// Supplies credentials only to the proxy, and only once, since the JDK would retry wrong ones
  /// twenty times.
  private static final class ProxyLogin extends Authenticator {

    private final HttpsProxy proxy;
    private boolean wasAsked;

    private ProxyLogin(HttpsProxy proxy) {
      this.proxy = proxy;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (wasAsked || proxy.user() == null || getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      wasAsked = true;
      return new PasswordAuthentication(
          proxy.user(), requireNonNull(proxy.password()).toCharArray());
    }
  }

  /// Reads the body with an overall deadline, since the JDK's timeout applies to each read only.
  private byte[] read(InputStream in, long deadline, int maxBytes) throws IOException {
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    byte[] chunk = new byte[16 * 1024];
    for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
      if (answer.size() + length > maxBytes) {
        throw new UntrustedResponseException("it exceeds the size limit");
      }
      answer.write(chunk, 0, length);
      if (System.nanoTime() - deadline > 0) {
        throw new SocketTimeoutException("it timed out");
      }
    }
    return answer.toByteArray();
  }

  @Override
  public <T> Future<T> compute(Callable<T> work) {
    try {
      return Future.succeededFuture(work.call());
    } catch (Exception e) {
      return Future.failedFuture(e);
    }
  }

  @Override
  public Future<Void> pause(long ms) {
    try {
      Thread.sleep(ms);
      return Future.succeededFuture();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Future.failedFuture(e);
    }
  }

  /// Does nothing, since the JDK closes idle connections itself.
  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
