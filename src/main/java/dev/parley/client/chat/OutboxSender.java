package dev.parley.client.chat;

import dev.parley.client.ApiException;
import dev.parley.client.ClosedException;
import dev.parley.client.Recipient;
import dev.parley.client.StorageException;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.UnreachableException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.WriteConcern;
import dev.parley.client.chat.OutboxStore.Item;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileUpload;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Sends the entries of an [Outbox] through [ChatWriter], and classifies failures as transient or
/// permanent. Each signed attempt is journaled first, so that a retry after a crash is idempotent.
/// The methods block.
final class OutboxSender {

  private final ChatClientImpl client;
  private final OutboxStore store;
  private final Outbox.Listener listener;
  private final UnaryOperator<Content> resolver;

  /// The files of the running attempts, by the id of their entry.
  private final Map<Hash, List<FileUpload>> uploads = new ConcurrentHashMap<>();

  /// Aborts an attempt whose entry was cancelled, or signed by another program.
  private static final class StaleEntryException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// Stores each attempt before a node gets it, so that a retry after a crash is idempotent.
  private final class Journal extends ChatWriter.Attempts {

    private final Item item;

    Journal(Item item) {
      this.item = item;
      this.all = item.attempts();
    }

    @Override
    void signed(Content content, List<Repeats.Attempt> attempts) {
      if (!store.compareAndSetAttempts(item, all, attempts, content)) {
        throw new StaleEntryException();
      }
      super.signed(content, attempts);
    }
  }

  OutboxSender(
      ChatClientImpl client,
      OutboxStore store,
      Outbox.Listener listener,
      UnaryOperator<Content> resolver) {
    this.client = client;
    this.store = store;
    this.listener = listener;
    this.resolver = resolver;
  }

  /// Sets the chat's current timer on a queued text, so that it disappears even if somebody turns
  /// the timer off before it is sent.
  Content withKnownTimer(Recipient chat, Content content) {
    if (!(content instanceof Content.Text text) || !text.timer().isZero()) {
      return content;
    }
    Duration timer = knownTimer(chat);
    boolean applies =
        !timer.isZero()
            && store.entries(chat).stream()
                .noneMatch(entry -> entry.content() instanceof Content.Timer);
    return applies ? text.withTimer(timer) : text;
  }

  private Duration knownTimer(Recipient chat) {
    if (chat instanceof Recipient.Peer dialog) {
      return ChatWriter.durationOf(client.reader().knownTimer(dialog));
    }
    Hash group = chat.chat(client.address());
    GroupState state = client.encrypted().knownGroupState(group);
    return state == null ? Duration.ZERO : state.timer(client.encrypted().knownGroupOps(group));
  }

  /// Lets later entries overtake a text with files. The text gets the chat's current timer first,
  /// since one of them may turn the timer off.
  void moveToUploads(Item item) {
    Content.Text text = (Content.Text) item.entry().content();
    store.moveToUploads(
        item, text.timer().isZero() ? text.withTimer(knownTimer(item.chat())) : text);
  }

  /// Tries to send the first entry of a lane. Throws if the attempt must be retried later.
  void sendFirst(Item item) {
    Hash messageId;
    try {
      messageId = send(item);
    } catch (StaleEntryException _) {
      return;
    } catch (RuntimeException failure) {
      handleFailure(item, failure);
      return;
    }
    listener.sent(item.entry(), messageId);
    store.remove(item);
  }

  /// Sends an entry. Only a text returns its message id; a change does not.
  private @Nullable Hash send(Item item) {
    Outbox.Entry entry = item.entry();
    Journal journal = new Journal(item);
    boolean isSigned = item.isSigned();
    Content content = isSigned ? entry.content() : resolver.apply(entry.content());
    if (!(content instanceof Content.Text text)) {
      client.writer().change(entry.chat(), content, journal);
      return null;
    }
    List<FileUpload> files = isSigned ? List.of() : store.openFiles(item);
    // Disables the upload's own retries: the outbox retries, and frees the thread for other chats
    // meanwhile.
    files.forEach(file -> file.retryFor(Duration.ZERO));
    Outgoing options =
        Outgoing.of(text.text())
            .withReplyTo(text.replyTo())
            .withFiles(files)
            .withConcern(WriteConcern.COMMITTED);
    uploads.put(entry.id(), files);
    try {
      client
          .writer()
          .resume(
              entry.chat(), text, item.isEncrypted() ? options : options.unencrypted(), journal);
    } finally {
      uploads.remove(entry.id());
      files.forEach(FileUpload::close);
    }
    return journal.all.getFirst().id(client.address());
  }

  private void handleFailure(Item item, RuntimeException failure) {
    if (failure instanceof ClosedException || Thread.currentThread().isInterrupted()) {
      throw failure;
    } else if (!store.has(item)) {
      // Ignores the failure of an entry that was cancelled, or sent by another program.
      return;
    } else if (isTransient(item.entry().chat(), failure)) {
      listener.delayed(item.entry(), failure);
      throw failure;
    }
    listener.rejected(item.entry(), failure);
    store.remove(item);
  }

  private boolean isTransient(Recipient chat, Throwable failure) {
    if (failure instanceof ApiException refusal) {
      return !refusal.isFinal()
          || refusal.code().equals("moved_on")
          || client.reader().sync.isLostJoin(chat, refusal);
    }
    return failure instanceof UnconfirmedException
        || failure instanceof UnreachableException
        || failure instanceof UntrustedResponseException
        || failure instanceof StorageException
        || failure instanceof MissingKeysException
        || failure instanceof NoEncryptionException;
  }

  /// See [Outbox#cancel].
  List<Outbox.Entry> cancel(Recipient chat) {
    List<Outbox.Entry> removed = store.removeUnsigned(chat);
    removed.forEach(entry -> uploads.getOrDefault(entry.id(), List.of()).forEach(client::cancel));
    return removed;
  }
}
