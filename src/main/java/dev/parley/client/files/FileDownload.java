package dev.parley.client.files;

import dev.parley.base.Preview;
import dev.parley.client.Recipient;
import dev.parley.client.content.Attachment;
import dev.parley.protocol.Address;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A file of a message, for [FileClient] to fetch. Creating it fetches nothing.
@Preview
public final class FileDownload {

  final Recipient chat;
  final Address author;

  volatile Duration retryTimeout = TransferRetries.DEFAULT;
  volatile Consumer<FileProgress> listener = _ -> {};
  volatile boolean isCancelled;

  /// The verified list of pieces, fetched lazily and cached for further ranges.
  volatile @Nullable PieceList list;

  private final Attachment file;

  private FileDownload(Recipient chat, Address author, Attachment file) {
    this.chat = chat;
    this.author = author;
    this.file = file;
  }

  /// Creates the download of a file that `author` has attached to a message in `chat`.
  public static FileDownload of(Recipient chat, Address author, Attachment file) {
    return new FileDownload(chat, author, file);
  }

  public Attachment file() {
    return file;
  }

  /// Sets the progress listener. It may be called on any thread, and must not block.
  public FileDownload onProgress(Consumer<FileProgress> newListener) {
    listener = newListener;
    return this;
  }

  /// Sets how long the download of a piece is retried; by default one minute.
  public FileDownload retryFor(Duration time) {
    retryTimeout = time;
    return this;
  }

  /// Makes all transfers of this download fail, after the requests in flight.
  public void cancel() {
    isCancelled = true;
  }
}
