package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.GroupClient;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvents.GroupChangeImpl;
import dev.parley.client.LiveEvents.NewIdentityImpl;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Procedures;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.Sent;
import dev.parley.client.content.Content;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Poll;
import dev.parley.client.conversation.Actions;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileClient;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileException;
import dev.parley.client.files.FileUpload;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.FetchProgress;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A client for chatting: it encrypts, verifies, quotes what replies answer, and hides blocked
 * users. Thread-safe; no method blocks, unless it is built on {@link ParleyClient#blocking}.
 *
 * <pre>{@code
 * ChatClient chat = ChatClient.create(vertx, options, account.storage());
 * chat.incoming().handler(message -> chat.reply(message, "You said: " + message.text()));
 * }</pre>
 */
@Stable
@NullMarked
public final class ChatClient {

  /** How long {@link #close} waits for the exchange of keys. */
  private static final long SETTLE_SECONDS = 10;

  private final EncryptedClient client;
  private final ChatStorage storage;
  private final FileClient files;
  private final Procedures procedures;
  private final ChatReader reader;
  private final ChatWriter writer;
  private final DevicesClient devices;
  private final LinkCleaner cleaner;
  private final KnownNodes nodes;
  private final AtomicBoolean isErasing = new AtomicBoolean();

  /** The streams that the program still has. */
  private final Set<ChatStream<?>> streams =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private ChatClient(ParleyClient plain, ChatStorage storage) {
    this.storage = storage;
    this.procedures = plain.procedures();
    this.client =
        EncryptedClient.of(
            plain.reportingTo(this::keepSigned),
            storage.keys(),
            storage.groups(),
            this::isAccepted);
    this.reader = new ChatReader(client, storage);
    this.devices =
        new DevicesClient(client, storage.shared(), () -> procedures.call(reader::blocking));
    this.files = FileClient.of(client, storage.document("uploads"));
    this.writer = new ChatWriter(reader, files, devices);
    this.cleaner = new LinkCleaner(client.plain());
    this.nodes = KnownNodes.keep(client.plain(), storage.document("nodes"));
    client.onKeys(chat -> List.copyOf(streams).forEach(ChatStream::wake));
    procedures.start(reader::eraseExpired);
  }

  /** Grants and shared settings have to be handed back too, and are in no list of messages. */
  private void keepSigned(Message message) {
    if (message.directive().isAddressed() || address().equals(message.peer())) {
      ChatReader.tryToFetch(() -> storage.signed().put(message));
    }
  }

  private Future<Boolean> isAccepted(EncryptedClient asker, Recipient chat) {
    return procedures.call(() -> new FellowChats(asker).isAccepted(chat, storage.shared().read()));
  }

  /** Returns false if a chat is the message request of a stranger. */
  @Internal
  public Future<Boolean> isAccepted(Recipient chat) {
    return isAccepted(client, chat);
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
  @Internal
  public EncryptedClient encrypted() {
    return client;
  }

  /** Fetches the {@link ChatMessage#downloads} of messages, and cancels uploads. */
  @Internal
  public FileClient files() {
    return files;
  }

  /** Creates and changes groups and channels. */
  public GroupClient groups() {
    return client.plain().groups();
  }

  /** Joins by links, and makes and revokes them. */
  @Internal
  public LinkClient links() {
    return LinkClient.of(client.plain())
        .reportingJoins(
            (chat, link) -> ChatReader.tryToFetch(() -> reader.sync.joined(chat, link)));
  }

  /** The private network that the node is in, with its people. */
  @Internal
  public NetworkClient network() {
    return NetworkClient.of(client.plain());
  }

  /** What the user's devices agree on: nicknames, mutes, pins and more. */
  @Internal
  public DevicesClient devices() {
    return devices;
  }

  /** Lists and accepts the new keys of other people. */
  @Internal
  public KeyChangeClient keyChanges() {
    return new KeyChangeClient(this);
  }

  /**
   * Publishes the user's public key, so that others can send encrypted messages. A user who has no
   * keys gets new ones. It does nothing if the node has the key, so a program can call it at each
   * start.
   *
   * @return fails with {@link MissingKeysException} if another device has the keys and this one has
   *     not, and with {@link RefusedException} while the node cannot tell
   */
  public Future<Void> publishKey() {
    return procedures.run(
        () -> {
          KeyStatus status = await(client.keys().restore());
          if (status instanceof KeyStatus.Unpublished it && !it.seenBefore()) {
            status = await(client.keys().publish());
          }
          if (status instanceof KeyStatus.Unknown) {
            throw new RefusedException(
                NODE_SYNCING,
                "the node is still fetching records, and your key may be among them; try again later");
          } else if (!(status instanceof KeyStatus.Ready)) {
            throw status.toException();
          }
        });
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
    return procedures.call(() -> writer.send(to, message, new ChatWriter.Attempts()));
  }

  /**
   * Sends a kind of message that has no method of its own. An application sends its own kinds as
   * {@link Content.Unknown}. They are encrypted, but only texts disappear with the chat's timer.
   */
  public Future<Sent> send(Recipient to, Content content) {
    if (content instanceof Content.Text text) {
      return procedures.call(
          () -> writer.send(to, text, Outgoing.of(text.text()), new ChatWriter.Attempts()));
    }
    return change(to, () -> content);
  }

  /**
   * Reacts to a message. It replaces the user's earlier reaction to it.
   *
   * @param emoji one emoji, or empty to take the reaction back
   * @return fails with {@link RefusedException} if the {@link #message} is not found, or if other
   *     clients would ignore the change; so do {@link #edit}, {@link #delete} and {@link #forward}
   */
  public Future<Sent> react(Recipient chat, Hash id, String emoji) {
    return change(chat, () -> Content.Reaction.of(id, emoji));
  }

  /**
   * Votes in a poll, which {@link Outgoing#of(Poll)} has sent. It replaces the user's earlier vote.
   *
   * @param options the indexes of the chosen options, from 0; none takes the vote back
   * @return fails with {@link RefusedException} if the {@link #message} is not found or is no poll,
   *     and with {@link Malformed} if the poll does not allow these options
   */
  public Future<Sent> vote(Recipient chat, Hash id, List<Integer> options) {
    return change(chat, () -> writer.voteOn(chat, id, options));
  }

  private Future<Sent> change(Recipient chat, Supplier<Content> change) {
    return procedures.call(() -> writer.change(chat, change.get(), new ChatWriter.Attempts()));
  }

  /** Replaces the text of one of the user's messages. Its files, quote and timer stay. */
  public Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return change(chat, () -> Content.Edit.of(id, text, markup));
  }

  /**
   * Deletes up to 16 messages for everybody: the user's own, or as an admin anybody's. Nodes delete
   * the user's own, with their edits and files. Those of others are erased by clients.
   */
  public Future<Sent> delete(Recipient chat, Collection<Hash> ids) {
    return change(chat, () -> new Content.Delete(ids.stream().distinct().toList()));
  }

  /** Sends a copy of a message, without its author. Its files are downloaded and encrypted anew. */
  public Future<Sent> forward(Recipient from, Hash id, Recipient to) {
    return procedures.call(
        () -> {
          ChatMessage message =
              writer.target(from, id, Actions::forward, "you cannot forward this message");
          Map<Address, String> names = await(names(message.users()));
          Outgoing copy =
              Outgoing.forwarding(
                  (Content.Text) message.content(), user -> names.getOrDefault(user, ""));
          for (FileDownload file : message.downloads()) {
            copy = copy.withFile(await(files.copy(file)));
          }
          return await(send(to, copy));
        });
  }

  /**
   * Saves one of the {@link ChatMessage#downloads} in a directory, under its name. If another file
   * has that name, a number is added. Saving it again resumes, or finds the copy that is there.
   *
   * @return fails with {@link FileException} if the file is gone, incomplete or damaged
   */
  public Future<Path> save(FileDownload file, Path directory) {
    return files.save(file, directory);
  }

  /** Fetches a file of at most 32 MiB into memory. */
  public Future<byte[]> read(FileDownload file) {
    return files.read(file);
  }

  /**
   * The bytes of a file from one position to before another. The stream begins when it gets a
   * handler, and stops when the handler is set to null.
   */
  public ReadStream<Buffer> stream(FileDownload file, long from, long to) {
    return files.stream(file, from, to);
  }

  /** Ends an upload, so that its message fails. It has no effect once the message is on its way. */
  public Future<Void> cancel(FileUpload file) {
    return files.cancel(file);
  }

  /**
   * Makes the new messages of everybody in a chat disappear after a time. In a group only admins
   * can set it.
   *
   * @param timer whole seconds; zero turns it off
   */
  public Future<Receipt> setTimer(Recipient chat, Duration timer) {
    return change(chat, () -> new Content.Timer(timer)).map(Sent::receipt);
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
    return procedures.call(() -> writer.timer(chat));
  }

  /**
   * The texts and files that others write to the user from now on, in all chats, but not those of
   * {@linkplain #bots bots}. An undecrypted message comes when its key does. One that cannot be
   * processed is left out. The log warns of that, and of each outage. Use {@link #events} to see
   * these too, or to resume after a restart.
   *
   * <p>The stream fails with a {@link MissingKeysException} if the user's keys were made or
   * replaced on another device, since it could decrypt nothing. It also fails if the storage is
   * damaged, and waits while the disk is full.
   */
  public ReadStream<ChatMessage> incoming() {
    return chatStream(
        null,
        (event, events) -> {
          requireKeys(event);
          return incoming(events);
        });
  }

  private <T> ReadStream<T> chatStream(
      @Nullable String after, BiFunction<LiveEvent, List<ChatEvent>, List<T>> select) {
    ChatStream<T> stream = new ChatStream<>(this, after != null, select);
    streams.add(stream);
    return client.plain().events(after, stream);
  }

  /** Checks the keys after each connection, and when the user's identity has changed. */
  private void requireKeys(LiveEvent event) {
    boolean isOwnIdentity =
        event instanceof NewIdentityImpl it && it.identity().author().equals(address());
    if ((isOwnIdentity || event instanceof LiveEvent.Ready)
        && await(client.keys().check().otherwiseEmpty()) instanceof KeyStatus.Elsewhere elsewhere) {
      throw elsewhere.toException();
    }
  }

  /** Events are the clock of a running client, so they also start its regular work. */
  void doRegularWork(LiveEvent event) {
    cleaner.note(event);
    if (!(event instanceof LiveEvent.Interrupted)) {
      cleaner.runIfDue();
      eraseDue();
      devices.tick();
    }
  }

  /** Erases in the background what is due. One run at a time is enough. */
  private void eraseDue() {
    if (isErasing.compareAndSet(false, true)) {
      procedures.start(reader::eraseDue).onComplete(done -> isErasing.set(false));
    }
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
                || !(message.content() instanceof Content.Text)
                || !await(bots(List.of(message.author()))).isEmpty());
    return messages;
  }

  /** Everything that happens in the user's chats from now on. */
  public ReadStream<ChatEvent> events() {
    return events(null);
  }

  /**
   * The same after a cursor. The stream connects and reconnects as {@link
   * ParleyClient#events(String)} does. After a {@link LiveEvent.Resync} the client compares all
   * chats with the node, and tells the messages that it has missed.
   *
   * @param after the {@link ChatEvent#cursor} of the last event that was handled; null to begin now
   */
  public ReadStream<ChatEvent> events(@Nullable String after) {
    return chatStream(after, (event, events) -> events);
  }

  /**
   * Lists messages of a chat, after their edits, reactions and deletes. The limit counts the
   * messages that people see. The client first fetches what it lacks for this page, and then reads
   * its storage. So the page also has what nodes have deleted since, and it is there if no node
   * answers.
   *
   * <p>A page in the past needs the later messages too, since they may change it. One call fetches
   * at most 20 000. See {@link ChatPage#hasAllChanges}.
   *
   * @return fails if no node answers and nothing is stored
   */
  public Future<Answer<ChatPage>> messages(Recipient with, MessageFilter filter) {
    return procedures.call(() -> reader.messages(with, filter));
  }

  /**
   * One message with its changes, such as the one that a reply quotes. It is looked for in about
   * the latest 20 000 of the chat. Empty if it is not there, is hidden, or has disappeared.
   */
  public Future<Optional<ChatMessage>> message(Recipient chat, Hash id) {
    return procedures.call(() -> reader.find(chat, id));
  }

  /** A message or a change as this device has it, also one that is hidden. It asks no node. */
  @Internal
  public Future<Optional<ChatMessage>> knownRecord(Recipient chat, Hash id) {
    return procedures.call(() -> reader.view().find(chat, id));
  }

  /**
   * Lists conversations, latest activity first, without those that blocking hides. A preview shows
   * its message after edits; that of a deleted message is a {@link Content.Delete}. The client
   * counts the unread messages itself where it has them all, and otherwise takes the count of the
   * node. The list also has the contacts whose messages have expired.
   *
   * @param after the {@code next} of the previous page, null for the first
   */
  public Future<Answer<ConversationPage>> conversations(int limit, @Nullable String after) {
    return conversations(InboxFilter.ALL, limit, after);
  }

  /** Lists only accepted conversations, or only requests. */
  @Internal
  public Future<Answer<ConversationPage>> conversations(
      InboxFilter only, int limit, @Nullable String after) {
    return procedures.call(
        () -> {
          ChatReader.requireLimit(limit);
          return new Conversations(reader).list(only, limit, after);
        });
  }

  /**
   * Those of the given requests that are not from strangers: dialogs with a fellow member, and
   * groups and channels to which one has added the user, or that are listed. Fellow members are the
   * members of the groups, but not channels, that the user has accepted, and the people of the
   * user's private network. Show these chats with the accepted ones.
   */
  @Internal
  public Future<Set<Recipient>> fromFellowMembers(Collection<Recipient> requests) {
    return procedures.call(() -> new FellowChats(client).among(requests));
  }

  /**
   * Fetches all messages of the accepted chats into the storage, the newest first, and hands back
   * what the node has lost. The next call skips what the device has.
   */
  public Future<Void> fetchAll() {
    return fetchAll(progress -> {}).mapEmpty();
  }

  /**
   * The same with its progress.
   *
   * @param progress is called after each page, and must not block
   */
  @Internal
  public Future<FetchProgress> fetchAll(Consumer<FetchProgress> progress) {
    return procedures.call(
        () -> {
          // The ops that the device hands back may make further messages visible.
          reader.sync.handBack();
          await(devices.sync().otherwiseEmpty());
          return new Backfill(reader, ChatReader.MAX_PAGE, () -> true).fetchAll(progress);
        });
  }

  /** How far {@link #fetchAll} has come: what a search has not seen yet. It asks no node. */
  @Internal
  public Future<FetchProgress> fetched() {
    return procedures.call(() -> storage.coverage().progress());
  }

  /**
   * Searches the stored messages of all chats, without those of blocked users. It asks no node. An
   * edited message is found by its latest words.
   *
   * @param words a message must contain all of them, ignoring case and accents
   */
  public Future<ChatPage> search(String words, MessageFilter filter) {
    return search(words, null, null, filter);
  }

  /**
   * The same in one chat, of one author, or both; null means all. With either, the words may be
   * empty.
   */
  public Future<ChatPage> search(
      String words, @Nullable Recipient chat, @Nullable Address author, MessageFilter filter) {
    return procedures.call(
        () -> {
          reader.eraseExpired();
          return reader.view().search(words, chat, author, filter);
        });
  }

  /**
   * Marks a chat as read up to a position, such as {@link ChatMessage#hlc}. Others in it learn
   * that. Texts that arrived late are no longer unread either.
   */
  public Future<Receipt> markRead(Recipient chat, long position) {
    return procedures.call(
        () -> {
          Receipt receipt = await(client.plain().markRead(chat, position));
          ChatReader.tryToFetch(
              () -> {
                reader.sync.markRead(chat, position);
                storage.history().markSeen(chat.chat(address()));
              });
          return receipt;
        });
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
    return procedures.call(() -> reader.blocking().withoutHidden(await(client.names(users))));
  }

  /**
   * Finds a chat by an address, a chat id, or a whole name or title, ignoring case. Names are
   * looked up among the user's chats, their members and the people of the private network, but not
   * among the message requests of strangers. Anybody can take a name, so store the result rather
   * than the name.
   *
   * @return fails with {@link RefusedException} if the name is unknown, or if several look like it
   */
  public Future<Recipient> findChat(String name) {
    return procedures.call(() -> new NameResolver(this).chat(name));
  }

  /**
   * Sets the user's public name, of at most 64 bytes; an empty name removes it.
   *
   * @return fails with {@link Malformed} if it has control or invisible characters
   */
  public Future<Void> setName(String name) {
    return client.setName(name);
  }

  /**
   * Marks the user as a bot, for good. People see the mark beside its name, and the {@link
   * #incoming} of other bots leaves out its messages. A program can call it at each start.
   */
  public Future<Void> markAsBot() {
    return client.markAsBot();
  }

  /** Those of the users who are marked as bots. A program that does not say so is not found. */
  public Future<Set<Address>> bots(Collection<Address> users) {
    return client.bots(users);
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
    return procedures.call(
        () ->
            reader.blocking().users().contains(user)
                ? Optional.empty()
                : await(client.plain().identity(user))
                    .flatMap(it -> IdentityBlob.parse(it.blob()))
                    .flatMap(IdentityBlob::picture));
  }

  /** The title, the members and the settings of a group or channel. */
  public Future<GroupDetails> group(Hash chat) {
    return procedures.call(
        () -> {
          GroupState state =
              reader.sync.inGroup(new Recipient.Group(chat), () -> await(client.groupState(chat)));
          return detailsOf(chat, state);
        });
  }

  /** The same as this device last saw them; empty if it has not. It asks no node. */
  @Internal
  public Future<Optional<GroupDetails>> knownGroup(Hash chat) {
    return procedures.call(
        () ->
            Optional.ofNullable(client.knownGroupState(chat))
                .filter(state -> state.group() != null)
                .map(state -> detailsOf(chat, state)));
  }

  private GroupDetails detailsOf(Hash chat, GroupState state) {
    return GroupDetailsImpl.of(
        state, client.knownGroupOps(chat), address(), new Pins(reader, chat));
  }

  /**
   * Pins a message of a group for all its members. It is for admins. A sixth pin replaces the
   * oldest.
   *
   * @return fails with {@link RefusedException} if the {@link #message} is not found, or was
   *     deleted
   */
  public Future<Receipt> pin(Hash group, Hash id) {
    return procedures.call(() -> new Pins(reader, group).pin(id));
  }

  public Future<Receipt> unpin(Hash group, Hash id) {
    return procedures.call(() -> new Pins(reader, group).unpin(id));
  }

  /**
   * The pinned messages of a group, the newest pin first. It fetches those that the device lacks,
   * and leaves out those that are gone or unreadable.
   */
  public Future<List<ChatMessage>> pinned(Hash group) {
    return procedures.call(() -> new Pins(reader, group).messages());
  }

  /**
   * Makes a link into a group or channel of which the user is an admin. If the user is an admin of
   * the private network, it leads into that too.
   *
   * @param uses how many may join by it
   * @param lifetime at most ten years
   */
  public Future<JoinLink> invite(Hash group, int uses, Duration lifetime) {
    return procedures.call(
        () -> await(links().forGroup(group, new LinkOptions(uses, lifetime))).link());
  }

  /**
   * Joins the network and the group that a link leads to.
   *
   * @return the group, or the dialog with the link's maker; empty if it leads to the network alone.
   *     It fails with {@link LinkRefusedException} if the link does not let the user in.
   */
  public Future<Optional<Recipient>> join(JoinLink link) {
    return links().join(link).map(joined -> chatOf(link, joined));
  }

  private static Optional<Recipient> chatOf(JoinLink link, LinkPreview joined) {
    if (link.form() == JoinLink.Form.PERSON) {
      return Optional.of(new Recipient.Peer(Address.of(link.lead().toArray())));
    }
    return Optional.ofNullable(joined.group()).map(group -> new Recipient.Group(group.chat()));
  }

  /**
   * Turns a link into a group off. Those who came by it stay.
   *
   * @return fails with {@link RefusedException} if the group has no such link that the user may
   *     revoke, and may fail with {@link ManyJoinsException}
   */
  public Future<Void> revoke(Hash group, JoinLink link) {
    return procedures.run(
        () -> {
          Address key = link.key().address();
          Link listed =
              await(links().list(group)).stream()
                  .filter(one -> one.address().equals(key))
                  .findFirst()
                  .orElseThrow(
                      () ->
                          new RefusedException(
                              NOT_FOUND, "the link is not among those that you can revoke"));
          await(links().revoke(listed));
        });
  }

  /**
   * What a change has done to its group; empty if it has no effect, or if the user is not a member.
   */
  @Internal
  public Future<Optional<GroupUpdate>> update(GroupChangeImpl change) {
    MemberOp op = change.op();
    return change.standing() == null || change.isOfNetwork()
        ? Future.succeededFuture(Optional.empty())
        : procedures.call(
            () ->
                GroupUpdate.of(
                    op, await(client.groupState(op.chat())), client.knownGroupOps(op.chat())));
  }

  /**
   * Hides a user on all of this user's devices: the dialog, the name, what the user writes in
   * groups, and new groups to which the user adds this one. Nobody learns of it.
   */
  public Future<Void> block(Address user) {
    return devices().setBlocked(List.of(user), true);
  }

  public Future<Void> unblock(Address user) {
    return procedures.run(
        () -> {
          List<Address> keys = new ArrayList<>(storage.shared().read().blocked());
          // The block may be that of an earlier key.
          keys.removeIf(one -> !client.knownKeyChanges().followers(List.of(one)).contains(user));
          keys.add(user);
          await(devices.setBlocked(keys, false));
        });
  }

  /** The blocked users, ordered by address. */
  public Future<Set<Address>> blocked() {
    return procedures.call(() -> reader.blocking().users());
  }

  /**
   * Answers the key requests that the client has seen and asks for the keys that it has missed.
   * Then it closes the client's connections, and ends its streams.
   */
  public Future<Void> close() {
    Future<?> settled = client.settleKeys();
    return (settled.isComplete() ? settled : settled.timeout(SETTLE_SECONDS, TimeUnit.SECONDS))
        .transform(done -> nodes.saveWrites())
        .transform(saved -> procedures.start(storage::release))
        .transform(released -> client.plain().close());
  }

  ChatStorage storage() {
    return storage;
  }

  ChatReader reader() {
    return reader;
  }

  ChatWriter writer() {
    return writer;
  }
}
