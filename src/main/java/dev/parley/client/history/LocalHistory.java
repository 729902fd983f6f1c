package dev.parley.client.history;

import dev.parley.base.Internal;
import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Markdown;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.DeviceMap;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.e2ee.StorageKey;
import dev.parley.client.history.Deadlines.Place;
import dev.parley.client.history.SearchPage.Found;
import dev.parley.client.history.Selection.Page;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages that a user has read on this device, in encrypted files. Thread-safe, and several
 * processes may use it at the same time. The methods block; do not call them on event loops.
 *
 * <p>It erases a message that its author deletes or whose timer runs out, and never stores it
 * again. Only its id, author and times stay. It lists messages as they were written; {@code
 * ChatClient} applies their edits and reactions, and the deletes of admins.
 *
 * <p>It keeps up to a gigabyte, then it deletes the oldest 30 days.
 */
@Stable
public final class LocalHistory {

  private static final long MAX_BYTES = 1L << 30;

  private final Address self;
  private final HistoryFiles files;
  private final StoredChats chats;
  private final Deadlines deadlines;
  private final FetchNotes fetchNotes;
  private final DeviceStore undecrypted;
  private final LongSupplier clock;

  /** The deletions of chats that were applied, so that their messages are not stored again. */
  private final DeviceMap deleted;

  private LocalHistory(
      Address self,
      HistoryFiles files,
      StoredChats chats,
      Deadlines deadlines,
      FetchNotes fetchNotes,
      DeviceMap deleted,
      DeviceStore undecrypted,
      LongSupplier clock) {
    this.undecrypted = undecrypted;
    this.self = self;
    this.files = files;
    this.chats = chats;
    this.deadlines = deadlines;
    this.fetchNotes = fetchNotes;
    this.deleted = deleted;
    this.clock = clock;
  }

  /** Opens a user's history in a directory, which does not have to exist yet. */
  public static LocalHistory in(Path directory, SigningKey user) {
    return in(directory, user, MAX_BYTES);
  }

  static LocalHistory in(Path directory, SigningKey user, long maxBytes) {
    return new LocalHistory(
        user.address(),
        new HistoryFiles(directory.toAbsolutePath(), StorageKey.of(user), maxBytes),
        new StoredChats(new EncryptedFile(directory.resolve("chats"), user)),
        new Deadlines(new EncryptedFile(directory.resolve("deadlines"), user)),
        new FetchNotes(new EncryptedFile(directory.resolve("backlog"), user)),
        new DeviceMap(new EncryptedFile(directory.resolve("deleted"), user)),
        new EncryptedFile(directory.resolve(HistoryFiles.UNDECRYPTED), user),
        System::currentTimeMillis);
  }

  /** The same history with another clock, in Unix milliseconds. */
  @Internal
  public LocalHistory withClock(LongSupplier other) {
    return new LocalHistory(self, files, chats, deadlines, fetchNotes, deleted, undecrypted, other);
  }

  public Address user() {
    return self;
  }

  /** How far {@code ChatClient.fetchAll} has come: what a search has not seen yet. */
  public FetchProgress fetched() {
    return fetchNotes.progress();
  }

  @Internal
  public FetchNotes fetchNotes() {
    return fetchNotes;
  }

  @Internal
  public UndecryptedMessages undecrypted() {
    return new UndecryptedMessages(undecrypted, clock);
  }

  @Internal
  public WholeHistory whole() {
    return new WholeHistory(this, files, chats);
  }

  @Internal
  public long nowMs() {
    return clock.getAsLong();
  }

  /**
   * Adds messages, and the changes of those that it has. Skips duplicates, and messages that are
   * hidden from the user or have a time far in the future. Those whose key is missing are kept
   * apart, and are not listed.
   */
  public void add(Collection<ReadMessage> messages) {
    addKept(messages.stream().map(read -> Kept.of(read, nowMs())).toList());
  }

  void addKept(Collection<Kept> messages) {
    eraseExpired();
    addUndecrypted(messages);
    int next = Partition.periodOf(nowMs()) + 1;
    Map<Hash, List<Kept>> byChat =
        messages.stream()
            .filter(kept -> !(kept.read().protection() instanceof Protection.Unreadable))
            .filter(kept -> Partition.periodOf(Hlc.physicalMs(kept.posted().hlc())) <= next)
            .filter(kept -> kept.isChange() || !kept.read().isSilent())
            .collect(Collectors.groupingBy(Kept::chat));
    if (!byChat.isEmpty()) {
      files.change(
          () -> {
            SharedSettings settings = deleted.read();
            for (Map.Entry<Hash, List<Kept>> chat : byChat.entrySet()) {
              List<Kept> wanted =
                  chat.getValue().stream().filter(kept -> !isDeleted(kept, settings)).toList();
              if (!wanted.isEmpty()) {
                writer(chat.getKey(), null).add(wanted);
              }
            }
          });
    }
  }

