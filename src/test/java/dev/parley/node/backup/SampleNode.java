package dev.parley.node.backup;

import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.StoreInspection;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/// A data directory with a key and an open store.
final class SampleNode implements AutoCloseable {

  final Path data;
  final TestStore store;
  private final Random random = new Random(1);
  private int written;

  SampleNode(Path data) throws IOException {
    this.data = data;
    HostKeyFile.loadOrCreate(data.resolve("node.key"), KeyType.SECP256K1, new SecureRandom());
    store = new TestStore(NodeOptions.database(data));
  }

  static BackupJob job(Path data, Path target) {
    return new BackupJob(
        data, data.resolve("node.key"), new BackupDirectory(target), 0, InstantSource.system());
  }

  /// The Merkle root of the messages in a data directory.
  static Bytes digestOf(Path data) {
    return StoreInspection.of(StoreOptions.at(NodeOptions.database(data)))
        .roots()
        .get(Domain.MESSAGES);
  }

  static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  static Path largestTable(Path directory) throws IOException {
    return filesIn(directory).stream()
        .filter(file -> file.toString().endsWith(".sst"))
        .max((a, b) -> Long.compare(a.toFile().length(), b.toFile().length()))
        .orElseThrow();
  }

  /// Changes a byte near the start of a file.
  static void damage(Path file) throws IOException {
    byte changed = (byte) ~Files.readAllBytes(file)[10];
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(new byte[] {changed}), 10);
    }
  }

  Bytes digest() {
    return store.index.tree(Domain.MESSAGES).root().hash();
  }

  /// Writes one message, which is then only in the log.
  void write() {
    byte[] text = new byte[1_500];
    random.nextBytes(text);
    written++;
    Message message =
        RecordFactory.dialog(
            RecordFactory.user(1 + written % 20),
            RecordFactory.user(100),
            Base64.getEncoder().encodeToString(text),
            RecordFactory.NOW - 1_000 + written % 1_000);
    store.local(message);
  }

  void writeTable(int messages) {
    for (int i = 0; i < messages; i++) {
      write();
    }
    flush();
  }

  void flush() {
    try {
      store.database.flush();
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
