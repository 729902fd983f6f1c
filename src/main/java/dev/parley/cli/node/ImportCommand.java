package dev.parley.cli.node;

import dev.parley.base.DiskSpace;
import dev.parley.base.Sizes;
import dev.parley.base.failure.FailureText;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.Progress;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Submission;
import dev.parley.node.config.DataSettings;
import dev.parley.node.config.NodeFiles;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.export.ExportReader;
import dev.parley.node.export.ImportSummary;
import dev.parley.node.export.Importer;
import dev.parley.node.roster.NetworkFile;
import dev.parley.node.store.InlineStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.DatabaseDirectory;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley import`: verifies the lines of an export file and stores their records.
public final class ImportCommand extends Command implements Callable<Integer> {

  private static final String FROM = "--from";

  private final OperatorKeyFile operator = OperatorKeyFile.ofDataDirectory(this);
  private final Argument<@Nullable Path> from =
      option(FROM, "FILE", Path.class, "A file of `parley export` (default: standard input).");
  private final Argument<Boolean> otherNetwork =
      flag("--other-network", "Import the file even if it is from another network.");
  private final Argument<Boolean> json = flag("--json", "Print the summary as JSON.");

  public ImportCommand() {
    super(
        "Verify the records of an export file, and store those that a node lacks.",
        "The node may be running. An empty data directory joins the network of the file.",
        "Exits with 1 if a line is refused or the file is incomplete; valid lines are stored.");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (from.get() == null && terminal().isAttended()) {
      throw wrongUsage("name a file with --from, or redirect the input");
    }
    // Requires valid settings, since a wrong retention would drop messages that the node should
    // keep.
    DataSettings settings = operator.dataDirectory().validSettings();
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(settings);
    try (InputStream in = from.get() == null ? System.in : Files.newInputStream(from.get())) {
      if (owner.isPresent()) {
        // Opens the file as root, since the data directory's owner may not be allowed to read it.
        Redirect input = from.get() == null ? Redirect.INHERIT : Redirect.from(from.get().toFile());
        return owner.get().run(this, input, FROM);
      }
      report(importInto(settings, new ExportReader(in)));
      return 0;
    } catch (IOException e) {
      Object source = from.get() == null ? "standard input" : from.get();
      throw new Failure("cannot read " + source + ": " + FailureText.of(e), e);
    }
  }

  private ImportSummary importInto(DataSettings settings, ExportReader file) throws IOException {
    Path data = settings.data();
    Path database = NodeOptions.database(data);
    if (file.network() != null && !Repair.isPossible(database)) {
      adopt(settings, file.network());
    }
    StoreOptions options = settings.store();
    requireSameNetwork(data, options.network(), file.network());
    if (DatabaseDirectory.isInUse(database)) {
      try (RunningNode node = new RunningNode(operator)) {
        return run(file, node::store);
      }
    }
    NodeFiles.requireDirectory(data);
    try (InlineStore store = Store.open(options, InstantSource.system()).inline()) {
      // Persists the current time. Otherwise, after a kill, the node would infer it from the newest
      // message and warn of a clock jump.
      store.expire(0);
      return run(file, records -> store(store, options, records));
    }
  }

  /// Marks the data directory as part of a private network. This precedes the first record, so that
  /// a kill cannot leave private records in a node without access control.
  private void adopt(DataSettings settings, Hash network) {
    Path data = settings.data();
    NodeFiles.requireDirectory(data);
    if (NetworkFile.createIfMissing(data, network)) {
      err().println(data + " now belongs to the private network " + network);
      if (Files.notExists(settings.keyFile())) {
        err()
            .println(
                "before you start it, copy node.key from the node that it replaces; or an admin"
                    + " adds the new node with `parley network add`");
      }
    }
  }

  private void requireSameNetwork(Path data, @Nullable Hash own, @Nullable Hash ofFile) {
    if (!Objects.equals(own, ofFile) && !otherNetwork.get()) {
      throw new Failure(
          String.format(
              Locale.ROOT,
              "the file is from %s, but %s belongs to %s. Use an empty data directory, or mix their"
                  + " records for good with --other-network",
              describe(ofFile),
              data,
              describe(own)));
    }
  }

  private static String describe(@Nullable Hash network) {
    return network == null ? "a local or open node" : "the private network " + network;
  }

  private static List<Outcome> store(
      InlineStore store, StoreOptions options, List<SignedRecord> records) {
    Path database = options.directory();
    long reserve = options.minFreeDiskBytes();
    if (DiskSpace.isBelow(database, reserve)) {
      throw new Failure(
          String.format(
              Locale.ROOT,
              "the disk of %s has less than %s free: free some space, and run this again",
              database,
              Sizes.text(reserve)));
    }
    return store.apply(records, Submission.Source.REPLICA).outcomes();
  }

  private ImportSummary run(ExportReader file, Importer.Target target) throws IOException {
    Progress progress = new Progress(err());
    return new Importer(target, new Signatures(Secp256k1.load())::verify, InstantSource.system())
        .run(file, read -> progress.show(() -> read + " records read"));
  }

  /// Prints the summary, and then fails if the import had errors.
  private void report(ImportSummary summary) {
    summary
        .refusals()
        .forEach(
            line -> err().println(Printable.of("line " + line.number() + ": " + line.reason())));
    out().println(json.get() ? object(summary).encode() : text(summary));
    out().flush();
    if (summary.defect() != null) {
      throw new Failure(summary.defect() + ". The valid records were imported");
    }
    if (summary.refused() > 0) {
      throw new Failure("some lines were refused. The valid records were imported");
    }
  }

  private static String text(ImportSummary summary) {
    return String.format(
        Locale.ROOT,
        "new=%d known=%d expired=%d purged=%d refused=%d",
        summary.stored(),
        summary.known(),
        summary.expired(),
        summary.purged(),
        summary.refused());
  }

  private static JsonObject object(ImportSummary summary) {
    JsonArray lines = new JsonArray();
    summary
        .refusals()
        .forEach(line -> lines.add(JsonObject.of("line", line.number(), "reason", line.reason())));
    return new JsonObject()
        .put("new", summary.stored())
        .put("known", summary.known())
        .put("expired", summary.expired())
        .put("purged", summary.purged())
        .put("refused", summary.refused())
        .put("refused_lines", lines)
        .put("intact", summary.defect() == null);
  }
}
