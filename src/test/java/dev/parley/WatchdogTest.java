package dev.parley;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// What the console shows of a test that hangs. Each runs in a JVM of its own.
@Tag("slow")
class WatchdogTest {

  private static String run(String test, String setting) throws IOException, InterruptedException {
    return Programs.run(
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dhang=true",
            setting,
            "-cp",
            System.getProperty("java.class.path"),
            Hanging.class.getName(),
            test));
  }

  @Test
  void a_hang_that_ignores_interrupts_ends_the_jvm_with_its_name_and_its_stack() {
    assertThatThrownBy(() -> run("waits_for_ever", "-Dparley.timeout=0.1"))
        .hasMessageContainingAll(
            "FAILED dev.parley.WatchdogTest$Hanging", "timeout after", "Hanging.waits_for_ever(");
  }

  @Test
  void the_gate_ends_a_call_that_blocks_for_a_minute() {
    assertThatThrownBy(() -> run("waits_for_ever", "-Dparley.gate=true"))
        .hasMessageContainingAll("blocked in one call", "Hanging.waits_for_ever(");
  }

  @ParameterizedTest
  @ValueSource(strings = {"waits_for_a_future", "waits_for_a_condition"})
  void a_failed_wait_shows_its_stack_and_the_threads_that_are_not_idle(String test)
      throws Exception {
    assertThat(run(test, "-Dparley.gate=true"))
        .containsSubsequence(
            "A wait has timed out", "Hanging." + test + "(", "\"stuck\" WAITING", "FAILED")
        .containsPattern("FAILED .* at WatchdogTest.java:")
        .doesNotContain("Finalizer");
  }

  @EnabledIfSystemProperty(named = "hang", matches = "true")
  static final class Hanging {

    public static void main(String[] arguments) {
      Thread stuck = new Thread(new CompletableFuture<Void>()::join, "stuck");
      stuck.setDaemon(true);
      stuck.start();
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectMethod(Hanging.class, arguments[0]))
                  .build());
    }

    @Test
    void waits_for_ever() {
      new CompletableFuture<Void>().join();
    }

    @Test
    void waits_for_a_future() {
      await(Promise.promise().future(), Duration.ZERO);
    }

    @Test
    void waits_for_a_condition() {
      await().atMost(Duration.ofMillis(200)).until(() -> false);
    }
  }
}
