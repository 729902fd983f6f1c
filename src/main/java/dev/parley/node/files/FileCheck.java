package dev.parley.node.files;

import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.Pieces;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The result of hashing all pieces of a file on the disk. A node may be writing the file
/// meanwhile.
///
/// @param size of the whole file; 0 if it is missing or its beginning is damaged
/// @param sound the pieces that match the list
/// @param damaged the pieces that were synced, and do not match
/// @param defect why nothing of the file can be used; null if it can, or is missing
public record FileCheck(long size, BitSet sound, BitSet damaged, @Nullable String defect) {

  /// Verifies a file's pieces against its piece list.
  ///
  /// @param progress receives the length of each piece read
  public static FileCheck of(Path path, FileRef ref, LongConsumer progress) throws IOException {
    return copy(path, ref, null, progress);
  }

  /// Verifies a file, and copies its piece list and intact pieces to an empty file, if one is
  /// given.
  public static FileCheck copy(
      Path path, FileRef ref, @Nullable FileChannel to, LongConsumer progress) throws IOException {
    BitSet sound = new BitSet();
    BitSet damaged = new BitSet();
    try (StoredFile from = open(path)) {
      if (from == null) {
        return new FileCheck(0, sound, damaged, null);
      }
      byte[] list = from.list(ref.id());
      StoredFile copy = to == null ? null : StoredFile.create(to, from.size(), list);
      for (int index : from.marked().stream().toArray()) {
        // A piece torn by a power failure was never marked durable, so it is missing rather than
        // corrupt.
        boolean isSynced = from.mark(index) == StoredFile.SYNCED;
        byte[] piece = from.verifiedPiece(index);
        sound.set(index, piece != null);
        damaged.set(index, piece == null && isSynced);
        if (piece != null && copy != null) {
          copy.put(index, piece, StoredFile.SYNCED);
        }
        progress.accept(Pieces.length(from.size(), index));
      }
      return new FileCheck(from.size(), sound, damaged, null);
    } catch (StoredFile.Damaged e) {
      return new FileCheck(0, sound, damaged, e.getMessage());
    }
  }

  /// Returns the pieces that a file's header marks as stored, without verifying them.
  public static FileCheck claimed(Path path) throws IOException {
    try (StoredFile file = open(path)) {
      return file == null
          ? new FileCheck(0, new BitSet(), new BitSet(), null)
          : new FileCheck(file.size(), file.marked(), new BitSet(), null);
    } catch (StoredFile.Damaged e) {
      return new FileCheck(0, new BitSet(), new BitSet(), e.getMessage());
    }
  }

  private static @Nullable StoredFile open(Path path) throws IOException {
    // Open only regular files: opening a named pipe would block forever.
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
        ? StoredFile.open(path, false)
        : null;
  }

  public boolean hasList() {
    return size > 0;
  }

  /// The size of the intact pieces.
  public long bytes() {
    return sound.stream().mapToLong(index -> Pieces.length(size, index)).sum();
  }

  /// Describes the file's corruption.
  public @Nullable String problem() {
    if (defect != null || damaged.isEmpty()) {
      return defect;
    }
    return damaged.cardinality() == 1
        ? "piece " + damaged.nextSetBit(0) + " is damaged"
        : damaged.cardinality() + " pieces are damaged, the first is " + damaged.nextSetBit(0);
  }
}
