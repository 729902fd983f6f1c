package dev.parley.cli.node;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.node.backup.Backup;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupJob;
import dev.parley.node.config.BackupOptions;
import dev.parley.node.config.DataSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley backup`: makes a backup of a running or a stopped node.
public final class BackupCommand extends Command implements Callable<Integer> {

  private final DataDirectory data = new DataDirectory(this);
  private final Argument<@Nullable Path> to =
      option(
          "--to",
          "DIR",
          Path.class,
          "The directory that holds this node's backups (default: the setting backup.directory).");
  private final Argument<@Nullable Integer> keep =
      option(
          "--keep",
          "N",
          Integer.class,
          "How many backups to keep (default: the setting backup.keep, or as last time).");
  private final Argument<@Nullable Path> copied =
      option(
          "--copied",
          "DIR",
          Path.class,
          "Make no backup, but note that you have just copied this directory to another machine.");
  private final Argument<Boolean> json = flag("--json", "Print the result as JSON.");

  public BackupCommand() {
    super(
        "Make a backup of a node, with its keys. The node may be running.",
        "Only new files are copied, all are verified, and then the oldest backups are deleted.");
    atMostOneOf(to, copied);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (keep.get() != null && (keep.get() < 1 || keep.get() > BackupOptions.MAX_KEPT_BACKUPS)) {
      throw wrongUsage("--keep must be from 1 to " + BackupOptions.MAX_KEPT_BACKUPS);
    }
    DataSettings settings = data.settings();
    Path named = copied.get() == null ? to.get() : copied.get();
    Path target = named == null ? settings.backups() : named;
    if (target == null) {
      throw wrongUsage(
          "name a directory with --to: there is no setting backup.directory for "
              + settings.data());
    }
    Optional<DirectoryOwner> owner = DirectoryOwner.ifRoot(settings);
    if (owner.isPresent() && owner.get().controls(target)) {
      return owner.get().run(this, Redirect.INHERIT);
    }
    if (Files.isDirectory(settings.data()) && Files.notExists(settings.keyFile())) {
      throw new Failure(OperatorKeyFile.missing(settings.keyFile()));
    }
    BackupJob job =
        new BackupJob(
            settings.data(),
            settings.keyFile(),
            new BackupDirectory(target),
            settings.minFreeDiskBytes(),
            InstantSource.system());
    if (copied.get() != null) {
      printCopy(job.noteCopy());
      return 0;
    }
    // Creates the target only if --to names it. A missing configured directory may mean that its
    // disk is not mounted.
    if (to.get() != null) {
      job.createTarget();
    }
    BackupJob.Result result =
        job.run(
            keep.get() == null ? settings.keepIn(target) : keep.get(),
            new ByteProgress(err(), "backing up"));
    result.notes().forEach(note -> err().println("warning: " + Printable.of(note)));
    err().flush();
    print(result);
    return 0;
  }

  private void printCopy(Backup backup) {
    out()
        .println(
            json.get()
                ? RestoreCommand.json(backup, backup.manifest())
                : "Noted that " + backup.name() + " is on another machine too.");
    out().flush();
  }

  private void print(BackupJob.Result result) {
    if (json.get()) {
      JsonObject line = RestoreCommand.json(result.backup(), result.manifest());
      out().println(line.put("new_bytes", result.newBytes()).put("deleted", result.deleted()));
    } else {
      out()
          .printf(
              Locale.ROOT,
              "Made and verified %s: %s, of which %s are new.%n",
              result.backup().folder(),
              Sizes.text(result.manifest().bytes()),
              Sizes.text(result.newBytes()));
      result.deleted().forEach(name -> out().println("Deleted the old backup " + name + "."));
    }
    out().flush();
  }
}
