package dev.parley;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.slf4j.LoggerFactory;

class ErrorLogCheckTest {

  @Test
  void only_tests_with_unexpected_errors_fail() {
    var results = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Samples.class))
                .configurationParameter("samples", "true")
                .build(),
            results);

    assertThat(results.getSummary().getFailures())
        .extracting(failure -> failure.getTestIdentifier().getDisplayName())
        .containsExactlyInAnyOrder("error_on_an_event_loop()", "error_in_another_process()");
    assertThat(results.getSummary().getTestsSucceededCount()).isOne();
  }

  @EnabledIf("isRequested")
  @ExpectedErrors("disk is full")
  static final class Samples {

    static boolean isRequested(ExtensionContext context) {
      return context.getConfigurationParameter("samples").isPresent();
    }

    @Test
    void error_on_an_event_loop() {
      Vertx vertx = Vertx.vertx();
      await(vertx.timer(50).andThen(_ -> LoggerFactory.getLogger(Samples.class).error("a bug")));
      await(vertx.close());
    }

    @Test
    void error_in_another_process() {
      LoggedErrors.scan("2026-01-01T00:00:00.000Z ERROR a bug\n");
    }

    @Test
    void expected_error_and_warning() {
      LoggerFactory.getLogger(Samples.class).error("the disk is full");
      LoggerFactory.getLogger(Samples.class).warn("a peer has left");
    }
  }
}
