package dev.parley;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Prints each failure and each skip at once, the number of finished classes now and then, and the
/// slowest classes at the end. The scripts in `.ci` collect these lines for their summaries.
public final class ProgressReport implements TestExecutionListener {

  /// Maven redirects `System.err` to a file.
  static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

  private static final int PROGRESS_INTERVAL = 20;
  private static final int SLOWEST_SHOWN = 10;
  private static final int PLACES_SHOWN = 3;

  private final Map<TestIdentifier, Long> startNanos = new HashMap<>();
  private final Map<String, Double> secondsByClass = new HashMap<>();
  private long classCount;

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan plan) {
    classCount = plan.countTestIdentifiers(ProgressReport::isTopLevelClass);
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    startNanos.put(test, System.nanoTime());
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    CONSOLE.println("SKIPPED " + name(test) + ": " + reason);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    String status = result.getStatus() == TestExecutionResult.Status.FAILED ? "FAILED" : "SKIPPED";
    result
        .getThrowable()
        .ifPresent(cause -> CONSOLE.println(status + " " + name(test) + ": " + summary(cause)));

    long nanos = System.nanoTime() - startNanos.remove(test);
    if (isTopLevelClass(test)) {
      secondsByClass.put(name(test), nanos / 1e9);
      if (secondsByClass.size() % PROGRESS_INTERVAL == 0) {
        CONSOLE.println(
            String.format(
                Locale.ROOT, "Progress: %d of %d test classes", secondsByClass.size(), classCount));
      }
    }
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan plan) {
    if (classCount > 1) {
      secondsByClass.entrySet().stream()
          .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
          .limit(SLOWEST_SHOWN)
          .map(entry ->
              String.format(Locale.ROOT, "Slowest: %6.1f s  %s", entry.getValue(), entry.getKey()))
          .forEach(CONSOLE::println);
    }
  }

  /// Returns the message on one line, with the innermost places in Parley and its tests.
  private static String summary(Throwable failure) {
    String places =
        Stream.of(failure.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("dev.parley."))
            .filter(frame -> !frame.getClassName().equals(Wait.class.getName()))
            .limit(PLACES_SHOWN)
            .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
            .collect(Collectors.joining(","));
    String message = failure.toString().replaceAll("\\s+", " ");
    return String.format(Locale.ROOT, "%.1000s%s", message, places);
  }

  private static boolean isTopLevelClass(TestIdentifier test) {
    return test.getUniqueIdObject().getLastSegment().getType().equals("class");
  }

  static String name(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource method
        ? method.getClassName() + "#" + test.getLegacyReportingName()
        : test.getLegacyReportingName();
  }
}
