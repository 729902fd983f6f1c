package dev.parley.node.certificates;

import dev.parley.base.netty.RoutedSocketFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/// The HTTP transport for acme4j. The default one has no limit on a response's size or duration,
/// ignores the Retry-After of a 503, and uses only the process-wide trust store. It also connects
/// only to a host's first address, which [HttpClient] offers no way to change.
final class AcmeHttp extends GenericAcmeProvider {

  static final int MAX_RESPONSE_BYTES = 256 << 10;

  private static final int TIMEOUT_MS = 30_000;

  private final List<X509Certificate> roots;
  private final InstantSource clock;
  private @Nullable HttpClient client;
  private Duration retryAfter = Duration.ZERO;

  /// @param roots the trusted root certificates; empty for Java's trust store
  AcmeHttp(List<X509Certificate> roots, InstantSource clock) {
    this.roots = roots;
    this.clock = clock;
  }

  /// Returns the Retry-After of the last ACME response, or zero.
  Duration retryAfter() {
    return retryAfter;
  }

  /// acme4j insists on this client, of which [#send] uses only the TLS context.
  @Override
  public HttpClient createHttpClient(NetworkSettings settings) {
    if (client == null) {
      HttpClient.Builder builder = HttpClient.newBuilder();
      client = (roots.isEmpty() ? builder : builder.sslContext(trustingRoots())).build();
    }
    return client;
  }

  private SSLContext trustingRoots() {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate root : roots) {
        store.setCertificateEntry("root" + store.size(), root);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public Connection connect(URI server, NetworkSettings settings, HttpClient http) {
    return new DefaultConnection(createHttpConnector(settings, http)) {
      @Override
      protected void sendRequest(Session session, URL url, Consumer<HttpRequest.Builder> body)
          throws IOException {
        HttpRequest.Builder request = httpConnector.createRequestBuilder(url);
        body.accept(request);
        lastResponse = send(http.sslContext(), request.build());
      }
    };
  }

  private HttpResponse<InputStream> send(SSLContext tls, HttpRequest request) throws IOException {
    retryAfter = Duration.ZERO;
    Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    HttpURLConnection connection = (HttpURLConnection) request.uri().toURL().openConnection();
    if (connection instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(new RoutedSocketFactory(tls.getSocketFactory(), sockets::add));
    }
    // A socket has neither an overall deadline, nor does it notice an interrupt.
    FutureTask<Response> pending = new FutureTask<>(() -> exchange(connection, request));
    Thread thread = new Thread(pending, "parley-acme-request");
    thread.setDaemon(true);
    thread.start();
    try {
      Response response = pending.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
      if (response.headers().firstValue("Content-Encoding").isPresent()) {
        throw new IOException("it sent a compressed response, which was not asked for");
      }
      response.headers().firstValue("Retry-After").ifPresent(text -> retryAfter = parse(text));
      return response;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException _) {
      throw new SocketTimeoutException("request timed out");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private static Response exchange(HttpURLConnection connection, HttpRequest request)
      throws IOException {
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    connection.setRequestMethod(request.method());
    request
        .headers()
        .map()
        .forEach((name, all) -> connection.setRequestProperty(name, String.join(", ", all)));
    connection.setRequestProperty("Connection", "close");
    if (request.method().equals("POST")) {
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(bytesOf(request.bodyPublisher().orElseThrow()));
      }
    }
    int status = connection.getResponseCode();
    if (status < 0) {
      throw new IOException("its response is not HTTP");
    }
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    // The first field is the status line.
    for (int i = 1; connection.getHeaderField(i) != null; i++) {
      String name = connection.getHeaderFieldKey(i);
      if (name != null) {
        headers.computeIfAbsent(name, _ -> new ArrayList<>()).add(connection.getHeaderField(i));
      }
    }
    try (InputStream in =
        status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readNBytes(MAX_RESPONSE_BYTES + 1);
      if (body.length > MAX_RESPONSE_BYTES) {
        throw new IOException("its response is too large");
      }
      return new Response(
          request, status, HttpHeaders.of(headers, (_, _) -> true), new ByteArrayInputStream(body));
    }
  }

  private static byte[] bytesOf(HttpRequest.BodyPublisher publisher) {
    HttpResponse.BodySubscriber<byte[]> bytes = HttpResponse.BodySubscribers.ofByteArray();
    publisher.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            bytes.onSubscribe(subscription);
          }

          @Override
          public void onNext(ByteBuffer buffer) {
            bytes.onNext(List.of(buffer));
          }

          @Override
          public void onError(Throwable failure) {
            bytes.onError(failure);
          }

          @Override
          public void onComplete() {
            bytes.onComplete();
          }
        });
    return bytes.getBody().toCompletableFuture().join();
  }

  private Duration parse(String header) {
    if (header.matches("\\d{1,9}")) {
      return Duration.ofSeconds(Long.parseLong(header));
    }
    try {
      Instant until = DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
      return Duration.between(clock.instant(), until);
    } catch (DateTimeParseException _) {
      return Duration.ZERO;
    }
  }

  /// A response in the form that acme4j reads.
  private record Response(
      HttpRequest request, int statusCode, HttpHeaders headers, InputStream body)
      implements HttpResponse<InputStream> {

    @Override
    public Optional<HttpResponse<InputStream>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public HttpClient.Version version() {
      return HttpClient.Version.HTTP_1_1;
    }
  }
}
