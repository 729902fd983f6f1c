package dev.parley;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.slf4j.LoggerFactory;

/// Fails a test that logs an ERROR, unless [ExpectedErrors] allows it.
public final class ErrorLogCheck implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

  private static final int MAX_ERRORS = 1_000;

  /// The errors of one test class that have not been checked yet.
  private record Unchecked(BlockingQueue<String> errors) {}

  /// Initializes SLF4J before test classes run in parallel. While one thread initializes it, the
  /// others get substitute loggers, which cannot be cast to those of Logback.
  public ErrorLogCheck() {
    LoggerFactory.getILoggerFactory();
  }

  @Override
  public void beforeAll(ExtensionContext testClass) {
    LoggedErrors.sendTo(uncheckedErrors(testClass)::offer);
  }

  @Override
  public void afterEach(ExtensionContext test) {
    check(test);
  }

  @Override
  public void afterAll(ExtensionContext testClass) {
    check(testClass);
  }

  private static void check(ExtensionContext context) {
    List<String> errors = new ArrayList<>();
    uncheckedErrors(context).drainTo(errors);
    errors.removeIf(error -> isExpected(error, context));
    if (!errors.isEmpty()) {
      throw new AssertionError("Unexpected ERROR in the log: " + String.join("\n", errors));
    }
  }

  private static boolean isExpected(String error, ExtensionContext context) {
    ExpectedErrors expected =
        context.getElement().map(test -> test.getAnnotation(ExpectedErrors.class)).orElse(null);
    if (expected != null && Stream.of(expected.value()).anyMatch(error::contains)) {
      return true;
    }
    return context.getParent().filter(parent -> isExpected(error, parent)).isPresent();
  }

  private static BlockingQueue<String> uncheckedErrors(ExtensionContext context) {
    return context
        .getStore(Namespace.create(ErrorLogCheck.class))
        .computeIfAbsent(
            Unchecked.class,
            _ -> new Unchecked(new LinkedBlockingQueue<>(MAX_ERRORS)),
            Unchecked.class)
        .errors();
  }
}
