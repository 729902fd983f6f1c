package dev.parley.client.chat;

import dev.parley.base.Malformed;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.files.FileDownload;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The live state of a user's conversations, for a user interface: the list, the loaded messages,
 * names, and the messages that wait to be sent. Use it, and all that it returns, on one thread.
 */
public final class ChatModel {

  /** The state of the connection to the node. */
  public enum Connection {
    CONNECTING,
    LIVE,
    OFFLINE,
    /** The nodes are private, and the user is not in their network. The model stops connecting. */
    NOT_INVITED
  }

  /** What the model asks of a user interface, and tells it. It is called on the model's thread. */
  public interface Listener {

    /** A name or title as the interface shows it. Names that then look alike are told apart. */
    default String escape(String text) {
      return text;
    }

    /**
     * Whether the user sees the end of the open conversation, so that new messages count as read.
     */
    default boolean isReading(Chat open) {
      return true;
    }

    /** An unread message or an invitation has arrived, and it is not a message request. */
    default void unread(Chat chat) {}

    /** An unread message that has just arrived mentions the user. It is {@link #unread} too. */
    default void mentioned(Chat chat) {}

    /** A page of messages was loaded. */
    default void loaded(Chat chat) {}

    default void connected() {}

    /** The model has applied a live event. It may still be loading the names for it. */
    default void applied(ChatEvent event) {}

    /** Another device of the user is new in the list of {@link ChatList#settings}. */
    default void newDevice() {}

    /** Tells after each connection whether this device has the user's keys. */
    default void keysChecked(KeyStatus status) {}

    /** The user is no longer a member of the open group. */
    default void removed(Chat open) {}

    /** A live event has a wrong signature. */
    default void rejectedEvent(String reason) {}

    /** A page has messages with a wrong signature or author, which are left out. */
    default void rejectedMessages(int count) {}

    /** A message was sent, but these members have no key and cannot read it. */
    default void excluded(List<Address> members) {}

    /** The messages of a dialog wait until its peer has a key for encrypted messages. */
    default void waitsForKey(Chat dialog) {}

    /** A message was not sent, and is not tried again. */
    default void refused(Chat chat, Outgoing message, Throwable failure) {}

    /** A reaction, edit, delete or timer was not sent. It is undone, and is not tried again. */
    default void refusedChange(Chat chat, Content change, Throwable failure) {
      failed(failure);
    }

    /** A request failed. */
    default void failed(Throwable failure) {}
  }

  final ChatClient client;
  final Listener listener;
  final Address self;
  final Names names;
  final ChatList chats;
  final Loader loader;
  final RowUpdates rows = new RowUpdates(this);
  final RequestCheck requests;
  final Outbox outbox;

  final Typists typists;

  /** Whether an op may have made earlier messages visible since {@link BackgroundFetch} began. */
  boolean mayLackMessages;

  Connection connection = Connection.CONNECTING;

  /** For each other node, the time up to which it is known to have the same messages. */
  List<Long> equalSince = List.of();

  /** How long the node keeps messages. */
  Duration kept = Limits.RETENTION;

  private final Executor thread;
  private final LiveFeed feed;
  private final Runnable settingsChanged;
  private final Consumer<Recipient> storeChanged;

  /** The results that were passed to {@link #use} and are not handled yet. */
  private final AtomicInteger pending = new AtomicInteger();

  /**
   * @param thread runs each change of the model; draw again after each task
   * @param marksRead whether to publish the user's read positions, and to send and show typing
   */
  public ChatModel(ChatClient client, Executor thread, Listener listener, boolean marksRead) {
    this.client = client;
    this.thread = thread;
    this.listener = listener;
    this.self = client.address();
    this.chats = new ChatList(self, client.reader());
    this.names = new Names(self, listener::escape, chats::isBlocked);
    this.loader = new Loader(this, marksRead);
    this.requests = new RequestCheck(this);
    this.outbox = new Outbox(this);

    this.typists = new Typists(this, thread, marksRead);
    this.feed = new LiveFeed(this);
    this.settingsChanged = loader::loadSettings;
    this.storeChanged =
        changed ->
            use(
                Future.succeededFuture(changed),
                chat -> chats.find(chat).ifPresent(loader::reload));
  }

