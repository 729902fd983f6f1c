package dev.parley.node.peers;

import dev.parley.base.SecretFile;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.network.NetworkState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file in which a private node notes when each other node last had the same records, so that a
/// restart does not hide for how long one has been gone. Each line has a peer id and a time.
final class LastSyncTimesFile {

  private static final Logger LOG = LoggerFactory.getLogger(LastSyncTimesFile.class);

  private static final int MAX_FILE_BYTES = 128 * LastSeenPeers.MAX_PEERS;

  private final Path file;
  private String written = "";

  LastSyncTimesFile(Path data) {
    file = data.resolve("nodes-in-sync");
  }

  /// Loads the peers' last in-sync times; empty if the file is missing or corrupt. Blocks on disk
  /// I/O.
  Map<PeerId, Long> read() {
    try {
      return new String(SecretFile.read(file, MAX_FILE_BYTES), StandardCharsets.US_ASCII)
          .lines()
          .map(line -> line.split(" "))
          .collect(
              Collectors.toMap(
                  words -> PeerId.parse(words[0]),
                  words -> Instant.parse(words[1]).toEpochMilli()));
    } catch (NoSuchFileException _) {
      return Map.of();
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot read {}: {}", file, e.getMessage());
      return Map.of();
    }
  }

  /// Saves the peers' last in-sync times. Blocks on disk I/O. A failure is only logged, so that a
  /// full disk does not stop the node.
  synchronized @Nullable Void write(List<NetworkState.Contact> contacts) {
    String text =
        contacts.stream()
            .filter(contact -> contact.equalAt() > 0)
            .limit(LastSeenPeers.MAX_PEERS)
            .map(contact -> contact.id() + " " + Instant.ofEpochMilli(contact.equalAt()) + "\n")
            .collect(Collectors.joining());
    try {
      if (!text.equals(written)) {
        SecretFile.replace(file, text.getBytes(StandardCharsets.US_ASCII));
        written = text;
      }
    } catch (IOException e) {
      LOG.debug("cannot write {}", file, e);
    }
    return null;
  }
}
