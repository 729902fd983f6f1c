package dev.parley;

import org.junit.jupiter.api.extension.Extension;
import org.slf4j.LoggerFactory;

/**
 * Initializes SLF4J before test classes run in parallel. While one thread initializes it, the
 * others get substitute loggers, which cannot be cast to those of Logback.
 */
public final class LoggingSetup implements Extension {

  public LoggingSetup() {
    LoggerFactory.getILoggerFactory();
  }
}
