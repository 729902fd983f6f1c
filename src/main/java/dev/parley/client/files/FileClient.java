package dev.parley.client.files;

import static dev.parley.client.Procedures.await;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.AttachmentImpl;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.files.FileException.Reason;
import dev.parley.client.files.PieceReader.Chunk;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.streams.ReadStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;

/// Sends and fetches files, with a few pieces in memory. Thread-safe.
///
/// A transfer outlasts broken connections and restarts of the node. Futures fail with
/// [FileException], or as those of [ParleyClient] do: for example with an [ApiException] whose code
/// is `quota_exceeded` or `disk_low`.
public final class FileClient {

  /// The largest file that [#read] loads into memory, since its size is chosen by an untrusted
  /// author.
  public static final int MAX_READ_BYTES = 32 * 1024 * 1024;

  private final EncryptedClient encrypted;
  private final ParleyClientImpl client;
  private final Uploader uploader;

  private FileClient(EncryptedClient encrypted, DeviceStore uploads) {
    this.encrypted = encrypted;
    this.client = encrypted.plain();
    this.uploader = new Uploader(client, new UploadJournal(uploads));
  }

  /// @param uploads stores the keys of unfinished uploads. If this store outlasts the process,
  ///   sending the same path to the same chat resumes within a day.
  public static FileClient of(EncryptedClient client, DeviceStore uploads) {
    return new FileClient(client, uploads);
  }

  /// Uploads 1 to 32 files, and lets the caller send their message, for example to add a timer and
  /// the reference to the previous text. After a temporary failure, sending the same uploads again
  /// resumes them. After any other failure they are withdrawn.
  public <T> Future<T> send(
      Recipient to,
      List<FileUpload> files,
      Content.Text text,
      boolean isEncrypted,
      Function<List<Attachment>, Future<T>> message) {
    List<FileUpload> all = List.copyOf(files);
    return transfer(() -> {
      Draft draft = longest(to, all, text).toDraft();
      if (isEncrypted) {
        await(encrypted.check(to, draft));
      }
      requireAllowed(all, await(client.signedStatus()));
      return uploader.send(to, all, message);
    });
  }

  /// Builds the largest form that the message can take, so that an oversized one is refused before
  /// any upload.
  private static Content.Text longest(Recipient to, List<FileUpload> files, Content.Text text) {
    if (files.isEmpty()) {
      throw new MalformedException("files", "must not be empty");
    }
    files.forEach(file -> Uploader.requireUnused(to, file));
    return text.withFiles(files.stream().map(FileUpload::file).toList())
        .withTimer(Duration.ofSeconds(1))
        .withPrevious(new Content.Previous(Hash.of(new byte[Hash.LENGTH]), 0));
  }

  private static void requireAllowed(List<FileUpload> files, JsonObject node) {
    long limit = node.getValue("largest_file") instanceof Number bytes ? bytes.longValue() : 0;
    for (FileUpload file : files) {
      if (limit > 0 && file.file().size() > limit) {
        throw FileUpload.tooLarge(file.file().title(), limit);
      }
    }
  }

  /// Cancels an upload and withdraws its file. Its [#send] fails, and withdraws the message's other
  /// files. Has no effect once the message is being sent.
  public Future<Void> cancel(FileUpload file) {
    return uploader
        .cancel(file)
        .map(begun -> client.procedures().run(() -> uploader.withdraw(begun.chat(), begun.id())))
        .orElseGet(Future::succeededFuture);
  }

  /// Makes all nodes delete files that the user has sent to a chat. That frees their quota.
  public Future<Void> withdraw(Recipient chat, List<Attachment> files) {
    List<Hash> ids = files.stream().flatMap(AttachmentImpl::storedIds).toList();
    return client.procedures().run(() -> ids.forEach(id -> uploader.withdraw(chat, id)));
  }

  /// Fetches a whole file of at most [#MAX_READ_BYTES] into memory.
  public Future<byte[]> read(FileDownload file) {
    return read(file, 0, file.file().size());
  }

  /// Reads the byte range `[from, to)`, fetching only the pieces that contain it.
  public Future<byte[]> read(FileDownload file, long from, long to) {
    Objects.checkFromToIndex(from, to, file.file().size());
    if (to - from > MAX_READ_BYTES) {
      return Future.failedFuture(
          new FileException(
              Reason.TOO_LARGE,
              file.file().title() + " is too large to read into memory; save or stream it"));
    }
    return download(file, reader -> read(reader, from, to));
  }

  private static byte[] read(PieceReader reader, long from, long to) {
    await(reader.open());
    ByteBuffer bytes = ByteBuffer.allocate((int) (to - from));
    for (Pipeline<Chunk> chunks = reader.range(from, to); chunks.hasNext(); ) {
      bytes.put(await(chunks.next()).bytes());
      reader.report(bytes.position(), to - from);
    }
    return bytes.array();
  }

  /// A range of a file as a stream of verified bytes. It begins when it gets a handler, fetches
  /// only a few pieces ahead while it is paused, and stops when the handler is set to null.
  public ReadStream<Buffer> stream(FileDownload file, long from, long to) {
    Objects.checkFromToIndex(from, to, file.file().size());
    return new ChunkStream(new PieceReader(client, file), from, to);
  }

  /// Saves a file in a directory, under its name. If another file has that name, a number is added:
  /// nothing is overwritten. Saving it again resumes, also in a later process, or finds the copy
  /// that is there.
  public Future<Path> save(FileDownload file, Path directory) {
    return download(file, reader -> new SavedFile(reader, file, directory).save());
  }

  /// Fetches a file, to send it to another chat. It gets a new key there.
  public Future<FileUpload> copy(FileDownload file) {
    return download(file, reader -> copy(reader, file.file()));
  }

  private static FileUpload copy(PieceReader reader, Attachment file) throws IOException {
    await(reader.open());
    Spool spool = new Spool();
    try {
      for (Pipeline<Chunk> chunks = reader.range(0, file.size()); chunks.hasNext(); ) {
        Chunk chunk = await(chunks.next());
        spool.append(chunk.bytes());
        reader.report(chunk.end(), file.size());
      }
    } catch (IOException | RuntimeException e) {
      spool.close();
      throw e;
    }
    return FileUpload.of(file.name(), spool, null)
        .describedAs(file.width(), file.height(), file.milliseconds(), file.preview());
  }

  private interface Download<T> {
    T from(PieceReader reader) throws IOException;
  }

  private <T> Future<T> download(FileDownload file, Download<T> download) {
    PieceReader reader = new PieceReader(client, file);
    return transfer(() -> download.from(reader)).andThen(_ -> reader.stop());
  }

  /// Runs a transfer on the unbounded pool, since it can take hours and must not starve other
  /// calls.
  private <T> Future<T> transfer(Callable<T> procedure) {
    return client.procedures().spawn(FileRequests.unchecked(procedure));
  }
}
