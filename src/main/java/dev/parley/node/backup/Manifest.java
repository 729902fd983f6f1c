package dev.parley.node.backup;

import dev.parley.base.MalformedException;
import dev.parley.node.backup.Transfer.Content;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The file `backup.json`, which lists the files of a backup. Its own checksum is in a file beside
/// it, in the format of `sha256sum`.
///
/// @param node the peer id of the node
/// @param time the backup has everything that the node acknowledged before this time
/// @param version the version of the program that made it
/// @param owner the user and group of the data directory
/// @param keep how many backups were to be kept
/// @param isInterim whether it was made between two regular backups. Then the next one replaces it
/// @param files all but those of users, which `attachments` describes
public record Manifest(
    String node,
    Instant time,
    String version,
    String owner,
    int keep,
    boolean isInterim,
    List<Entry> files,
    Attachments attachments) {

  /// A file of the backup.
  ///
  /// @param path relative to the data directory, with slashes
  /// @param modifiedNanos when the original was last changed, to recognize it in the next backup
  public record Entry(String path, long size, String sha256, long modifiedNanos) {

    boolean matches(Content content) {
      return content.size() == size && content.sha256().equals(sha256);
    }
  }

  private static final String NAME = "backup.json";
  private static final String CHECKSUM = NAME + ".sha256";
  private static final int MAX_BACKUP_MANIFEST_BYTES = 32 << 20;

  public Manifest {
    files = List.copyOf(files);
  }

  /// The size of the restored data directory.
  public long bytes() {
    return files.stream().mapToLong(Entry::size).sum() + attachments.bytes();
  }

  static Path in(Path folder) {
    return folder.resolve(NAME);
  }

  /// Throws [MalformedException] if the manifest is damaged.
  static Manifest read(Path folder) throws IOException {
    byte[] json = bytesOf(in(folder));
    if (!Arrays.equals(checksum(json), bytesOf(folder.resolve(CHECKSUM)))) {
      throw new MalformedException(NAME + " does not match " + CHECKSUM);
    }
    try {
      return fromJson(new JsonObject(new String(json, StandardCharsets.UTF_8)));
    } catch (MalformedException e) {
      throw e;
    } catch (RuntimeException _) {
      throw new MalformedException(NAME + " is not the description of a backup");
    }
  }

  private static byte[] bytesOf(Path file) throws IOException {
    try (InputStream in = Channels.newInputStream(Transfer.open(file))) {
      return in.readNBytes(MAX_BACKUP_MANIFEST_BYTES);
    }
  }

  private static byte[] checksum(byte[] json) {
    return (Transfer.sha256(json) + "  " + NAME + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  private static Manifest fromJson(JsonObject json) {
    return new Manifest(
        Objects.requireNonNull(json.getString("node")),
        Instant.parse(json.getString("time")),
        Objects.requireNonNull(json.getString("version")),
        Objects.requireNonNull(json.getString("owner")),
        Math.max(1, json.getInteger("keep")),
        json.getBoolean("interim", false),
        json.getJsonArray("files").stream().map(file -> entry((JsonObject) file)).toList(),
        attachments(json.getJsonObject("attachments")));
  }

  private static Attachments attachments(@Nullable JsonObject json) {
    if (json == null) {
      return Attachments.NONE;
    }
    String sha256 = Objects.requireNonNull(json.getString("sha256"));
    return new Attachments(json.getLong("count"), json.getLong("bytes"), sha256);
  }

  private static Entry entry(JsonObject json) {
    String path = json.getString("path");
    // Prevent path traversal: root restores backups that another user may have written.
    for (String part : path.split("[/\\\\]", -1)) {
      if (part.isEmpty() || part.equals("..") || Path.of(part).getRoot() != null) {
        throw new MalformedException(NAME + " names a file outside of the data directory");
      }
    }
    return new Entry(
        path, json.getLong("size"), json.getString("sha256"), json.getLong("modified_ns"));
  }

  void write(Path folder) throws IOException {
    JsonArray entries = new JsonArray();
    for (Entry file : files) {
      JsonObject entry = new JsonObject().put("path", file.path()).put("size", file.size());
      entries.add(entry.put("sha256", file.sha256()).put("modified_ns", file.modifiedNanos()));
    }
    JsonObject json = new JsonObject().put("node", node).put("time", time.toString());
    json.put("version", version).put("owner", owner).put("keep", keep);
    json.put("interim", isInterim).put("files", entries);
    if (attachments.count() > 0) {
      JsonObject index = new JsonObject().put("count", attachments.count());
      index.put("bytes", attachments.bytes()).put("sha256", attachments.sha256());
      json.put("attachments", index);
    }
    byte[] bytes = (json.encodePrettily() + "\n").getBytes(StandardCharsets.UTF_8);
    PrivateFiles.write(in(folder), bytes);
    PrivateFiles.write(folder.resolve(CHECKSUM), checksum(bytes));
  }
}
