package dev.parley.cli;

import dev.parley.client.WriteConcern;
import dev.parley.load.BenchReport;
import dev.parley.load.LoadPlan;
import dev.parley.load.LoadPlan.Mode;
import dev.parley.load.LoadReport;
import dev.parley.load.LoadRun;
import dev.parley.load.SpawnedNode;
import dev.parley.protocol.NodeId;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley bench http}: signed load on a node over HTTP. */
@Command(
    name = "http",
    showDefaultValues = true,
    sortOptions = false,
    description = "Measure a node's throughput and latency over HTTP.")
final class BenchHttpCommand implements Callable<Integer> {

  @Spec private CommandSpec command;

  @ArgGroup(multiplicity = "1")
  private Target target;

  private static final class Target {
    @Option(names = "--node", paramLabel = "URL", description = "The URL of a running node.")
    private URI url;

    @Option(names = "--spawn", description = "Start a node in a temporary directory.")
    private boolean spawn;
  }

  @Option(names = "--mode", defaultValue = "writes", description = "${COMPLETION-CANDIDATES}")
  private Mode mode;

  @Option(
      names = "--wait",
      defaultValue = "accepted",
      description = "When a send is answered: ${COMPLETION-CANDIDATES}")
  private WriteConcern wait;

  @Option(names = "--connections", defaultValue = "64", description = "Number of connections.")
  private int connections;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = "Requests per second; 0: as many as possible.")
  private int rate;

  @Option(names = "--users", defaultValue = "1000", description = "Number of users.")
  private int users;

  @Option(names = "--chats", defaultValue = "1000", description = "Number of dialogs between them.")
  private int chats;

  @Option(names = "--size", defaultValue = "256", description = "Bytes of text in each message.")
  private int size;

  @Option(
      names = "--binary",
      description = "Send random bytes, which can't be compressed, instead of random text.")
  private boolean binary;

  @Option(
      names = "--prefill",
      description =
          "Messages to send first. Default: 50 per chat for reads with --spawn, otherwise 0.")
  private Integer prefill;

  @Option(
      names = "--ceiling",
      defaultValue = "15000",
      description = "At rate 0, the requests to sign in advance for each second.")
  private int ceiling;

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "Seed for the users' keys: the same seed gives the same users.")
  private long seed;

  @Option(
      names = "--durability",
      description = "With --spawn: the node's durability, always, interval or never.")
  private String durability;

  @Mixin private BenchOptions bench;

  @Override
  public Integer call() throws IOException, InterruptedException {
    LoadPlan plan = plan();
    if (!target.spawn) {
      load(plan, target.url, bench.process(), "");
      return 0;
    }
    try (SpawnedNode node = SpawnedNode.start(bench.jvmFlags(), nodeSettings())) {
      load(plan, node.url(), OptionalLong.of(node.pid()), node.command());
    }
    return 0;
  }

  private void load(LoadPlan plan, URI url, OptionalLong process, String nodeCommand)
      throws IOException, InterruptedException {
    PrintWriter err = command.commandLine().getErr();
    LoadReport report = new LoadRun(plan, url, peerId(url), process, err).run();
    BenchReport printed = new BenchReport(plan, report, bench.ownCommand(), nodeCommand);
    PrintWriter out = command.commandLine().getOut();
    if (bench.json()) {
      out.println(printed.json().encode());
    } else {
      printed.print(out);
    }
    out.flush();
    if (report.rateLimited()) {
      err.println(LoadReport.RATE_LIMITED);
      err.flush();
    }
  }

  private static NodeId peerId(URI url) {
    try (BlockingClient link = BlockingClient.anonymous(url)) {
      return link.await(link.client().node()).peerId();
    }
  }

  private LoadPlan plan() {
    try {
      return new LoadPlan(
          mode,
          wait == WriteConcern.COMMITTED,
          connections,
          rate,
          ceiling,
          bench.seconds(),
          bench.warmup(),
          users,
          chats,
          size,
          binary,
          prefill == null ? messagesToRead() : prefill,
          seed);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
  }

  /** The default of --prefill: a new node has no messages, so reads would get empty pages. */
  private int messagesToRead() {
    return target.spawn && (mode == Mode.READS || mode == Mode.MIXED)
        ? LoadPlan.PAGE * Math.min(chats, 20_000)
        : 0;
  }

  private List<String> nodeSettings() {
    // The node's rate limits are off, since they would limit the result. --set comes later and can
    // set them.
    List<String> all = new ArrayList<>(LoadReport.LIMITS_OFF);
    if (durability != null) {
      all.add("PARLEY_STORE_DURABILITY=" + durability);
    }
    bench.addSettings(all::add);
    return all;
  }
}
