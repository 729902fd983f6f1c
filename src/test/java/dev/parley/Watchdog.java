package dev.parley;

import static dev.parley.ProgressReport.CONSOLE;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/// Ends the JVM when no test has started or finished for five minutes, or
/// `-Dparley.timeout=MINUTES`. So the other test classes finish before a hanging test is reported,
/// with a thread dump. JUnit's own timeout only interrupts, which stops neither a loop nor a
/// deadlock, and it leaves out constructors.
///
/// In the gate it also ends the JVM when a test has blocked for a minute in a call without a
/// timeout, such as a read from a socket.
public final class Watchdog implements TestExecutionListener {

  private final String minutes = System.getProperty("parley.timeout", "5");
  private final long timeoutNanos = (long) (Double.parseDouble(minutes) * 60e9);

  /// The running tests and classes.
  private final Map<TestIdentifier, TestThread> running = new HashMap<>();

  private TestPlan plan;
  private Timer timer;
  private long lastProgressNanos;

  @Override
  public synchronized void testPlanExecutionStarted(TestPlan started) {
    plan = started;
    lastProgressNanos = System.nanoTime();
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
    running.put(test, new TestThread());
    lastProgressNanos = System.nanoTime();
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    running.remove(test);
    lastProgressNanos = System.nanoTime();
  }

  private synchronized void check() {
    List<TestIdentifier> innermost =
        running.keySet().stream()
            .filter(test -> plan.getChildren(test).stream().noneMatch(running::containsKey))
            .toList();
    if (System.nanoTime() - lastProgressNanos > timeoutNanos) {
      halt(innermost, "timeout after " + minutes + " minutes (-Dparley.timeout)");
    }
    List<TestIdentifier> blocked =
        innermost.stream().filter(test -> running.get(test).isBlockedTooLong()).toList();
    if (Wait.IS_GATE && !blocked.isEmpty()) {
      halt(blocked, "it has blocked in one call for a minute");
    }
  }

  private void halt(List<TestIdentifier> stuck, String reason) {
    for (TestIdentifier test : stuck) {
      CONSOLE.println("\nFAILED " + ProgressReport.name(test) + ": " + reason);
      CONSOLE.println(ThreadDump.of(running.get(test).thread));
    }
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    Runtime.getRuntime().halt(1);
  }

  /// The thread of a test. It counts as blocked while it uses no CPU time.
  private static final class TestThread {

    /// A [Wait] gets the time to fail by itself, which does not end the other tests.
    private static final long MAX_BLOCKED_NANOS = Wait.LIMIT.plusSeconds(5).toNanos();

    final Thread thread = Thread.currentThread();
    private long cpuNanos;
    private long lastRanNanos = System.nanoTime();

    boolean isBlockedTooLong() {
      long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
      if (used != cpuNanos) {
        cpuNanos = used;
        lastRanNanos = System.nanoTime();
      }
      return System.nanoTime() - lastRanNanos > MAX_BLOCKED_NANOS;
    }
  }
}
