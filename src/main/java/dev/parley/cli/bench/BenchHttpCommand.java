package dev.parley.cli.bench;

import dev.parley.cli.load.BenchReport;
import dev.parley.cli.load.LoadPlan;
import dev.parley.cli.load.LoadPlan.Mode;
import dev.parley.cli.load.LoadReport;
import dev.parley.cli.load.LoadRun;
import dev.parley.cli.load.LoadTarget;
import dev.parley.cli.load.RecoveryCost;
import dev.parley.cli.load.SpawnedNode;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.WriteConcern;
import dev.parley.protocol.NodeId;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// `parley bench http`: signed load on a node over HTTP.
final class BenchHttpCommand extends Command implements Callable<Integer> {

  private final Argument<@Nullable URI> url =
      option("--node", "URL", URI.class, "The URL of a running node.");
  private final Argument<Boolean> spawn = flag("--spawn", "Start a node in a temporary directory.");
  private final Argument<Mode> mode =
      option("--mode", "MODE", Mode.class, "${COMPLETION-CANDIDATES}").byDefault("writes");
  private final Argument<WriteConcern> concern =
      option(
              "--wait",
              "WHEN",
              WriteConcern.class,
              "When a send is acknowledged: ${COMPLETION-CANDIDATES}")
          .byDefault("accepted");
  private final Argument<Integer> connections =
      option("--connections", "N", int.class, "Number of connections.").byDefault("64");
  private final Argument<String> rate =
      option(
              "--rate",
              "N,...",
              String.class,
              "Requests per second; 0: as many as possible. Several rates are measured in turn, until a request is refused or unanswered.")
          .byDefault("0");
  private final Argument<Integer> users =
      option("--users", "N", int.class, "Number of users.").byDefault("1000");
  private final Argument<Integer> chats =
      option("--chats", "N", int.class, "Number of their chats. Every fifth is a group of ten.")
          .byDefault("1000");
  private final Argument<Integer> size =
      option("--size", "N", int.class, "Bytes of ciphertext in each message.").byDefault("256");
  private final Argument<String> acceptEncoding =
      option(
              "--accept-encoding",
              "CODINGS",
              String.class,
              "The Accept-Encoding header; identity turns compression off.")
          .byDefault(LoadPlan.BROWSER_ENCODINGS);

  private final Argument<@Nullable Integer> prefill =
      option(
          "--prefill",
          "N",
          int.class,
          "Messages to send first. Default: 50 per chat for reads, otherwise 0.");
  private final Argument<Long> seed =
      option(
              "--seed",
              "N",
              long.class,
              "Seed for the users' keys: the same seed gives the same users.")
          .byDefault("1");
  private final Argument<@Nullable String> durability =
      option(
          "--durability",
          "WHEN",
          String.class,
          "With --spawn: the node's durability, always, interval or never.");
  private final Argument<Boolean> noTls =
      flag("--no-tls", "With --spawn: use plain HTTP, as behind a reverse proxy.");
  private final BenchOptions bench = new BenchOptions(this);

  BenchHttpCommand() {
    super("Measure a node's throughput and latency over HTTP.");
    exactlyOneOf(url, spawn);
  }

  @Override
  public Integer call() throws IOException, InterruptedException, GeneralSecurityException {
    LoadPlan plan = plan();
    List<Integer> rates = rates();
    if (bench.seconds() <= 0 || bench.warmup() < 0) {
      throw wrongUsage("--seconds must be positive, and --warmup must not be negative");
    }
    if (!spawn.get()) {
      NodeId id = peerId(url.get());
      load(
          plan, rates, new LoadTarget(url.get(), id, SSLContext.getDefault(), bench.process()), "");
      return 0;
    }
    Map<String, String> settings = nodeSettings();
    try (SpawnedNode node =
        SpawnedNode.start(SpawnedNode.findLauncher(), bench.jvmFlags(), settings, !noTls.get())) {
      LoadTarget target =
          new LoadTarget(
              node.url(noTls.get() ? "http" : "https"),
              peerId(node.url("http")),
              node.certificate().clientContext(),
              OptionalLong.of(node.pid()));
      load(plan, rates, target, node.command());
    }
    return 0;
  }

  private void load(LoadPlan plan, List<Integer> rates, LoadTarget target, String nodeCommand)
      throws IOException, InterruptedException {
    LoadRun load = new LoadRun(plan, target, err());
    load.createGroups();
    load.prefill();
    load.warmUp(rates.contains(0) ? 0 : Collections.max(rates), bench.warmup());
    List<BenchReport.Run> runs = new ArrayList<>();
    for (int offered : rates) {
      try (RecoveryCost recovery = new RecoveryCost()) {
        LoadReport measured = load.measure(offered, bench.seconds());
        runs.add(new BenchReport.Run(offered, measured, recovery.medianMicros()));
        if (measured.failed()) {
          break;
        }
      }
    }
    BenchReport report =
        new BenchReport(plan, target, bench.warmup(), runs, bench.ownCommand(), nodeCommand);
    if (bench.json()) {
      out().println(report.json().encode());
    } else {
      report.print(out());
    }
    out().flush();
    LoadReport last = runs.getLast().report();
    if (last.failed()) {
      throw new Failure(
          "requests were refused or unanswered, so there is no valid rate"
              + (last.rateLimited() ? ". " + LoadReport.RATE_LIMITED : ""));
    }
  }

  private List<Integer> rates() {
    if (!rate.get().matches("\\d{1,8}(,\\d{1,8})*")) {
      throw wrongUsage("--rate takes numbers such as 500 or 500,1000,0, not " + rate.get());
    }
    return Stream.of(rate.get().split(",")).map(Integer::valueOf).toList();
  }

  private static NodeId peerId(URI url) {
    try (BlockingClient link = BlockingClient.anonymous(url)) {
      if (link.isPrivate()) {
        // Refuses a private node. The benchmark's users must not become members, since anybody can
        // compute their keys.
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
          users.get(),
          chats.get(),
          size.get(),
          acceptEncoding.get(),
          prefill.get() == null ? messagesToRead() : prefill.get(),
          seed.get());
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    }
  }

  /// The default of --prefill: a new node has no messages, so reads would get empty pages.
  private int messagesToRead() {
    return mode.get() == Mode.READS || mode.get() == Mode.MIXED
        ? LoadPlan.PAGE * Math.min(chats.get(), 20_000)
        : 0;
  }

  private Map<String, String> nodeSettings() {
    // Turns off the node's rate limits, which would cap the result. --set can override this.
    Map<String, String> all = new HashMap<>(LoadReport.LIMITS_OFF);
    if (durability.get() != null) {
      all.put("PARLEY_STORE_DURABILITY", durability.get());
    }
    bench.addSettings(all);
    return all;
  }
}
