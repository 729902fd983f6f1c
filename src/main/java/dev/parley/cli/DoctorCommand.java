package dev.parley.cli;

import dev.parley.client.ApiException;
import dev.parley.client.ClientOptions;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.crypto.SigningKey;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.net.URI;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley doctor}: reports whether a node is healthy, and what to do if not. */
@Command(
    name = "doctor",
    description = {
      "Report whether a running node is healthy, what is wrong, and what to do.",
      "Exits with 0 if it is healthy, and with 1 if there are problems or no answer."
    })
final class DoctorCommand implements Callable<Integer> {

  private static final int PROBLEMS = 1;

  @Spec private CommandSpec spec;

  @Mixin private OperatorKeyFile operator;

  @Option(
      names = "--node",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:3000",
      description = "The node, by default ${DEFAULT-VALUE}.")
  private URI node;

  @Option(names = "--json", description = "Print all that the node says, as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    SigningKey key =
        operator
            .find()
            .orElseThrow(
                () ->
                    new Failure(
                        "only operators may ask: name the node's data directory with --data on its"
                            + " own machine, or your key file with --key"));
    JsonObject seen = ask(key);
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      out.println(seen.encode());
    } else {
      HealthFormat.of(seen, node).forEach(out::println);
    }
    out.flush();
    return "well".equals(seen.getString("state")) ? 0 : PROBLEMS;
  }

  private JsonObject ask(SigningKey key) {
    try (BlockingClient link =
        BlockingClient.blocking(ClientOptions.of(node, key), DeviceStore.inMemory())) {
      return link.await(link.client().overview());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    } catch (ApiException e) {
      if (e.code().equals("not_operator")) {
        throw new Failure(
            "%s is not an operator of %s: put it into the node's setting `operators`"
                .formatted(key.address(), node),
            e);
      }
      throw e;
    }
  }
}
