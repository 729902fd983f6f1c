package dev.parley.node.backup;

import dev.parley.node.files.FileCheck;
import dev.parley.node.files.FileDirectory;
import dev.parley.protocol.records.FileRef;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The attachments in a backup. There may be millions, so they are not in the [Manifest], but in
/// `files.txt`: a line for each, with its name and the size of its pieces. They need no checksums,
/// since their names are hashes of their content.
///
/// @param bytes the size of all pieces
/// @param sha256 of `files.txt`; empty if the backup has no files
public record Attachments(long count, long bytes, String sha256) {

  public static final Attachments NONE = new Attachments(0, 0, "");

  private static final Pattern LINE = Pattern.compile("(\\S+) (\\d{1,10})");

  /// One entry of the attachment index `files.txt`.
  record Listed(FileRef ref, long bytes) {

    String line() {
      return FileDirectory.name(ref) + " " + bytes + "\n";
    }

    Path in(Backup backup) {
      return FileDirectory.in(Backup.data(backup.folder())).file(ref);
    }

    /// Fails unless the backup contains all bytes that this index entry lists.
    void require(Backup backup, FileCheck found) {
      String place = "data/" + FileDirectory.pathInData(ref);
      if (found.problem() != null) {
        throw backup.damaged(place + ": " + found.problem());
      }
      if (!found.hasList()) {
        throw backup.damaged(place + " is missing");
      }
      if (found.bytes() != bytes) {
        throw backup.damaged(
            String.format(
                Locale.ROOT,
                "%s has %s bytes of pieces instead of %s",
                place,
                found.bytes(),
                bytes));
      }
    }
  }

  interface Visitor {
    void visit(Listed file) throws IOException;
  }

  static Path index(Path folder) {
    return folder.resolve("files.txt");
  }

  /// Visits the lines of the index. Throws [BackupException] if that is damaged.
  void forEach(Backup backup, Visitor visitor) throws IOException {
    if (count == 0) {
      return;
    }
    Path index = index(backup.folder());
    try {
      if (!new Transfer(BackupProgress.NONE).read(index).sha256().equals(sha256)) {
        throw backup.damaged("files.txt has a wrong checksum");
      }
    } catch (IOException e) {
      throw backup.unreadable(e);
    }
    try (FileChannel channel = Transfer.open(index);
        BufferedReader lines =
            new BufferedReader(Channels.newReader(channel, StandardCharsets.ISO_8859_1))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        Matcher parts = LINE.matcher(line);
        FileRef ref = parts.matches() ? FileDirectory.parse(parts.group(1)) : null;
        if (ref == null) {
          throw backup.damaged("files.txt has a line that names no file");
        }
        visitor.visit(new Listed(ref, Long.parseLong(parts.group(2))));
      }
    }
  }

  /// Copies the intact pieces of a file into a new one, and syncs that.
  static FileCheck copy(Path from, FileRef ref, Path to, Transfer transfer) throws IOException {
    try (FileChannel out = PrivateFiles.create(to)) {
      FileCheck found = FileCheck.copy(from, ref, out, transfer::advance);
      out.force(true);
      return found;
    }
  }
}
