package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.http.Retries;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.SignedCopies;
import dev.parley.client.store.StoredChat;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The single entry point for messages into the local store, whether they come from a live event, a
/// fetched page or the user's own send. It decrypts them, and updates the history, the inventory
/// and the chat's metadata in one transaction. Idempotent and thread-safe; the methods block.
final class Ingest {

  private final EncryptedClient client;
  private final ChatStorageImpl storage;
  private final Address self;
  private final Function<Recipient, ChatFacts> factsOf;

  Ingest(EncryptedClient client, ChatStorageImpl storage, Function<Recipient, ChatFacts> factsOf) {
    this.factsOf = factsOf;
    this.client = client;
    this.storage = storage;
    this.self = client.plain().address();
  }

  /// Decrypts and stores verified messages of a chat, and adds them to its inventory. A message
  /// that fails is skipped. It stays out of the inventory, so the next comparison fetches it again.
  ///
  /// @param inTransaction runs last in the same transaction
  /// @return the skipped messages
  List<Message> take(Recipient chat, List<Message> records, Consumer<StoredChat> inTransaction) {
    return storage.skipped().runBatch(records, some -> takeOrThrow(chat, some, inTransaction));
  }

  /// Like [#take], but stores all messages or none.
  void takeOrThrow(Recipient chat, List<Message> records, Consumer<StoredChat> inTransaction) {
    requireAuthors(chat, records);
    ingestDecrypted(
        chat, records.isEmpty() ? List.of() : await(client.openAll(chat, records)), inTransaction);
  }

  /// Fetches the roster if an author appears to be a stranger, since she may just have joined.
  private void requireAuthors(Recipient chat, List<Message> records) {
    if (records.stream().map(Message::author).anyMatch(factsOf.apply(chat)::isStranger)) {
      await(
          client
              .readKeyChanges()
              .recover(failure ->
                  Retries.isTemporary(failure)
                      ? Future.failedFuture(failure)
                      : Future.succeededFuture()));
    }
  }

  /// Like [#takeOrThrow], for messages that are already decrypted.
  void ingestDecrypted(
      Recipient chat, List<ReadMessage> opened, Consumer<StoredChat> inTransaction) {
    long nowMs = client.plain().nowMs();
    ChatFacts facts = factsOf.apply(chat);
    SharedSettings settings = storage.shared().read();
    List<ReadMessage> kept =
        opened.stream()
            .filter(read -> isKept(chat, read.record(), facts.group(), settings, nowMs))
            .toList();
    storage.write(() -> {
      storage
          .inventory()
          .add(chat.chat(self), opened.stream().map(read -> Position.of(read.record())).toList());
      // Stores the signed copies first, so that the history erases them together with any
      // deleted text.
      kept.stream()
          .map(ReadMessage::record)
          .filter(record -> mayNeedReupload(record, nowMs))
          .forEach(storage.signed()::put);
      return store(chat, kept, facts, inTransaction);
    });
    shareTimer(chat, kept);
  }

  private static boolean isKept(
      Recipient chat,
      Message record,
      @Nullable GroupState group,
      SharedSettings settings,
      long nowMs) {
    return (group == null || group.requireGroup().kind() == record.kind())
        && History.mayKeep(record.hlc(), nowMs)
        && !settings.isDeleted(chat, record.hlc(), record.author());
  }

  /// Any member can become an admin, who re-uploads the deletes of those who have left.
  private boolean mayNeedReupload(Message record, long nowMs) {
    boolean isDeleteInGroup = record.peer() == null && !record.directive().erases().isEmpty();
    return (record.author().equals(self) || isDeleteInGroup)
        && record.signed().originTs() > nowMs - SignedCopies.KEPT_MS;
  }

  private boolean store(
      Recipient chat,
      List<ReadMessage> opened,
      ChatFacts facts,
      Consumer<StoredChat> inTransaction) {
    long nowMs = client.plain().nowMs();
    StoredChat before = storage.chats().get(chat);
    List<StoredMessage> messages =
        opened.stream()
            .filter(read -> !read.isOnlyForDevices())
            .map(read -> StoredMessage.of(read, nowMs))
            .map(message -> isLate(message, before) ? message.asLate() : message)
            .toList();
    boolean hasChanged =
        storage.history().add(messages, facts, client.plain().requests().confirmedNowMs());
    storage
        .chats()
        .update(
            chat,
            stored -> {
              stored.addActivity(messages);
              stored.kind =
                  facts.group() == null ? stored.kind : facts.group().requireGroup().kind();
              inTransaction.accept(stored);
            });
    return hasChanged;
  }

  /// Whether the user has read beyond a text, in a part of the chat that seemed complete without
  /// it.
  private boolean isLate(StoredMessage message, StoredChat chat) {
    Posted text = message.posted();
    return text.isText()
        && !text.author().equals(self)
        && text.hlc() >= chat.completeFrom
        && text.hlc() < Math.min(chat.completeTo, chat.readPosition);
  }

  /// Copies a dialog's timer into the shared settings, since its message will expire on the nodes.
  private void shareTimer(Recipient chat, List<ReadMessage> messages) {
    long nowMs = client.plain().nowMs();
    boolean hasTimer =
        messages.stream().anyMatch(read -> read.message().type() == Content.Type.TIMER.number());
    // Shares only the timers of accepted dialogs, so that strangers cannot fill up the shared
    // settings.
    if (hasTimer
        && chat instanceof Recipient.Peer peer
        && storage.shared().read().isAccepted(chat, 0)) {
      ChatTimer.latest(storage.history().timers(chat.chat(self)), nowMs)
          .ifPresent(timer -> storage.shared().addTimer(peer.address(), timer, nowMs));
    }
  }

  /// Decrypts the stored messages whose keys have arrived. This also reports the still missing keys
  /// and the stored key requests to the key exchange. A message that fails keeps waiting.
  ///
  /// @param from earlier messages are skipped
  void decryptWaiting(Recipient chat, Position from) {
    Position expiry = expiredBefore();
    List<StoredMessage> waiting =
        storage.history().needingKeys(chat.chat(self), from, Position.END);
    while (!waiting.isEmpty()) {
      List<Message> records =
          waiting.stream()
              .filter(one ->
                  storage
                      .skipped()
                      .test(one.chat(), one.id(), () -> isWorthDecrypting(one.read(), expiry)))
              .map(one -> one.read().record())
              .toList();
      if (!records.isEmpty()) {
        storage.skipped().runBatch(records, some -> decrypt(chat, some));
      }
      waiting = storage.history().needingKeys(chat.chat(self), from, waiting.getLast().position());
    }
  }

  private void decrypt(Recipient chat, List<Message> records) {
    List<ReadMessage> opened = await(client.openAll(chat, records));
    ChatFacts facts = factsOf.apply(chat);
    storage.write(() -> store(chat, opened, facts, _ -> {}));
    shareTimer(chat, opened);
  }

  /// Whether to retry decryption. An expired message is retried only if its key has arrived, so
  /// that the key is not requested again.
  private boolean isWorthDecrypting(ReadMessage read, Position expiry) {
    return !Position.of(read.record()).isBefore(expiry)
        || read.isKeyMissing() && !client.openOffline(read.record()).isKeyMissing();
  }

  /// Returns the position before which the nodes have deleted all messages.
  Position expiredBefore() {
    long retentionMs = Math.max(Limits.RETENTION.toMillis(), await(client.retentionMs()));
    return Position.atTime(Math.max(0, client.plain().nowMs() - Hlc.DAY_MS - retentionMs));
  }
}
