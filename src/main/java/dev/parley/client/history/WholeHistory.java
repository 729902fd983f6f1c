package dev.parley.client.history;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import dev.parley.protocol.Signed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes a history in bulk: for archives, exports and fetching. The methods block. */
public final class WholeHistory {

  private final LocalHistory history;
  private final HistoryFiles files;
  private final StoredChats chats;

  WholeHistory(LocalHistory history, HistoryFiles files, StoredChats chats) {
    this.history = history;
    this.files = files;
    this.chats = chats;
  }

  /** The listed chats, and all others that have a message. */
  public List<Conversation> chats() {
    Map<Hash, Conversation> all = chats.read();
    for (Partition part : files.partitions()) {
      for (Kept kept : files.file(part).read(summary -> !all.containsKey(summary.chat()))) {
        all.computeIfAbsent(kept.chat(), chat -> unlisted(kept.read().message()));
      }
    }
    return StoredChats.latestFirst(all.values());
  }

  private Conversation unlisted(Message message) {
    boolean isOwn = message.author().equals(history.user());
    Address peer = isOwn || message.peer() == null ? message.peer() : message.author();
    return new Conversation(
        message.chat(), message.kind(), peer, "", isOwn, message.hlc(), null, 0, false, 0, null);
  }

  /** Lists the chats that are not listed yet. */
  public void addChats(Collection<Conversation> added) {
    files.change(
        () -> {
          Set<Hash> listed = chats.read().keySet();
          chats.add(added.stream().filter(one -> !listed.contains(one.chat())).toList());
        });
  }

  /**
   * The messages of a chat in parts of 30 days, the oldest first. Each part is read when it is
   * needed, and has the changes of its messages. Texts with a timer and their changes are left out.
   */
  public Iterable<List<Kept>> lasting(Hash chat) {
    List<Partition> parts = new ArrayList<>(files.partitions(chat));
    Collections.reverse(parts);
    return () -> parts.stream().map(part -> lasting(chat, part)).iterator();
  }

  private List<Kept> lasting(Hash chat, Partition part) {
    List<Kept> all = files.file(part).read(summary -> summary.chat().equals(chat));
    Set<Hash> timed =
        all.stream()
            .filter(kept -> kept.posted().hasDisappeared(Long.MAX_VALUE))
            .map(Kept::id)
            .collect(Collectors.toSet());
    ChangeIndex latest = new ChangeIndex();
    all.stream()
        .filter(kept -> kept.isChange() && !timed.containsAll(kept.targets()))
        .forEach(latest::add);
    return Stream.concat(
            all.stream().filter(kept -> !kept.isChange() && !timed.contains(kept.id())),
            latest.all().stream())
        .sorted(Comparator.<Kept>comparingLong(kept -> kept.posted().hlc()).thenComparing(Kept::id))
        .toList();
  }

  /**
   * Adds messages of a chat, so that they survive a power failure. An erased one erases the stored
   * copy.
   *
   * @return false if the file of their 30 days is full, so that some may have been dropped
   */
  public boolean add(Hash chat, Collection<Kept> messages) {
    if (messages.isEmpty()) {
      return true;
    }
    history.addKept(messages);
    files.change(
        () -> {
          for (Partition part : files.partitions(chat)) {
            files.log(part).force();
          }
        });
    int shard = files.shard(chat);
    return messages.stream()
        .map(kept -> Partition.of(kept.posted().hlc(), shard))
        .distinct()
        .map(files::log)
        .noneMatch(SealedLog::isFull);
  }

  /**
   * Adds the history of the user's old key. Its dialogs become those of this key, as if this key
   * had written them. It can be repeated.
   */
  public void takeOver(LocalHistory old) {
    old.eraseExpired();
    List<Partition> parts = new ArrayList<>(old.whole().files.partitions());
    parts.sort(Comparator.comparingInt(Partition::period));
    for (Partition part : parts) {
      history.add(
          old.whole().files.file(part).read(summary -> true).stream()
              .filter(kept -> kept.erased() == null)
              .map(kept -> inOwnDialog(kept.read(), old.user()))
              .toList());
    }
  }

  private ReadMessage inOwnDialog(ReadMessage read, Address old) {
    Message it = read.message();
    if (it.kind() != ChatKind.DM) {
      return read;
    }
    Address author = it.author().equals(old) ? history.user() : it.author();
    Address peer = it.peer().equals(old) ? history.user() : it.peer();
    Signed by = it.signed();
    Message moved =
        Message.stored(
            it.key(),
            new Recipient.Peer(peer).chat(author),
            ChatKind.DM,
            peer,
            it.type(),
            it.text().getBytes(StandardCharsets.UTF_8),
            it.control(),
            it.directive(),
            new Signed(author, by.originTs(), by.origin(), by.version(), by.signature(), by.hlc()));
    return new ReadMessage(moved, moved, read.protection());
  }
}
