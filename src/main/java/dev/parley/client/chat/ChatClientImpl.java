package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;

import dev.parley.base.async.PagedStream;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.Sent;
import dev.parley.client.SkippedMessages;
import dev.parley.client.content.Content;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.Actions;
import dev.parley.client.devices.DevicesClient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.files.FileClient;
import dev.parley.client.files.FileDownload;
import dev.parley.client.files.FileUpload;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.network.LinkPreview;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.client.store.FetchProgress;
import dev.parley.client.store.StoredMessage;
import dev.parley.client.sync.ReadReceipts;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.People;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The top layer of the client. Implements [ChatClient], and adds internal methods.
///
/// This facade delegates sending to [ChatWriter], reading to [ChatReader] and live events to
/// [ChatFeed]. Those combine the device's store with the [EncryptedClient] below. They block, so
/// calls run as [Procedures], never on an event loop. Thread-safe.
public final class ChatClientImpl implements ChatClient {

  /// How long [#close] waits for the exchange of keys, and for mention hints.
  private static final long SETTLE_SECONDS = 10;

  private final EncryptedClient client;
  private final ChatStorageImpl storage;
  private final FileClient files;
  private final Procedures procedures;
  private final ChatReader reader;
  private final ChatWriter writer;
  private final DevicesClient devices;
  private final HousekeepingSchedule housekeeping;
  private final PurgedDeletes purgedDeletes;
  private final KnownNodes nodes;
  private final boolean isPassive;
  private final AtomicBoolean isErasing = new AtomicBoolean();

  /// The event streams that the application still references.
  private final Set<ChatStream<?>> streams =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private ChatClientImpl(ParleyClientImpl plain, ChatStorageImpl storage, boolean isPassive) {
    this.storage = storage;
    this.isPassive = isPassive;
    this.procedures = plain.procedures();
    this.client =
        EncryptedClient.of(
            plain.reportingTo(this::keepSigned),
            storage.keys(),
            storage.groups(),
            (asker, chat) -> isPassive ? Future.succeededFuture(false) : isAccepted(asker, chat),
            storage.history()::newestHlcBy);
    this.reader = new ChatReader(client, storage);
    this.devices =
        new DevicesClient(
            client, storage.shared(), () -> procedures.call(reader::blocking), isPassive);
    this.files = FileClient.of(client, storage.document("uploads"));
    this.writer = new ChatWriter(reader, files, devices);
    this.housekeeping = new HousekeepingSchedule(reader);
    this.purgedDeletes = new PurgedDeletes(reader, writer);
    this.nodes = KnownNodes.keep(client.plain(), storage.document("nodes"));
    client.onKeys(_ -> List.copyOf(streams).forEach(ChatStream::wake));
    procedures.start(reader::eraseExpired);
  }

  /// Stores signed copies of key grants and shared settings for re-upload, since the message
  /// history does not include them.
  private void keepSigned(Message message) {
    if (!message.directive().isEphemeral()
        && (message.directive().isAddressed() || address().equals(message.peer()))) {
      ChatReader.tryToFetch(() -> storage.signed().put(message));
    }
  }

  private Future<Boolean> isAccepted(EncryptedClient asker, Recipient chat) {
    return procedures.call(() -> new CoMemberChats(asker).isAccepted(chat, reader.blocking()));
  }

  /// Returns false if a chat is the message request of a stranger.
  public Future<Boolean> isAccepted(Recipient chat) {
    return isAccepted(client, chat);
  }

  public static ChatClientImpl create(Vertx vertx, ClientOptions options, ChatStorage storage) {
    return of(ParleyClientImpl.create(vertx, options), storage);
  }

  public static ChatClientImpl of(ParleyClient client, ChatStorage storage) {
    return new ChatClientImpl((ParleyClientImpl) client, ChatStorageImpl.of(storage), false);
  }

  /// Creates a client that writes a record only when a call asks for one. It neither requests nor
  /// shares missing keys, and leaves all housekeeping to the user's other devices.
  public static ChatClientImpl passive(ParleyClientImpl client, ChatStorageImpl storage) {
    return new ChatClientImpl(client, storage, true);
  }

  @Override
  public Address address() {
    return client.plain().address();
  }