  private void addUndecrypted(Collection<Kept> messages) {
    Map<Hash, List<Kept>> byChat =
        messages.stream()
            .filter(kept -> kept.read().awaitsKey() || kept.isDelete())
            .collect(Collectors.groupingBy(Kept::chat));
    if (!byChat.isEmpty()) {
      files.change(() -> byChat.forEach(undecrypted()::add));
    }
  }

  private HistoryWriter writer(Hash chat, GroupState group) {
    return new HistoryWriter(files, deadlines, chats, chat, facts(group), clock.getAsLong());
  }

  private ChatFacts facts(GroupState group) {
    return ChatFacts.ofGroup(self, group, user -> false);
  }

  /** Erases the messages whose timer has run out. Adding, listing and searching do that too. */
  public void eraseExpired() {
    erase(place -> !place.needsGroup(), null);
  }

  /** A disk that is full or read-only must not keep the user from reading. */
  private void eraseExpiredIfPossible() {
    try {
      eraseExpired();
    } catch (UncheckedIOException e) {
      // They are not listed, and the next call tries again.
    }
  }

  /** The groups with a delete that is final now, if its author is still an admin. */
  @Internal
  public List<Hash> groupsToCheck() {
    return deadlines.due(clock.getAsLong()).stream()
        .filter(Place::needsGroup)
        .map(Place::chat)
        .distinct()
        .toList();
  }

  /** Erases the messages of one of the {@link #groupsToCheck} that its admins have deleted. */
  @Internal
  public void eraseHidden(Hash chat, GroupState current) {
    erase(place -> place.needsGroup() && place.chat().equals(chat), current);
  }

  private void erase(Predicate<Place> wanted, GroupState group) {
    for (Place place : deadlines.due(clock.getAsLong())) {
      if (wanted.test(place)) {
        files.change(() -> writer(place.chat(), group).eraseDue(place));
      }
    }
  }

  /**
   * Lists messages of a chat, with the same pages and cursors as a node. A deleted message has an
   * empty text. Changes, and messages that have disappeared, are left out.
   */
  public ReadPage messages(Recipient with, MessageFilter filter) {
    Hash chat = with.chat(self);
    int shard = files.shard(chat);
    Page page =
        select(
            filter,
            part -> part.shard() == shard,
            file -> file.messages(chat).stream().filter(kept -> !hasDisappeared(kept)));
    List<Message> records = page.messages().stream().map(ReadMessage::record).toList();
    MessagePage listed = new MessagePage(records, List.of(), page.next(), null);
    return new ReadPage(listed, page.messages(), List.of());
  }

  private boolean hasDisappeared(Kept kept) {
    return kept.posted().hasDisappeared(clock.getAsLong());
  }

  private MessageView view(Kept kept, List<Posted> changes, ChatFacts facts) {
    return MessageView.of(kept.posted(), changes, facts, clock.getAsLong());
  }

  /**
   * The stored changes of messages, and those of the messages that are erased.
   *
   * @param times the ids of the messages, each with the time of its stamp
   */
  @Internal
  public List<Kept> changes(Hash chat, Map<Hash, Long> times) {
    int shard = files.shard(chat);
    return times.values().stream()
        .map(Partition::periodOf)
        .distinct()
        .flatMap(
            period -> files.file(new Partition(period, shard)).about(chat, times.keySet()).stream())
        .toList();
  }

  /**
   * Searches all chats. An edited message is found by its latest words. The words that a sender put
   * under a mention are not searched.
   *
   * @param words a message must contain all of them, ignoring case and accents
   */
  public SearchPage search(String words, MessageFilter filter) {
    return search(words, null, null, filter, chat -> null);
  }

