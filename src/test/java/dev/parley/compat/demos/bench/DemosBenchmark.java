package dev.parley.compat.demos.bench;

import dev.parley.base.failure.SocketFailures;
import dev.parley.cli.bench.BenchOptions;
import dev.parley.cli.load.SpawnedNode;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Terminal;
import dev.parley.compat.demos.bench.DemosPlan.Protocol;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Measures a Demos server with many clients that write to each other. {@code --spawn} starts {@code
 * target/parley}, so build that first.
 *
 * <pre>
 * mvn -q test-compile exec:exec -Dbench.main=dev.parley.compat.demos.bench.DemosBenchmark -Dbench=--spawn
 * </pre>
 */
public final class DemosBenchmark extends Command implements Callable<Integer> {

  private static final Path LAUNCHER = Path.of("target", "parley");

  private final Argument<URI> url =
      option("--server", "URL", URI.class, "The URL of a running server.");
  private final Argument<Boolean> spawn =
      flag("--spawn", "Start a server in a temporary directory.");
  private final Argument<Protocol> protocol =
      option("--protocol", "PROTOCOL", Protocol.class, "${COMPLETION-CANDIDATES}")
          .byDefault("signaling");
  private final Argument<Integer> clients =
      option("--clients", "N", int.class, "Number of connected clients.").byDefault("5000");
  private final Argument<Integer> rate =
      option("--rate", "N", int.class, "Messages per second; 0: as many as possible.")
          .byDefault("0");
  private final Argument<Integer> inFlight =
      option("--in-flight", "N", int.class, "At rate 0, the messages in flight.").byDefault("512");
  private final Argument<Integer> size =
      option("--size", "N", int.class, "Characters of ciphertext in each message.")
          .byDefault("256");
  private final Argument<String> network =
      option("--network", "UID", String.class, "The network's name, for l2ps.").byDefault("bench");
  private final BenchOptions bench = new BenchOptions(this);

  private DemosBenchmark() {
    super("Measure a Demos messaging server with clients that write to each other.");
    spec().name("DemosBenchmark");
    flag(OptionSpec.builder("--help").usageHelp(true).description("Show this help and exit."));
    exactlyOneOf(url, spawn);
  }

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    DemosBenchmark benchmark = new DemosBenchmark();
    CommandLine line = new CommandLine(benchmark.spec());
    benchmark.build(Terminal.system(), name -> true);
    return line.setCaseInsensitiveEnumValuesAllowed(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    DemosPlan plan = plan();
    if (!spawn.get()) {
      try {
        load(plan, url.get(), bench.process(), "");
        return 0;
      } catch (ConnectException e) {
        err().println("cannot reach " + url.get() + ": " + SocketFailures.describe(e));
        return 1;
      }
    }
    String role = "demos-" + protocol.get().name().toLowerCase(Locale.ROOT);
    try (SpawnedNode node =
        SpawnedNode.start(LAUNCHER, bench.jvmFlags(), nodeSettings(role), false)) {
      load(plan, node.url(role), OptionalLong.of(node.pid()), node.command());
    }
    return 0;
  }

  private void load(DemosPlan plan, URI url, OptionalLong process, String nodeCommand)
      throws IOException, InterruptedException {
    DemosReport report;
    try (DemosRun run = new DemosRun(plan, url, process, err())) {
      report = run.run();
    }
    if (bench.json()) {
      out().println(report.json(bench.ownCommand(), nodeCommand).encode());
    } else {
      report.print(out(), bench.ownCommand(), nodeCommand);
    }
    out().flush();
  }

  private DemosPlan plan() {
    try {
      return new DemosPlan(
          protocol.get(),
          clients.get(),
          rate.get(),
          inFlight.get(),
          bench.seconds(),
          bench.warmup(),
          size.get(),
          network.get());
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  private Map<String, String> nodeSettings(String role) {
    String prefix = "PARLEY_DEMOS_" + protocol.get() + "_";
    Map<String, String> all = new HashMap<>();
    all.put("PARLEY_ROLES", role);
    all.put(prefix + "TRUST_FORWARDED_FOR", "true");
    all.put(prefix + "PORT", "0");
    if (protocol.get() == Protocol.L2PS) {
      all.put(prefix + "NETWORKS", network.get());
      all.put(prefix + "REGISTRATIONS_PER_MINUTE", "0");
    }
    bench.addSettings(all);
    return all;
  }
}