  /// Returns the encryption layer, which manages the user's keys and name. It does not filter
  /// blocked users.
  public EncryptedClient encrypted() {
    return client;
  }

  /// Fetches the [ChatMessage#downloads] of messages, and cancels uploads.
  public FileClient files() {
    return files;
  }

  @Override
  public GroupClientImpl groups() {
    return client.plain().groups();
  }

  /// Returns the client that creates, redeems and revokes invite links.
  public LinkClient links() {
    return LinkClient.of(client.plain())
        .reportingJoins(
            (joined, link) -> ChatReader.tryToFetch(() -> reader.sync.joined(joined, link)));
  }

  /// Returns the client for the node's private network and its members.
  public NetworkClient network() {
    return NetworkClient.of(client.plain());
  }

  /// Returns the client for settings synced between the user's devices, such as nicknames and
  /// mutes.
  public DevicesClient devices() {
    return devices;
  }

  /// Lists and accepts the new keys of other people.
  public KeyChangeClient keyChanges() {
    return new KeyChangeClient(this);
  }

  @Override
  public Future<Void> publishKey() {
    return procedures.run(() -> {
      KeyStatus status = await(client.keys().restore());
      if (status instanceof KeyStatus.Unpublished it && !it.seenBefore()) {
        status = await(client.keys().publish());
      }
      switch (status) {
        case KeyStatus.Ready _ -> {}
        case KeyStatus.Unknown _ ->
            throw new RefusedException(
                NODE_SYNCING,
                "the node is still fetching records, and your key may be among them; try again later");
        case KeyStatus.Elsewhere _, KeyStatus.Unpublished _ -> throw status.toException();
      }
    });
  }

  @Override
  public Future<Sent> send(Recipient to, String text) {
    return send(to, Outgoing.of(text));
  }

  @Override
  public Future<Sent> reply(ChatMessage to, String text) {
    return send(to.chat(), Outgoing.of(text).withReplyTo(to.id()));
  }

  @Override
  public Future<Sent> send(Recipient to, Outgoing message) {
    return procedures.call(() -> writer.send(to, message, new ChatWriter.Attempts()));
  }

  @Override
  public Future<Sent> send(Recipient to, Content content) {
    if (content instanceof Content.Text text) {
      return procedures.call(
          () -> writer.send(to, text, Outgoing.of(text.text()), new ChatWriter.Attempts()));
    }
    return change(to, () -> content);
  }

  @Override
  public Future<Sent> react(Recipient chat, Hash id, String emoji) {
    return change(chat, () -> Content.Reaction.of(id, emoji));
  }

  @Override
  public Future<Sent> vote(Recipient chat, Hash id, List<Integer> options) {
    return change(chat, () -> writer.voteOn(chat, id, options));
  }

  private Future<Sent> change(Recipient chat, Supplier<Content> change) {
    return procedures.call(() -> writer.change(chat, change.get(), new ChatWriter.Attempts()));
  }

  @Override
  public Future<Sent> edit(Recipient chat, Hash id, String text, Markup markup) {
    return change(chat, () -> Content.Edit.of(id, text, markup));
  }

  @Override
  public Future<Sent> delete(Recipient chat, Collection<Hash> ids) {
    return change(chat, () -> new Content.Delete(ids.stream().distinct().toList()));
  }

