package dev.parley.cli.node;

import dev.parley.base.Sizes;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.node.backup.Backup;
import dev.parley.node.backup.BackupCheck;
import dev.parley.node.backup.BackupDirectory;
import dev.parley.node.backup.BackupException;
import dev.parley.node.backup.Manifest;
import dev.parley.node.backup.Restore;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code parley restore}: restores, lists or checks backups. */
public final class RestoreCommand extends Command implements Callable<Integer> {

  private static final int DAMAGED = 1;

  private final Argument<Path> from =
      option("--from", "DIR", Path.class, "The directory that holds the backups.").required();
  private final Argument<Path> data =
      option("--data", "DIR", Path.class, "The data directory to create. It may exist, but empty.");
  private final Argument<Boolean> list = flag("--list", "Only list the backups.");
  private final Argument<Boolean> check =
      flag("--check", "Only verify all files of the backups; exit with 1 if one is damaged.");
  private final Argument<String> chosen =
      option(
          "--backup",
          "NAME",
          String.class,
          "A backup's name or number (default: restore the newest; list or check all).");
  private final Argument<Boolean> json = jsonLinesFlag();

  public RestoreCommand() {
    super(
        "Restore a backup into a new data directory, or list or check backups.",
        "Every file is verified. A damaged backup is refused, and nothing is ever overwritten.");
    exactlyOneOf(data, list, check);
  }

  static JsonObject json(Backup backup, Manifest manifest) {
    JsonObject json = new JsonObject().put("backup", backup.name());
    if (manifest != null) {
      json.put("time", manifest.time().toEpochMilli()).put("node", manifest.node());
      json.put("version", manifest.version()).put("bytes", manifest.bytes());
    }
    return json;
  }

  @Override
  public Integer call() {
    List<Backup> backups = backups();
    if (data.get() != null) {
      requireOneNode(backups);
      restore(backups.get(backups.size() - 1));
      return 0;
    }
    BackupCheck files = new BackupCheck();
    boolean areSound = true;
    for (Backup backup : backups) {
      Manifest manifest = backup.manifestIfSound().orElse(null);
      List<String> problems =
          check.get() || manifest == null
              ? files.problems(backup, new ByteProgress(err(), "checking " + backup.name()))
              : List.of();
      print(backup, manifest, problems);
      areSound &= problems.isEmpty();
    }
    return areSound ? 0 : DAMAGED;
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
          "there is no backup %s in %s: --list shows them".formatted(chosen.get(), from.get()));
    }
    return matching;
  }

  private boolean isChosen(Backup backup) {
    String name = chosen.get();
    return name == null || name.equals(backup.name()) || name.matches("0*" + backup.number());
  }

  /** A new server may have backed up its own empty network before the old backups were copied. */
  private void requireOneNode(List<Backup> backups) {
    Map<String, String> newest = new LinkedHashMap<>();
    for (Backup backup : backups) {
      backup
          .manifestIfSound()
          .ifPresent(
              manifest ->
                  newest.put(
                      manifest.node(),
                      "%s (%s)".formatted(backup.name(), Sizes.text(manifest.bytes()))));
    }
    if (newest.size() > 1) {
      throw new Failure(
          "%s holds backups of different nodes: %s. Nothing was restored. Name one with --backup"
              .formatted(from.get(), String.join(", ", newest.values())));
    }
  }

  private void restore(Backup backup) {
    Manifest manifest;
    try {
      manifest = Restore.run(backup, data.get(), new ByteProgress(err(), "restoring"));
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
              "Restored and verified backup %s (%s) in %s.%n",
              backup.name(), Sizes.text(manifest.bytes()), data.get());
      out().println("You can start the node now, but only if the original is not running.");
      HealthFormat.afterRestore(manifest.time()).forEach(out()::println);
    }
    out().flush();
  }

  private void print(Backup backup, Manifest manifest, List<String> problems) {
    if (json.get()) {
      JsonObject line = json(backup, manifest);
      out().println(check.get() || manifest == null ? line.put("problems", problems) : line);
    } else if (problems.isEmpty()) {
      out()
          .printf(
              "%s  %7s  parley %s%s%n",
              backup.name(),
              Sizes.text(manifest.bytes()),
              Printable.of(manifest.version()),
              check.get() ? "  ok" : "");
    } else {
      problems.forEach(problem -> out().println(Printable.of(problem)));
    }
    out().flush();
  }
}
