package dev.parley.client.files;

import dev.parley.base.Malformed;
import dev.parley.client.Attachment;
import dev.parley.client.ClosedException;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.cipher.PieceCipher;
import dev.parley.client.files.FileProgress.Stage;
import dev.parley.client.files.UploadJournal.Entry;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Uploads the files of a message, and withdraws those whose message will never be sent. */
final class Uploader {

  private final ParleyClient client;
  private final UploadJournal journal;

  Uploader(ParleyClient client, UploadJournal journal) {
    this.client = client;
    this.journal = journal;
  }

  /** Uploads the files one after the other, and then sends their message. */
  <T> Future<T> send(
      Recipient to, List<FileUpload> files, Function<List<Attachment>, Future<T>> message) {
    return withdrawAbandoned()
        .compose(done -> each(files, file -> upload(to, file)))
        .compose(uploaded -> sendMessage(files, message))
        .recover(failure -> fail(files, failure));
  }

  private <T> Future<T> fail(List<FileUpload> files, Throwable failure) {
    boolean isFinal =
        files.stream().anyMatch(file -> file.isCancelled)
            || !(mayBeStored(failure) || PieceSender.isTemporary(failure));
    return (isFinal ? withdraw(files) : Future.succeededFuture())
        .transform(
            withdrawn -> {
              // A cancel also causes other failures, as the node refuses a withdrawn file.
              files.forEach(FileUpload::requireWanted);
              return Future.failedFuture(failure);
            });
  }

  /** Whether a message may be stored although sending it has failed. */
  private static boolean mayBeStored(Throwable failure) {
    return failure instanceof UnconfirmedException
        || failure instanceof ClosedException
        || failure instanceof UncheckedIOException;
  }

  /** The files leave the journal first: it must never withdraw one that a message names. */
  private <T> Future<T> sendMessage(
      List<FileUpload> files, Function<List<Attachment>, Future<T>> message) {
    synchronized (this) {
      files.forEach(FileUpload::requireWanted);
      files.forEach(file -> file.isInMessage = true);
    }
    List<Attachment> items =
        files.stream().map(it -> it.file(it.sealed.cipher().key(), it.sealed.id())).toList();
    return forget(items.stream().map(Attachment::id).toList())
        .compose(forgotten -> message.apply(items))
        .transform(
            result ->
                compute(() -> finish(files, result.cause()))
                    .transform(
                        finished ->
                            result.succeeded()
                                ? Future.succeededFuture(result.result())
                                : Future.failedFuture(result.cause())));
  }

  /**
   * @param failure of the message; null if it was sent
   */
  private Void finish(List<FileUpload> files, Throwable failure) {
    for (FileUpload file : files) {
      file.isSent = failure == null;
      file.mayBeSent |= file.isSent || mayBeStored(failure);
      file.isInMessage = false;
    }
    for (FileUpload file : files) {
      if (file.isSent) {
        file.close();
      } else if (!file.mayBeSent) {
        journal.add(file.sealed, file.path, client.nowMs());
      }
    }
    return null;
  }

  private Future<Void> upload(Recipient to, FileUpload file) {
    file.requireWanted();
    SealedFile sealed = file.sealed;
    if (sealed != null) {
      return sendPieces(file, sealed);
    }
    return compute(() -> journal.find(to, file.path, client.nowMs()))
        .compose(begun -> begun.map(it -> resume(file, it)).orElseGet(() -> begin(to, file)));
  }

  private Future<Void> begin(Recipient to, FileUpload file) {
    return seal(to, file, PieceCipher.random(to.chat(client.address()), client.address()))
        .compose(
            encrypted ->
                compute(
                    () -> {
                      journal.add(encrypted, file.path, client.nowMs());
                      return encrypted;
                    }))
        .compose(encrypted -> sendPieces(file, encrypted));
  }