  @Override
  public Future<Sent> forward(Recipient from, Hash id, Recipient to) {
    return procedures.call(() -> {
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

  @Override
  public Future<Path> save(FileDownload file, Path directory) {
    return files.save(file, directory);
  }

  @Override
  public Future<byte[]> read(FileDownload file) {
    return files.read(file);
  }

  @Override
  public ReadStream<Buffer> stream(FileDownload file, long from, long to) {
    return files.stream(file, from, to);
  }

  @Override
  public Future<Void> cancel(FileUpload file) {
    return files.cancel(file);
  }

  @Override
  public Future<Receipt> setTimer(Recipient chat, Duration timer) {
    return change(chat, () -> new Content.Timer(timer)).map(Sent::receipt);
  }

  @Override
  public Future<Receipt> setHistory(Hash group, boolean isOn) {
    return groups().setHistory(group, isOn);
  }

  @Override
  public Future<Duration> timer(Recipient chat) {
    return procedures.call(() -> writer.timer(chat));
  }

  @Override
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
    ChatCursor cursor = ChatCursor.parse(after);
    ChatStream<T> stream = new ChatStream<>(this, cursor, select);
    streams.add(stream);
    return client.plain().events(cursor.ofNode(), stream);
  }

  /// Checks the keys after each connection, and when the user's identity has changed.
  private void requireKeys(LiveEvent event) {
    boolean isOwnIdentity =
        event instanceof NewIdentityImpl it && it.identity().author().equals(address());
    if ((isOwnIdentity || event instanceof LiveEvent.Ready)
        && await(client.keys().check().otherwiseEmpty()) instanceof KeyStatus.Elsewhere elsewhere) {
      throw elsewhere.toException();
    }
  }

  /// Starts the periodic tasks that are due. They are driven by incoming events instead of a timer.
  void runPeriodicTasks(LiveEvent event) {
    if (event instanceof LiveEvent.Interrupted) {
      return;
    }
    if (!isPassive) {
      housekeeping.runIfDue();
      purgedDeletes.note(event);
    }
    eraseDue();
    devices.tick();
  }

  /// Terminates expired links and departed admins, and copies purged deletes, for applications that
  /// have no event stream.
  public Future<Void> runHousekeepingIfDue() {
    return housekeeping.runIfDue().compose(_ -> purgedDeletes.runIfDue());
  }

  /// Erases expired and deleted messages in the background, unless such a run is in progress.
  private void eraseDue() {
    if (isErasing.compareAndSet(false, true)) {
      procedures.start(reader::eraseDue).onComplete(_ -> isErasing.set(false));
    }
  }

  private List<ChatMessage> incoming(List<ChatEvent> events) {
    List<ChatMessage> messages = new ArrayList<>();
    for (ChatEvent event : events) {
      switch (event) {
        case ChatEvent.Received it -> messages.add(it.message());
        case ChatEvent.Decrypted it -> messages.add(it.message());
        case ChatEvent.Failed it ->
            LoggerFactory.getLogger(ChatClient.class)
                .warn("An event was skipped (chat: {}): {}", it.chat(), it.cause().toString());
        case ChatEvent.Other it when it.event() instanceof LiveEvent.Interrupted lost ->
            LoggerFactory.getLogger(ChatClient.class)
                .warn(
                    "Event stream from {} interrupted; retrying: {}",
                    client.plain().urls(),
                    lost.reason());
        case ChatEvent.Other _,
            ChatEvent.Changed _,
            ChatEvent.KeysArrived _,
            ChatEvent.Control _,
            ChatEvent.NotAllowed _ -> {}
      }
    }
    messages.removeIf(message ->
        message.own()
            || message.deletedBy() != null
            || !(message.content() instanceof Content.Text)
            || !await(bots(List.of(message.author()))).isEmpty());
    return messages;
  }

  @Override
  public ReadStream<ChatEvent> events() {
    return events(null);
  }

  @Override
  public ReadStream<ChatEvent> events(@Nullable String after) {
    return chatStream(after, (_, events) -> events);
  }

  @Override
  public Future<ReadResult<ChatPage>> messages(Recipient with, MessageFilter filter) {
    return procedures.call(() -> reader.messages(with, filter));
  }

  @Override
  public ReadStream<ChatMessage> allMessages(Recipient with, MessageFilter filter) {
    return new PagedStream<>(
        filter.after(),
        after -> messages(with, filter.next(after)).map(ReadResult::page),
        ChatPage::next,
        ChatPage::messages);
  }

  @Override
  public Future<Optional<ChatMessage>> message(Recipient chat, Hash id) {
    return procedures.call(() -> reader.find(chat, id));
  }

  /// Looks up a message or a change in the local store only, even if it is hidden.
  public Future<Optional<ChatMessage>> knownRecord(Recipient chat, Hash id) {
    return procedures.call(() -> reader.view().find(chat, id));
  }

  @Override
  public Future<ReadResult<ConversationPage>> conversations(int limit, @Nullable String after) {
    return conversations(InboxFilter.ALL, limit, after);
  }

  @Override
  public ReadStream<Conversation> allConversations(int pageSize) {
    return new PagedStream<>(
        null,
        after -> conversations(pageSize, after).map(ReadResult::page),
        ConversationPage::next,
        ConversationPage::conversations);
  }

  /// Lists only accepted conversations, or only requests.
  public Future<ReadResult<ConversationPage>> conversations(
      InboxFilter only, int limit, @Nullable String after) {
    return procedures.call(() -> {
      ChatReader.requireLimit(limit);
      return new Conversations(reader).list(only, limit, after);
    });
  }

  /// Selects the message requests that should be shown as accepted chats: dialogs with a co-member,
  /// groups and channels to which a co-member has added the user, and listed groups. Co-members are
  /// the members of the user's accepted groups (not channels) and private network.
  public Future<Set<Recipient>> fromCoMembers(Collection<Recipient> requests) {
    return procedures.call(() -> new CoMemberChats(client).among(requests));
  }

  @Override
  public Future<Void> fetchAll() {
    return fetchAll(_ -> {}).mapEmpty();
  }

  /// Fetches all messages of the accepted chats, and reports the progress.
  ///
  /// @param progress is called after each page, and must not block
  public Future<FetchProgress> fetchAll(Consumer<FetchProgress> progress) {
    return procedures.call(() -> {
      // Re-uploads first, since the restored ops may make more messages visible.
      reader.sync.reupload();
      await(devices.sync().otherwiseEmpty());
      return new Backfill(reader, ChatReader.MAX_PAGE, () -> true).fetchAll(progress);
    });
  }

  /// Returns the stored progress of [#fetchAll], which shows the history that a search cannot cover
  /// yet.
  public Future<FetchProgress> fetched() {
    return procedures.call(() -> storage.coverage().progress());
  }

  @Override
  public Future<ChatPage> search(String words, MessageFilter filter) {
    return search(words, null, null, filter);
  }

  @Override
  public Future<ChatPage> search(
      String words, @Nullable Recipient chat, @Nullable Address author, MessageFilter filter) {
    return procedures.call(() -> {
      reader.eraseExpired();
      People people = client.latestKnownKeyChanges().people();
      Predicate<Address> isAuthor = author == null ? null : key -> people.isSamePerson(key, author);
      return reader.view().search(words, chat, isAuthor, filter);
    });
  }

  @Override
  public Future<Receipt> markRead(Recipient chat, long position) {
    return procedures.call(() -> {
      Hash id = chat.chat(address());
      List<StoredMessage> skipped = reader.view().skippedBy(chat, position);
      long published = ReadReceipts.before(skipped, position, reader.nowMs());
      Receipt receipt = await(client.plain().markRead(chat, published));
      ChatReader.tryToFetch(() -> {
        reader.sync.markRead(chat, position);
        storage.history().markSeen(id, skipped);
      });
      return receipt;
    });
  }

  @Override
  public Future<Void> typing(Recipient chat) {
    return client.plain().typing(chat);
  }

  @Override
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return procedures.call(() -> reader.blocking().withoutHidden(await(client.names(users))));
  }

  @Override
  public Future<Recipient> findChat(String name) {
    return procedures.call(() -> new NameResolver(this).chat(name));
  }

  @Override
  public Future<Void> setName(String name) {
    return client.setName(name);
  }

  @Override
  public Future<Void> markAsBot() {
    return client.markAsBot();
  }

  @Override
  public Future<Set<Address>> bots(Collection<Address> users) {
    return client.bots(users);
  }

  @Override
  public Future<Void> setPicture(byte[] file) {
    return client.setPicture(file);
  }

  @Override
  public Future<Optional<byte[]>> picture(Address user) {
    return procedures.call(() ->
        reader.blocking().users().contains(user)
            ? Optional.empty()
            : await(client.plain().identity(user))
                .flatMap(it -> IdentityBlob.parse(it.blob()))
                .flatMap(IdentityBlob::picture));
  }

  @Override
  public Future<GroupDetails> group(Hash chat) {
    return procedures.call(() ->
        detailsOf(
            chat, reader.sync.groupState(new Recipient.Group(chat)), await(client.keyChanges())));
  }

  @Override
  public Future<Optional<GroupDetails>> knownGroup(Hash chat) {
    return procedures.call(() ->
        Optional.ofNullable(client.knownGroupState(chat))
            .filter(state -> state.group() != null)
            .map(state -> detailsOf(chat, state, client.knownKeyChanges())));
  }

  private GroupDetails detailsOf(Hash chat, GroupState state, KeyChanges keyChanges) {
    return GroupDetailsImpl.of(
        state, client.knownGroupOps(chat), address(), new Pins(reader, chat), keyChanges);
  }

  @Override
  public Future<Receipt> pin(Hash group, Hash id) {
    return procedures.call(() -> new Pins(reader, group).pin(id));
  }

  @Override
  public Future<Receipt> unpin(Hash group, Hash id) {
    return procedures.call(() -> new Pins(reader, group).unpin(id));
  }

  @Override
  public Future<List<ChatMessage>> pinned(Hash group) {
    return procedures.call(() -> new Pins(reader, group).messages());
  }

  @Override
  public Future<JoinLink> invite(Hash group, int uses, Duration lifetime) {
    return procedures.call(
        () -> await(links().forGroup(group, new LinkOptions(uses, lifetime))).link());
  }

  @Override
  public Future<Optional<Recipient>> join(JoinLink link) {
    return links().join(link).map(joined -> chatOf(link, joined));
  }

  @Override
  public Future<Optional<Recipient>> joinAsSuccessor(JoinLink link) {
    return links().joinAsSuccessor(link).map(joined -> chatOf(link, joined));
  }

  private static Optional<Recipient> chatOf(JoinLink link, LinkPreview joined) {
    if (link.form() == JoinLink.Form.PERSON) {
      return Optional.of(new Recipient.Peer(Address.of(link.lead().toArray())));
    }
    return Optional.ofNullable(joined.group()).map(group -> new Recipient.Group(group.chat()));
  }

  @Override
  public Future<Void> revoke(Hash group, JoinLink link) {
    return procedures.run(() -> {
      Address key = link.key().address();
      Link listed =
          await(links().list(group)).stream()
              .filter(one -> one.address().equals(key))
              .findFirst()
              .orElseThrow(() ->
                  new RefusedException(
                      NOT_FOUND, "the link is not among those that you can revoke"));
      await(links().revoke(listed));
    });
  }

  /// Describes the effect of an op on its group; empty if it has none, or if the user is not a
  /// member. If the op adds a new reader, that reader is marked as reported.
  public Future<Optional<GroupUpdate>> update(GroupChangeImpl change) {
    MemberOp op = change.op();
    return change.standing() == null || change.isOfNetwork()
        ? Future.succeededFuture(Optional.empty())
        : procedures.call(() -> {
          GroupState state = await(client.groupState(op.chat()));
          List<MemberOp> ops = client.knownGroupOps(op.chat());
          Optional<GroupUpdate> arrival =
              op.type() == OpType.ADD ? GroupUpdate.of(op, state, ops, true) : Optional.empty();
          return arrival
              .filter(_ -> !await(client.takeNewReaders(op.chat(), op.target()::equals)).isEmpty())
              .or(() -> GroupUpdate.of(op, state, ops, false));
        });
  }

  @Override
  public Future<Void> block(Address user) {
    return devices().setBlocked(List.of(user), true);
  }

  @Override
  public Future<Void> unblock(Address user) {
    return procedures.run(() -> {
      Set<Address> keys = reader.allKeysOf(Set.of(user));
      keys.retainAll(storage.shared().read().blocked());
      keys.add(user);
      await(devices.setBlocked(keys, false));
    });
  }

  @Override
  public Future<Set<Address>> blocked() {
    return procedures.call(() -> reader.blocking().users());
  }

  @Override
  public Future<Void> close() {
    Future<?> settled = Future.join(client.flushKeyExchange(), writer.hints.flush());
    return (settled.isComplete() ? settled : settled.timeout(SETTLE_SECONDS, TimeUnit.SECONDS))
        .transform(_ -> nodes.saveWrites())
        .transform(_ -> procedures.start(storage::release))
        .transform(_ -> client.plain().close());
  }

  public SkippedMessages skipped() {
    return storage.skipped();
  }

  ChatStorageImpl storage() {
    return storage;
  }

  ChatReader reader() {
    return reader;
  }

  ChatWriter writer() {
    return writer;
  }
}
