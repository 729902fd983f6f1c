package dev.parley.node.store.purge;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.FileRef;
import dev.parley.protocol.records.RecordCodec;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tests whether an attachment has a record in the [UndoFiles]. It reads them incrementally into
/// one Bloom filter each, so false positives are possible. Thread-safe.
public final class PurgedFiles {

  private final UndoFiles undo;
  private final Map<Path, Index> indexes = new HashMap<>();

  public PurgedFiles(UndoFiles undo) {
    this.undo = undo;
  }

  /// Whether an undo file may contain this attachment's record. Blocks on disk I/O.
  public synchronized boolean contains(FileRef ref) throws IOException {
    List<Path> files = undo.list();
    indexes.keySet().retainAll(files);
    for (Path file : files) {
      Index index = indexes.computeIfAbsent(file, _ -> new Index());
      index.readMore(file);
      if (index.contains(ref)) {
        return true;
      }
    }
    return false;
  }

  /// A Bloom filter of the attachments in one undo file.
  private static final class Index {

    /// The Bloom filter's size: 2% false positives at 100 000 files. A false positive only delays a
    /// deletion.
    private static final int BITS = 1 << 20;

    private final BitSet bits = new BitSet();
    private long position;

    boolean contains(FileRef ref) {
      return bits.get(bit(ref, 0)) && bits.get(bit(ref, 1)) && bits.get(bit(ref, 2));
    }

    private static int bit(FileRef ref, int which) {
      int fromId = ByteBuffer.wrap(ref.id().view()).getInt(which * Integer.BYTES);
      return (fromId ^ ref.author().hashCode()) & (BITS - 1);
    }

    /// Indexes an undo file's new records. It stops where [UndoPass] does, and before a partly
    /// written record.
    void readMore(Path file) throws IOException {
      try (FileChannel channel = FileChannel.open(file)) {
        DataInputStream in =
            new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(channel.position(position))));
        while (true) {
          int domain = in.readUnsignedByte();
          int length = in.readInt();
          if (length <= 0 || length > Limits.RECORD_BYTES) {
            return;
          }
          byte[] encoded = new byte[length];
          in.readFully(encoded);
          if (domain == Domain.FILES.ordinal()) {
            add(encoded);
          }
          position += 1 + Integer.BYTES + length;
        }
      } catch (EOFException | NoSuchFileException ended) {
        // End of the undo file.
      }
    }

    private void add(byte[] encoded) {
      try {
        FileRef ref = ((FileRecord) RecordCodec.decode(Domain.FILES, encoded)).ref();
        for (int which = 0; which < 3; which++) {
          bits.set(bit(ref, which));
        }
      } catch (MalformedException damaged) {
        // Skip the malformed record, which an undo could not restore either.
      }
    }
  }
}