  /**
   * Searches a chat, the messages of an author, or both; null means all. With either, the words may
   * be empty.
   *
   * @param groups returns the state of a group, or null; what its admins have deleted is not found
   */
  @Internal
  public SearchPage search(
      String words,
      Recipient in,
      Address author,
      MessageFilter filter,
      Function<Hash, GroupState> groups) {
    boolean isNarrowed = in != null || author != null;
    SearchWords wanted =
        isNarrowed && words.isBlank() ? new SearchWords(List.of()) : SearchWords.parse(words);
    Hash chat = in == null ? null : in.chat(self);
    Page page =
        select(
            filter,
            part -> chat == null || part.shard() == files.shard(chat),
            file ->
                file
                    .read(
                        one ->
                            (chat == null || chat.equals(one.chat())) && wanted.areIn(one.text()))
                    .stream()
                    .filter(kept -> author == null || author.equals(kept.read().message().author()))
                    .collect(Collectors.groupingBy(Kept::chat))
                    .entrySet()
                    .stream()
                    .flatMap(hits -> matching(file, hits.getKey(), hits.getValue(), wanted, groups))
                    .filter(
                        kept -> author == null || author.equals(kept.read().message().author())));
    return new SearchPage(
        page.messages().stream().map(read -> new Found(chat(read.message()), read)).toList(),
        page.next());
  }

  /**
   * The messages that are shown with the words now.
   *
   * @param hits the messages and edits that have the words
   */
  private Stream<Kept> matching(
      PartitionFile file,
      Hash chat,
      List<Kept> hits,
      SearchWords wanted,
      Function<Hash, GroupState> groups) {
    Set<Hash> ids = new HashSet<>();
    hits.forEach(hit -> ids.addAll(hit.isChange() ? hit.targets() : List.of(hit.id())));
    List<Kept> messages = hits.stream().anyMatch(Kept::isChange) ? file.messages(chat) : hits;
    ChangeIndex changes = file.changes(chat, ids);
    boolean needsMembers =
        Stream.concat(hits.stream(), changes.all().stream())
            .anyMatch(kept -> kept.isDelete() || kept.hasMentions());
    ChatFacts facts =
        chat(hits.get(0).read().message()) instanceof Recipient.Peer peer
            ? ChatFacts.ofDialog(self, peer.address(), user -> false)
            : facts(needsMembers ? groups.apply(chat) : null);
    return messages.stream()
        .filter(kept -> ids.contains(kept.id()))
        .filter(
            kept -> {
              MessageView view = view(kept, changes.posted(kept.id()), facts);
              boolean isAsIndexed = changes.of(kept.id()).isEmpty() && !kept.hasMentions();
              return view.state() == MessageView.State.SHOWN
                  && (isAsIndexed || wanted.areIn(SearchWords.fold(visibleWords(view.content()))));
            });
  }

  /** The index also has the words under mentions: which mentions count is not known in advance. */
  private static String visibleWords(Content content) {
    return Markdown.withLabels(content.searchText(), content.markup(), mention -> " ");
  }

  private Recipient chat(Message message) {
    if (message.kind() != ChatKind.DM) {
      return new Recipient.Group(message.chat());
    }
    boolean isOwn = message.author().equals(self);
    return new Recipient.Peer(isOwn ? message.peer() : message.author());
  }

  private Page select(
      MessageFilter filter,
      Predicate<Partition> inParts,
      Function<PartitionFile, Stream<Kept>> wanted) {
    eraseExpiredIfPossible();
    Selection selection = Selection.of(filter);
    Map<Integer, List<Partition>> periods =
        files.partitions().stream()
            .filter(inParts.and(selection::touches))
            .collect(
                Collectors.groupingBy(
                    Partition::period,
                    () -> new TreeMap<>(selection.periods()),
                    Collectors.toList()));
    List<ReadMessage> found = new ArrayList<>();
    for (List<Partition> period : periods.values()) {
      if (selection.isFull(found)) {
        break;
      }
      period.stream()
          .map(files::file)
          .flatMap(wanted)
          .map(Kept::read)
          .filter(read -> selection.contains(read.message()))
          .sorted(selection.messages())
          .forEach(found::add);
    }
    return selection.page(found);
  }

  /** Stores conversations from a page of the inbox. */
  public void addConversations(Collection<Conversation> conversations) {
    files.change(() -> chats.add(withoutDeletedPreviews(conversations)));
  }

