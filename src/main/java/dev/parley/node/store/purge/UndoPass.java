package dev.parley.node.store.purge;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.rows.Batch;
import dev.parley.node.store.rows.Column;
import dev.parley.node.store.rows.IndexEntry;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One pass over the undo files, in slices. It stores the records that no purge covers any more,
/// and deletes each file whose records are all back.
final class UndoPass {

  private static final Logger LOG = LoggerFactory.getLogger(UndoPass.class);

  /// The records per restore step, which bounds the time spent verifying signatures.
  private static final int SLICE_RECORDS = 64;

  private static final int SLICE_BYTES = 1 << 20;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;

  private final Database database;
  private final Batch batch;
  private final Purger.Undo undo;
  private final Predicate<SignedRecord> taken;
  private final Purger.Writer writer;
  private final Deque<Path> files;

  /// The read offset in the current undo file, and whether that file must be kept.
  private long position;

  private boolean needed;
  private long restored;
  private boolean restoredCreate;

  UndoPass(
      Database database,
      Batch batch,
      Purger.Undo undo,
      Predicate<SignedRecord> taken,
      Purger.Writer writer)
      throws IOException {
    this.database = database;
    this.batch = batch;
    this.undo = undo;
    this.taken = taken;
    this.writer = writer;
    this.files = new ArrayDeque<>(undo.files().list());
  }

  boolean isDone() {
    return files.isEmpty();
  }

  long restored() {
    return restored;
  }

  /// Whether a group's create op was restored. Its ops that were read before the create need
  /// another pass.
  boolean restoredCreate() {
    return restoredCreate;
  }

  void slice() throws RocksDBException, IOException {
    List<SignedRecord> records = new ArrayList<>();
    boolean more = read(records);
    for (SignedRecord record : records) {
      restore(record);
    }
    batch.write();
    if (!more) {
      Path file = files.remove();
      if (!needed) {
        database.rocks().syncWal();
        undo.files().delete(file);
      }
      position = 0;
      needed = false;
    }
  }

  private void restore(SignedRecord record) throws RocksDBException {
    if (taken.test(record)) {
      needed = true;
    } else if (!isStored(record) && undo.signatures().test(record)) {
      Outcome outcome = writer.apply(record);
      Refusal refusal = outcome.refusal();
      // No copy is kept of a message that its author has deleted, or that has disappeared.
      needed |= refusal != null && refusal != Refusal.ERASED && refusal != Refusal.EXPIRED;
      if (outcome.status() == Outcome.Status.STORED) {
        restored++;
        restoredCreate |= record instanceof MemberOp op && op.type() == OpType.CREATE;
      }
    }
  }

  private boolean isStored(SignedRecord record) {
    byte[] seen = database.get(Column.seen(record.domain()), record.key().view());
    return seen != null && IndexEntry.of(seen).hlc() == record.hlc();
  }

  /// Reads the next records; false at the end of the file.
  private boolean read(List<SignedRecord> records) throws IOException {
    try (FileChannel file = FileChannel.open(files.element())) {
      DataInputStream in =
          new DataInputStream(
              new BufferedInputStream(Channels.newInputStream(file.position(position))));
      long end = position + SLICE_BYTES;
      for (int i = 0; i < SLICE_RECORDS && position < end; i++) {
        int domain = in.readUnsignedByte();
        int length = in.readInt();
        if (length <= 0 || length > Limits.RECORD_BYTES) {
          LOG.warn("{} cannot be read after byte {}", files.element(), position);
          return false;
        }
        byte[] encoded = new byte[length];
        in.readFully(encoded);
        decode(domain, encoded, records);
        position += HEADER_BYTES + length;
      }
      return true;
    } catch (EOFException | NoSuchFileException ended) {
      // A torn last record is harmless: it had not yet been deleted from the database.
      return false;
    }
  }

  private void decode(int domain, byte[] encoded, List<SignedRecord> records) {
    try {
      records.add(RecordCodec.decode(Domain.of(domain), encoded));
    } catch (MalformedException _) {
      LOG.warn("{} has a damaged record at byte {}", files.element(), position);
    }
  }
}
