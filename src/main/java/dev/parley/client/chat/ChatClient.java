package dev.parley.client.chat;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.Attachment;
import dev.parley.client.ClientOptions;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage;
import dev.parley.client.GroupClient;
import dev.parley.client.IdentityBlob;
import dev.parley.client.LiveEvent;
import dev.parley.client.Markup;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.Actions;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileClient;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.history.Answer;
import dev.parley.client.history.FetchProgress;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.streams.ReadStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;

/**
 * A client for chatting: it encrypts, verifies, quotes what replies answer, and hides blocked
 * users. Thread-safe; no method blocks, unless it is built on {@link ParleyClient#blocking}.
 *
 * <pre>{@code
 * ChatClient chat = ChatClient.create(vertx, options, ChatStorage.beside(keyFile, key));
 * chat.incoming().handler(message -> chat.reply(message, "You said: " + message.text()));
 * }</pre>
 */
@Stable
public final class ChatClient {

  /** How long {@link #close} waits for the exchange of keys. */
  private static final long SETTLE_SECONDS = 10;

  private final EncryptedClient client;
  private final ChatStorage storage;
  private final FileClient files;
  private final ChatReader reader;
  private final ChatWriter writer;
  private final LinkCleaner cleaner;
  private final ContinuedDialogs dialogs;

  /** Null if the storage keeps no nodes. */
  private final KnownNodes nodes;

  private ChatClient(ParleyClient plain, ChatStorage storage) {
    this.client =
        EncryptedClient.of(
            plain,
            storage.keys(),
            storage.groups(),
            (encrypted, chat) -> ChatReader.isAccepted(encrypted, storage.shared(), chat));
    this.storage = storage;
    this.reader = new ChatReader(client, storage);
    this.files = FileClient.of(client, storage.uploads());
    this.writer = new ChatWriter(client, files, reader);
    this.cleaner = new LinkCleaner(client.plain());
    this.dialogs = new ContinuedDialogs(client, storage.shared());
    this.nodes = storage.nodes() == null ? null : KnownNodes.keep(client.plain(), storage.nodes());
    reader.eraseExpired();
  }

  /** Creates a client. It connects with the first request. */
  public static ChatClient create(Vertx vertx, ClientOptions options, ChatStorage storage) {
    return of(ParleyClient.create(vertx, options), storage);
  }

  /** Creates a client on the connections of another one. */
  public static ChatClient of(ParleyClient client, ChatStorage storage) {
    return new ChatClient(client, storage);
  }

  /** The user's address. */
  public Address address() {
    return client.plain().address();
  }

  /** The client below this one, for the user's keys and name. It knows nothing of blocking. */
  public EncryptedClient encrypted() {
    return client;
  }

  /** Fetches the {@link ChatMessage#downloads} of messages, and cancels uploads. */
  public FileClient files() {
    return files;
  }

  /** Creates and changes groups and channels. */
  public GroupClient groups() {
    return client.plain().groups();
  }

  /** Joins by links, and makes and revokes them. */
  public LinkClient links() {
    return LinkClient.of(client.plain());
  }

  /** The private network that the node is in, with its people. */
  public NetworkClient network() {
    return NetworkClient.of(client.plain());
  }

  /** What the user's devices agree on: nicknames, mutes, pins and more. */
  public DevicesClient devices() {
    return reader.devices();
  }

  /** Locks out a stolen key, and tells who has a new one. */
  public KeyChangeClient keyChanges() {
    return new KeyChangeClient(this);
  }

  /** Sends a text; see {@link #send(Recipient, Outgoing)}. */
  public Future<Sent> send(Recipient to, String text) {
    return send(to, Outgoing.of(text));
  }

  /** Answers a message in its chat. Readers see the message quoted above the answer. */
  public Future<Sent> reply(ChatMessage to, String text) {
    return send(to.chat(), Outgoing.of(text).withReplyTo(to.id()));
  }

  /**
   * Sends a text, files or both. To keep the order of messages, wait for each before the next. The
   * message gets the chat's {@link #timer}.
   *
   * @return fails with {@link NoEncryptionException} in a dialog with somebody who has no key (see
   *     {@link Outgoing#unencrypted}), and with {@link MissingKeysException} if this device lacks
   *     the user's keys
   */
  public Future<Sent> send(Recipient to, Outgoing message) {
    return writer.send(to, message).map(ChatWriter.Written::sent);
  }

