package dev.parley.cli.bench;

import dev.parley.cli.load.BenchReport;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadPlan.Mode;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.SpawnedNode;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.NodeId;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;

/** {@code parley bench http}: signed load on a node over HTTP. */
final class BenchHttpCommand extends Command implements Callable<Integer> {

  private final Argument<URI> url =
      option("--node", "URL", URI.class, "The URL of a running node.");
  private final Argument<Boolean> spawn = flag("--spawn", "Start a node in a temporary directory.");
  private final Argument<Mode> mode =
      option("--mode", "MODE", Mode.class, "${COMPLETION-CANDIDATES}").byDefault("writes");
  private final Argument<WriteConcern> concern =
      option(
              "--wait",
              "WHEN",
              WriteConcern.class,
              "When a send is answered: ${COMPLETION-CANDIDATES}")
          .byDefault("accepted");
  private final Argument<Integer> connections =
      option("--connections", "N", int.class, "Number of connections.").byDefault("64");
  private final Argument<Integer> rate =
      option("--rate", "N", int.class, "Requests per second; 0: as many as possible.")
          .byDefault("0");
  private final Argument<Integer> users =
      option("--users", "N", int.class, "Number of users.").byDefault("1000");
  private final Argument<Integer> chats =
      option("--chats", "N", int.class, "Number of dialogs between them.").byDefault("1000");
  private final Argument<Integer> size =
      option("--size", "N", int.class, "Bytes of text in each message.").byDefault("256");
  private final Argument<Boolean> binary =
      flag("--binary", "Send random bytes, which can't be compressed, instead of random text.");
  private final Argument<Boolean> plain =
      flag("--plain", "Ask for uncompressed answers. Default: accept gzip, as browsers do.");
  private final Argument<Integer> prefill =
      option(
          "--prefill",
          "N",
          int.class,
          "Messages to send first. Default: 50 per chat for reads with --spawn, otherwise 0.");
  private final Argument<Integer> ceiling =
      option(
              "--ceiling",
              "N",
              int.class,
              "At rate 0, the requests to sign in advance for each second.")
          .byDefault("15000");
  private final Argument<Long> seed =
      option(
              "--seed",
              "N",
              long.class,
              "Seed for the users' keys: the same seed gives the same users.")
          .byDefault("1");
  private final Argument<String> durability =
      option(
          "--durability",
          "WHEN",
          String.class,
          "With --spawn: the node's durability, always, interval or never.");
  private final BenchOptions bench = new BenchOptions(this);

  BenchHttpCommand() {
    super("Measure a node's throughput and latency over HTTP.");
    exactlyOneOf(url, spawn);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    LoadPlan plan = plan();
    if (!spawn.get()) {
      load(plan, url.get(), bench.process(), "");
      return 0;
    }
    try (SpawnedNode node = SpawnedNode.start(bench.jvmFlags(), nodeSettings())) {
      load(plan, node.url(), OptionalLong.of(node.pid()), node.command());
    }
    return 0;
  }

  private void load(LoadPlan plan, URI url, OptionalLong process, String nodeCommand)
      throws IOException, InterruptedException {
    LoadReport report = new LoadRun(plan, url, peerId(url), process, err()).run();
    BenchReport printed = new BenchReport(plan, report, bench.ownCommand(), nodeCommand);
    if (bench.json()) {
      out().println(printed.json().encode());
    } else {
      printed.print(out());
    }
    out().flush();
    if (report.rateLimited()) {
      err().println(LoadReport.RATE_LIMITED);
      err().flush();
    }
  }

  private static NodeId peerId(URI url) {
    try (BlockingClient link = BlockingClient.anonymous(url)) {
      if (link.isPrivate()) {
        // Anybody can compute the keys of the benchmark's users, so they must not become members.
        throw new Failure(
            url
                + " is private, and refuses the benchmark's users. Run it with --spawn on that"
                + " machine, or against a node that was started with --open on a new data"
                + " directory");
      }
      return link.await(link.client().node()).peerId();
    }
  }

  private LoadPlan plan() {
    try {
      return new LoadPlan(
          mode.get(),
          concern.get(),
          connections.get(),
          rate.get(),
          ceiling.get(),
          bench.seconds(),
          bench.warmup(),
          users.get(),
          chats.get(),
          size.get(),
          binary.get(),
          plain.get(),
          prefill.get() == null ? messagesToRead() : prefill.get(),
          seed.get());
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  /** The default of --prefill: a new node has no messages, so reads would get empty pages. */
  private int messagesToRead() {
    return spawn.get() && (mode.get() == Mode.READS || mode.get() == Mode.MIXED)
        ? LoadPlan.PAGE * Math.min(chats.get(), 20_000)
        : 0;
  }

  private List<String> nodeSettings() {
    // The node's rate limits are off, since they would limit the result. --set comes later and can
    // set them.
    List<String> all = new ArrayList<>(LoadReport.LIMITS_OFF);
    if (durability.get() != null) {
      all.add("PARLEY_STORE_DURABILITY=" + durability.get());
    }
    bench.addSettings(all::add);
    return all;
  }
}
