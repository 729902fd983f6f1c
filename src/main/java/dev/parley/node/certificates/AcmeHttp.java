package dev.parley.node.certificates;

import dev.parley.base.LateInit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/**
 * The HTTP transport for acme4j. The default one has no limit on a response's size or duration,
 * ignores the Retry-After of a 503, and uses only the process-wide trust store.
 */
final class AcmeHttp extends GenericAcmeProvider {

  static final int MAX_RESPONSE_BYTES = 256 << 10;

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final List<X509Certificate> roots;
  private final InstantSource clock;
  private @Nullable HttpClient client;
  private Duration retryAfter = Duration.ZERO;

  /**
   * @param roots the trusted root certificates; empty for Java's trust store
   */
  AcmeHttp(List<X509Certificate> roots, InstantSource clock) {
    this.roots = roots;
    this.clock = clock;
  }

  /** Returns the Retry-After of the last ACME response, or zero. */
  Duration retryAfter() {
    return retryAfter;
  }

  @Override
  public HttpClient createHttpClient(NetworkSettings settings) {
    if (client == null) {
      HttpClient.Builder builder =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .followRedirects(HttpClient.Redirect.NORMAL);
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
        lastResponse = send(http, request.build());
      }
    };
  }

  private HttpResponse<InputStream> send(HttpClient http, HttpRequest request) throws IOException {
    retryAfter = Duration.ZERO;
    CompletableFuture<HttpResponse<InputStream>> pending =
        http.sendAsync(request, head -> new BoundedBody());
    try {
      HttpResponse<InputStream> response = pending.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (response.headers().firstValue("Content-Encoding").isPresent()) {
        throw new IOException("it sent a compressed response, which was not asked for");
      }
      response.headers().firstValue("Retry-After").ifPresent(text -> retryAfter = parse(text));
      return response;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new HttpTimeoutException("request timed out");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      pending.cancel(true);
    }
  }

  private Duration parse(String header) {
    if (header.matches("\\d{1,9}")) {
      return Duration.ofSeconds(Long.parseLong(header));
    }
    try {
      Instant until = DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
      return Duration.between(clock.instant(), until);
    } catch (DateTimeParseException e) {
      return Duration.ZERO;
    }
  }

  private static final class BoundedBody implements HttpResponse.BodySubscriber<InputStream> {

    private final CompletableFuture<InputStream> body = new CompletableFuture<>();
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    @LateInit private Flow.Subscription subscription;

    @Override
    public CompletionStage<InputStream> getBody() {
      return body;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscribed) {
      subscription = subscribed;
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      for (ByteBuffer buffer : buffers) {
        if (bytes.size() + buffer.remaining() > MAX_RESPONSE_BYTES) {
          body.completeExceptionally(new IOException("its response is too large"));
          subscription.cancel();
          return;
        }
        byte[] part = new byte[buffer.remaining()];
        buffer.get(part);
        bytes.writeBytes(part);
      }
    }

    @Override
    public void onError(Throwable failure) {
      body.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      body.complete(new ByteArrayInputStream(bytes.toByteArray()));
    }
  }
}
