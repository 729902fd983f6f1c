package dev.parley.cli.node;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupJob;
import dev.parley.node.backup.BackupOptions;
import dev.parley.node.store.db.StoreOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code parley backup}: makes a backup of a running or a stopped node. */
public final class BackupCommand extends Command implements Callable<Integer> {

  private final Argument<Path> data =
      option("--data", "DIR", Path.class, DataDirectory.HELP)
          .byDefault(DataDirectory.byDefault().toString());
  private final Argument<Path> to =
      option("--to", "DIR", Path.class, "The directory that holds this node's backups.").required();
  private final Argument<Integer> keep =
      option(
          "--keep",
          "N",
          Integer.class,
          "How many backups to keep (default: as many as last time, at first 7).");
  private final Argument<Path> nodeKey =
      option(
          "--node-key",
          "FILE",
          Path.class,
          "The node's own key, if its setting node.key_file names one.");
  private final Argument<Boolean> json = flag("--json", "Print the result as JSON.");

  public BackupCommand() {
    super(
        "Make a backup of a node, with its keys. The node may be running.",
        "Only new files are copied, all are verified, and then the oldest backups are deleted.");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (keep.get() != null && (keep.get() < 1 || keep.get() > BackupOptions.MAX_KEPT_BACKUPS)) {
      throw wrongUsage("--keep must be from 1 to " + BackupOptions.MAX_KEPT_BACKUPS);
    }
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(data.get());
    if (owner.isPresent() && owner.get().controls(to.get())) {
      return owner.get().run(this, Redirect.INHERIT);
    }
    BackupJob job =
        new BackupJob(
            data.get(),
            keyFile(),
            new BackupDirectory(to.get()),
            StoreOptions.DEFAULT_MIN_FREE_DISK_BYTES,
            InstantSource.system());
    job.createTarget();
    BackupJob.Result result =
        job.run(
            keep.get() == null ? BackupJob.KEEP_AS_BEFORE : keep.get(),
            new ByteProgress(err(), "backing up"));
    result.notes().forEach(note -> err().println("warning: " + Printable.of(note)));
    err().flush();
    print(result);
    return 0;
  }

  private Path keyFile() {
    if (nodeKey.get() != null) {
      return nodeKey.get();
    }
    Path file = data.get().resolve("node.key");
    if (Files.isDirectory(data.get()) && Files.notExists(file)) {
      throw new Failure(
          ("there is no %s: is this a node's data directory? If the node has the setting"
                  + " node.key_file, name that file with --node-key")
              .formatted(file));
    }
    return file;
  }

  private void print(BackupJob.Result result) {
    if (json.get()) {
      JsonObject line = RestoreCommand.json(result.backup(), result.manifest());
      out().println(line.put("new_bytes", result.newBytes()).put("deleted", result.deleted()));
    } else {
      out()
          .printf(
              "Made and verified %s: %s, of which %s are new.%n",
              result.backup().folder(),
              Sizes.text(result.manifest().bytes()),
              Sizes.text(result.newBytes()));
      result.deleted().forEach(name -> out().println("Deleted the old backup " + name + "."));
    }
    out().flush();
  }
}
