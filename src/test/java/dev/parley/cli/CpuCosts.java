package dev.parley.cli;

import dev.parley.cli.load.RecoveryCost;
import dev.parley.cli.load.Samples;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Collects the CPU time per operation of several node processes, in rounds. Needs Linux. */
final class CpuCosts {

  /**
   * Keeps the JIT compiler's threads alive, so that their time can be subtracted, and makes a full
   * collection leave no dead objects, which would count as live heap.
   */
  static final String JAVA_OPTIONS =
      "-XX:-UseDynamicNumberOfCompilerThreads -XX:MarkSweepAlwaysCompactCount=1";

  static final int ROUNDS = 3;

  private final Map<String, List<Double>> rounds = new TreeMap<>();
  private final List<Double> recoveryMicros = new ArrayList<>();

  /**
   * @param task runs one round, and returns its number of operations
   */
  void measure(String operation, Map<String, JarNode> processes, Callable<Long> task)
      throws Exception {
    Map<String, Long> before = new HashMap<>();
    for (var process : processes.entrySet()) {
      before.put(process.getKey(), cpuMicros(process.getValue()));
    }
    long count;
    try (RecoveryCost recovery = new RecoveryCost()) {
      count = task.call();
      recoveryMicros.add(recovery.medianMicros());
    }
    for (var process : processes.entrySet()) {
      double used = cpuMicros(process.getValue()) - before.get(process.getKey());
      rounds
          .computeIfAbsent(operation + ", " + process.getKey(), name -> new ArrayList<>())
          .add(used / count);
    }
  }

  void print() {
    double recovery = new Samples(recoveryMicros).median();
    rounds.forEach(
        (name, values) -> {
          Samples micros = new Samples(values);
          System.out.printf(
              Locale.ROOT,
              "CPU per %s: median=%.1f us min=%.1f max=%.1f recoveries=%.2f%n",
              name,
              micros.median(),
              micros.min(),
              micros.max(),
              micros.median() / recovery);
        });
  }

  /**
   * Returns a node's CPU time without that of the JIT compiler, which stays busy for minutes when
   * several JVMs share few cores.
   */
  static long cpuMicros(JarNode node) throws IOException {
    Path process = Path.of("/proc/" + node.pid());
    long micros = statMicros(Files.readString(process.resolve("stat")));
    for (File thread : process.resolve("task").toFile().listFiles()) {
      try {
        String stat = Files.readString(thread.toPath().resolve("stat"));
        micros -= stat.contains(" CompilerThre") ? statMicros(stat) : 0;
      } catch (NoSuchFileException ended) {
        // A thread that has ended was not the compiler's.
      }
    }
    return micros;
  }

  private static long statMicros(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * 10_000;
  }
}
