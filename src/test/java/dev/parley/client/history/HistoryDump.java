package dev.parley.client.history;

import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.StorageKey;
import dev.parley.crypto.SigningKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Decrypts every file of a history. */
public final class HistoryDump {

  private HistoryDump() {}

  /** The plain bytes of all files, in lower case. */
  public static String of(Path directory, SigningKey user) {
    StringBuilder all = new StringBuilder();
    Consumer<byte[]> add = bytes -> all.append(new String(bytes, StandardCharsets.UTF_8));
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(file -> file.toFile().length() > 0).toList()) {
        if (Partition.parse(file.getFileName().toString()).isEmpty()) {
          add.accept(new EncryptedFile(file, user).read().view());
          continue;
        }
        // The salt, and for each batch its frame and two tags: no byte may be left undecrypted.
        long explained = 16;
        for (SealedLog.Batch batch : new SealedLog(file, StorageKey.of(user)).read(any -> true)) {
          add.accept(batch.summary());
          add.accept(batch.body());
          explained += 8 + batch.summary().length + batch.body().length + 2 * StorageKey.OVERHEAD;
        }
        if (explained != Files.size(file)) {
          throw new AssertionError(file + " has bytes that are in no batch");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.toString().toLowerCase(Locale.ROOT);
  }
}
