package dev.parley;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Configures Awaitility. Every wait gets a minute, since ten seconds can pass on a busy machine.
 */
public final class AwaitDefaults implements BeforeAllCallback {

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    // Otherwise a wait fails for an exception in any thread, also in one of another test class.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }
}