  /** Connects, and loads the conversations. Any thread may call it. */
  public void start() {
    client.reader().watchSettings(settingsChanged);
    client.reader().sync.watch(storeChanged);
    loader.loadSettings();
    use(Future.succeededFuture(), started -> outbox.load());
    feed.start();
  }

  /** Disconnects. Any thread may call it. */
  public void stop() {
    client.reader().unwatchSettings(settingsChanged);
    client.reader().sync.unwatch(storeChanged);
    feed.stop();
  }

  /**
   * Call it a few times a minute: it removes what has disappeared, retries sending, and sees whom
   * other programs have blocked even if no event arrives.
   */
  public void tick() {
    removeDisappeared();
    loader.loadSettings();
    if (connection != Connection.NOT_INVITED) {
      loader.askStatus();
      client.devices().tick();
      sendWaiting();
    }
  }

  /** Tries again to send what waits for a connection, or for the key of a peer. */
  void sendWaiting() {
    outbox.retry();
  }

  /** Removes the messages whose timer has run out, from the chats and from the storage. */
  public void removeDisappeared() {
    chats.all().forEach(Chat::show);
    client.eraseDue();
  }

  public ChatClient client() {
    return client;
  }

  public Names names() {
    return names;
  }

  public ChatList chats() {
    return chats;
  }

  public Typists typists() {
    return typists;
  }

  public Connection connection() {
    return connection;
  }

  /** The number of nodes that are known to be in sync, with the one that answers. */
  public int nodes() {
    return equalSince.size() + 1;
  }

  /** The number of nodes that are known to have a stored message. */
  public int copies(ChatMessage entry) {
    long ms = Hlc.physicalMs(entry.hlc());
    return 1 + (int) equalSince.stream().filter(since -> since > ms).count();
  }

  /** Empty unless the peer of a dialog has read the message. */
  public Optional<ReadReceipt> receipt(Chat chat, ChatMessage entry) {
    return chat.receipt(entry, kept);
  }

  /** Opens a conversation, loads its newest messages, and marks it as read. */
  public void open(Chat chat) {
    loader.open(chat);
  }

  /** Leaves the open conversation, so that none is open. */
  public void closeChat() {
    chats.open(null);
  }

  /** Adds a group that the user has just created to the list. */
  public Chat created(Receipt created, ChatKind kind, String title) {
    Chat chat = chats.with(new Recipient.Group(created.chat()));
    chat.kind = kind;
    chat.title = title;
    chat.activity = created.ts();
    return chat;
  }

  /** Adds the chat to which a link has led. */
  public Chat joined(Recipient recipient) {
    Chat chat = chats.with(recipient);
    chat.accepted = true;
    return chat;
  }

  /** Lists the dialog with an accepted new key in the place of that with the old one. */
  public Chat continued(Address old, Recipient next) {
    chats.find(new Recipient.Peer(old)).ifPresent(chats::remove);
    Chat chat = joined(next);
    chat.unload();
    loader.refresh();
    return chat;
  }

  /** Connects again if the nodes had refused the user, who has now joined their network. */
  public void admitted() {
    if (connection == Connection.NOT_INVITED) {
      connection = Connection.CONNECTING;
      feed.start();
    }
  }

  /** Loads the next page of earlier messages. */
  public void loadEarlier(Chat chat) {
    loader.loadEarlier(chat);
  }

  /** Loads the members and the title of a group again, after the user has changed them. */
  public void loadGroup(Chat chat) {
    loader.loadGroup(chat);
  }

  /** Marks all loaded messages as read. */
  public void markAllRead(Chat chat) {
    loader.markAllRead(chat);
  }

  /**
   * Sends a message after those that wait, as soon as there is a connection, also in the next
   * program; false if too many wait.
   */
  public boolean send(Chat chat, Outgoing message) {
    return outbox.add(chat, message, message.content().withTimer(chat.timer()));
  }

  /** The number of messages and changes that wait to be sent. */
  public int unsent() {
    return outbox.size();
  }

