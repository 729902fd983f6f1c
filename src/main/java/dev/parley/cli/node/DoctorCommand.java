package dev.parley.cli.node;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.UnreachableException;
import dev.parley.crypto.SigningKey;
import dev.parley.node.config.UrlFile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley doctor`: reports whether a node is healthy, and what to do if not.
public final class DoctorCommand extends Command implements Callable<Integer> {

  private static final int PROBLEMS = 1;
  private static final URI DEFAULT_NODE = URI.create("http://127.0.0.1:3000");

  private final OperatorKeyFile operator = new OperatorKeyFile(this);
  private final Argument<@Nullable URI> node =
      option(
          "--node",
          "URL",
          URI.class,
          "The node (default: the one of the data directory; with --key, " + DEFAULT_NODE + ").");
  private final Argument<Boolean> noRelayCheck =
      flag("--no-relay-check", "Skip the test of the relay, which takes about ten seconds.");
  private final Argument<Boolean> json =
      flag("--json", "Print the full health report as JSON, with all passed checks.");

  public DoctorCommand() {
    super(
        "Report whether a running node is healthy, whether its network could recover from a disaster, and what to do.",
        "It also tests the node's public URL, and on the node's machine the relay for calls.",
        "Exits with 1 if there is a problem, a warning or no answer, and else with 0.");
  }

  @Override
  public Integer call() {
    SigningKey key = operator.require();
    URI url = url();
    JsonObject seen = ask(url, key);
    if (json.get()) {
      out().println(Printable.json(seen));
    } else {
      HealthFormat.of(seen, url).forEach(out()::println);
    }
    out().flush();
    return "well".equals(seen.getString("state")) ? 0 : PROBLEMS;
  }

  private URI url() {
    if (node.get() != null) {
      return node.get();
    }
    if (operator.data() == null && operator.hasUserKey()) {
      return DEFAULT_NODE;
    }
    Path data = operator.directory();
    return UrlFile.read(data).orElseThrow(() -> new Failure(UrlFile.whyUnknown(data)));
  }

  private static List<CheckResult> checkRelay(BlockingClient link) {
    try {
      return RelayCheck.of(link.await(link.client().requests().get("/operator/ice", body -> body)));
    } catch (ApiException e) {
      return List.of(
          CheckResult.note(
              "The relay was not checked: " + e.getMessage(),
              "Run this command on the node's machine, without --key."));
    }
  }

  /// Adds the results of a test to the node's report, whose state a warning changes.
  private static void add(
      JsonObject seen, String field, List<CheckResult> results, String help, String subject) {
    if (results.stream().anyMatch(CheckResult::isWarning)
        && "well".equals(seen.getString("state"))) {
      seen.put("state", "attention").put("summary", subject + " needs attention.");
    }
    seen.put(field, new JsonArray(results.stream().map(result -> result.toJson(help)).toList()));
  }

  private JsonObject ask(URI url, SigningKey key) {
    try (BlockingClient link = BlockingClient.blocking(ClientOptions.of(url, key))) {
      JsonObject seen = link.await(link.client().overview());
      add(seen, "public_url", PublicUrlCheck.of(seen), PublicUrlCheck.HELP, "The public URL");
      List<CheckResult> relay = noRelayCheck.get() ? List.of() : checkRelay(link);
      add(seen, "calls", relay, RelayCheck.HELP, "The relay for calls");
      return seen;
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    } catch (UnreachableException e) {
      throw new Failure(
          e.getMessage()
              + " (if it is not just starting, read the log on its server: sudo journalctl -u parley)",
          e);
    } catch (ApiException e) {
      throw OperatorKeyFile.explain(e, key, url);
    }
  }
}