  /** A list can be older than a delete that the device has: it was slow, or its node is behind. */
  private List<Conversation> withoutDeletedPreviews(Collection<Conversation> listed) {
    Map<Hash, Conversation> stored = chats.read();
    Map<Partition, Set<Hash>> unchecked = new HashMap<>();
    int now = Partition.periodOf(clock.getAsLong());
    for (Conversation line : listed) {
      Conversation old = stored.get(line.chat());
      Preview last = line.last();
      if (last != null
          && (old == null || old.last() == null || !old.last().id().equals(last.id()))) {
        // A delete is beside its target or, without one, in the period of its own stamp.
        int shard = files.shard(line.chat());
        for (Partition part : List.of(Partition.of(last.hlc(), shard), new Partition(now, shard))) {
          unchecked.computeIfAbsent(part, absent -> new HashSet<>()).add(last.id());
        }
      }
    }
    Set<Hash> deleted = new HashSet<>();
    unchecked.forEach((part, ids) -> deleted.addAll(files.file(part).targetsOfDeletes(ids)));
    return listed.stream()
        .map(
            line ->
                line.last() != null && deleted.contains(line.last().id())
                    ? line.withLast(null)
                    : line)
        .toList();
  }

  /**
   * The stored conversations, latest activity first, each with the newest message that was read.
   * The unread counts are those from when the conversations were stored.
   */
  public List<Conversation> conversations() {
    eraseExpiredIfPossible();
    Map<Hash, Conversation> all = chats.read();
    List<Partition> parts = files.partitions();
    int newest = parts.stream().mapToInt(Partition::period).max().orElse(0);
    parts.stream()
        .filter(part -> part.period() >= newest - 1)
        .forEach(part -> addPreviews(files.file(part).read(summary -> true), all));
    return StoredChats.latestFirst(all.values());
  }

  /** The admins are not known here, so a message with any delete gives no preview. */
  private void addPreviews(List<Kept> stored, Map<Hash, Conversation> all) {
    ChangeIndex changes = new ChangeIndex();
    stored.stream().filter(Kept::isChange).forEach(changes::add);
    for (Kept kept : stored) {
      MessageView view = view(kept, changes.posted(kept.id()), facts(null));
      if (!kept.isChange()
          && view.state() == MessageView.State.SHOWN
          && changes.of(kept.id()).stream().noneMatch(Kept::isDelete)) {
        Message message = kept.read().message();
        Content shown = withAllMentions(kept, changes, view);
        all.compute(
            kept.chat(), (id, noted) -> StoredChats.with(noted, chat(message), message, shown));
      }
    }
  }

  /** The members are not known here either, so every mention counts. */
  private static Content withAllMentions(Kept kept, ChangeIndex changes, MessageView view) {
    if (!(view.content() instanceof Content.Text text)) {
      return view.content();
    }
    Posted source =
        changes.posted(kept.id()).stream()
            .filter(change -> change.content() instanceof Content.Edit)
            .filter(edit -> edit.author().equals(kept.posted().author()))
            .filter(
                edit -> edit.ts() == view.editedAt() && edit.content().text().equals(text.text()))
            .findFirst()
            .orElse(kept.posted());
    return text.withMarkup(source.content().markup());
  }

  /** Deletes what is stored of a chat. */
  public void forget(Recipient with) {
    Hash chat = with.chat(self);
    fetchNotes.forget(chat);
    files.change(
        () -> {
          for (Partition part : files.partitions(chat)) {
            files.file(part).remove(chat);
          }
          deadlines.removeIf(chat::equals);
          undecrypted().removeIf(chat, any -> true);
        });
    chats.remove(chat);
    eraseExpiredIfPossible();
  }

  /** Erases what the user has deleted with a chat on any device, and never stores it again. */
  @Internal
  public void eraseDeleted(SharedSettings settings) {
    for (Recipient with : settings.deletedSince(deleted.read())) {
      Hash chat = with.chat(self);
      files.change(
          () -> {
            for (Partition part : files.partitions(chat)) {
              files.file(part).remove(chat, kept -> isDeleted(kept, settings));
            }
            chats.remove(chat);
            undecrypted().removeIf(chat, one -> settings.isDeleted(with, one.hlc(), one.author()));
            deleted.copyDeletion(with, settings);
          });
    }
  }

  private boolean isDeleted(Kept kept, SharedSettings settings) {
    Message message = kept.read().message();
    return settings.isDeleted(chat(message), message.hlc(), message.author());
  }

  /** Deletes everything. */
  public void forgetAll() {
    fetchNotes.forgetAll();
    files.change(
        () -> {
          files.deleteAll();
          deadlines.removeIf(chat -> true);
        });
    chats.clear();
  }
}
