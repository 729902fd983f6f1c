package dev.parley.client.history;

import dev.parley.base.Stable;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.e2ee.StorageKey;
import dev.parley.client.history.SealedLog.Batch;
import dev.parley.client.history.SearchPage.Found;
import dev.parley.client.history.Selection.Page;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The messages that a user has read on this device, in encrypted files. Thread-safe, and several
 * processes may use it at the same time. The methods block; do not call them on event loops.
 *
 * <p>It keeps up to a gigabyte, then it deletes the oldest 30 days.
 */
@Stable
public final class LocalHistory {

  private static final long MAX_BYTES = 1L << 30;

  private static final BiPredicate<Hash, String> ALL = (chat, text) -> true;

  private final Address self;
  private final StorageKey key;
  private final HistoryFiles files;
  private final StoredChats chats;

  private LocalHistory(Path directory, SigningKey user, long maxBytes) {
    self = user.address();
    key = StorageKey.of(user);
    files = new HistoryFiles(directory, key, maxBytes);
    chats = new StoredChats(new EncryptedFile(directory.resolve("chats"), user));
  }

  /** Opens a user's history in a directory, which does not have to exist yet. */
  public static LocalHistory in(Path directory, SigningKey user) {
    return in(directory, user, MAX_BYTES);
  }

  static LocalHistory in(Path directory, SigningKey user, long maxBytes) {
    return new LocalHistory(directory.toAbsolutePath(), user, maxBytes);
  }

  public Address user() {
    return self;
  }

  /**
   * Adds messages. Skips duplicates, and messages that could not be decrypted, are hidden from the
   * user, or have a time far in the future.
   */
  public void add(Collection<ReadMessage> messages) {
    int next = Partition.periodOf(System.currentTimeMillis()) + 1;
    Map<Hash, Integer> hashes = new HashMap<>();
    Map<Partition, List<ReadMessage>> parts =
        messages.stream()
            .filter(read -> !(read.protection() instanceof Protection.Unreadable))
            .filter(read -> !read.isSilent())
            .collect(
                Collectors.groupingBy(
                    read ->
                        Partition.of(
                            read.message().hlc(),
                            hashes.computeIfAbsent(read.message().chat(), key::hash))));
    parts.keySet().removeIf(part -> part.period() > next);
    if (!parts.isEmpty()) {
      files.change(
          () -> {
            for (Map.Entry<Partition, List<ReadMessage>> part : parts.entrySet()) {
              append(part.getKey(), part.getValue());
            }
          });
    }
  }

  private void append(Partition part, List<ReadMessage> messages) throws IOException {
    SealedLog log = files.log(part);
    List<Batch> batches = log.read(summary -> true);
    List<ReadMessage> all = new ArrayList<>();
    batches.forEach(batch -> all.addAll(MessageBatch.decode(batch, ALL)));
    Set<Hash> known = new HashSet<>();
    all.forEach(read -> known.add(read.message().key()));
    List<ReadMessage> added =
        messages.stream().filter(read -> known.add(read.message().key())).toList();
    if (all.isEmpty()) {
      files.makeRoom();
    }
    if (MessageBatch.needsCompaction(batches)) {
      all.addAll(added);
      log.replace(MessageBatch.encode(all));
    } else if (!added.isEmpty()) {
      log.append(MessageBatch.encode(added));
    }
  }

  /** Lists messages of a chat, with the same pages and cursors as a node. */
  public ReadPage messages(Recipient with, MessageFilter filter) {
    Hash chat = with.chat(self);
    int hash = key.hash(chat);
    Page page =
        select(
            filter,
            part ->
                part.equals(new Partition(part.period(), Math.floorMod(hash, Partition.SHARDS))),
            (in, text) -> in.equals(chat));
    List<Message> records = page.messages().stream().map(ReadMessage::record).toList();
    MessagePage listed = new MessagePage(records, List.of(), page.next(), null);
    return new ReadPage(listed, page.messages(), List.of());
  }

  /**
   * Searches all chats.
   *
   * @param words a message must contain all of them, ignoring case and accents
   */
  public SearchPage search(String words, MessageFilter filter) {
    SearchWords wanted = SearchWords.parse(words);
    Page page = select(filter, part -> true, (chat, text) -> wanted.areIn(text));
    return new SearchPage(
        page.messages().stream().map(read -> new Found(chat(read.message()), read)).toList(),
        page.next());
  }

  private Recipient chat(Message message) {
    if (message.kind() != ChatKind.DM) {
      return new Recipient.Group(message.chat());
    }
    boolean isOwn = message.author().equals(self);
    return new Recipient.Peer(isOwn ? message.peer() : message.author());
  }

  private Page select(
      MessageFilter filter, Predicate<Partition> inParts, BiPredicate<Hash, String> wanted) {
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
          .flatMap(part -> read(part, wanted))
          .filter(read -> selection.contains(read.message()))
          .sorted(selection.messages())
          .forEach(found::add);
    }
    return selection.page(found);
  }

  private Stream<ReadMessage> read(Partition part, BiPredicate<Hash, String> wanted) {
    return files.log(part).read(summary -> MessageBatch.matches(summary, wanted)).stream()
        .flatMap(batch -> MessageBatch.decode(batch, wanted).stream());
  }

  /** Stores conversations from a page of the inbox. */
  public void addConversations(Collection<Conversation> conversations) {
    files.change(() -> chats.add(conversations));
  }

  /**
   * The stored conversations, latest activity first, each with the newest message that was read.
   * The unread counts are those from when the conversations were stored.
   */
  public List<Conversation> conversations() {
    Map<Hash, Conversation> all = chats.read();
    List<Partition> parts = files.partitions();
    int newest = parts.stream().mapToInt(Partition::period).max().orElse(0);
    parts.stream()
        .filter(part -> part.period() >= newest - 1)
        .flatMap(part -> read(part, ALL))
        .map(ReadMessage::message)
        .forEach(
            message ->
                all.compute(
                    message.chat(),
                    (id, noted) -> StoredChats.with(noted, chat(message), message)));
    return StoredChats.latestFirst(all.values());
  }

  /** Deletes what is stored of a chat. */
  public void forget(Recipient with) {
    Hash chat = with.chat(self);
    int shard = Math.floorMod(key.hash(chat), Partition.SHARDS);
    files.change(
        () -> {
          for (Partition part : files.partitions()) {
            if (part.shard() == shard) {
              remove(part, chat);
            }
          }
        });
    chats.remove(chat);
  }

  private void remove(Partition part, Hash chat) throws IOException {
    if (read(part, (in, text) -> in.equals(chat)).findAny().isPresent()) {
      List<ReadMessage> others = read(part, (in, text) -> !in.equals(chat)).toList();
      files.log(part).replace(MessageBatch.encode(others));
    }
  }

  /** Deletes everything. */
  public void forgetAll() {
    files.change(files::deleteAll);
    chats.clear();
  }
}