  /** The old key is used only if it gives the old file id, which proves the same content. */
  private Future<Void> resume(FileUpload file, Entry begun) {
    Recipient to = begun.chat();
    return seal(to, file, new PieceCipher(begun.key(), to.chat(client.address()), client.address()))
        .compose(
            again ->
                again.id().equals(begun.id())
                    ? sendPieces(file, again).map(true).recover(Uploader::wasWithdrawn)
                    : Future.succeededFuture(false))
        .compose(
            isDone ->
                isDone
                    ? Future.succeededFuture()
                    : withdraw(to, begun.id()).compose(withdrawn -> begin(to, file)));
  }

  private static Future<Boolean> wasWithdrawn(Throwable failure) {
    return FileRequests.isRefusal(failure, "exists")
        ? Future.succeededFuture(false)
        : Future.failedFuture(failure);
  }

  private Future<SealedFile> seal(Recipient to, FileUpload file, PieceCipher cipher) {
    long size = file.content.size();
    ByteBuffer ids = ByteBuffer.allocate(Slices.count(size) * Hash.LENGTH);
    return new Pipeline<>(
            IntStream.range(0, Slices.count(size)),
            index ->
                compute(
                    () -> {
                      file.requireWanted();
                      return Blake3.hash(cipher.seal(index, file.content.read(index)));
                    }))
        .forEach(
            id -> {
              long done = Slices.start(ids.put(id).position() / Hash.LENGTH);
              file.report(Stage.ENCRYPTING, Math.min(size, done));
              return Future.succeededFuture();
            })
        .map(done -> new PieceList(ids.array()))
        .compose(list -> compute(() -> new SealedFile(to, cipher, list, list.fileId())));
  }

  private Future<Void> sendPieces(FileUpload file, SealedFile sealed) {
    file.sealed = sealed;
    return new PieceSender(requests(sealed.chat(), sealed.id()), file, sealed).send();
  }

  /** Throws if a file cannot go with a message to this chat. */
  static void requireUnused(Recipient to, FileUpload file) {
    SealedFile sealed = file.sealed;
    if (file.isSent || sealed != null && !sealed.chat().equals(to)) {
      throw new Malformed(file.file().title() + " belongs to another message; make a new upload");
    }
  }

  /** Ends an upload, unless its message is on its way. */
  Future<Void> cancel(FileUpload file) {
    synchronized (this) {
      if (file.isInMessage) {
        return Future.succeededFuture();
      }
      file.isCancelled = true;
    }
    return withdraw(file);
  }

  private Future<Void> withdraw(List<FileUpload> files) {
    return each(files, this::withdraw);
  }

  /** A file that is sent again afterwards gets a new key. */
  private Future<Void> withdraw(FileUpload file) {
    SealedFile sealed = file.sealed;
    if (sealed == null || file.mayBeSent) {
      return Future.succeededFuture();
    }
    file.sealed = null;
    return withdraw(sealed.chat(), sealed.id());
  }

  /** Fails only if another attempt may succeed. */
  Future<Void> withdraw(Recipient chat, Hash id) {
    return requests(chat, id)
        .withdraw()
        .recover(
            failure ->
                Retries.isTemporary(failure) || failure instanceof ClosedException
                    ? Future.failedFuture(failure)
                    : Future.succeededFuture())
        .compose(withdrawn -> forget(List.of(id)));
  }

  private Future<Void> withdrawAbandoned() {
    return compute(() -> journal.entries(entry -> entry.isAbandoned(client.nowMs())))
        .compose(old -> each(old, entry -> withdraw(entry.chat(), entry.id())));
  }

  private Future<Void> forget(List<Hash> ids) {
    return compute(
        () -> {
          journal.remove(ids);
          return null;
        });
  }

  static <T> Future<Void> each(List<T> items, Function<T, Future<Void>> step) {
    Future<Void> done = Future.succeededFuture();
    for (T item : items) {
      done = done.compose(before -> step.apply(item));
    }
    return done;
  }

  private FileRequests requests(Recipient chat, Hash id) {
    return new FileRequests(client, chat, client.address(), id);
  }

  private <T> Future<T> compute(Callable<T> work) {
    return FileRequests.compute(client, work);
  }
}
