package dev.parley.system.benchmarks;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/// Reads the times of the threads of another JVM on this machine, by JMX.
final class ThreadTimes implements AutoCloseable {

  /// @param waitingMillis the time in which the thread was blocked on a monitor, or parked. An idle
  ///   event loop is neither, so for one this is the time that it has lost to locks.
  record Times(String name, long cpuMicros, long waitingMillis) {

    private Times minus(Times earlier) {
      return new Times(name, cpuMicros - earlier.cpuMicros, waitingMillis - earlier.waitingMillis);
    }
  }

  private final JMXConnector connector;
  private final ThreadMXBean threads;
  private final Map<Long, Times> previous = new HashMap<>();

  ThreadTimes(long pid) throws IOException, AttachNotSupportedException {
    VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
    try {
      connector =
          JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
    } finally {
      machine.detach();
    }
    threads =
        ManagementFactory.getPlatformMXBean(
            connector.getMBeanServerConnection(), ThreadMXBean.class);
    threads.setThreadContentionMonitoringEnabled(true);
  }

  /// Returns each thread's times since the previous call.
  List<Times> take() {
    List<Times> taken = new ArrayList<>();
    for (ThreadInfo thread : threads.dumpAllThreads(false, false, 0)) {
      Times now =
          new Times(
              thread.getThreadName(),
              threads.getThreadCpuTime(thread.getThreadId()) / 1_000,
              thread.getBlockedTime() + thread.getWaitedTime());
      Times earlier = previous.put(thread.getThreadId(), now);
      taken.add(earlier == null ? now : now.minus(earlier));
    }
    return taken;
  }

  /// Sums the CPU time of the threads whose names contain a word.
  static long cpuMicros(List<Times> threads, String inName) {
    return threads.stream()
        .filter(thread -> thread.name().contains(inName))
        .mapToLong(Times::cpuMicros)
        .sum();
  }

  @Override
  public void close() throws IOException {
    connector.close();
  }
}
