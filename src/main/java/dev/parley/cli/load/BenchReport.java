package dev.parley.cli.load;

import dev.parley.cli.load.LoadPlan.Mode;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Locale;

/** The result of a benchmark, with everything needed to repeat it. */
public record BenchReport(LoadPlan plan, LoadReport report, String command, String nodeCommand) {

  /** Prints it for people. */
  public void print(PrintWriter out) {
    out.println("machine      " + BenchMachine.here());
    out.println("command      " + command);
    if (!nodeCommand.isEmpty()) {
      out.println("node         " + nodeCommand);
    }
    out.println("load         " + load());
    out.println("warm-up      " + plan.warmup() + " s before it");
    out.printf("throughput   %,.0f/s over %.1f s%n", report.perSecond(), report.seconds());
    report.latency().print(out);
    out.println("answers      " + report.statuses() + ", none to " + report.unanswered());
    out.printf("answer size  %,d bytes on average%n", report.meanBodyBytes());
    report.printUsage(out, "request");
    if (report.early()) {
      out.println("note         the prepared requests ran out early: --ceiling prepares more");
    }
  }

  private String load() {
    String pace = plan.rate() == 0 ? "as fast as answered" : plan.rate() + "/s at fixed times";
    String mode = plan.mode().name().toLowerCase(Locale.ROOT);
    if (plan.mode() == Mode.WRITES || plan.mode() == Mode.MIXED) {
      mode += " " + plan.concern().name().toLowerCase(Locale.ROOT);
    }
    return mode + ", " + plan.connections() + " connections, " + pace;
  }

  /** Returns it as JSON, for scripts. */
  public JsonObject json() {
    BenchMachine machine = BenchMachine.here();
    JsonObject statuses = new JsonObject();
    report.statuses().forEach((status, count) -> statuses.put(Integer.toString(status), count));
    JsonObject json =
        new JsonObject()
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
            .put("warmup_seconds", plan.warmup())
            .put("requests_per_second", report.perSecond())
            .put("statuses", statuses)
            .put("unanswered", report.unanswered())
            .put("mean_body_bytes", report.meanBodyBytes())
            .put("ran_out_early", report.early());
    report.addTo(json, "request");
    return json;
  }
}
