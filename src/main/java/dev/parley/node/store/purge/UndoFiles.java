package dev.parley.node.store.purge;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import dev.parley.base.SecretFile;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The files with the records that purges deleted: one for each sweep, named by its time. A file is
/// a sequence of `domain[1] length[4] record`. Confined to the writer's thread.
public final class UndoFiles {

  private static final Logger LOG = LoggerFactory.getLogger(UndoFiles.class);

  static final Duration KEPT = Duration.ofDays(7);

  /// The free space above the disk reserve at which undo data is no longer saved, so that the next
  /// few messages evict no undo file.
  static final long MARGIN_BYTES = 256 << 20;

  private static final String SUFFIX = ".undo";
  private static final Pattern NAME = Pattern.compile("\\d{15}\\" + SUFFIX);

  private final Path directory;
  private final LongSupplier nowMs;
  private final LongSupplier spareBytes;

  /// The file of the running sweep; null before its first record.
  private @Nullable Path current;

  /// Whether the rest of the running sweep is not saved.
  private boolean givenUp;

  /// @param spareBytes the free disk space above the reserve that the node needs; may be negative
  public UndoFiles(Path directory, LongSupplier nowMs, LongSupplier spareBytes) {
    this.directory = directory;
    this.nowMs = nowMs;
    this.spareBytes = spareBytes;
  }

  /// Creates undo storage that leaves free a tenth of the disk, and twice the store's reserve.
  public static UndoFiles in(Path directory, StoreOptions store, InstantSource time) {
    File disk = requireNonNull(directory.toAbsolutePath().getParent()).toFile();
    LongSupplier spare =
        () ->
            disk.getUsableSpace()
                - Math.max(disk.getTotalSpace() / 10, 2 * store.minFreeDiskBytes());
    return new UndoFiles(directory, time::millis, spare);
  }

  /// Starts a new undo file for the next saved records.
  void beginSweep() {
    current = null;
    givenUp = false;
  }

  /// Saves records durably, if there is room. A failure does not stop the purge.
  void save(List<SignedRecord> records) {
    if (givenUp || records.isEmpty()) {
      return;
    }
    try {
      ByteBuffer bytes = encode(records);
      if (spareBytes.getAsLong() - bytes.remaining() < MARGIN_BYTES) {
        giveUp("there is too little free disk space");
      } else {
        append(bytes);
      }
    } catch (IOException e) {
      giveUp(e.toString());
    }
  }

  private void giveUp(String reason) {
    givenUp = true;
    LOG.warn("the rest of this purge is not saved in {} for an undo: {}", directory, reason);
  }

  private static ByteBuffer encode(List<SignedRecord> records) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (SignedRecord record : records) {
      byte[] encoded = RecordCodec.encode(record);
      out.writeByte(record.domain().ordinal());
      out.writeInt(encoded.length);
      out.write(encoded);
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  private void append(ByteBuffer bytes) throws IOException {
    if (current == null) {
      current = create();
    }
    try (FileChannel file = FileChannel.open(current, WRITE, APPEND)) {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      file.force(false);
    }
  }

  /// Creates a new undo file. Older ones are never appended to, since a crash may have torn their
  /// last record.
  private Path create() throws IOException {
    for (long time = nowMs.getAsLong(); ; time++) {
      Path file = directory.resolve(String.format(Locale.ROOT, "%015d%s", time, SUFFIX));
      if (!Files.exists(file)) {
        SecretFile.create(file, new byte[0]);
        return file;
      }
    }
  }

  /// Lists the undo files, oldest first.
  List<Path> list() throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> NAME.matcher(name(file)).matches()).sorted().toList();
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /// Returns the total size of the undo files.
  long bytes() throws IOException {
    return list().stream().mapToLong(file -> file.toFile().length()).sum();
  }

  /// Deletes the files that are too old, and more of them while the node needs their space.
  void deleteDue(long confirmedMs) throws IOException {
    for (Path file : list()) {
      long createdMs = Long.parseLong(name(file).replace(SUFFIX, ""));
      if (confirmedMs - createdMs >= KEPT.toMillis()) {
        delete(file);
      } else if (spareBytes.getAsLong() < 0) {
        LOG.warn("deleting {}, as there is too little free disk space", file);
        delete(file);
      }
    }
  }

  /// Deletes all files. The rest of a running sweep is not saved either.
  void deleteAll() throws IOException {
    givenUp = true;
    for (Path file : list()) {
      delete(file);
    }
  }

  void delete(Path file) throws IOException {
    givenUp |= file.equals(current);
    Files.deleteIfExists(file);
  }
}
