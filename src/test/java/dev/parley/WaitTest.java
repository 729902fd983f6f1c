package dev.parley;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WaitTest {

  private static final Pattern OWN_WAIT =
      Pattern.compile(
          "\\.Awaitility\\b|\\.(toCompletionStage|orTimeout|succeedsWithin|failsWithin)\\("
              + "|\\)\\s*\\.await\\(\\)"
              + "|\\.(get|await|poll)\\([\\w.]+,\\s+(TimeUnit\\.)?(SECONDS|MINUTES)\\)");

  private static final Set<String> EXEMPT =
      Set.of(
          "Wait.java",
          "WaitTest.java",
          // These use Parley as an application does.
          "JavaExamplesTest.java",
          "SkewedClockNode.java",
          // These run for the web tests, with the fat jar and without the test libraries.
          "LoginHost.java",
          "SteeredNode.java",
          // These handle a timeout: one adds the output of a process, the other skips the test.
          "JsProcess.java");

  @Test
  void no_test_has_its_own_way_to_wait() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src", "test", "java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!EXEMPT.contains(file.getFileName().toString())) {
          OWN_WAIT
              .matcher(Files.readString(file))
              .results()
              .forEach(match -> found.add(file + ": " + match.group()));
        }
      }
    }
    assertThat(found).as("waits that should use dev.parley.Wait").isEmpty();
  }

  @Test
  void a_success_fails_a_test_that_expects_a_failure() {
    assertThatThrownBy(() -> failure(Future.succeededFuture(7))).hasMessageEndingWith("got 7");
  }

  @Test
  void a_wait_does_not_fail_for_an_exception_in_another_thread() {
    Thread other =
        new Thread(() -> {
          throw new IllegalStateException("thrown on purpose by WaitTest");
        });

    await()
        .until(() -> {
          if (other.getState() == Thread.State.NEW) {
            other.start();
            other.join();
            return false;
          }
          return true;
        });
  }
}
