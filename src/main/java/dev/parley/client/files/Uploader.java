package dev.parley.client.files;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.content.Attachment;
import dev.parley.client.files.FileProgress.Stage;
import dev.parley.client.files.UploadJournal.Entry;
import dev.parley.client.http.Retries;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Uploads the files of a message, and withdraws those whose message will never be sent.
final class Uploader {

  private final ParleyClientImpl client;
  private final UploadJournal journal;

  Uploader(ParleyClientImpl client, UploadJournal journal) {
    this.client = client;
    this.journal = journal;
  }

  /// Uploads the files one after the other, and then sends their message.
  <T> T send(Recipient to, List<FileUpload> files, Function<List<Attachment>, Future<T>> message) {
    try {
      for (Entry old : journal.entries(entry -> entry.isAbandoned(client.nowMs()))) {
        withdraw(old.chat(), old.id());
      }
      files.forEach(file -> upload(to, file));
      return sendMessage(files, message);
    } catch (Exception e) {
      withdrawIfFinal(files, e);
      // Reports a cancellation as such: it also causes other failures, since the node rejects a
      // withdrawn file.
      files.forEach(FileUpload::requireWanted);
      throw e;
    }
  }

  private void withdrawIfFinal(List<FileUpload> files, Throwable failure) {
    boolean isFinal =
        files.stream().anyMatch(file -> file.isCancelled)
            || !(mayBeStored(failure) || PieceSender.isTemporary(failure));
    try {
      if (isFinal) {
        files.forEach(file -> takeBack(file).ifPresent(it -> withdraw(it.chat(), it.id())));
      }
    } catch (RuntimeException _) {
      // The files stay in the journal, and are withdrawn once they are considered abandoned.
    }
  }

  /// Whether a message may be stored although sending it has failed.
  private static boolean mayBeStored(@Nullable Throwable failure) {
    return failure instanceof UnconfirmedException
        || failure instanceof ClosedException
        || failure instanceof StorageException
        || failure instanceof UncheckedIOException;
  }

  /// Sends the message after removing its files from the journal, so that cleanup never withdraws a
  /// file that a message references.
  private <T> T sendMessage(List<FileUpload> files, Function<List<Attachment>, Future<T>> message) {
    synchronized (this) {
      files.forEach(FileUpload::requireWanted);
      files.forEach(file -> file.isInMessage = true);
    }
    List<Attachment> items =
        files.stream()
            .map(it -> it.file(requireNonNull(it.sealed).cipher().key(), it.sealed.id()))
            .toList();
    try {
      journal.remove(items.stream().map(Attachment::id).toList());
      T sent = await(message.apply(items));
      finish(files, null);
      return sent;
    } catch (Exception e) {
      finish(files, e);
      throw e;
    }
  }

  /// @param failure why sending the message failed, if it did
  private void finish(List<FileUpload> files, @Nullable Throwable failure) {
    for (FileUpload file : files) {
      file.isSent = failure == null;
      file.mayBeSent |= file.isSent || mayBeStored(failure);
      file.isInMessage = false;
    }
    try {
      for (FileUpload file : files) {
        if (file.isSent) {
          file.close();
        } else if (!file.mayBeSent) {
          journal.add(requireNonNull(file.sealed), file.path, client.nowMs());
        }
      }
    } catch (RuntimeException _) {
      // Ignores a failed cleanup, which must not mask the outcome of the send.
    }
  }

  private void upload(Recipient to, FileUpload file) {
    file.requireWanted();
    SealedFile sealed = file.sealed;
    if (sealed == null) {
      Entry begun = journal.find(to, file.path, client.nowMs()).orElse(null);
      if (begun != null && resume(file, begun)) {
        return;
      }
      sealed = seal(to, file, PieceCipher.random(to.chat(client.address()), client.address()));
      journal.add(sealed, file.path, client.nowMs());
    }
    sendPieces(file, sealed);
  }

  /// Completes an earlier upload, or else withdraws it and returns false. The old key is used only
  /// if it gives the old file id, which proves the same content.
  private boolean resume(FileUpload file, Entry begun) {
    Recipient to = begun.chat();
    SealedFile again =
        seal(to, file, new PieceCipher(begun.key(), to.chat(client.address()), client.address()));
    try {
      if (again.id().equals(begun.id())) {
        sendPieces(file, again);
        return true;
      }
    } catch (ApiException e) {
      boolean wasWithdrawn = e.code().equals("exists");
      if (!wasWithdrawn) {
        throw e;
      }
    }
    withdraw(to, begun.id());
    return false;
  }

  private SealedFile seal(Recipient to, FileUpload file, PieceCipher cipher) {
    long size = file.content.size();
    ByteBuffer ids = ByteBuffer.allocate(Slices.count(size) * Hash.LENGTH);
    Pipeline<byte[]> pieces =
        new Pipeline<>(
            IntStream.range(0, Slices.count(size)),
            index -> FileRequests.compute(client, () -> pieceId(file, cipher, index)));
    for (int done = 1; pieces.hasNext(); done++) {
      ids.put(await(pieces.next()));
      file.report(Stage.ENCRYPTING, Math.min(size, Slices.start(done)));
    }
    PieceList list = new PieceList(ids.array());
    return new SealedFile(to, cipher, list, list.fileId());
  }

  private static byte[] pieceId(FileUpload file, PieceCipher cipher, int index) throws IOException {
    file.requireWanted();
    return Blake3.hash(cipher.seal(index, file.content.read(index)));
  }

  private void sendPieces(FileUpload file, SealedFile sealed) {
    file.sealed = sealed;
    await(new PieceSender(requests(sealed.chat(), sealed.id()), file, sealed).send());
  }

  /// Throws if an upload cannot be attached to a message in this chat.
  static void requireUnused(Recipient to, FileUpload file) {
    SealedFile sealed = file.sealed;
    if (file.isSent || sealed != null && !sealed.chat().equals(to)) {
      throw new RefusedException(
          CONFLICT, file.file().title() + " belongs to another message; make a new upload");
    }
  }

  /// Cancels an upload, unless its message is already being sent. Does not block.
  synchronized Optional<SealedFile> cancel(FileUpload file) {
    if (file.isInMessage) {
      return Optional.empty();
    }
    file.isCancelled = true;
    return takeBack(file);
  }

  /// Resets an upload, and returns the encrypted file to withdraw. Sending it again uses a new key.
  private static Optional<SealedFile> takeBack(FileUpload file) {
    SealedFile sealed = file.sealed;
    if (sealed == null || file.mayBeSent) {
      return Optional.empty();
    }
    file.sealed = null;
    return Optional.of(sealed);
  }

  /// Withdraws a file from the nodes. Only retryable failures are thrown.
  void withdraw(Recipient chat, Hash id) {
    try {
      await(requests(chat, id).withdraw());
    } catch (RuntimeException e) {
      if (Retries.isTemporary(e) || e instanceof ClosedException) {
        throw e;
      }
    }
    journal.remove(List.of(id));
  }

  private FileRequests requests(Recipient chat, Hash id) {
    return new FileRequests(client, chat, client.address(), id);
  }
}
