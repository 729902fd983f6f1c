package dev.parley.client.archive;

import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.chat.ChatStorage;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.history.FetchProgress.Period;
import dev.parley.client.history.LocalHistory;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.MemberOp;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleConsumer;

/** Merges an archive into a device's storage. Each step can be repeated. */
final class Merge implements ArchiveReader.Visitor {

  /** What is dated further ahead would keep later changes from counting. */
  private static final long AHEAD_MS = Duration.ofMinutes(10).toMillis();

  private final ChatStorage storage;
  private final LocalHistory history;
  private final StoredKeys keys;
  private final MessageMerge texts;
  private final Map<Hash, Conversation> chats = new HashMap<>();
  private final Map<Hash, Long> newest = new HashMap<>();

  Merge(ChatStorage storage) {
    this.storage = storage;
    this.history = storage.history();
    this.keys = new StoredKeys(storage.keys(), history.user());
    this.texts = new MessageMerge(storage, type -> !needsTarget(type));
  }

  private static boolean needsTarget(Content.Type type) {
    return type == Content.Type.EDIT || type == Content.Type.REACTION;
  }

  /**
   * It reads twice: messages may come in any order, and a history takes no edit before its text.
   */
  void run(Archive archive, ArchivedAccount account, DoubleConsumer progress) throws IOException {
    if (account.secret() != null) {
      keys.addSecret(account.secret());
    }
    archive.read(this, share -> progress.accept(share / 2));
    texts.flush();
    MessageMerge changes = new MessageMerge(storage, Merge::needsTarget);
    archive.read(changes, share -> progress.accept((1 + share) / 2));
    changes.flush();
    history.whole().addChats(chats.values().stream().map(this::listed).toList());
    if (!texts.isComplete() || !changes.isComplete()) {
      throw new IOException(
          "some messages may be left out: the history has no room for so many in 30 days. The rest was restored. Keep the archive.");
    }
    Instant now = Instant.ofEpochMilli(history.nowMs());
    history
        .fetchNotes()
        .addCovered(
            account.covered().stream()
                .map(one -> one.to().isAfter(now) ? new Period(one.from(), now) : one)
                .toList());
  }

  @Override
  public void map(List<MapEntry> entries) {
    storage.shared().merge(entries, history.nowMs());
    history.eraseDeleted(storage.shared().read());
  }

  @Override
  public void people(List<StoredKeys.Person> people) {
    keys.addPeople(people.stream().filter(one -> one.ts() <= history.nowMs() + AHEAD_MS).toList());
  }

  @Override
  public void chat(ArchivedChat chat) {
    Conversation line = chat.line();
    chats.put(line.chat(), line);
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
  public void messages(Conversation chat, List<ArchivedMessage> messages) {
    messages.forEach(one -> newest.merge(chat.chat(), one.message().hlc(), Math::max));
    texts.messages(chat, messages);
  }

  private Conversation listed(Conversation line) {
    GroupState state = storage.groups().state(line.chat());
    String title = state == null || state.group() == null ? "" : state.group().title();
    return new Conversation(
        line.chat(),
        line.kind(),
        line.peer(),
        title,
        line.accepted(),
        newest.getOrDefault(line.chat(), 0L),
        null,
        0,
        false,
        line.readPosition(),
        line.peerRead());
  }
}
