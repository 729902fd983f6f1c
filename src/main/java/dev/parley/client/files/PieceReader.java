package dev.parley.client.files;

import static dev.parley.client.files.FileRequests.isRefusal;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.content.Attachment;
import dev.parley.client.files.FileException.Reason;
import dev.parley.client.files.FileProgress.Stage;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// One transfer of a download: it fetches, checks and decrypts pieces.
final class PieceReader {

  private final FileDownload download;
  private final Attachment file;
  private final FileRequests node;
  private final PieceCipher cipher;
  private volatile boolean isStopped;

  /// A decrypted part of a file.
  ///
  /// @param position its offset in the file
  record Chunk(long position, byte[] bytes) {

    long end() {
      return position + bytes.length;
    }
  }

  PieceReader(ParleyClientImpl client, FileDownload download) {
    this.download = download;
    file = download.file();
    node = new FileRequests(client, download.chat, download.author, file.id());
    cipher = new PieceCipher(file.key(), download.chat.chat(client.address()), download.author);
  }

  /// Fetches the piece list. Call this before the other methods.
  Future<Void> open() {
    if (download.list != null) {
      return Future.succeededFuture();
    }
    return withRetries(node::list)
        .map(list -> {
          if (list.bytes().length != Slices.count(file.size()) * Hash.LENGTH) {
            throw damaged();
          }
          download.list = list;
          return null;
        });
  }

  /// Fetches and decrypts the byte range `[from, to)`.
  Pipeline<Chunk> range(long from, long to) {
    IntStream indexes =
        IntStream.range((int) (from / Slices.BYTES), from == to ? 0 : Slices.count(to));
    return new Pipeline<>(
        indexes,
        index ->
            withRetries(() -> node.piece(requireNonNull(download.list), index))
                .compose(piece -> node.client().compute(() -> chunk(index, piece, from, to))));
  }

  private Chunk chunk(int index, byte[] piece, long from, long to) {
    byte[] slice;
    try {
      slice = cipher.open(index, piece, Slices.length(file.size(), index));
    } catch (MalformedException _) {
      throw damaged();
    }
    long start = Slices.start(index);
    int first = (int) Math.max(0, from - start);
    int last = (int) Math.min(slice.length, to - start);
    return new Chunk(
        start + first,
        last - first == slice.length ? slice : Arrays.copyOfRange(slice, first, last));
  }

  /// Whether these bytes equal the file's plaintext slice at an index. Blocks.
  boolean isSlice(int index, byte[] slice) {
    requireWanted();
    return slice.length == Slices.length(file.size(), index)
        && requireNonNull(download.list).has(index, cipher.seal(index, slice));
  }

  void report(long done, long total) {
    download.listener.accept(new FileProgressImpl(Stage.FETCHING, done, total));
  }

  /// Ends the retries of the pieces that are still in flight.
  void stop() {
    isStopped = true;
  }

  private void requireWanted() {
    if (isStopped || download.isCancelled) {
      throw new FileException(Reason.CANCELLED, "fetching " + file.title() + " was cancelled");
    }
  }

  private <T> Future<T> withRetries(Supplier<Future<T>> request) {
    return new TransferRetries(node.requests(), download.retryTimeout, PieceReader::isTemporary)
        .run(() -> {
          requireWanted();
          return request.get();
        })
        .recover(failure -> Future.failedFuture(explained(failure)));
  }

  private static boolean isTemporary(Throwable failure) {
    return Retries.isTemporary(failure) || isRefusal(failure, "piece_missing");
  }

  private Throwable explained(Throwable failure) {
    if (isRefusal(failure, "piece_missing")) {
      return new FileException(
          Reason.INCOMPLETE, file.title() + " has not arrived at this node yet; try again later");
    }
    return isRefusal(failure, "no_file") ? gone() : failure;
  }

  private FileException gone() {
    return new FileException(
        Reason.GONE,
        "the node does not have "
            + file.title()
            + ": it has expired, was deleted, or was lost in a restore");
  }

  private FileException damaged() {
    return new FileException(
        Reason.DAMAGED, file.title() + " is damaged: it fails its integrity check");
  }
}
