package dev.parley;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("slow")
class WatchdogTest {

  @Test
  void a_hang_that_ignores_interrupts_ends_the_jvm_with_its_name_and_all_threads() {
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Dhang=true",
            "-Dparley.timeout=0.1",
            "-cp",
            System.getProperty("java.class.path"),
            Hanging.class.getName());

    assertThatThrownBy(() -> Programs.run(jvm))
        .hasMessageContainingAll(
            "FAILED dev.parley.WatchdogTest$Hanging", "timeout after", "\"main\" WAITING");
  }

  @EnabledIfSystemProperty(named = "hang", matches = "true")
  static final class Hanging {

    public static void main(String[] arguments) {
      LauncherFactory.create()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(Hanging.class))
                  .build());
    }

    @Test
    void waits_for_ever() {
      new CompletableFuture<Void>().join();
    }
  }
}
