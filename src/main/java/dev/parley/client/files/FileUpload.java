package dev.parley.client.files;

import dev.parley.base.MalformedException;
import dev.parley.base.Preview;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.files.FileException.Reason;
import dev.parley.client.media.Picture;
import dev.parley.client.media.PictureMetadata;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A file to send with one message. It remembers its key, so sending it again after a failure
/// resumes. Metadata such as the location is removed from pictures. Videos and sounds are
/// recognized by their first bytes.
@Preview
public final class FileUpload {

  /// The size limit of a picture, whose metadata is stripped in memory.
  private static final int MAX_PICTURE_BYTES = 64 * 1024 * 1024;

  private static final int MAX_SIDE = 0xffff;
  private static final Hash NO_ID = Hash.of(new byte[Hash.LENGTH]);

  final Slices content;

  /// The source file, if the content is on disk. It lets a later process resume the upload.
  final @Nullable Path path;

  volatile Duration retryTimeout = TransferRetries.DEFAULT;

  /// Set when the file is encrypted for a chat, and cleared when it is withdrawn.
  volatile @Nullable SealedFile sealed;

  /// Whether a message that names the file may be stored. Then it must not be withdrawn.
  volatile boolean mayBeSent;

  /// Whether the message with this file is being posted.
  volatile boolean isInMessage;

  volatile boolean isSent;
  volatile boolean isCancelled;

  private volatile Attachment description;
  private volatile Consumer<FileProgress> listener = _ -> {};

  private FileUpload(String name, Slices content, @Nullable Path path, int width, int height) {
    this.content = content;
    this.path = path;
    description =
        new AttachmentImpl(NO_ID, NO_ID, content.size(), width, height, 0, Bytes.EMPTY, name);
  }

  /// Creates an upload of a file on this machine, which must not change until it is sent. This
  /// method blocks.
  ///
  /// @throws MalformedException if the file is empty
  /// @throws FileException if the file is too large
  public static FileUpload of(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new MalformedException(file + " is a directory");
    }
    String name = file.getFileName().toString();
    if (Files.isRegularFile(file)) {
      Path path = file.toRealPath();
      return of(name, new PathSlices(path, Files.size(path)), path);
    }
    try (InputStream in = Files.newInputStream(file)) {
      return of(name, in);
    }
  }

  /// Creates an upload from a stream. This method blocks: it copies the whole stream into an
  /// encrypted temporary file, because an upload reads its content twice. It does not close the
  /// stream.
  public static FileUpload of(String name, InputStream content) throws IOException {
    return of(name, Spool.of(content), null);
  }

  /// Creates an upload of content in memory, which must not change until it is sent.
  public static FileUpload of(String name, byte[] content) {
    requireSize(name, content.length);
    if (Picture.Format.of(content).isPresent()) {
      byte[] clean = PictureMetadata.remove(content);
      return described(name, clean, Slices.of(clean), null);
    }
    try {
      return unchanged(name, Slices.of(content), null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Takes over the content, and closes it if it is refused or replaced.
  static FileUpload of(String name, Slices content, @Nullable Path path) throws IOException {
    FileUpload upload = null;
    try {
      requireSize(name, content.size());
      if (Picture.Format.of(content.read(0)).isEmpty()) {
        upload = unchanged(name, content, path);
      } else {
        byte[] clean = PictureMetadata.remove(wholePicture(name, content));
        upload = described(name, clean, Spool.of(new ByteArrayInputStream(clean)), path);
      }
      return upload;
    } finally {
      if (upload == null || upload.content != content) {
        content.close();
      }
    }
  }

  private static FileUpload unchanged(String name, Slices content, @Nullable Path path)
      throws IOException {
    FileUpload upload = new FileUpload(name, content, path, 0, 0);
    Playable.of(content)
        .ifPresent(
            it -> upload.describedAs(it.width(), it.height(), it.milliseconds(), Bytes.EMPTY));
    return upload;
  }

  private static FileUpload described(String name, byte[] clean, Slices copy, @Nullable Path path) {
    Picture picture = Picture.of(clean).orElse(new Picture(null, 0, 0));
    return new FileUpload(
        name,
        copy,
        path,
        Math.min(picture.width(), MAX_SIDE),
        Math.min(picture.height(), MAX_SIDE));
  }

  private static byte[] wholePicture(String name, Slices content) throws IOException {
    if (content.size() > MAX_PICTURE_BYTES) {
      throw new FileException(
          Reason.TOO_LARGE,
          String.format(
              Locale.ROOT,
              "%s is a picture of more than %s, whose metadata cannot be removed; put it in an archive",
              name,
              AttachmentImpl.describe(MAX_PICTURE_BYTES)));
    }
    return content.readAll();
  }

  private static void requireSize(String name, long size) {
    if (size == 0) {
      throw new MalformedException(name + " is empty");
    } else if (size > Attachment.MAX_BYTES) {
      throw tooLarge(name, Attachment.MAX_BYTES);
    }
  }

  static FileException tooLarge(String name, long limit) {
    return new FileException(
        Reason.TOO_LARGE,
        String.format(
            Locale.ROOT,
            "%s is too large: a file may have at most %s (%d bytes)",
            name,
            AttachmentImpl.describe(limit),
            limit));
  }

  /// Sets the metadata that clients need to lay out a video or a sound before downloading it; see
  /// [Attachment]. It overrides the detected values.
  public FileUpload describedAs(int width, int height, long milliseconds, Bytes preview) {
    Attachment old = description;
    description =
        new AttachmentImpl(
            NO_ID, NO_ID, old.size(), width, height, milliseconds, preview, old.name());
    return this;
  }

  /// Sets the progress listener. It may be called on any thread, and must not block.
  public FileUpload onProgress(Consumer<FileProgress> newListener) {
    listener = newListener;
    return this;
  }

  /// Sets for how long the upload tries again while it makes no progress; by default a minute.
  public FileUpload retryFor(Duration time) {
    retryTimeout = time;
    return this;
  }

  /// Returns the source file; empty for content from memory or a stream.
  public Optional<Path> path() {
    return Optional.ofNullable(path);
  }

  /// Reads the whole content into memory. Blocks.
  public byte[] readAll() {
    try {
      return content.readAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Returns the file as the message will describe it, but with zeros as its key and id.
  public Attachment file() {
    return description;
  }

  Attachment file(Bytes key, Hash id) {
    Attachment it = description;
    return new AttachmentImpl(
        key, id, it.size(), it.width(), it.height(), it.milliseconds(), it.preview(), it.name());
  }

  void report(FileProgress.Stage stage, long done) {
    listener.accept(new FileProgressImpl(stage, done, content.size()));
  }

  void requireWanted() {
    if (isCancelled) {
      throw new FileException(Reason.CANCELLED, "sending " + file().title() + " was cancelled");
    }
  }

  /// Deletes the temporary copy of an upload that will not be sent. This method blocks.
  public void close() {
    try {
      content.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
