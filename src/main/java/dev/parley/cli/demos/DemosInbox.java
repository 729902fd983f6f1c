package dev.parley.cli.demos;

import dev.parley.base.SecretFile;
import dev.parley.cli.shell.Failure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/// Received messages that were not shown yet, one file each. The original servers delete a message
/// as soon as they have sent it, even to a command that only wanted to send one. A file is deleted
/// when its message was printed.
final class DemosInbox {

  private static final long MAX_BYTES = 64L * 1024 * 1024;

  /// The minimum disk space that a file is assumed to occupy.
  private static final long BLOCK = 4_096;

  record Kept(Path file, JsonObject message) {

    void remove() {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        throw new Failure("cannot delete " + file + ", so its message would be shown again", e);
      }
    }
  }

  private final Path folder;
  private final Deque<Path> listed = new ArrayDeque<>();
  private long lastName;

  /// The inbox of one account.
  ///
  /// @param all the folder with the inboxes of all accounts
  DemosInbox(Path all, URI server, String account) {
    String host = server.getHost().equals("localhost") ? "127.0.0.1" : server.getHost();
    String name = host.toLowerCase(Locale.ROOT) + "\n" + server.getPort() + "\n" + account;
    // The folder is named by a hash, since an account's name may be too long for a file name.
    this.folder = all.resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)) + "");
  }

  /// Stores a message; it is on the disk when this returns.
  synchronized void keep(JsonObject message) throws IOException {
    byte[] content = message.encode().getBytes(StandardCharsets.UTF_8);
    if (size() + content.length > MAX_BYTES) {
      throw new IOException("there are more than 64 MiB of unread messages in " + folder);
    }
    lastName = Math.max(lastName + 1, System.currentTimeMillis() * 1_000);
    SecretFile.create(folder.resolve(lastName + "-" + UUID.randomUUID()), content);
  }

  private long size() throws IOException {
    long size = 0;
    for (Path file : files()) {
      // The length is 0 if another process has shown and deleted the message meanwhile.
      size += Math.max(BLOCK, file.toFile().length());
    }
    return size;
  }

  synchronized Optional<Kept> oldest() {
    try {
      if (listed.isEmpty()) {
        listed.addAll(files());
      }
      while (!listed.isEmpty()) {
        Path file = listed.poll();
        try {
          return Optional.of(new Kept(file, new JsonObject(Files.readString(file))));
        } catch (NoSuchFileException _) {
          // Another process has shown and deleted the message meanwhile.
        }
      }
      return Optional.empty();
    } catch (IOException | DecodeException e) {
      throw new Failure("cannot read the messages in " + folder + ": " + e.getMessage(), e);
    }
  }

  /// The message files, oldest first: their names begin with the time.
  private TreeSet<Path> files() throws IOException {
    TreeSet<Path> files = new TreeSet<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> all =
          Files.newDirectoryStream(
              folder, file -> !file.getFileName().toString().startsWith("."))) {
        all.forEach(files::add);
      }
    }
    return files;
  }
}
