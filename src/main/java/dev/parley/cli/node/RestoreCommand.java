package dev.parley.cli.node;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.node.backup.Backup;
import dev.parley.node.backup.BackupCheck;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupException;
import dev.parley.node.backup.BackupProgress;
import dev.parley.node.backup.Manifest;
import dev.parley.node.backup.RecoveryKeys;
import dev.parley.node.backup.RecoveryNotes;
import dev.parley.node.backup.Restore;
import dev.parley.node.bus.RecoveryState;
import dev.parley.node.roster.NetworkFile;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley restore`: restores, lists or checks backups.
public final class RestoreCommand extends Command implements Callable<Integer> {

  private static final int DAMAGED = 1;
  private static final String START =
      "You can start the node now, but only if the original is not running.";

  private final Argument<@Nullable Path> from =
      option("--from", "DIR", Path.class, "The directory that holds the backups.");
  private final Argument<@Nullable Path> keys =
      option(
          "--keys",
          "FILE",
          Path.class,
          "A file with the text of `parley save-keys`. Without --from, the node gets its records from the other nodes.");
  private final Argument<@Nullable Path> dataOption =
      option("--data", "DIR", Path.class, DataDirectory.HELP + " It must be new or empty.");
  private final DataDirectory data = new DataDirectory(this, dataOption);
  private final Argument<Boolean> list = flag("--list", "Only list the backups.");
  private final Argument<Boolean> check =
      flag("--check", "Only verify all files of the backups; exit with 1 if one is damaged.");
  private final Argument<@Nullable String> chosen =
      option(
          "--backup",
          "NAME",
          String.class,
          "A backup's name or number (default: restore the newest; list or check all).");
  private final Argument<Boolean> json = jsonLinesFlag();

  public RestoreCommand() {
    super(
        "Restore a node from a backup or from its saved keys, or list or check backups.",
        "Every file is verified. A damaged backup is refused, and no data is overwritten.",
        "With only --keys, a node that exists already gets the root key back.");
    atMostOneOf(dataOption, list, check);
  }

  static JsonObject json(Backup backup, @Nullable Manifest manifest) {
    JsonObject json = new JsonObject().put("backup", backup.name());
    if (manifest != null) {
      json.put("time", manifest.time().toEpochMilli()).put("node", manifest.node());
      json.put("version", manifest.version()).put("bytes", manifest.bytes());
    }
    return json;
  }

  @Override
  public Integer call() {
    boolean isReadOnly = list.get() || check.get();
    if (from.get() == null && (keys.get() == null || isReadOnly || chosen.get() != null)) {
      throw wrongUsage("name the directory with the backups: --from DIR");
    }
    if (from.get() == null) {
      restoreKeys(RecoveryKeys.read(keys.get()));
      return 0;
    }
    List<Backup> backups = backups();
    if (!isReadOnly) {
      requireOneNode(backups);
      restore(backups.getLast());
      return 0;
    }
    BackupCheck files = new BackupCheck();
    boolean areIntact = true;
    for (Backup backup : backups) {
      Manifest manifest = backup.manifestIfSound().orElse(null);
      List<String> problems =
          check.get() || manifest == null
              ? files.problems(backup, new ByteProgress(err(), "checking " + backup.name()))
              : List.of();
      print(backup, manifest, problems);
      areIntact &= problems.isEmpty();
    }
    return areIntact ? 0 : DAMAGED;
  }

  private List<Backup> backups() {
    if (Files.notExists(from.get())) {
      throw new Failure("there is no directory " + from.get());
    }
    Optional<Backup> itself = Backup.at(from.get());
    List<Backup> all = itself.map(List::of).orElseGet(new BackupDirectory(from.get())::backups);
    if (all.isEmpty()) {
      throw new Failure("there are no backups in " + from.get());
    }
    List<Backup> matching = all.stream().filter(this::isChosen).toList();
    if (matching.isEmpty()) {
      throw new Failure(
          String.format(
              Locale.ROOT,
              "there is no backup %s in %s: --list shows them",
              chosen.get(),
              from.get()));
    }
    return matching;
  }

  private boolean isChosen(Backup backup) {
    String name = chosen.get();
    return name == null || name.equals(backup.name()) || name.matches("0*" + backup.number());
  }

  /// Refuses to choose among backups of different nodes. A new server may have backed up its own
  /// empty network before the old backups were copied.
  private void requireOneNode(List<Backup> backups) {
    Map<String, String> newest = new LinkedHashMap<>();
    for (Backup backup : backups) {
      backup
          .manifestIfSound()
          .ifPresent(manifest ->
              newest.put(
                  manifest.node(),
                  String.format(
                      Locale.ROOT, "%s (%s)", backup.name(), Sizes.text(manifest.bytes()))));
    }
    if (newest.size() > 1) {
      throw new Failure(
          String.format(
              Locale.ROOT,
              "%s holds backups of different nodes: %s. Nothing was restored. Name one with --backup",
              from.get(),
              String.join(", ", newest.values())));
    }
  }

  private void restoreKeys(RecoveryKeys saved) {
    boolean hasNode = NetworkFile.networkOf(data.path()) != null;
    if (!hasNode) {
      Restore.run(null, saved, data.path(), BackupProgress.NONE);
    } else if (!saved.putBackRootKey(data.path(), data.settings().keyFile())) {
      err().println("warning: this is another node than the one in the text, and stays so.");
      err().println("The text cannot replace this node if it is lost: run `parley save-keys`.");
      err().flush();
    }
    if (json.get()) {
      out()
          .println(
              JsonObject.of("network", saved.network().toHex(), "root_key", saved.root() != null));
    } else if (hasNode) {
      out().println("The root key is in " + data.path() + " again.");
    } else {
      out().println("Restored the keys in " + data.path() + ".");
      out().println(START);
      out().println("It is empty until another node has connected, and then gets everything.");
      out()
          .println(
              "Unless it is in a pool, ask everybody to open Parley once: until then they get no notifications.");
    }
    out().flush();
  }

  private void restore(Backup backup) {
    RecoveryKeys saved = keys.get() == null ? null : RecoveryKeys.read(keys.get());
    Manifest manifest;
    try {
      manifest = backup.manifest();
      Restore.run(backup, saved, data.path(), new ByteProgress(err(), "restoring"));
    } catch (BackupException.Damaged e) {
      throw new Failure(
          e.getMessage()
              + ". Nothing was restored. Find a sound backup with --check, and choose it with"
              + " --backup",
          e);
    }
    if (json.get()) {
      out().println(json(backup, manifest));
    } else {
      out()
          .printf(
              Locale.ROOT,
              "Restored and verified backup %s (%s) in %s.%n",
              backup.name(),
              Sizes.text(manifest.bytes()),
              data.path());
      out().println(START);
      out()
          .println(
              "Later joins, removals and messages come back from other nodes and from devices.");
      out()
          .println(
              "Until then a removed person may be in again: ask the admins to open the web client.");
      out().println("Whoever turned notifications on after the backup must open Parley once.");
      RecoveryState.Saved found = new RecoveryNotes(data.path()).read(Instant.now());
      if (found.rootKeySavedMs() != 0 && !found.hasRootKey()) {
        out().println("The backup has no root key. To put it back: parley restore --keys FILE");
      }
    }
    out().flush();
  }

  private void print(Backup backup, @Nullable Manifest manifest, List<String> problems) {
    if (json.get()) {
      JsonObject line = json(backup, manifest);
      out().println(check.get() || manifest == null ? line.put("problems", problems) : line);
    } else if (problems.isEmpty()) {
      out()
          .printf(
              Locale.ROOT,
              "%s  %7s  parley %s%s%n",
              backup.name(),
              Sizes.text(requireNonNull(manifest).bytes()),
              Printable.of(manifest.version()),
              check.get() ? "  ok" : "");
    } else {
      problems.forEach(problem -> out().println(Printable.of(problem)));
    }
    out().flush();
  }
}
