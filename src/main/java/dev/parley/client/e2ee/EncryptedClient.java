package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.MalformedException;
import dev.parley.client.ConversationPage;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.IdentityBlob;
import dev.parley.client.content.SendConditions;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import dev.parley.client.http.Results.MemberPageImpl;
import dev.parley.client.http.Results.SentImpl;
import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.SignedPurge;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/// The end-to-end encryption layer, between the chat client and the low-level [ParleyClient].
///
/// [MessageSender] encrypts outgoing messages with a chat key, and [MessageReader] decrypts
/// incoming ones. Only [#sendUnencrypted] sends plaintext. As a side effect, [KeyExchange] requests
/// missing keys and answers the key requests of others, so call [#flushKeyExchange] before the
/// program exits.
///
/// Thread-safe. Methods that are documented to block must not be called on an event loop.
public final class EncryptedClient {

  /// The maximum audience of an encrypted message. It exceeds the member limit, which concurrent
  /// joins can overshoot.
  public static final int MAX_READERS = 1_200;

  private static final int MEMBERS_PER_PAGE = 500;
  private static final int CHATS_PER_PAGE = 500;
  private static final int MAX_PAGES = 40;
  private static final long NEW_SECRET_MS = Duration.ofDays(30).toMillis();

  private final ParleyClientImpl client;
  private final Procedures procedures;
  private final Device device;
  private final OwnKeys keys;
  private final Contacts contacts;
  private final VerifiedGroups groups;
  private final VerifiedRoster roster;
  private final Audiences audiences;
  private final KeyExchange exchange;
  private final MessageReader reader;
  private final MessageSender sender;
  private final EphemeralMessages ephemeral;

  private EncryptedClient(
      ParleyClientImpl given,
      DeviceStore store,
      GroupCache groupCache,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted,
      ToLongBiFunction<Hash, Address> newestText) {
    groups = new VerifiedGroups(given, groupCache, this::added, newestText);
    client = groups.client();
    procedures = client.procedures();
    roster = new VerifiedRoster(client, groups, groupCache);
    device = new Device(store);
    keys = new OwnKeys(client, device);
    contacts = new Contacts(client, device, store);
    audiences = new Audiences(client, device, keys, contacts, groups, roster);
    Predicate<Recipient> accepted = chat -> await(isAccepted.apply(this, chat));
    exchange = new KeyExchange(client, device, store, keys, contacts, audiences, accepted);
    reader = new MessageReader(client, groups, audiences, exchange);
    sender = new MessageSender(client, device, contacts, audiences, exchange, reader);
    ephemeral = new EphemeralMessages(client, device, contacts, audiences);
  }

  public static EncryptedClient of(ParleyClientImpl client, DeviceStore store) {
    return of(client, store, new GroupCache(DeviceStore.inMemory()));
  }

  /// Creates a client that persists group ops, to avoid downloading them at every start.
  public static EncryptedClient of(ParleyClientImpl client, DeviceStore store, GroupCache groups) {
    return of(client, store, groups, EncryptedClient::isAccepted, (_, _) -> 0);
  }

  /// @param isAccepted whether the user has accepted a chat. Keys are requested and shared only in
  ///   accepted chats. A procedure blocks on the result.
  /// @param newestText returns the HLC timestamp of a user's newest stored text in a group, or 0.
  ///   It may block.
  public static EncryptedClient of(
      ParleyClientImpl client,
      DeviceStore store,
      GroupCache groups,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted,
      ToLongBiFunction<Hash, Address> newestText) {
    return new EncryptedClient(client, store, groups, isAccepted, newestText);
  }

  /// The options of a send.
  ///
  /// @param replacedTs the signed time of a message being replaced, so that the new one is signed
  ///   later; 0 for none
  /// @param isTargetShared for a reaction, edit or delete: whether its target uses a shared key
  /// @param onSigned receives each signed attempt before it is sent. It may block. If it throws,
  ///   nothing is sent.
  public record Delivery(
      WriteConcern concern, long replacedTs, boolean isTargetShared, Consumer<Message> onSigned) {

    public Delivery(WriteConcern concern, long replacedTs, boolean isTargetShared) {
      this(concern, replacedTs, isTargetShared, _ -> {});
    }
  }

  /// Returns the underlying client, which does not encrypt. Use it to change groups, since it
  /// builds on the locally known ops and stores the user's removals.
  public ParleyClientImpl plain() {
    return client;
  }

  public EphemeralMessages ephemeral() {
    return ephemeral;
  }

  public OwnKeys keys() {
    return keys;
  }

  /// All members of a group, with its kind and title, as the signed ops prove them. Only the read
  /// positions are the node's claims.
  public Future<MemberPage> members(Hash chat) {
    return procedures.call(() -> {
      VerifiedGroup group = groups.readComplete(chat);
      List<MemberPage.Member> all =
          group.members(readPositions(chat, group.members().size()), roster.find());
      return new MemberPageImpl(chat, group.kind(), group.title(), group.heads(), all, null);
    });
  }

