package dev.parley.client.chat;

import dev.parley.client.Recipient;
import dev.parley.client.content.Attachment;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.util.List;

/** A text or a change that waits in the outbox. */
final class OutboxLetter extends ChatWriter.Attempts {

  /** Later messages wait for files of up to this many bytes, and so keep their order. */
  private static final long SMALL_FILES_BYTES = 2_000_000;

  /** The letters of one lane are sent one after the other. No lane holds up another. */
  record Lane(Recipient chat, boolean hasLargeFiles, boolean isEncrypted) {}

  /** It stands for the letter on this device only. */
  final Hash id;

  final Recipient chat;
  final long writtenMs;

  /** Null for a change. */
  final Outgoing text;

  /** Once a text with files was signed, it has their ids and keys. */
  volatile Content content;

  /** Whether the store has it. A full disk must not keep the user from sending. */
  volatile boolean isStored;

  /** Whether the last refusal was that of a node that has lost the user's join. */
  volatile boolean isJoinLost;

  // The rest belongs to the model's thread.

  /** Completes when the attempt to store it has ended. */
  Future<?> saved = Future.succeededFuture();

  boolean isSending;
  boolean isWaiting;
  boolean waitsForKey;
  String remark = "";

  private final OutboxStore store;

  OutboxLetter(
      OutboxStore store, Hash id, Recipient chat, long writtenMs, Outgoing text, Content content) {
    this.store = store;
    this.id = id;
    this.chat = chat;
    this.writtenMs = writtenMs;
    this.text = text;
    this.content = content;
  }

  Lane lane() {
    long bytes = files().stream().mapToLong(Attachment::size).sum();
    return new Lane(chat, bytes > SMALL_FILES_BYTES, text == null || text.isEncrypted());
  }

  List<Attachment> files() {
    return content instanceof Content.Text it ? it.files() : List.of();
  }

  List<FileUpload> uploads() {
    return text == null ? List.of() : text.files();
  }

  @Override
  void signed(Content signedContent, Repeats.Attempt firstAttempt) {
    if (isStored) {
      store.claim(this, signedContent, firstAttempt);
    }
    content = signedContent;
    super.signed(signedContent, firstAttempt);
  }
}
