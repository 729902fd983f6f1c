package dev.parley.node.store.db;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A number that stays the same only while a database has certainly lost no write. It derives from:
///
/// - the random content of a file, which is written anew when the node notices a loss;
/// - the time at which that file came to this disk, which no copy keeps. So a restore changes the
///   number, whatever tool made it;
/// - the boot of the machine, since a power failure loses the newest writes without a trace.
final class Epoch {

  private static final Logger LOG = LoggerFactory.getLogger(Epoch.class);
  private static final String FILE = "EPOCH";

  private Epoch() {}

  static int of(Path directory, boolean hasLostWrites) {
    Path file = directory.resolve(FILE);
    String fresh = UUID.randomUUID().toString();
    try {
      if (hasLostWrites || !Files.exists(file) || Files.size(file) != fresh.length()) {
        Files.writeString(file, fresh);
      }
      return Objects.hash(Files.readString(file), changed(file), HighWaterMark.bootOfMachine());
    } catch (IOException e) {
      LOG.warn("clients have to compare their chats, since {} fails: {}", file, e.toString());
      return fresh.hashCode();
    }
  }

  /// Derives a number from the file's content and creation time. Like the epoch, it differs between
  /// nodes, and changes with a copy and with a noticed loss. Unlike the epoch, it survives a
  /// reboot, and the change of owner with which some container platforms mount a volume.
  static int lineageOf(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return Objects.hash(
          Files.readString(file), Files.getAttribute(file, "creationTime").toString());
    } catch (IOException _) {
      // The node could not write the file, and has logged that.
      return 0;
    }
  }

  private static String changed(Path file) throws IOException {
    boolean isUnix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return Files.getAttribute(file, isUnix ? "unix:ctime" : "creationTime").toString();
  }
}