  /// Fetches read positions from the node's member list, with the pagination bounded by the known
  /// member count.
  private Map<Address, @Nullable ReadPosition> readPositions(Hash chat, int members) {
    Map<Address, ReadPosition> reads = new HashMap<>();
    String after = null;
    for (int left = members; ; left -= MEMBERS_PER_PAGE) {
      MemberPage page = await(client.groups().members(chat, MEMBERS_PER_PAGE, after));
      page.members().forEach(member -> reads.put(member.address(), member.read()));
      after = page.next();
      if (after == null || left < 0) {
        return reads;
      }
    }
  }

  /// Encrypts and sends a message. A text with a timer is deleted by the nodes too.
  ///
  /// @return fails with [NoEncryptionException] in a dialog with somebody who has no key, and with
  ///   [MissingKeysException] if this device does not have the user's keys
  public Future<Sent> send(Recipient to, Draft draft, WriteConcern concern) {
    return send(to, _ -> draft, new Delivery(concern, 0, false));
  }

  /// Encrypts and sends a message whose content depends on the group's timer.
  ///
  /// @param compose receives that timer, or zero in a dialog. It is called for each attempt, and
  ///   may block.
  public Future<Sent> send(Recipient to, Function<Duration, Draft> compose, Delivery delivery) {
    return procedures.call(() -> sender.send(to, compose, delivery));
  }

  /// Sends an unencrypted message, and reports each signed attempt; see [Delivery#onSigned].
  public Future<Sent> sendUnencrypted(
      Recipient to, Draft draft, WriteConcern concern, Consumer<Message> onSigned) {
    return procedures.call(() -> {
      KeyChanges changes = roster.find();
      if (to instanceof Recipient.Peer peer) {
        audiences.requireNotOut(peer.address(), changes);
      }
      Draft content = MessageSender.withExpiry(draft, client.nowMs());
      Receipt receipt = await(client.send(to, content, concern, 0, SendConditions.NONE, onSigned));
      return new SentImpl(receipt, false, false, List.of());
    });
  }

  /// Fails if a message is too long to be encrypted, or as [#send] would for lack of keys.
  public Future<Void> check(Recipient to, Draft draft) {
    int excess = PaddedContent.excess(draft);
    return excess > 0
        ? Future.failedFuture(
            new MalformedException(
                "the text is too long for these files: shorten it by " + excess + " bytes"))
        : procedures.run(() -> audiences.destination(to));
  }

