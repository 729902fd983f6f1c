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
import dev.parley.node.bus.StoreStats;
import dev.parley.node.bus.Warning;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.files.FileDirectory;
import dev.parley.node.files.FileInspection;
import dev.parley.node.files.Usage;
import dev.parley.node.store.StoreInspection;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.records.Domain;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// `parley stats`: shows statistics of a data directory, or a node's network state.
public final class StatsCommand extends Command implements Callable<Integer> {

  /// Moves the cursor to the top left and clears the screen.
  private static final String CLEAR = "\u001b[H\u001b[2J";

  /// With fewer messages, the fixed size of a database would dominate their average.
  private static final int MIN_AVERAGED_MESSAGES = 10_000;

  private final OperatorKeyFile operator = new OperatorKeyFile(this);
  private final Argument<@Nullable URI> node =
      option("--node", "URL", URI.class, "The URL of a running node.");
  private final Argument<@Nullable Integer> watch =
      option(
              "--watch",
              "SECONDS",
              int.class,
              "With --node: refresh after this number of seconds (${FALLBACK-VALUE}), until Ctrl-C.")
          .withoutValue("2");
  private final Argument<Boolean> json = jsonLinesFlag();

  public StatsCommand() {
    super(
        "Show statistics of a data directory: records, Merkle roots, files, bytes.",
        "The node may be running.",
        "With --node, show the network state of a running node: peers, mesh, sync.");
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    if (node.get() == null && (watch.get() != null || operator.hasUserKey())) {
      throw wrongUsage("use --watch and --key with --node");
    }
    if (watch.get() != null && watch.get() < 1) {
      throw wrongUsage("--watch needs at least one second");
    }
    if (node.get() == null) {
      ofData();
    } else {
      ofNode();
    }
    out().flush();
    return 0;
  }

  private void ofNode() throws InterruptedException {
    try (BlockingClient link = client()) {
      if (watch.get() == null) {
        show(link.await(link.client().signedStatus()));
        return;
      }
      while (true) {
        out().print(json.get() ? "" : CLEAR);
        try {
          show(link.await(link.client().signedStatus()));
        } catch (UnreachableException e) {
          // Keeps watching after a failure, since the node may be restarting.
          err().println(Printable.of(String.valueOf(e.getMessage())));
        }
        TimeUnit.SECONDS.sleep(watch.get());
      }
    } catch (IllegalArgumentException e) {
      throw wrongUsage(e.getMessage(), e);
    } catch (ApiException e) {
      if (e.code().equals("not_invited")) {
        throw new Failure(
            node.get()
                + " is private: name its data directory with --data, or a member's key with --key",
            e);
      }
      throw e;
    }
  }

  /// Connects with the operator key if it is available, since only operators see the identities of
  /// peers.
  private BlockingClient client() {
    SigningKey key = operator.find().orElseGet(SigningKey::random);
    return BlockingClient.blocking(ClientOptions.of(node.get(), key));
  }

  private void show(JsonObject status) {
    if (json.get()) {
      out().println(status.encode());
    } else {
      NetworkView.of(status).forEach(out()::println);
    }
    out().flush();
  }

  private void ofData() throws IOException {
    Path data = operator.directory();
    StoreOptions options = NodeOptions.storeIn(data);
    StoreInspection inspection = StoreInspection.of(options);
    FileInspection files = new FileInspection(FileDirectory.in(data));
    Usage usage = files.usage();
    // Skips counting the missing bytes, if the database may be too damaged to list its files.
    long missing = inspection.stats().warnings().isEmpty() ? files.missingBytes(options) : -1;
    JsonObject ofFiles = new JsonObject().put("count", usage.files()).put("bytes", usage.bytes());
    ofFiles.put("held_bytes", usage.heldBytes());
    if (missing >= 0) {
      ofFiles.put("missing_bytes", missing);
    }
    if (json.get()) {
      out().println(object(inspection).put("files", ofFiles).encode());
    } else {
      print(inspection, ofFiles);
    }
  }

  private void print(StoreInspection inspection, JsonObject files) {
    StoreStats stats = inspection.stats();
    for (Domain domain : Domain.values()) {
      out()
          .printf(
              Locale.ROOT,
              "%-9s records=%d root=%s%n",
              domain.kind(),
              stats.records().get(domain.ordinal()),
              Objects.toString(inspection.roots().get(domain), "unreadable"));
    }
    inspection.tableBytes().entrySet().stream()
        .filter(table -> table.getValue() > 0)
        .forEach(table ->
            out().printf(Locale.ROOT, "%-14s bytes=%d%n", table.getKey(), table.getValue()));
    out().printf(Locale.ROOT, "total          bytes=%d%n", stats.diskBytes());
    long messages = stats.records().get(Domain.MESSAGES.ordinal());
    if (messages >= MIN_AVERAGED_MESSAGES) {
      out().printf(Locale.ROOT, "per message    bytes=%d%n", stats.diskBytes() / messages);
    }
    out().print("files on disk ");
    files.forEach(field -> out().print(" " + field.getKey() + "=" + field.getValue()));
    out().println();
    stats.warnings().forEach(warning -> out().println("warning: " + warning.detail()));
  }

  private static JsonObject object(StoreInspection inspection) {
    StoreStats stats = inspection.stats();
    JsonObject domains = new JsonObject();
    for (Domain domain : Domain.values()) {
      domains.put(
          domain.kind(),
          new JsonObject()
              .put("records", stats.records().get(domain.ordinal()))
              .put("root", Objects.toString(inspection.roots().get(domain), null)));
    }
    JsonObject tables = new JsonObject();
    inspection.tableBytes().forEach((table, bytes) -> tables.put(String.valueOf(table), bytes));
    return new JsonObject()
        .put("domains", domains)
        .put("table_bytes", tables)
        .put("warnings", new JsonArray(stats.warnings().stream().map(Warning::detail).toList()))
        .put("bytes", stats.diskBytes());
  }
}
