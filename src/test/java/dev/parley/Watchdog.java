package dev.parley;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * The timeout of all tests: two minutes, or {@code -Dparley.timeout=MINUTES}. It names the test,
 * dumps the threads and ends the JVM. JUnit's own timeout only interrupts, which stops neither a
 * loop nor a deadlock, and it leaves out constructors.
 *
 * <p>It also prints each failure and each skip at once, since Maven waits for the end of the class.
 */
public final class Watchdog implements TestExecutionListener {

  /** Maven redirects {@code System.err} to a file. */
  private final PrintStream console =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

  private final String minutes = System.getProperty("parley.timeout", "2");
  private final long timeoutNanos = (long) (Double.parseDouble(minutes) * 60e9);

  /** The running tests and classes. The time of a class counts while none of its tests runs. */
  private final Map<TestIdentifier, Running> running = new HashMap<>();

  private TestPlan plan;
  private Timer timer;

  private record Running(Thread thread, long sinceNanos) {}

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan started) {
    plan = started;
    timer = new Timer("watchdog", true);
    TimerTask check =
        new TimerTask() {
          @Override
          public void run() {
            check();
          }
        };
    timer.schedule(check, 1_000, 1_000);
  }

  @Override
  public synchronized void testPlanExecutionFinished(TestPlan finished) {
    timer.cancel();
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    running.put(test, new Running(Thread.currentThread(), System.nanoTime()));
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    console.printf("SKIPPED %s: %s%n", name(test), reason);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    running.remove(test);
    plan.getParent(test)
        .ifPresent(
            parent ->
                running.computeIfPresent(
                    parent, (key, old) -> new Running(old.thread(), System.nanoTime())));
    String verdict = result.getStatus() == TestExecutionResult.Status.FAILED ? "FAILED" : "SKIPPED";
    result
        .getThrowable()
        .ifPresent(
            cause ->
                console.printf(
                    "%s %s: %.1000s%n",
                    verdict, name(test), cause.toString().replaceAll("\\s+", " ")));
  }

  private synchronized void check() {
    running.forEach(
        (test, run) -> {
          if (System.nanoTime() - run.sinceNanos() > timeoutNanos
              && plan.getChildren(test).stream().noneMatch(running::containsKey)) {
            halt(test, run.thread());
          }
        });
  }

  private void halt(TestIdentifier test, Thread stuck) {
    for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
      String owner =
          thread.getLockOwnerName() == null ? "" : ", waits for " + thread.getLockOwnerName();
      console.printf("%n\"%s\" %s%s%n", thread.getThreadName(), thread.getThreadState(), owner);
      print(thread.getStackTrace());
    }
    console.printf(
        "%nFAILED %s: timeout after %s minutes (-Dparley.timeout), in \"%s\"%n",
        name(test), minutes, stuck.getName());
    print(stuck.getStackTrace());
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(1);
  }

  private void print(StackTraceElement[] stack) {
    Stream.of(stack)
        .filter(frame -> !frame.getClassName().startsWith("org.junit."))
        .forEach(frame -> console.println("\tat " + frame));
  }

  private static String name(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource method
        ? method.getClassName() + "#" + test.getLegacyReportingName()
        : test.getLegacyReportingName();
  }
}