  /// Does what [ParleyClient#renewGroup] does, with an encrypted message to the old group.
  public Future<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return procedures.call(() -> {
      Receipt made = await(client.groups().renew(chat, without));
      Draft notice = new Content.Moved(made.chat()).toDraft();
      await(send(new Recipient.Group(chat), notice, WriteConcern.COMMITTED));
      return made;
    });
  }

  /// Starts sharing history after an add: a new member requests the keys, and whoever added the
  /// member grants them.
  private void added(Hash chat, Address user) {
    Recipient group = new Recipient.Group(chat);
    if (!audiences.forReading(group).hasHistory()) {
      return;
    }
    await(keys.status());
    reader.readNewest(group);
    if (user.equals(client.address())) {
      exchange.requester.reconcile(group);
    } else {
      reader.readHistoryKeys(group);
      exchange.sharer.shareWith(group, user);
    }
  }

  /// Runs the pending key exchange immediately: answers the key requests seen so far, and requests
  /// missing keys. Never fails.
  ///
  /// @return the chats in which this device has an outstanding key request
  public Future<List<Recipient>> flushKeyExchange() {
    return procedures
        .call(() -> {
          exchange.sharer.answerEverywhere();
          return exchange.requester.reconcileAll();
        })
        .otherwise(List.of());
  }

  /// Whether the user has written in a chat, or the node lists it as accepted.
  public Future<Boolean> isAccepted(Recipient chat) {
    // Uses the unbounded pool to avoid a deadlock, since the key exchange may be blocked on the
    // result.
    return procedures.spawn(
        () -> exchange.known(chat).hasWriter(client.address()) || isListed(chat));
  }

  /// Whether the node lists a chat as accepted.
  public Future<Boolean> isListedAsAccepted(Recipient chat) {
    return procedures.spawn(() -> isListed(chat));
  }

  private boolean isListed(Recipient chat) {
    String after = null;
    for (int pages = 1; ; pages++) {
      ConversationPage page =
          await(client.conversations(InboxFilter.ACCEPTED, CHATS_PER_PAGE, after));
      boolean found =
          page.conversations().stream()
              .anyMatch(line -> line.accepted() && line.recipient().equals(chat));
      after = page.next();
      if (found || after == null || pages == MAX_PAGES) {
        return found;
      }
    }
  }

  /// Returns a sequence number for each chat, which increases whenever a missing key arrives there.
  public Map<Recipient, Long> keyArrivals() {
    return exchange.missing.lastArrivals();
  }

  /// Returns an id of the event stream's connection, which is stable while [#note] misses no event;
  /// 0 while disconnected.
  public long connection() {
    return exchange.connection();
  }

  /// Decrypts messages of a chat that arrived in another way, for example as live events. Messages
  /// that wait for a key can be retried after more messages have arrived. Group messages whose
  /// author may not write there are left out, and so are undecrypted ones that were not meant for
  /// the user.
  public Future<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return procedures.call(() -> read(with, messages).messages());
  }

  /// Like [#open], but omits only addressed records such as grants. The additional messages are
  /// decrypted if their key is stored, and trigger no key exchange.
  public Future<List<ReadMessage>> openAll(Recipient with, List<Message> messages) {
    return procedures.call(() -> read(with, messages).all());
  }

  /// Decrypts a message with the locally stored keys. Blocks, but makes no request.
  public ReadMessage openOffline(Message message) {
    return reader.readOffline(message);
  }

  private MessageReader.Opened read(Recipient with, List<Message> messages) {
    await(keys.status().otherwiseEmpty());
    return reader.read(with, messages);
  }

  /// Registers a listener for the arrival of missing keys.
  ///
  /// @param listener receives the chat. It may run on any thread, and must not block.
  public void onKeys(Consumer<Recipient> listener) {
    exchange.missing.onArrival(listener);
  }

  /// Returns the node's message retention; [Long#MAX_VALUE] if it is unlimited or unknown.
  public Future<Long> retentionMs() {
    return procedures.call(exchange.retention::find);
  }

  /// Returns the removals and key changes in the roster, cached for a minute. Never fails.
  public Future<KeyChanges> keyChanges() {
    return procedures.call(roster::find);
  }

  /// Like [#keyChanges], but bypasses the cache. Fails unless the node belongs to the user's
  /// private network.
  public Future<KeyChanges> readKeyChanges() {
    return procedures.call(roster::read);
  }

  /// Returns the locally known removals and key changes in the roster. Blocks on disk I/O.
  public KeyChanges knownKeyChanges() {
    return roster.known();
  }

  /// Like [#knownKeyChanges], with the ops that have arrived as events. Blocks on disk I/O.
  public KeyChanges latestKnownKeyChanges() {
    return roster.forReading().changes();
  }

  /// Returns the locally known purges and account deletions that are in force. Blocks on disk I/O.
  public List<SignedPurge> knownPurges() {
    return roster.forReading().purges();
  }

  /// The id of the roster of this device's network. Blocks on disk I/O.
  public @Nullable Hash knownNetwork() {
    return roster.network();
  }

  /// Returns the digest of the user's current encryption key; empty if this device does not have
  /// the key. Blocks on disk I/O.
  public Bytes currentKey() {
    return device
        .state()
        .currentSecret()
        .map(secret -> Bytes.of(secret.keyDigest().view()))
        .orElse(Bytes.EMPTY);
  }

  /// Whether a message was encrypted with the key derived from the user's current secret. Blocks on
  /// disk I/O.
  public boolean isUnderOwnKey(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted
        && device
            .state()
            .currentSecret()
            .map(secret -> secret.ownChatKey().id(read.record().chat()))
            .equals(SealedControl.of(read.record()).map(SealedControl::keyId));
  }

  /// Returns the other users of a chat whose public key has changed in the last 30 days, with the
  /// time of the change. Usually they have lost their secret, but a stolen signing key would look
  /// the same. Uses only local data.
  public Future<Map<Address, Instant>> newSecrets(Recipient chat) {
    return procedures.call(() -> findNewSecrets(chat));
  }

  private Map<Address, Instant> findNewSecrets(Recipient chat) {
    GroupState group = chat instanceof Recipient.Group it ? groups.knownState(it.chat()) : null;
    Map<Address, Instant> found = new TreeMap<>();
    for (Map.Entry<Address, Contact> contact : device.state().contacts().entrySet()) {
      Address user = contact.getKey();
      long changedMs = contact.getValue().newSecretMs();
      boolean isInChat =
          group == null ? chat.equals(new Recipient.Peer(user)) : group.membership(user).isMember();
      if (isInChat && client.nowMs() - changedMs < NEW_SECRET_MS) {
        found.put(user, Instant.ofEpochMilli(changedMs));
      }
    }
    return found;
  }

  /// The title of a group or channel, from its signed ops.
  public Future<String> title(Hash chat) {
    return procedures.call(() -> groups.find(chat).title());
  }

  /// The state of a group or channel, from its signed ops. It is cached for a minute.
  public Future<GroupState> groupState(Hash chat) {
    return procedures.call(() -> groups.find(chat).state());
  }

  /// Returns the state of a group after fetching its new ops from the node.
  public Future<GroupState> readGroup(Hash chat) {
    return procedures.call(() -> groups.read(chat).state());
  }

  /// The state of a group as this device last saw it. Blocks on disk I/O.
  public @Nullable GroupState knownGroupState(Hash chat) {
    return groups.knownState(chat);
  }

  /// The ops of a group that this device has; empty if it has none. Blocks on disk I/O.
  public List<MemberOp> knownGroupOps(Hash chat) {
    return groups.known(chat).ops();
  }

  /// Stores a verified op of a locally known group. Blocks.
  ///
  /// @return whether the op's parents are stored too
  public boolean keepGroupOp(MemberOp op) {
    groups.add(List.of(op));
    return groups.hasAll(op.chat(), op.prev());
  }

  /// Returns a group's unreported new readers among some users, and marks them as reported. Makes
  /// no request.
  public Future<List<NewReader>> takeNewReaders(Hash chat, Predicate<Address> users) {
    return procedures.call(() -> groups.readers().take(chat, users));
  }

  /// Returns the cursor after the last downloaded op of a group; empty if none was downloaded.
  /// Blocks on disk I/O.
  public String knownOpsCursor(Hash chat) {
    return groups.known(chat).cursor();
  }

  /// Returns a group's disappearing-message timer, after fetching its new ops from the node.
  public Future<Duration> groupTimer(Hash chat) {
    return procedures.call(() -> {
      VerifiedGroup group = groups.read(chat);
      return group.state().timer(group.history().ops());
    });
  }

  /// Updates the cached keys and groups from an event. Pass each of the [ParleyClient#events] to
  /// this method before passing its message to [#open].
  public Future<Void> note(LiveEvent event) {
    exchange.note(event);
    switch (event) {
      case GroupChangeImpl change -> {
        // Skips ops that are already stored, so that one download covers all events queued behind
        // it.
        if (change.standing() == null
            || !groups.hasAll(change.op().chat(), List.of(change.op().key()))) {
          groups.forget(change.op().chat());
        }
        if (change.isOfNetwork()) {
          roster.forget();
        }
      }
      case LiveEvent.Ready _ -> {
        roster.forget();
        keys.publishEventually();
      }
      case NewMessageImpl it when !it.message().directive().isAddressed() -> {
        // Refreshes the roster, since the author may be the successor key of a blocked user.
        return procedures.run(roster::find);
      }
      case NewMessageImpl it when !it.message().directive().isEphemeral() -> {
        return procedures.run(() -> exchange.arrived(it.chat(), it.message()));
      }
      case NewIdentityImpl changed -> {
        Identity identity = changed.identity();
        return identity.author().equals(client.address())
            ? keys.check().mapEmpty()
            : procedures.run(() -> contacts.learn(identity));
      }
      default -> {}
    }
    return Future.succeededFuture();
  }

  /// Sets the user's public name, of at most 64 bytes; an empty name removes it.
  ///
  /// @return fails with [MalformedException] if the name has control or invisible characters
  public Future<Void> setName(String name) {
    return procedures.run(() -> keys.publishProfile(identity -> identity.withName(name)));
  }

  /// Sets the user's public picture; an empty array removes it. It is not encrypted.
  ///
  /// @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is
  ///   removed.
  /// @return fails with [MalformedException] if the file is not such a picture
  public Future<Void> setPicture(byte[] file) {
    return procedures.run(() -> keys.publishProfile(identity -> identity.withPicture(file)));
  }

  /// The names of the users who have one. A call fetches at most 256 unknown names, so more may be
  /// missing at first. A name proves nothing: show a part of the address with it.
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return procedures.call(() -> contacts.names(users));
  }

  public Future<Void> markAsBot() {
    return procedures.run(() -> {
      if (contacts.bots(List.of(client.address())).isEmpty()) {
        keys.publishProfile(IdentityBlob::asBot);
      }
    });
  }

  /// Publishes a bot's menu of commands in its identity, which is not encrypted.
  public Future<Void> setCommands(Bytes menu) {
    return procedures.run(() -> keys.publishProfile(identity -> identity.withCommands(menu)));
  }

  /// Returns the users who are marked as bots. Fetches profiles as [#names] does.
  public Future<Set<Address>> bots(Collection<Address> users) {
    return procedures.call(() -> contacts.bots(users));
  }

  /// Like [#bots], but without a request. Use it after fetching the users' names.
  public Future<Set<Address>> knownBots(Collection<Address> users) {
    return procedures.call(() -> contacts.knownBots(users));
  }
}
