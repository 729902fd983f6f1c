package dev.parley.client.archive;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.FetchProgress.Period;
import dev.parley.client.store.History;
import dev.parley.client.store.StoredMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.MemberOp;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.DoubleConsumer;

/**
 * Merges an archive into a device's storage. Each step can be repeated, and their order does not
 * matter.
 */
final class Merge implements ArchiveReader.Visitor {

  /** What is dated further ahead would keep later changes from counting. */
  private static final long AHEAD_MS = Duration.ofMinutes(10).toMillis();

  private final ChatStorage storage;
  private final ArchivedAccount account;
  private final Address self;
  private final StoredKeys keys;
  private final long nowMs = System.currentTimeMillis();

  Merge(ChatStorage storage, ArchivedAccount account) {
    this.storage = storage;
    this.account = account;
    this.self = account.key().address();
    this.keys = new StoredKeys(storage.keys(), self);
  }

  void run(Archive archive, DoubleConsumer progress) throws IOException {
    if (account.secret() != null) {
      keys.addSecret(account.secret());
    }
    archive.read(this, progress);
    SharedSettings settings = storage.shared().read();
    settings
        .deletedSince(SharedSettings.NONE)
        .forEach(chat -> storage.history().eraseDeleted(chat, self, settings));
    Instant now = Instant.ofEpochMilli(nowMs);
    storage
        .coverage()
        .addCovered(
            account.covered().stream()
                .map(one -> one.to().isAfter(now) ? new Period(one.from(), now) : one)
                .toList());
  }

  @Override
  public void map(List<MapEntry> entries) {
    storage.shared().merge(entries, nowMs);
  }

  @Override
  public void people(List<StoredKeys.Person> people) {
    keys.addPeople(people.stream().filter(one -> one.ts() <= nowMs + AHEAD_MS).toList());
  }

  @Override
  public void chat(ArchivedChat archived) {
    Conversation line = archived.line();
    storage
        .chats()
        .update(
            line.recipient(),
            chat -> {
              chat.kind = line.kind();
              chat.isAccepted |= line.accepted();
              chat.readPosition =
                  Math.max(chat.readPosition, Math.min(line.readPosition(), Hlc.of(nowMs, 0)));
              chat.addPeerRead(line.peerRead());
            });
  }

  @Override
  public void keys(Hash chat, List<StoredKeys.Key> some) {
    keys.addKeys(chat, some);
  }

  @Override
  public void ops(Hash chat, List<MemberOp> ops) {
    storage.groups().add(chat, ops);
  }

  @Override
  public void messages(Conversation line, List<ArchivedMessage> messages) {
    List<StoredMessage> rows =
        messages.stream()
            .map(one -> one.toStored(nowMs))
            .filter(
                row ->
                    (row.isShown() || row.isChange()) && History.mayKeep(row.posted().hlc(), nowMs))
            .toList();
    storage.history().add(rows, ChatFacts.of(self, line.recipient(), null, user -> false), nowMs);
    storage.chats().update(line.recipient(), chat -> chat.addActivity(rows));
  }
}
