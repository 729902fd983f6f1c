package dev.parley.client.files;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static dev.parley.client.RefusedException.Reason.LIMIT_EXCEEDED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import dev.parley.client.RefusedException;
import dev.parley.client.content.Attachment;
import dev.parley.client.files.FileException.Reason;
import dev.parley.client.files.PieceReader.Chunk;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A resumable download into a directory. It writes a hidden partial file, which a later attempt
/// verifies and continues, and renames it on completion. The methods block.
final class SavedFile {

  private static final int MAX_COPIES = 1_000;
  private static final int ID_DIGITS = 16;

  private final PieceReader reader;
  private final Attachment file;
  private final Path directory;
  private final String title;
  private final String id;

  private Path partial;

  /// The partial file, while it is open and locked.
  private @Nullable FileChannel channel;

  SavedFile(PieceReader reader, FileDownload download, Path directory) {
    this.reader = reader;
    this.file = download.file();
    this.directory = directory;
    byte[] name = (download.author + "/" + file.id()).getBytes(StandardCharsets.US_ASCII);
    id = Hash.of(Blake3.hash(name)).toHex().substring(0, ID_DIGITS);
    title = SavedName.in(directory, file.title());
    partial = partial(1);
  }

  /// Fetches what is missing, and returns the path of the whole file.
  Path save() throws IOException {
    try {
      await(reader.open());
      Optional<Path> whole = findWhole();
      return whole.isPresent() ? whole.get() : complete();
    } catch (IOException | RuntimeException e) {
      abandon(e);
      throw e;
    }
  }

  private Path complete() throws IOException {
    for (Pipeline<Chunk> rest = reader.range(open(), file.size()); rest.hasNext(); ) {
      Chunk chunk = await(rest.next());
      Slices.write(requireNonNull(channel), chunk.position(), chunk.bytes());
      reader.report(chunk.end(), file.size());
    }
    return publish();
  }

  /// Finds a complete copy of the file from an earlier download.
  private Optional<Path> findWhole() throws IOException {
    if (!Files.isDirectory(directory)) {
      throw new RefusedException(NOT_FOUND, "there is no directory " + directory);
    }
    for (int copy = 1; copy <= MAX_COPIES && Files.exists(name(copy), NOFOLLOW_LINKS); copy++) {
      if (isWhole(name(copy))) {
        return Optional.of(name(copy));
      }
    }
    return Optional.empty();
  }

  private boolean isWhole(Path path) throws IOException {
    if (!Files.isRegularFile(path, NOFOLLOW_LINKS) || Files.size(path) != file.size()) {
      return false;
    }
    try (FileChannel existing = FileChannel.open(path)) {
      return validBytes(existing) == file.size();
    } catch (AccessDeniedException _) {
      return false;
    }
  }

  /// Opens the partial file, and returns the length of its verified prefix.
  private long open() throws IOException {
    FileChannel opened = openPartial();
    try {
      channel = opened.tryLock() == null ? null : opened;
    } catch (OverlappingFileLockException _) {
      // Another download in this process holds the lock.
    } finally {
      if (channel == null) {
        opened.close();
      }
    }
    if (channel == null) {
      throw new RefusedException(CONFLICT, file.title() + " is being saved there already");
    }
    long valid = validBytes(channel);
    channel.truncate(valid);
    return valid;
  }

  /// Opens the partial file, skipping names that foreign files occupy.
  private FileChannel openPartial() throws IOException {
    for (int copy = 1; copy <= MAX_COPIES; copy++) {
      partial = partial(copy);
      Optional<FileChannel> opened = OwnFile.open(partial);
      if (opened.isPresent()) {
        return opened.get();
      }
    }
    throw new RefusedException(LIMIT_EXCEEDED, "there are too many files called " + partial(1));
  }

  private long validBytes(FileChannel from) throws IOException {
    long valid = 0;
    for (int index = 0; valid < file.size(); index++) {
      byte[] slice = Slices.read(from, valid, Slices.length(file.size(), index));
      if (!reader.isSlice(index, slice)) {
        break;
      }
      valid += slice.length;
      reader.report(valid, file.size());
    }
    return valid;
  }

  /// Renames the completed file, adding a number if its name is taken.
  private Path publish() throws IOException {
    requireNonNull(channel).force(true);
    for (int copy = 1; copy <= MAX_COPIES; copy++) {
      try {
        rename(name(copy));
        channel.close();
        return name(copy);
      } catch (FileAlreadyExistsException _) {
        // The name is taken, so the loop tries the next number.
      }
    }
    throw new RefusedException(LIMIT_EXCEEDED, "there are too many files called " + name(1));
  }

  /// Renames by a hard link, which unlike a move fails atomically if the target exists.
  private void rename(Path target) throws IOException {
    try {
      Files.createLink(target, partial);
    } catch (FileAlreadyExistsException e) {
      throw e;
    } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
      Files.move(partial, target);
    }
    Files.deleteIfExists(partial);
  }

  /// Cleans up after a failure. The partial file is kept if a retry may succeed.
  private void abandon(Exception failure) {
    boolean isFinal = failure instanceof FileException it && it.reason() != Reason.INCOMPLETE;
    try (FileChannel open = channel) {
      if (open == null ? isFinal && OwnFile.isAt(partial) : isFinal || Files.size(partial) == 0) {
        Files.deleteIfExists(partial);
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private Path partial(int copy) {
    return directory.resolve(".parley-" + id + (copy == 1 ? "" : "-" + copy) + ".part");
  }

  private Path name(int copy) {
    int dot = title.lastIndexOf('.');
    String start = dot > 0 ? title.substring(0, dot) : title;
    String number = copy == 1 ? "" : " (" + copy + ")";
    return directory.resolve(start + number + title.substring(start.length()));
  }
}
