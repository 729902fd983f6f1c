package dev.parley.node.files;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The names in the directory `files`: `3f/3f…9c-0xAUTHOR`, by the file id. The folders are called
/// shards. Files with other names are left alone.
public record FileDirectory(Path path) {

  /// The name of the attachments folder in a data directory.
  public static final String NAME = "files";

  public static final int SHARDS = 256;

  private static final Pattern FILE =
      Pattern.compile("([0-9a-f]{64})-(0x[0-9a-f]{40})(\\.new|\\.held)?");

  public static FileDirectory in(Path data) {
    return new FileDirectory(data.resolve(NAME));
  }

  static int shardOf(FileRef ref) {
    return ref.id().at(0) & 0xff;
  }

  Path folder(int shard) {
    return path.resolve(HexFormat.of().toHexDigits((byte) shard));
  }

  public Path file(FileRef ref) {
    return folder(shardOf(ref)).resolve(name(ref));
  }

  /// Returns a file's temporary path, used until its piece list is written.
  Path unfinished(FileRef ref) {
    return folder(shardOf(ref)).resolve(name(ref) + ".new");
  }

  /// Returns the quarantine path of a purged file, used while the purge can be undone.
  Path held(FileRef ref) {
    return folder(shardOf(ref)).resolve(name(ref) + ".held");
  }

  /// The path of a file in a data directory, for people.
  public static String pathInData(FileRef ref) {
    return NAME + "/" + name(ref).substring(0, 2) + "/" + name(ref);
  }

  public static String name(FileRef ref) {
    return ref.id().toHex() + "-0x" + ref.author().toHex();
  }

  /// Parses a file name; returns null if it is not that of an attachment.
  public static @Nullable FileRef parse(String name) {
    Matcher parts = FILE.matcher(name);
    return parts.matches()
        ? new FileRef(Address.parse(parts.group(2)), Hash.parse(parts.group(1)))
        : null;
  }

  /// The files of a shard, also the unfinished and the held ones.
  public Set<FileRef> list(int shard) throws IOException {
    Set<FileRef> refs = new TreeSet<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder(shard))) {
      for (Path entry : entries) {
        FileRef ref = parse(String.valueOf(entry.getFileName()));
        if (ref != null && shardOf(ref) == shard) {
          refs.add(ref);
        }
      }
    } catch (NoSuchFileException empty) {
      return refs;
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return refs;
  }
}
