package dev.parley.node.backup;

import dev.parley.base.MalformedException;
import dev.parley.node.backup.Manifest.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The folder of a finished backup, such as `0012_2026-03-01T02-00-00Z`. It holds the [Manifest]
/// and, in `data`, a complete data directory. Backups are ordered by their numbers, because the
/// clock may be set back.
public record Backup(Path folder, int number) {

  private static final Pattern NAME =
      Pattern.compile("(\\d{4,9})_\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /// Parses a backup folder's name; empty if the folder is not a backup.
  public static Optional<Backup> at(Path folder) {
    Matcher name = NAME.matcher(String.valueOf(folder.getFileName()));
    return name.matches()
        ? Optional.of(new Backup(folder, Integer.parseInt(name.group(1))))
        : Optional.empty();
  }

  static Backup in(Path directory, int number, Instant time) {
    String digits = Integer.toString(number);
    String name = "0".repeat(Math.max(0, 4 - digits.length())) + digits + "_" + TIME.format(time);
    return new Backup(directory.resolve(name), number);
  }

  static Path data(Path folder) {
    return folder.resolve("data");
  }

  public String name() {
    return folder.getFileName().toString();
  }

  Path file(Entry entry) {
    return data(folder).resolve(entry.path());
  }

  /// Reads the manifest. Throws [BackupException] if it is corrupt or unreadable.
  public Manifest manifest() {
    try {
      return Manifest.read(folder);
    } catch (MalformedException e) {
      throw damaged(e.getMessage());
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  public Optional<Manifest> manifestIfSound() {
    try {
      return Optional.of(Manifest.read(folder));
    } catch (IOException | MalformedException _) {
      return Optional.empty();
    }
  }

  /// Fails unless a file's size and checksum match its manifest entry.
  void require(Entry entry, Transfer.Content found) {
    if (found.size() != entry.size()) {
      throw damaged(
          String.format(
              Locale.ROOT,
              "data/%s has %s bytes instead of %s",
              entry.path(),
              found.size(),
              entry.size()));
    }
    if (!entry.matches(found)) {
      throw damaged("data/" + entry.path() + " has a wrong checksum");
    }
  }

  BackupException unreadable(IOException failure) {
    if (!(failure instanceof NoSuchFileException missing)) {
      return new BackupException("cannot read backup " + name(), failure);
    }
    return Files.exists(folder)
        ? damaged(folder.relativize(Path.of(missing.getFile())) + " is missing")
        : new BackupException("backup " + name() + " was deleted meanwhile");
  }

  BackupException damaged(String defect) {
    return new BackupException.Damaged("backup " + name() + " is damaged: " + defect);
  }
}
