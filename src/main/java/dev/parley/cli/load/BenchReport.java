package dev.parley.cli.load;

import dev.parley.cli.load.LoadPlan.Mode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/// The result of a benchmark, with everything needed to repeat it.
public record BenchReport(
    LoadPlan plan,
    LoadTarget target,
    int warmup,
    List<Run> runs,
    String command,
    String nodeCommand) {

  /// The measurement at one rate.
  ///
  /// @param rate the offered requests a second; 0 for as many as possible
  /// @param recoveryMicros see [RecoveryCost]
  public record Run(int rate, LoadReport report, double recoveryMicros) {

    private Optional<Double> recoveriesPerRequest() {
      return report.nodeMicros().map(micros -> micros / recoveryMicros);
    }

    private void print(PrintWriter out) {
      out.println();
      out.println(
          "offered      " + (rate == 0 ? "as fast as answered" : rate + "/s at fixed times"));
      out.println("answers      " + report.statuses());
      if (report.failed()) {
        report
            .failures()
            .forEach(
                (cause, count) -> out.printf(Locale.ROOT, "failed       %s: %,d%n", cause, count));
        return;
      }
      Samples rates = report.throughput();
      out.printf(
          Locale.ROOT,
          "throughput   median %,.0f/s, range %,.0f to %,.0f (%d intervals, %.0f s in all)%n",
          rates.median(),
          rates.min(),
          rates.max(),
          rates.values().size(),
          report.seconds());
      report.latency().print(out);
      out.printf(Locale.ROOT, "answer size  %,d bytes on average%n", report.meanBodyBytes());
      report.printUsage(out, "request");
      recoveriesPerRequest()
          .ifPresent(ratio ->
              out.printf(
                  Locale.ROOT,
                  "node cost    %.1f signature recoveries a request (one takes %.0f µs)%n",
                  ratio,
                  recoveryMicros));
    }

    private JsonObject json() {
      JsonObject statuses = new JsonObject();
      report.statuses().forEach((status, count) -> statuses.put(Integer.toString(status), count));
      JsonObject json = JsonObject.of("rate", rate, "statuses", statuses);
      if (report.failed()) {
        return json.put("failures", new JsonObject(new TreeMap<String, Object>(report.failures())));
      }
      Samples rates = report.throughput();
      json.put(
              "requests_per_second",
              new JsonObject()
                  .put("median", rates.median())
                  .put("min", rates.min())
                  .put("max", rates.max())
                  .put("intervals", new JsonArray(rates.values())))
          .put("mean_body_bytes", report.meanBodyBytes())
          .put("recovery_us", recoveryMicros);
      recoveriesPerRequest().ifPresent(ratio -> json.put("recoveries_per_request", ratio));
      report.addTo(json, "request");
      return json;
    }
  }

  public void print(PrintWriter out) {
    out.println("machine      " + BenchMachine.here());
    out.println("command      " + command);
    if (!nodeCommand.isEmpty()) {
      out.println("node         " + nodeCommand);
    }
    out.println("load         " + load());
    out.println("warm-up      " + warmup + " s");
    runs.forEach(run -> run.print(out));
  }

  private String load() {
    String mode = plan.mode().name().toLowerCase(Locale.ROOT);
    if (plan.mode() == Mode.WRITES || plan.mode() == Mode.MIXED) {
      mode += " " + plan.concern().name().toLowerCase(Locale.ROOT);
    }
    return String.format(
        Locale.ROOT,
        "%s, %d connections, HTTP/1.1 %s TLS",
        mode,
        plan.connections(),
        target.usesTls() ? "over" : "without");
  }

  public JsonObject json() {
    BenchMachine machine = BenchMachine.here();
    return new JsonObject()
        .put(
            "machine",
            new JsonObject()
                .put("cores", machine.cores())
                .put("model", machine.model())
                .put("system", machine.system())
                .put("jdk", machine.jdk()))
        .put("command", command)
        .put("node_command", nodeCommand)
        .put("load", load())
        .put("warmup_seconds", warmup)
        .put("runs", new JsonArray(runs.stream().map(Run::json).toList()));
  }
}
