package dev.parley.node.files;

import dev.parley.protocol.records.FileRef;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The shards of a directory. Whoever reads or changes a file holds the lock of its shard.
final class Shards {

  private final FileDirectory directory;
  private final List<Shard> all = Stream.generate(Shard::new).limit(FileDirectory.SHARDS).toList();

  Shards(FileDirectory directory) {
    this.directory = directory;
  }

  Shard of(FileRef ref) {
    return get(FileDirectory.shardOf(ref));
  }

  Shard get(int shard) {
    return all.get(shard);
  }

  Usage usage() {
    Usage sum = all.stream().map(Shard::usage).reduce(Usage.NONE, Usage::plus);
    // Clamp to zero: a file may be deleted before the initial scan has counted it.
    return new Usage(
        Math.max(0, sum.files()), Math.max(0, sum.bytes()), Math.max(0, sum.heldBytes()));
  }

  /// Measures a file's disk usage.
  Usage measure(FileRef ref) throws IOException {
    long bytes = piecesIn(directory.file(ref));
    long held = Math.max(0, piecesIn(directory.held(ref)));
    return bytes < 0 ? new Usage(0, 0, held) : new Usage(1, bytes, held);
  }

  /// The size of the pieces in a file, -1 if there is no such file.
  private static long piecesIn(Path path) throws IOException {
    try (StoredFile stored = StoredFile.open(path, false)) {
      return stored == null ? -1 : stored.bytesOf(stored.marked());
    } catch (StoredFile.Damaged _) {
      return 0;
    }
  }
}
