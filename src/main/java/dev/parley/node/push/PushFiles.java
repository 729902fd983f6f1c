package dev.parley.node.push;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The file of the subscriptions, one in each line. A line that begins with "key" has the public
/// VAPID key of those that follow. The private keys are in the keyring, which backups leave out,
/// because it has the keys of the pool and of its other nodes. The keyring is written first, so a
/// crash leaves no new subscription without its key. Only their owner can read the files. Methods
/// block on disk I/O.
final class PushFiles {

  private static final Logger LOG = LoggerFactory.getLogger(PushFiles.class);
  private static final String KEY = "key ";

  private final Path file;
  private final Path keyring;

  PushFiles(Path directory) {
    file = directory.resolve("push");
    keyring = directory.resolve("push-keyring");
  }

  /// Loads the subscriptions whose private key is known.
  ///
  /// @param own the node's key outside a pool, which it knows even without the keyring
  void readInto(Subscriptions subscriptions, VapidKey own) throws IOException {
    Map<String, VapidKey> keys = readKeyring();
    keys.put(own.publicKey(), own);
    keys.put(subscriptions.key().publicKey(), subscriptions.key());
    List<String> keyless = new ArrayList<>();
    VapidKey key = null;
    for (String line : read(file)) {
      if (line.startsWith(KEY)) {
        key = keys.get(line.substring(KEY.length()));
      } else if (key == null) {
        keyless.add(line);
      } else {
        subscriptions.read(new Subscriptions.Entry(line, key));
      }
    }
    keyless.forEach(subscriptions::readMutes);
    if (!keyless.isEmpty()) {
      LOG.warn(
          "{} of the push subscriptions cannot be used, since {} lacks their keys, as after a"
              + " restore; unless another node of the pool has them, ask everybody to open Parley"
              + " once",
          keyless.size(),
          keyring);
    }
  }

  private Map<String, VapidKey> readKeyring() throws IOException {
    Map<String, VapidKey> keys = new HashMap<>();
    try {
      read(keyring).stream().map(VapidKey::decode).forEach(key -> keys.put(key.publicKey(), key));
    } catch (IllegalArgumentException e) {
      throw new MalformedException(keyring + " is damaged: " + e.getMessage());
    }
    return keys;
  }

  private static List<String> read(Path path) throws IOException {
    if (!Files.exists(path)) {
      return List.of();
    }
    try (Stream<String> lines = Files.lines(path, StandardCharsets.ISO_8859_1)) {
      return lines.limit(2L * Subscriptions.MAX).toList();
    }
  }

  /// Replaces each file atomically.
  void write(List<Subscriptions.Entry> entries) throws IOException {
    List<String> lines = new ArrayList<>();
    VapidKey key = null;
    for (Subscriptions.Entry entry : entries) {
      if (!entry.key().equals(key)) {
        key = entry.key();
        lines.add(KEY + key.publicKey());
      }
      lines.add(entry.line());
    }
    replace(
        keyring,
        entries.stream().map(Subscriptions.Entry::key).distinct().map(VapidKey::encode).toList());
    replace(file, lines);
  }

  private static void replace(Path path, List<String> lines) throws IOException {
    SecretFile.replace(path, String.join("\n", lines).getBytes(StandardCharsets.US_ASCII));
  }
}
