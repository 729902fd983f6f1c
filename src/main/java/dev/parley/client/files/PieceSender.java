package dev.parley.client.files;

import static dev.parley.client.files.FileRequests.isRefusal;

import dev.parley.client.files.FileException.Reason;
import dev.parley.client.files.FileProgress.Stage;
import dev.parley.client.files.FileRequests.State;
import dev.parley.client.http.Retries;
import dev.parley.protocol.records.Pieces;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Uploads one encrypted file to a node. After a failure it queries the missing pieces and resumes,
/// so only the pieces in flight are sent twice.
final class PieceSender {

  private final FileRequests node;
  private final FileUpload upload;
  private final SealedFile sealed;
  private final long size;
  private final TransferRetries retries;

  /// The bytes that the node currently has, and their high-water mark.
  private long done;

  private long best;

  PieceSender(FileRequests node, FileUpload upload, SealedFile sealed) {
    this.node = node;
    this.upload = upload;
    this.sealed = sealed;
    this.size = upload.content.size();
    this.retries =
        new TransferRetries(node.requests(), upload.retryTimeout, PieceSender::isTemporary);
  }

  /// Whether to resume the upload. That includes a node missing earlier parts of it after a restart
  /// or a failover.
  static boolean isTemporary(Throwable failure) {
    return Retries.isTemporary(failure)
        || isRefusal(failure, "no_file")
        || isRefusal(failure, "list_missing")
        || failure instanceof FileException file && file.reason() == Reason.INCOMPLETE;
  }

  Future<Void> send() {
    return retries.run(() -> {
      upload.requireWanted();
      return state().compose(this::complete);
    });
  }

  private Future<State> state() {
    return node.state(Slices.count(size))
        .recover(failure ->
            isRefusal(failure, "no_file")
                ? node.announce(Pieces.sizeFor(size)).map(_ -> State.empty(Slices.count(size)))
                : Future.failedFuture(failure));
  }

  private Future<Void> complete(State state) {
    BitSet missing = state.missing();
    done = size - missing.stream().mapToLong(index -> Slices.length(size, index)).sum();
    advance(0);
    if (state.hasList() && missing.isEmpty()) {
      return Future.succeededFuture();
    }
    Pipeline<Integer> pieces = new Pipeline<>(missing.stream(), this::send);
    return (state.hasList() ? Future.succeededFuture() : node.putList(sealed.list()))
        .compose(_ -> pieces.forEach(this::advance))
        .eventually(pieces::settled)
        .compose(_ -> node.state(Slices.count(size)))
        .map(this::requireComplete);
  }

  private @Nullable Void requireComplete(State state) {
    if (!state.hasList() || !state.missing().isEmpty()) {
      throw new FileException(
          Reason.INCOMPLETE,
          "the node has lost pieces of " + upload.file().title() + "; try again later");
    }
    return null;
  }

  private Future<Void> advance(int bytes) {
    done += bytes;
    if (done > best) {
      best = done;
      retries.progressed();
    }
    upload.report(Stage.SENDING, done);
    return Future.succeededFuture();
  }

  private Future<Integer> send(int index) {
    return FileRequests.compute(node.client(), () -> piece(index))
        .compose(piece -> node.putPiece(index, piece))
        .map(Slices.length(size, index));
  }

  /// Encrypts a piece again, and fails if its content has changed: sending it would reuse a nonce.
  private byte[] piece(int index) throws IOException {
    upload.requireWanted();
    byte[] piece = sealed.cipher().seal(index, upload.content.read(index));
    if (!sealed.list().has(index, piece)) {
      throw PathSlices.changed(upload.file().title());
    }
    return piece;
  }
}
