package dev.parley;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The stacks that explain a timeout: that of the waiting thread, and those of the threads that it
/// may wait for. Idle threads and the threads of other tests are left out.
final class ThreadDump {

  /// The methods in which pools, event loops and the JVM's own threads wait for work.
  private static final Pattern IDLE =
      Pattern.compile(
          "ThreadPoolExecutor\\.getTask|ForkJoinPool\\.awaitWork|EventExecutor\\.takeTask"
              + "|IoHandler\\.(select|epollWait)|ReferenceQueue\\.remove|ReferenceHandler\\.run"
              + "|TimerThread\\.mainLoop|waitForProcessExit|surefire\\.booter\\.CommandReader");

  private ThreadDump() {}

  static String of(Thread waiting) {
    List<ThreadInfo> all =
        List.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false));
    Stream<ThreadInfo> own = all.stream().filter(one -> one.getThreadId() == waiting.threadId());
    Stream<ThreadInfo> others =
        all.stream().filter(one -> one.getThreadId() != waiting.threadId() && isAtWork(one));
    return Stream.concat(own, others)
        .collect(groupingBy(ThreadDump::stack, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(alike -> heading(alike.getValue()) + alike.getKey())
        .collect(joining("\n"));
  }

  private static boolean isAtWork(ThreadInfo thread) {
    return thread.getStackTrace().length > 0
        && Stream.of(thread.getStackTrace())
            .noneMatch(frame -> isOfJunit(frame) || IDLE.matcher(frame.toString()).find());
  }

  private static boolean isOfJunit(StackTraceElement frame) {
    return frame.getClassName().startsWith("org.junit.");
  }

  private static String heading(List<ThreadInfo> alike) {
    ThreadInfo first = alike.getFirst();
    String owner =
        first.getLockOwnerName() == null ? "" : ", waits for " + first.getLockOwnerName();
    String more = alike.size() == 1 ? "" : ", and " + (alike.size() - 1) + " more with this stack";
    return '"' + first.getThreadName() + "\" " + first.getThreadState() + owner + more + "\n";
  }

  /// Ends where JUnit has called the test.
  private static String stack(ThreadInfo thread) {
    return Stream.of(thread.getStackTrace())
        .takeWhile(frame -> !isOfJunit(frame) || frame.getClassName().contains(".api."))
        .map(frame -> "\tat " + frame + "\n")
        .collect(joining());
  }
}
