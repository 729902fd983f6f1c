package dev.parley.cli.demos;

import dev.parley.base.SecretFile;
import dev.parley.cli.shell.Failure;
import dev.parley.compat.demos.client.KnownKeys;
import dev.parley.compat.demos.proof.KemPublicKey;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// Stores the encryption keys of a server's peers. All servers share one file, with a section for
/// each. Several processes may use it at the same time.
final class KnownKeysFile implements KnownKeys {

  private static final int MAX_KEYS = 4_096;
  private static final long MAX_BYTES = 64L * 1024 * 1024;

  private final Vertx vertx;
  private final Path file;
  private final String server;

  KnownKeysFile(Vertx vertx, Path file, String server) {
    this.vertx = vertx;
    this.file = file;
    this.server = server;
  }

  @Override
  public Future<Optional<KemPublicKey>> find(String peer) {
    return work(() -> key(ofServer(read()).getValue(peer)));
  }

  @Override
  public Future<Void> remember(String peer, KemPublicKey key) {
    String text = Base64.getEncoder().encodeToString(key.encoded().view());
    return work(() -> {
      if (!text.equals(ofServer(read()).getValue(peer))) {
        change(keys -> put(keys, peer, text));
      }
      return null;
    });
  }

  /// Deletes the key of a peer; false if there is none.
  Future<Boolean> forget(String peer) {
    return work(() -> {
      boolean known = ofServer(read()).containsKey(peer);
      change(keys -> keys.remove(peer));
      return known;
    });
  }

  Future<List<String>> peers() {
    return work(() -> List.copyOf(ofServer(read()).fieldNames()));
  }

  private <T> Future<T> work(Callable<T> action) {
    return vertx.executeBlocking(action, true);
  }

  /// Adds a key and evicts the oldest one if there are too many.
  private static void put(JsonObject keys, String peer, String text) {
    keys.remove(peer);
    if (keys.size() >= MAX_KEYS) {
      keys.remove(keys.fieldNames().iterator().next());
    }
    keys.put(peer, text);
  }

  private static Optional<KemPublicKey> key(Object text) {
    try {
      return text instanceof String base64
          ? KemPublicKey.parse(Base64.getDecoder().decode(base64))
          : Optional.empty();
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private JsonObject ofServer(JsonObject all) {
    return all.getValue(server) instanceof JsonObject keys ? keys : new JsonObject();
  }

  private JsonObject read() throws IOException {
    if (!Files.exists(file)) {
      return new JsonObject();
    }
    if (Files.size(file) > MAX_BYTES) {
      throw damaged();
    }
    try {
      return new JsonObject(Buffer.buffer(Files.readAllBytes(file)));
    } catch (DecodeException | ClassCastException _) {
      throw damaged();
    }
  }

  private Failure damaged() {
    return new Failure(file + " is damaged; delete it to store the peers' keys again");
  }

  /// Changes the file atomically, by one thread and one process at a time.
  private void change(Consumer<JsonObject> change) throws IOException {
    synchronized (KnownKeysFile.class) {
      changeLocked(change);
    }
  }

  private void changeLocked(Consumer<JsonObject> change) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Path lock = file.resolveSibling(file.getFileName() + ".lock");
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      // Closing the channel releases the lock.
      channel.lock();
      JsonObject all = read();
      JsonObject keys = ofServer(all);
      change.accept(keys);
      String text = all.put(server, keys).encodePrettily();
      SecretFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