  /**
   * Cancels a chat's messages that have files or wait for the peer's key; false if there are none.
   */
  public boolean cancel(Chat chat) {
    return outbox.cancel(chat);
  }

  /**
   * Reacts to a message; an empty emoji takes the reaction back. Like the other changes, it shows
   * at once and waits for a connection.
   *
   * @return false if too many messages wait, or if {@link ChatMessage#actions} does not allow it
   */
  public boolean react(Chat chat, ChatMessage entry, String emoji) {
    return entry.actions().react()
        && outbox.add(chat, null, new Content.Reaction(entry.id(), emoji));
  }

  /**
   * Votes in a poll; no option takes the vote back.
   *
   * @throws Malformed if the message is no poll, or does not allow these options
   */
  public boolean vote(Chat chat, ChatMessage entry, List<Integer> options) {
    Content.Vote vote = entry.vote(options);
    return entry.actions().react() && outbox.add(chat, null, vote);
  }

  /** Replaces the text of one of the user's messages. Only that of a file may be empty. */
  public boolean edit(Chat chat, ChatMessage entry, String text, Markup markup) {
    return entry.actions().edit()
        && (!text.isEmpty() || !entry.files().isEmpty())
        && outbox.add(chat, null, new Content.Edit(entry.id(), text, markup));
  }

  /** Deletes 1 to 16 messages for everybody, and withdraws the user's files in them. */
  public boolean delete(Chat chat, Collection<ChatMessage> entries) {
    return entries.stream().allMatch(entry -> entry.actions().delete())
        && outbox.add(
            chat, null, new Content.Delete(entries.stream().map(ChatMessage::id).toList()));
  }

  /** Sets the time after which new messages disappear; zero for never. */
  public boolean setTimer(Chat chat, Duration timer) {
    return outbox.add(chat, null, new Content.Timer(timer));
  }

  /** Sends a copy of a message to a chat. Files are downloaded first, which needs a connection. */
  public boolean forward(ChatMessage entry, Chat to) {
    if (!entry.actions().forward()) {
      return false;
    } else if (entry.files().isEmpty()) {
      return send(to, Outgoing.forwarding((Content.Text) entry.content(), names::chosen));
    }
    use(
        client.copy(entry, names::chosen),
        copy -> {
          if (!send(to, copy)) {
            listener.refused(to, copy, new Malformed("too many messages are waiting to be sent"));
          }
        });
    return true;
  }

  /**
   * Loads earlier pages until the chat has a message, such as one that is quoted.
   *
   * @param found gets it, or nothing if it is not among those that a chat can hold
   */
  public void loadUntil(Chat chat, Hash id, Consumer<Optional<ChatMessage>> found) {
    loader.loadUntil(chat, id, found);
  }

  /** Saves a file in a directory. The future completes on any thread. */
  public Future<Path> save(FileDownload file, Path directory) {
    return client.files().save(file, directory);
  }

  /** Blocks a user; see {@link ChatClient#block}. The future completes on any thread. */
  public Future<Void> block(Address user) {
    return client.block(user);
  }

  public Future<Void> unblock(Address user) {
    return client.unblock(user);
  }

  /** Runs a task on the model's thread. */
  public void execute(Runnable task) {
    thread.execute(task);
  }

  /** Handles a result on the model's thread, or tells the listener of the failure. */
  public <T> void use(Future<T> answer, Consumer<T> use) {
    use(answer, use, listener::failed);
  }

  public <T> void use(Future<T> answer, Consumer<T> use, Consumer<Throwable> failed) {
    pending.incrementAndGet();
    answer.onComplete(
        result ->
            thread.execute(
                () -> {
                  try {
                    if (result.succeeded()) {
                      use.accept(result.result());
                    } else {
                      failed.accept(result.cause());
                    }
                  } finally {
                    pending.decrementAndGet();
                  }
                }));
  }

  /**
   * Whether the model is neither loading nor sending. Events may still be on their way, and
   * messages may wait for a connection. Any thread may call it.
   */
  public boolean idle() {
    return pending.get() == 0;
  }
}
