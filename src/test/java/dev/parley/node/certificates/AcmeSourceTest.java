package dev.parley.node.certificates;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.node.bus.Warning;
import dev.parley.node.http.server.FormerUrls;
import dev.parley.node.http.tls.Certificates;
import dev.parley.node.http.tls.HttpsOptions;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When the node asks, and what it does with answers that Pebble never gives.
@Tag("slow")
class AcmeSourceTest {

  private static final String NAME = "chat.example.org";

  private final Vertx vertx = Vertx.vertx();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  @TempDir private Path directory;
  private volatile Handler<HttpServerRequest> answer =
      request -> request.response().setStatusCode(500).end();
  private Instant now = Instant.now();
  private HttpsOptions options;
  private Certificates served;
  private AcmeSource source;

  @BeforeEach
  void startAuthority() throws IOException {
    TestCertificate own = TestCertificate.of("127.0.0.1");
    PemKeyCertOptions pem =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(own.certificate()))
            .setKeyValue(Buffer.buffer(own.key()));
    int port =
        await(
                vertx
                    .createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(pem))
                    .exceptionHandler(_ -> {})
                    .requestHandler(request -> {
                      requests.add(request.path());
                      answer.handle(request);
                    })
                    .listen(0, "127.0.0.1"))
            .actualPort();
    Path root = Files.writeString(directory.resolve("root.pem"), own.certificate());
    URI url = URI.create("https://127.0.0.1:" + port + "/dir");
    options =
        OptionsEditor.with(
            HttpsOptions.OFF.withDomain(NAME), "acmeUrl", url, "acmeRoot", root, "email", "");
  }

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  @Test
  void retry_after_holds_across_a_restart() throws Exception {
    answer =
        request -> request.response().setStatusCode(503).putHeader("Retry-After", "7200").end();
    start();
    assertThat(asksAfter(Duration.ZERO)).isTrue();

    start();

    assertThat(source.failure().code()).isEqualTo(Warning.Code.CERTIFICATE_AUTHORITY);
    assertThat(asksAfter(Duration.ofMinutes(119))).isFalse();
    assertThat(asksAfter(Duration.ofMinutes(1))).isTrue();
  }

  @Test
  void the_wait_doubles_and_a_clock_that_is_set_back_ends_it() throws Exception {
    start();
    assertThat(asksAfter(Duration.ZERO)).isTrue();
    for (int minutes : List.of(2, 4, 8, 16, 32, 64, 128, 240, 240)) {
      assertThat(asksAfter(Duration.ofMinutes(minutes - 1))).isFalse();
      assertThat(asksAfter(Duration.ofMinutes(1))).isTrue();
    }
    assertThat(asksAfter(Duration.ofDays(-365))).isTrue();
  }

  @Test
  void a_node_that_crashes_in_each_order_keeps_to_the_budgets() {
    JsonObject saved = new OrderSchedule().toJson();
    int orders = 0;
    for (int minute = 0; minute < 7 * 24 * 60; minute++) {
      Instant time = now.plus(Duration.ofMinutes(minute));
      OrderSchedule schedule = OrderSchedule.of(saved);
      if (!time.isBefore(schedule.next(1))) {
        schedule.attempting(time);
        schedule.ordering(time);
        saved = schedule.toJson();
        assertThat(++orders).isLessThanOrEqualTo(5 + minute / 15);
      }
    }
    assertThat(orders).isBetween(7 * 12, 24 + 7 * 12);
  }

  @Test
  void a_rate_limit_is_quoted_without_control_characters() throws Exception {
    JsonObject problem =
        JsonObject.of(
            "type",
            "urn:ietf:params:acme:error:rateLimited",
            "detail",
            "too many\n\u001b[2J" + "x".repeat(9_999));
    answer =
        request ->
            request
                .response()
                .setStatusCode(429)
                .putHeader("Content-Type", "application/problem+json")
                .end(problem.encode());

    assertThat(failure()).contains("rate limits", "too many [2J").hasSizeLessThan(600);
  }

  @Test
  void a_huge_response_is_refused() throws Exception {
    answer = request -> request.response().end(" ".repeat(AcmeHttp.MAX_RESPONSE_BYTES + 1));

    assertThat(failure()).contains("too large");
  }

  @Test
  void an_authority_that_is_not_trusted_gets_no_request() throws Exception {
    options =
        OptionsEditor.with(options, "acmeUrl", options.acmeUrl(), "acmeRoot", null, "email", "");

    assertThat(failure()).contains("does not trust its certificate", "https.acme_root");
    assertThat(requests).isEmpty();
  }

  @Test
  void nothing_is_ordered_that_could_not_be_stored() throws Exception {
    Files.createDirectories(directory.resolve("https/.attempts.json.new/in-the-way"));

    assertThat(failure()).contains("cannot write", "attempts.json");
    assertThat(requests).isEmpty();
  }

  @Test
  void damaged_files_are_replaced() throws Exception {
    Files.createDirectory(directory.resolve("https"));
    for (String file : List.of("account.pem", "certificate.pem", "attempts.json")) {
      Files.writeString(directory.resolve("https").resolve(file), "{}");
    }
    start();

    assertThat(asksAfter(Duration.ZERO)).isTrue();
    assertThat(directory.resolve("https/account.pem")).content().contains("PRIVATE KEY");
  }

  @Test
  void without_advice_it_renews_after_two_thirds() throws Exception {
    startWithCertificate();
    assertThat(asksAfter(Duration.ofMinutes(59))).isFalse();

    assertThat(triesToRenewAfter(Duration.ofDays(59))).isFalse();
    assertThat(triesToRenewAfter(Duration.ofDays(1))).isTrue();
  }

  @Test
  void it_renews_early_if_the_authority_says_so() throws Exception {
    suggest(Duration.ofDays(10));
    startWithCertificate();

    assertThat(triesToRenewAfter(Duration.ofDays(9))).isFalse();
    assertThat(triesToRenewAfter(Duration.ofDays(2))).isTrue();
  }

  @Test
  void the_authority_cannot_delay_a_renewal_until_it_is_too_late() throws Exception {
    suggest(Duration.ofDays(100));
    startWithCertificate();

    assertThat(triesToRenewAfter(Duration.ofDays(71))).isFalse();
    assertThat(triesToRenewAfter(Duration.ofDays(2))).isTrue();
  }

  @Test
  void the_certificate_of_another_authority_is_served_until_it_is_replaced() throws Exception {
    startWithCertificate();
    options =
        OptionsEditor.with(
            options,
            "acmeUrl",
            options.acmeUrl().resolve("/other"),
            "acmeRoot",
            options.acmeRoot(),
            "email",
            "");
    start();

    assertThat(triesToRenewAfter(Duration.ZERO)).isTrue();
    assertThat(served.current()).isNotNull();
  }

  private void suggest(Duration in) {
    JsonObject window =
        JsonObject.of("start", now.plus(in), "end", now.plus(in).plusSeconds(3_600));
    JsonObject urls = JsonObject.of("renewalInfo", options.acmeUrl().resolve("/ari").toString());
    answer =
        request ->
            request
                .response()
                .putHeader("Content-Type", "application/json")
                .end(
                    (request.path().equals("/dir")
                            ? urls
                            : JsonObject.of("suggestedWindow", window))
                        .encode());
  }

  private void startWithCertificate() throws CertificateFailure {
    new AcmeFiles(directory.resolve("https"), options)
        .save(TestCertificate.of(NAME, AcmeFiles.newKey(), now).certified());
    start();
  }

  private void start() throws CertificateFailure {
    served = new Certificates();
    Challenges challenges =
        new Challenges(served, 443, new RedirectServer(vertx, "", FormerUrls.none()), 0);
    AcmeFiles files = new AcmeFiles(directory.resolve("https"), options);
    source = new AcmeSource(options, files, served, challenges, () -> now, _ -> {});
    source.load();
  }

  private String failure() throws Exception {
    start();
    source.update();
    return source.failure().detail();
  }

  /// This authority issues nothing, so each attempt ends in a failure.
  private boolean triesToRenewAfter(Duration time) throws InterruptedException {
    asksAfter(time);
    return source.failure() != null;
  }

  private boolean asksAfter(Duration time) throws InterruptedException {
    now = now.plus(time);
    requests.clear();
    if (source.isDue()) {
      source.update();
    }
    return !requests.isEmpty();
  }
}
