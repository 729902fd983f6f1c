package dev.parley.cli;

import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.crypto.Signatures;
import dev.parley.node.ParleyOptions;
import dev.parley.store.StoreOptions;
import dev.parley.store.Verifier;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code parley verify}: checks a data directory, two running nodes, or a node's web client. */
@Command(
    name = "verify",
    description = {
      "Check all indexes and digests of a data directory, and list every error.",
      "The node may be running; later changes are ignored.",
      "With --node and --against, compare two running nodes and list each record that differs.",
      "With --client, compare the web client that a node serves with that of this program."
    })
final class VerifyCommand implements Callable<Integer> {

  private static final int DISAGREES = 1;

  @Spec private CommandSpec spec;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory (default: ./data).")
  private Path data;

  @Option(
      names = "--signatures",
      description = "Also verify every signature, which takes about 50 microseconds per record.")
  private boolean signatures;

  @Option(names = "--node", paramLabel = "URL", description = "The URL of a running node.")
  private URI node;

  @Option(names = "--against", paramLabel = "URL", description = "The URL of the other node.")
  private URI against;

  @Option(
      names = "--client",
      paramLabel = "URL",
      description = "The URL of a node whose web client to compare.")
  private URI client;

  @Option(names = "--json", description = "Print JSON, one object per line.")
  private boolean json;

  @Override
  public Integer call() {
    boolean ofData = data != null || signatures;
    boolean ofNodes = node != null || against != null;
    if (ofNodes && (node == null || against == null || ofData || client != null)
        || ofData && client != null) {
      throw new ParameterException(
          spec.commandLine(),
          "choose one: --data with --signatures, --node with --against, or --client");
    }
    boolean agrees = ofNodes || client != null ? compare() : verify();
    spec.commandLine().getOut().flush();
    return agrees ? 0 : DISAGREES;
  }

  private boolean compare() {
    try {
      PrintWriter out = spec.commandLine().getOut();
      if (client != null) {
        return ClientComparison.of(client, json, out::println);
      }
      ComparisonFormat format = new ComparisonFormat(node, against, json, out::println);
      return new NodeComparison(node, against).run(format);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private boolean verify() {
    PrintWriter out = spec.commandLine().getOut();
    Signatures verifier = new Signatures(Secp256k1.load());
    Verifier.Summary summary =
        Verifier.verify(
            StoreOptions.at(ParleyOptions.database(data == null ? Path.of("data") : data)),
            record -> !signatures || verifier.verify(record),
            (place, problem) ->
                out.println(json ? disagreement(place, problem) : place + " " + problem));
    if (json) {
      JsonObject line = new JsonObject().put("records", summary.records());
      line.put("derived_rows", summary.derivedRows());
      out.println(line.put("disagreements", summary.disagreements()).encode());
    } else {
      out.printf(
          "records=%d derived_rows=%d disagreements=%d%n",
          summary.records(), summary.derivedRows(), summary.disagreements());
    }
    return summary.disagreements() == 0;
  }

  private static String disagreement(Object place, Object problem) {
    return new JsonObject()
        .put("place", String.valueOf(place))
        .put("problem", String.valueOf(problem))
        .encode();
  }
}
