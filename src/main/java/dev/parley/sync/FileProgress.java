package dev.parley.sync;

import dev.parley.base.BoundedMap;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Domain;
import dev.parley.protocol.Hash;
import dev.parley.sync.MemoryProgress.Day;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the marks in a small file too, which is replaced as a whole. A damaged file counts as an
 * empty one. Changes that arrive while the file is written are written together.
 */
public final class FileProgress implements Progress {

  private static final Logger LOG = LoggerFactory.getLogger(FileProgress.class);

  private static final byte[] MAGIC = "parley sync 1\n".getBytes(StandardCharsets.US_ASCII);
  private static final int POSITION = Long.BYTES + Hash.LENGTH;
  private static final int ENTRY = 1 + Integer.BYTES + Integer.BYTES + POSITION;
  private static final int MAX_BYTES = MAGIC.length + MAX_MARKS * ENTRY + Hash.LENGTH;

  private final Path file;
  private final Executor disk;
  private final MemoryProgress memory = new MemoryProgress();

  /** The content of the file. For the disk's thread only. */
  private final MemoryProgress written = new MemoryProgress();

  /** Changes that are not in the file yet, so that the loop never waits for the disk. */
  private final AtomicReference<Map<Day, Optional<Mark>>> changes = new AtomicReference<>();

  private final AtomicBoolean scheduled = new AtomicBoolean();

  private FileProgress(Path file, Executor disk) {
    this.file = file;
    this.disk = disk;
  }

  /** Reads the file on the calling thread; later writes run on {@code disk}. */
  public static FileProgress open(Path file, Executor disk) {
    FileProgress progress = new FileProgress(file, disk);
    try (InputStream in = Files.newInputStream(file)) {
      progress.decode(in.readNBytes(MAX_BYTES + 1));
    } catch (NoSuchFileException e) {
      LOG.debug("{} does not exist yet", file);
    } catch (IOException | RuntimeException e) {
      progress.memory.marks().clear();
      progress.written.marks().clear();
      String reason = e instanceof IOException io ? reason(io) : "it is damaged";
      LOG.warn("{} cannot be read, so sync streams some records again: {}", file, reason);
    }
    return progress;
  }

  @Override
  public Mark load(Domain domain, int day) {
    return memory.load(domain, day);
  }

  @Override
  public void save(Domain domain, int day, Mark mark) {
    memory.save(domain, day, mark);
    changed(new Day(domain, day), Optional.of(mark));
  }

  @Override
  public void forget(Domain domain, int day) {
    if (memory.load(domain, day) != null) {
      memory.forget(domain, day);
      changed(new Day(domain, day), Optional.empty());
    }
  }

  /**
   * Takes the map out while it is changed, so that the disk's thread never sees a partial change.
   */
  private void changed(Day day, Optional<Mark> mark) {
    Map<Day, Optional<Mark>> taken = changes.getAndSet(null);
    if (taken == null) {
      taken = new BoundedMap<>(MAX_MARKS);
    }
    taken.put(day, mark);
    changes.set(taken);
    if (scheduled.compareAndSet(false, true)) {
      writeSoon();
    }
  }

  private void writeSoon() {
    try {
      disk.execute(this::write);
    } catch (RejectedExecutionException e) {
      scheduled.set(false);
      LOG.debug("{} is not written, because the node stops", file);
    }
  }

  /** Synchronized, so that an older state never replaces a newer one. */
  private synchronized void write() {
    scheduled.set(false);
    Map<Day, Optional<Mark>> taken = changes.getAndSet(null);
    if (taken == null) {
      return;
    }
    taken.forEach(
        (day, mark) ->
            mark.ifPresentOrElse(
                held -> written.save(day.domain(), day.day(), held),
                () -> written.forget(day.domain(), day.day())));
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.write(fresh, encode());
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      LOG.warn("{} cannot be written, so sync does more after a restart: {}", file, reason(e));
    }
  }

  private static String reason(IOException failure) {
    return failure instanceof AccessDeniedException ? "permission denied" : failure.getMessage();
  }

  private byte[] encode() {
    Map<Day, Mark> marks = written.marks();
    ByteBuffer out =
        ByteBuffer.allocate(MAGIC.length + marks.size() * ENTRY + Hash.LENGTH).put(MAGIC);
    marks.forEach(
        (day, mark) ->
            out.put((byte) day.domain().ordinal())
                .putInt(day.day())
                .putInt(mark.count())
                .put(mark.position().view()));
    int length = out.position();
    return out.put(Blake3.hash(out.array(), 0, length)).array();
  }

  private void decode(byte[] content) throws IOException {
    int length = content.length - Hash.LENGTH;
    if (length < MAGIC.length
        || content.length > MAX_BYTES
        || !Arrays.equals(content, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      throw new IOException("it is another kind of file");
    }
    byte[] check = Arrays.copyOfRange(content, length, content.length);
    if (!Arrays.equals(Blake3.hash(content, 0, length), check)) {
      throw new IOException("it is damaged");
    }
    ByteBuffer in = ByteBuffer.wrap(content, MAGIC.length, length - MAGIC.length);
    try {
      while (in.hasRemaining()) {
        Domain domain = Domain.values()[in.get()];
        int day = in.getInt();
        int count = in.getInt();
        byte[] position = new byte[POSITION];
        in.get(position);
        Mark mark = new Mark(Bytes.of(position), count);
        memory.save(domain, day, mark);
        written.save(domain, day, mark);
      }
    } catch (BufferUnderflowException e) {
      throw new IOException("it is cut off", e);
    }
  }
}
