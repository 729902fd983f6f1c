package dev.parley.cli;

import dev.parley.load.DemosPlan;
import dev.parley.load.DemosPlan.Protocol;
import dev.parley.load.DemosReport;
import dev.parley.load.DemosRun;
import dev.parley.load.SpawnedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley bench demos}: load on a Demos server by many clients. */
@Command(
    name = "demos",
    showDefaultValues = true,
    sortOptions = false,
    description = "Measure a Demos messaging server with clients that write to each other.")
final class BenchDemosCommand implements Callable<Integer> {

  /** Raised limits for the spawned node, since all clients have the same IP address. */
  private static final List<String> LIMITS =
      List.of(
          "CONNECTIONS=60000",
          "CONNECTIONS_PER_IP=60000",
          "CONNECTION_RATE=1000000",
          "IP_RATE=1000000");

  @Spec private CommandSpec command;

  @ArgGroup(multiplicity = "1")
  private Target target;

  private static final class Target {
    @Option(names = "--server", paramLabel = "URL", description = "The URL of a running server.")
    private URI url;

    @Option(names = "--spawn", description = "Start a server in a temporary directory.")
    private boolean spawn;
  }

  @Option(
      names = "--protocol",
      defaultValue = "signaling",
      description = "${COMPLETION-CANDIDATES}")
  private Protocol protocol;

  @Option(names = "--clients", defaultValue = "5000", description = "Number of connected clients.")
  private int clients;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = "Messages per second; 0: as many as possible.")
  private int rate;

  @Option(
      names = "--in-flight",
      defaultValue = "512",
      description = "At rate 0, the messages in flight.")
  private int inFlight;

  @Option(
      names = "--size",
      defaultValue = "256",
      description = "Characters of ciphertext in each message.")
  private int size;

  @Option(
      names = "--network",
      defaultValue = "bench",
      description = "The network's name, for l2ps.")
  private String network;

  @Mixin private BenchOptions bench;

  @Override
  public Integer call() throws IOException, InterruptedException {
    DemosPlan plan = plan();
    if (!target.spawn) {
      load(plan, target.url, bench.process(), "");
      return 0;
    }
    String role = "demos-" + protocol.name().toLowerCase(Locale.ROOT);
    try (SpawnedNode node = SpawnedNode.start(bench.jvmFlags(), nodeSettings(), role)) {
      load(plan, node.url(), OptionalLong.of(node.pid()), node.command());
    }
    return 0;
  }

  private void load(DemosPlan plan, URI url, OptionalLong process, String nodeCommand)
      throws IOException, InterruptedException {
    PrintWriter err = command.commandLine().getErr();
    DemosReport report;
    try (DemosRun run = new DemosRun(plan, url, process, err)) {
      report = run.run();
    }
    PrintWriter out = command.commandLine().getOut();
    if (bench.json()) {
      out.println(report.json(bench.ownCommand(), nodeCommand).encode());
    } else {
      report.print(out, bench.ownCommand(), nodeCommand);
    }
    out.flush();
  }

  private DemosPlan plan() {
    try {
      return new DemosPlan(
          protocol, clients, rate, inFlight, bench.seconds(), bench.warmup(), size, network);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
  }

  private List<String> nodeSettings() {
    String prefix = "PARLEY_DEMOS_" + protocol + "_";
    List<String> all = new ArrayList<>();
    LIMITS.forEach(limit -> all.add(prefix + limit));
    all.add(prefix + "PORT=0");
    if (protocol == Protocol.L2PS) {
      all.add(prefix + "NETWORKS=" + network);
      all.add(prefix + "REGISTRATIONS_PER_MINUTE=0");
    }
    bench.addSettings(all::add);
    return all;
  }
}