  /**
   * Reacts to a message. It replaces the user's earlier reaction to it.
   *
   * @param emoji one emoji, or empty to take the reaction back
   * @return fails with {@link Malformed} if the {@link #message} is not found, or if other clients
   *     would ignore the change; so do {@link #edit}, {@link #delete} and {@link #forward}
   */
  public Future<Sent> react(Recipient chat, Hash id, String emoji) {
    return writer.react(chat, id, emoji);
  }

  /** Replaces the text of one of the user's messages. Its files, quote and timer stay. */
  public Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return writer.edit(chat, id, text, markup);
  }

  /**
   * Deletes up to 16 messages for everybody: the user's own, or as an admin anybody's. Nodes delete
   * the user's own, with their edits and files. Those of others are erased by clients.
   */
  public Future<Sent> delete(Recipient chat, Collection<Hash> ids) {
    return writer.delete(chat, ids);
  }

  /** Sends a copy of a message, without its author. Its files are downloaded and encrypted anew. */
  public Future<Sent> forward(Recipient from, Hash id, Recipient to) {
    return writer
        .target(from, id, Actions::forward, "you cannot forward this message")
        .compose(
            message ->
                names(message.users())
                    .compose(
                        names -> copy(from, message.state(), user -> names.getOrDefault(user, ""))))
        .compose(copy -> send(to, copy));
  }

  /** What to send to forward a text. */
  Future<Outgoing> copy(Recipient from, MessageState message, Function<Address, String> name) {
    Content.Text text = (Content.Text) message.view().content();
    List<FileUpload> copies = new ArrayList<>();
    Future<?> copied = Future.succeededFuture();
    for (Attachment file : text.files()) {
      FileDownload download = FileDownload.of(from, message.message().author(), file);
      copied = copied.compose(before -> files.copy(download)).map(copies::add);
    }
    return copied.map(all -> Outgoing.forwarding(text, copies, name));
  }

  /**
   * Makes the new messages of everybody in a chat disappear after a time. In a group only admins
   * can set it.
   *
   * @param timer whole seconds; zero turns it off
   */
  public Future<Receipt> setTimer(Recipient chat, Duration timer) {
    return writer.setTimer(chat, timer);
  }

  /**
   * Sets whether new members of a group or channel see earlier messages. It is for admins, and
   * opens neither what was written while it was off, nor disappearing messages.
   */
  public Future<Receipt> setHistory(Hash group, boolean isOn) {
    return groups().setHistory(group, isOn);
  }

  /** The time after which new messages in a chat disappear; zero for never. It asks the node. */
  public Future<Duration> timer(Recipient chat) {
    return writer.timer(chat);
  }

  /**
   * The texts and files that others write to the user from now on, in all chats. An undecrypted
   * message comes when its key does. One that cannot be processed is left out. The log warns of
   * that, and of each outage. Use {@link #events} to see these too, or to resume after a restart.
   */
  public ReadStream<ChatMessage> incoming() {
    ChatFeed feed = new ChatFeed(client, reader);
    return client.plain().events(null, event -> apply(feed, event).map(this::incoming));
  }

  /** Events are the clock of a running client, so they also start its regular work. */
  private Future<List<ChatEvent>> apply(ChatFeed feed, LiveEvent event) {
    cleaner.note(event);
    if (!(event instanceof LiveEvent.Interrupted)) {
      cleaner.runIfDue();
      reader.eraseDue();
      return feed.apply(event).andThen(done -> devices().tick());
    }
    return feed.apply(event);
  }

  private List<ChatMessage> incoming(List<ChatEvent> events) {
    List<ChatMessage> messages = new ArrayList<>();
    for (ChatEvent event : events) {
      if (event instanceof ChatEvent.Received it) {
        messages.add(it.message());
      } else if (event instanceof ChatEvent.Decrypted it) {
        messages.add(it.message());
      } else if (event instanceof ChatEvent.Failed it) {
        LoggerFactory.getLogger(ChatClient.class)
            .warn("An event was skipped (chat: {}): {}", it.chat(), it.cause().toString());
      } else if (event instanceof ChatEvent.Other it
          && it.event() instanceof LiveEvent.Interrupted lost) {
        LoggerFactory.getLogger(ChatClient.class)
            .warn(
                "No messages arrive from {}; trying again: {}",
                client.plain().urls(),
                lost.reason());
      }
    }
    messages.removeIf(
        message ->
            message.own()
                || message.deletedBy() != null
                || !(message.content() instanceof Content.Text));
    return messages;
  }

  /** Everything that happens in the user's chats from now on. */
  public ReadStream<ChatEvent> events() {
    return events(null);
  }

  /**
   * The same after a cursor. The stream connects and reconnects as {@link
   * ParleyClient#events(String)} does.
   *
   * @param after the {@link ChatEvent#cursor} of the last event that was handled; null to begin now
   */
  public ReadStream<ChatEvent> events(String after) {
    ChatFeed feed = new ChatFeed(client, reader);
    return client.plain().events(after, event -> apply(feed, event));
  }

  /**
   * Lists messages of a chat, after their edits, reactions and deletes. The limit counts the
   * messages that people see. With a history, it answers from there if no node does.
   *
   * <p>For a page in the past it reads the later messages too, to find their changes: each one once
   * while the client runs, and at most 20 000 in a call. See {@link ChatPage#hasAllChanges}.
   */
  public Future<Answer<ChatPage>> messages(Recipient with, MessageFilter filter) {
    return dialogs.messages(
        with, filter, (chat, part) -> reader.messages(chat, part, PageFetch.MAX_REQUESTS));
  }

  /**
   * One message with its changes, such as the one that a reply quotes. It is looked for in about
   * the latest 20 000 of the chat. Empty if it is not there, is hidden, or has disappeared.
   */
  public Future<Optional<ChatMessage>> message(Recipient chat, Hash id) {
    return reader.find(chat, id);
  }

  /**
   * Lists conversations, latest activity first, without those that blocking hides. The unread
   * counts are the node's, and include hidden messages. A preview shows its message after edits;
   * that of a deleted message is a {@link Content.Delete}. A change moves no chat up within its
   * page. The last page also has the contacts whose messages have expired, even above the limit.
   *
   * @param after the {@code next} of the previous page, null for the first
   */
  public Future<Answer<ConversationPage>> conversations(InboxFilter only, int limit, String after) {
    return reader.conversations(only, limit, after).compose(dialogs::rows);
  }

  /**
   * Those of the given requests that are not from strangers: dialogs with a fellow member, and
   * groups and channels to which one has added the user. Fellow members are the members of the
   * groups, but not channels, that the user has accepted, and the people of the user's private
   * network. Show these chats with the accepted ones.
   */
  public Future<Set<Recipient>> fromFellowMembers(Collection<Recipient> requests) {
    return new FellowChats(client).among(requests);
  }

  /**
   * Fetches all messages of the accepted chats into the history, the newest first. The next call
   * goes on where one has ended.
   *
   * @param progress is called after each page, and must not block
   */
  public Future<FetchProgress> fetchAll(Consumer<FetchProgress> progress) {
    return fetch(chat -> true, progress);
  }

  /** The same for some of the accepted chats. */
  @Internal
  public Future<FetchProgress> fetch(Predicate<Recipient> chats, Consumer<FetchProgress> progress) {
    return client
        .plain()
        .compute(() -> new Backfill(this, PageFetch.PAGE, progress, () -> true))
        .compose(backfill -> backfill.run(chats));
  }

  /** Searches the history, and fails if there is none; see {@link ChatStorage#search}. */
  public Future<ChatPage> search(String words, MessageFilter filter) {
    return search(words, null, null, filter);
  }

  /**
   * The same in one chat, of one author, or both; null means all. With either, the words may be
   * empty.
   */
  public Future<ChatPage> search(
      String words, Recipient chat, Address author, MessageFilter filter) {
    return client
        .plain()
        .compute(
            () ->
                new ChatSearch(storage, client::knownGroupState, reader.nowMs())
                    .search(words, chat, author, filter));
  }

  /**
   * Marks a chat as read up to a position, such as {@link ChatMessage#hlc}. Others in it learn
   * that.
   */
  public Future<Receipt> markRead(Recipient chat, long position) {
    return client.plain().markRead(chat, position);
  }

  /**
   * Tells the others in a chat that the user is typing. Call it for each keystroke: it sends at
   * most one signal in four seconds, and does not repeat one that fails.
   */
  public Future<Void> typing(Recipient chat) {
    return client.plain().typing(chat);
  }

  /**
   * The names of the users who have one and are not blocked. A name proves nothing: show a part of
   * the address too.
   */
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return reader.blocking().compose(blocking -> client.names(users).map(blocking::withoutHidden));
  }

  /**
   * Sets the user's public picture; an empty array removes it. It is not encrypted.
   *
   * @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is removed.
   * @return fails with {@link Malformed} if it is not
   */
  public Future<Void> setPicture(byte[] file) {
    return client.setPicture(file);
  }

  /**
   * Fetches a user's picture; empty if there is none that is safe to decode, or the user is
   * blocked. A picture proves nothing: anybody can copy it.
   */
  public Future<Optional<byte[]>> picture(Address user) {
    return blocked()
        .compose(
            blocked ->
                blocked.contains(user)
                    ? Future.succeededFuture(Optional.<Identity>empty())
                    : client.plain().identity(user))
        .map(
            found ->
                found.flatMap(it -> IdentityBlob.parse(it.blob())).flatMap(IdentityBlob::picture));
  }

  /** The title, the members and the latest changes of a group or channel. */
  public Future<GroupDetails> group(Hash chat) {
    return client
        .groupState(chat)
        .compose(state -> client.groupOps(chat).compose(ops -> details(state, ops)));
  }

  private Future<GroupDetails> details(GroupState state, List<MemberOp> ops) {
    return reader
        .blocking()
        .compose(blocking -> client.plain().compute(() -> GroupDetails.of(state, ops, blocking)));
  }

  /**
   * What a change has done to its group; empty if it has no effect, or if the user is not a member.
   */
  public Future<Optional<GroupUpdate>> update(LiveEvent.GroupChange change) {
    MemberOp op = change.op();
    return change.standing() == null || change.isOfNetwork()
        ? Future.succeededFuture(Optional.empty())
        : client
            .groupState(op.chat())
            .compose(
                state -> client.groupOps(op.chat()).map(ops -> GroupUpdate.of(op, state, ops)));
  }

  /**
   * Hides a user on all of this user's {@link #devices}: the dialog, the name, what the user writes
   * in groups, and new groups to which the user adds this one. Nobody learns of it.
   */
  public Future<Void> block(Address user) {
    return devices().setBlocked(List.of(user), true);
  }

  public Future<Void> unblock(Address user) {
    return client
        .plain()
        .compute(
            () -> {
              List<Address> keys = new ArrayList<>(storage.shared().read().blocked());
              // The block may be that of an earlier key.
              keys.removeIf(
                  one -> !client.knownKeyChanges().followers(List.of(one)).contains(user));
              keys.add(user);
              return keys;
            })
        .compose(keys -> devices().setBlocked(keys, false));
  }

  /** The blocked users, ordered by address. */
  public Future<Set<Address>> blocked() {
    return reader.blocking().map(Blocking::users);
  }

  /**
   * Answers the key requests that the client has seen and asks for the keys that it has missed; see
   * {@link EncryptedClient#settleKeys}. Then it closes the client's connections, and ends its
   * streams.
   */
  public Future<Void> close() {
    Future<?> settled = client.settleKeys();
    return (settled.isComplete() ? settled : settled.timeout(SETTLE_SECONDS, TimeUnit.SECONDS))
        .transform(done -> nodes == null ? Future.succeededFuture() : nodes.saveWrites().mapEmpty())
        .compose(saved -> client.plain().close());
  }

  ChatStorage storage() {
    return storage;
  }

  ContinuedDialogs dialogs() {
    return dialogs;
  }

  ChatReader reader() {
    return reader;
  }

  ChatWriter writer() {
    return writer;
  }
}
