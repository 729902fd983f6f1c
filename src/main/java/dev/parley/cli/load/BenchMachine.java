package dev.parley.cli.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The machine on which a benchmark ran.
public record BenchMachine(int cores, String model, String jdk, String system) {

  public static BenchMachine here() {
    Runtime.Version version = Runtime.version();
    return new BenchMachine(
        Runtime.getRuntime().availableProcessors(),
        processor(),
        version + " (" + System.getProperty("java.vm.vendor") + ")",
        System.getProperty("os.name") + " " + System.getProperty("os.version"));
  }

  private static String processor() {
    try {
      return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse(System.getProperty("os.arch"));
    } catch (IOException _) {
      return System.getProperty("os.arch");
    }
  }

  @Override
  public String toString() {
    return cores + " cores, " + model + ", " + system + ", JDK " + jdk;
  }
}
