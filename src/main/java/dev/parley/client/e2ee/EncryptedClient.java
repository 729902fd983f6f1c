package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Malformed;
import dev.parley.client.ConversationPage;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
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
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.client.http.Results.SentImpl;
import dev.parley.client.network.KeyChanges;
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
import org.jspecify.annotations.Nullable;

/**
 * A client with end-to-end encryption, on top of a {@link ParleyClient}. Thread-safe.
 *
 * <p>It sends plain text only by {@link #sendUnencrypted}. While it reads and writes, it also asks
 * for missing keys and answers the key requests of others. Call {@link #flushKeyExchange} before a
 * program ends.
 */
public final class EncryptedClient {

  /**
   * Messages are encrypted for so many readers: more than a group may have, since joins can be
   * concurrent.
   */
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

  private EncryptedClient(
      ParleyClientImpl given,
      DeviceStore store,
      GroupCache groupCache,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted) {
    groups = new VerifiedGroups(given, groupCache, this::added);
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
  }

  /** Creates a client for one device. */
  public static EncryptedClient of(ParleyClientImpl client, DeviceStore store) {
    return of(client, store, new GroupCache(DeviceStore.inMemory()));
  }

  /** Creates a client that need not download the ops of its groups again at each start. */
  public static EncryptedClient of(ParleyClientImpl client, DeviceStore store, GroupCache groups) {
    return of(client, store, groups, EncryptedClient::isAccepted);
  }

  /**
   * @param isAccepted whether a chat is no message request, so that keys are asked for and given
   *     there. A procedure waits for its answer.
   */
  public static EncryptedClient of(
      ParleyClientImpl client,
      DeviceStore store,
      GroupCache groups,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted) {
    return new EncryptedClient(client, store, groups, isAccepted);
  }

  /**
   * How a message is sent.
   *
   * @param replacedTs the signed time of a message that it replaces, so that it is signed later; 0
   *     for none
   * @param isTargetShared for a reaction, edit or delete: whether the message that it changes is
   *     shared
   * @param onSigned gets each signed form before it is sent. It may block. If it throws, nothing is
   *     sent.
   */
  public record Delivery(
      WriteConcern concern, long replacedTs, boolean isTargetShared, Consumer<Message> onSigned) {

    public Delivery(WriteConcern concern, long replacedTs, boolean isTargetShared) {
      this(concern, replacedTs, isTargetShared, signed -> {});
    }
  }

  /**
   * The client for everything that is not encrypted. Change groups with this one: it keeps the
   * user's removals, and uses the ops that this device has seen.
   */
  public ParleyClientImpl plain() {
    return client;
  }

  /** The user's own keys. */
  public OwnKeys keys() {
    return keys;
  }

  /**
   * All members of a group, with its kind and title, as the signed ops prove them. Only the read
   * positions are the node's claims.
   */
  public Future<MemberPage> members(Hash chat) {
    return procedures.call(
        () -> {
          VerifiedGroup group = groups.readComplete(chat);
          List<MemberPage.Member> all = group.members(readPositions(chat, group.members().size()));
          return new MemberPageImpl(chat, group.kind(), group.title(), group.heads(), all, null);
        });
  }

  /** Reads the node's list of members, but no more pages than so many members need. */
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

  /**
   * Encrypts and sends a message. A text with a timer is deleted by the nodes too.
   *
   * @return fails with {@link NoEncryptionException} in a dialog with somebody who has no key, and
   *     with {@link MissingKeysException} if this device lacks the user's keys
   */
  public Future<Sent> send(Recipient to, Draft draft, WriteConcern concern) {
    return send(to, timer -> draft, new Delivery(concern, 0, false));
  }

  /**
   * The same for a message that depends on the group's timer.
   *
   * @param compose gets that timer, or zero in a dialog. It is called for each attempt, and may
   *     block.
   */
  public Future<Sent> send(Recipient to, Function<Duration, Draft> compose, Delivery delivery) {
    return procedures.call(() -> sender.send(to, compose, delivery));
  }

  /** Sends a message that every node can read, such as one to a client without encryption. */
  public Future<Sent> sendUnencrypted(Recipient to, Draft draft, WriteConcern concern) {
    return sendUnencrypted(to, draft, concern, signed -> {});
  }

  /** The same with a {@link Delivery#onSigned}. */
  public Future<Sent> sendUnencrypted(
      Recipient to, Draft draft, WriteConcern concern, Consumer<Message> onSigned) {
    return procedures.call(
        () -> {
          KeyChanges changes = roster.find();
          if (to instanceof Recipient.Peer peer) {
            audiences.requireNotOut(peer.address(), changes);
          }
          Draft content = MessageSender.withExpiry(draft, client.nowMs());
          Receipt receipt =
              await(client.send(to, content, concern, 0, SendConditions.NONE, onSigned));
          return new SentImpl(receipt, false, false, List.of());
        });
  }

  /** Fails if a message is too long to be encrypted, or as {@link #send} would for lack of keys. */
  public Future<Void> check(Recipient to, Draft draft) {
    int excess = PaddedContent.excess(draft);
    return excess > 0
        ? Future.failedFuture(
            new Malformed(
                "the text is too long for these files: shorten it by " + excess + " bytes"))
        : procedures.run(() -> audiences.destination(to));
  }

  /** Does what {@link ParleyClient#renewGroup} does, with an encrypted message to the old group. */
  public Future<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return procedures.call(
        () -> {
          Receipt made = await(client.groups().renew(chat, without));
          Draft notice = new Content.Moved(made.chat()).toDraft();
          await(send(new Recipient.Group(chat), notice, WriteConcern.COMMITTED));
          return made;
        });
  }

  /** A newcomer asks for the history at once, and whoever adds somebody gives it. */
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
      exchange.sharer.shareWith(group, user);
    }
  }

  /**
   * Does at once what would happen within seconds: it answers the key requests that this client has
   * seen, and asks for the keys that it has missed. It never fails.
   *
   * @return the chats in which the device now waits for an answer
   */
  public Future<List<Recipient>> flushKeyExchange() {
    return procedures
        .call(
            () -> {
              exchange.sharer.answerEverywhere();
              return exchange.requester.reconcileAll();
            })
        .otherwise(List.of());
  }

  /** Whether the user has written in a chat, or the node lists it as accepted. */
  public Future<Boolean> isAccepted(Recipient chat) {
    // The exchange of keys may be waiting for it, so it must not wait for a turn.
    return procedures.spawn(
        () -> exchange.known(chat).hasWriter(client.address()) || isListed(chat));
  }

  /** Whether the node lists a chat as accepted. */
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

  /**
   * For each chat in which a missing key has arrived, a number that grows with each further one.
   */
  public Map<Recipient, Long> keyArrivals() {
    return exchange.missing.lastArrivals();
  }

  /**
   * A number that stays the same for as long as {@link #note} gets every event; 0 while it gets
   * none.
   */
  public long connection() {
    return exchange.connection();
  }

  /** Lists and decrypts messages of a chat. */
  public Future<ReadPage> messages(Recipient with, MessageFilter filter) {
    return procedures.call(
        () -> {
          await(keys.status());
          MessagePageImpl page = await(client.recordPage(with, filter));
          roster.find();
          MessageReader.Opened opened = reader.read(with, page.records());
          return new ReadPage(page, opened.messages(), opened.strangers());
        });
  }

  /**
   * Decrypts messages of a chat that arrived in another way, for example as live events. Messages
   * that wait for a key can be retried after more messages have arrived. Group messages whose
   * author may not write there are left out, and so are undecrypted ones that were not meant for
   * the user.
   */
  public Future<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return procedures.call(() -> read(with, messages).messages());
  }

  /**
   * Does what {@link #open} does, but leaves out only addressed records. The further messages are
   * decrypted if the device has their key, and have no effect on the exchange of keys.
   */
  public Future<List<ReadMessage>> openAll(Recipient with, List<Message> messages) {
    return procedures.call(() -> read(with, messages).all());
  }

  /** Decrypts a message with the keys that this device has. It blocks, but asks no node. */
  public ReadMessage openOffline(Message message) {
    return reader.readOffline(message);
  }

  private MessageReader.Opened read(Recipient with, List<Message> messages) {
    await(keys.status().otherwiseEmpty());
    return reader.read(with, messages);
  }

  /**
   * Tells a listener of each chat in which a missing key has arrived.
   *
   * @param listener runs in any thread, and must not block
   */
  public void onKeys(Consumer<Recipient> listener) {
    exchange.missing.onArrival(listener);
  }

  /** How long the node keeps messages; {@link Long#MAX_VALUE} for ever, or if it does not say. */
  public Future<Long> retentionMs() {
    return procedures.call(exchange.retention::find);
  }

  /**
   * Who is out of the network, and who has a new key. It is cached for a minute, and never fails.
   */
  public Future<KeyChanges> keyChanges() {
    return procedures.call(roster::find);
  }

  /** The same as the node has it now. It fails unless the node is of the user's private network. */
  public Future<KeyChanges> readKeyChanges() {
    return procedures.call(roster::read);
  }

  /** The same as this device last saw it. It blocks on the disk. */
  public KeyChanges knownKeyChanges() {
    return roster.known();
  }

  /** The id of the roster of this device's network. It blocks on the disk. */
  public @Nullable Hash knownNetwork() {
    return roster.network();
  }

  /**
   * What stands for the user's present secret; empty if this device lacks it. It blocks on the
   * disk.
   */
  public Bytes currentKey() {
    return device
        .state()
        .currentSecret()
        .map(secret -> Bytes.of(secret.keyDigest().view()))
        .orElse(Bytes.EMPTY);
  }

  /**
   * Whether a message was sealed with the key that only the holders of that secret have. It blocks
   * on the disk.
   */
  public boolean isUnderOwnKey(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted
        && device
            .state()
            .currentSecret()
            .map(secret -> secret.ownChatKey().id(read.record().chat()))
            .equals(SealedControl.of(read.record()).map(SealedControl::keyId));
  }

  /**
   * The others in a chat who have published a new public key in the last 30 days, as far as this
   * device has seen, each with the time. Usually they have lost their secret, but a thief of their
   * signing key could do the same. It asks no node.
   */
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

  /** The title of a group or channel, from its signed ops. */
  public Future<String> title(Hash chat) {
    return procedures.call(() -> groups.find(chat).title());
  }

  /** The state of a group or channel, from its signed ops. It is cached for a minute. */
  public Future<GroupState> groupState(Hash chat) {
    return procedures.call(() -> groups.find(chat).state());
  }

  /** The same after asking the node for new ops. */
  public Future<GroupState> readGroup(Hash chat) {
    return procedures.call(() -> groups.read(chat).state());
  }

  /** The state of a group as this device last saw it. It blocks on the disk. */
  public @Nullable GroupState knownGroupState(Hash chat) {
    return groups.knownState(chat);
  }

  /** The ops of a group that this device has; empty if it has none. It blocks on the disk. */
  public List<MemberOp> knownGroupOps(Hash chat) {
    return groups.known(chat).ops();
  }

  /**
   * Keeps a verified op of a group whose earlier ops the device has. It blocks.
   *
   * @return whether the device has the op's parents
   */
  public boolean keepGroupOp(MemberOp op) {
    groups.add(List.of(op));
    return groups.hasAll(op.chat(), op.prev());
  }

  /**
   * Returns those of some users who have become readers of a group, and were not returned before.
   * It asks no node.
   */
  public Future<List<NewReader>> takeNewReaders(Hash chat, Predicate<Address> users) {
    return procedures.call(() -> groups.readers().take(chat, users));
  }

  /** Where the node's list of these ops ended; empty if none was read. It blocks on the disk. */
  public String knownOpsCursor(Hash chat) {
    return groups.known(chat).cursor();
  }

  /** The timer of a group, from its signed ops. It asks the node for new ones. */
  public Future<Duration> groupTimer(Hash chat) {
    return procedures.call(
        () -> {
          VerifiedGroup group = groups.read(chat);
          return group.state().timer(group.history().ops());
        });
  }

  /**
   * Updates the cached keys and groups from an event. Pass each of the {@link ParleyClient#events}
   * to this method before passing its message to {@link #open}.
   */
  public Future<Void> note(LiveEvent event) {
    exchange.note(event);
    if (event instanceof GroupChangeImpl change) {
      // One download covers all events that have queued up behind it.
      if (change.standing() == null
          || !groups.hasAll(change.op().chat(), List.of(change.op().key()))) {
        groups.forget(change.op().chat());
      }
      if (change.isOfNetwork()) {
        roster.forget();
      }
    } else if (event instanceof LiveEvent.Ready) {
      roster.forget();
      keys.publishEventually();
    } else if (event instanceof NewMessageImpl it && it.message().directive().isAddressed()) {
      return procedures.run(() -> exchange.arrived(it.chat(), it.message()));
    } else if (event instanceof NewMessageImpl) {
      // Its author may be the new key of somebody who is blocked.
      return procedures.run(roster::find);
    } else if (event instanceof NewIdentityImpl changed) {
      Identity identity = changed.identity();
      return identity.author().equals(client.address())
          ? keys.check().mapEmpty()
          : procedures.run(() -> contacts.learn(identity));
    }
    return Future.succeededFuture();
  }

  /**
   * Sets the user's public name, of at most 64 bytes; an empty name removes it.
   *
   * @return fails with {@link Malformed} if it has control or invisible characters
   */
  public Future<Void> setName(String name) {
    return procedures.run(() -> keys.publishProfile(identity -> identity.withName(name)));
  }

  /**
   * Sets the user's public picture; an empty array removes it. It is not encrypted.
   *
   * @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is removed.
   * @return fails with {@link Malformed} if it is not
   */
  public Future<Void> setPicture(byte[] file) {
    return procedures.run(() -> keys.publishProfile(identity -> identity.withPicture(file)));
  }

  /**
   * The names of the users who have one. A call fetches at most 256 unknown names, so more may be
   * missing at first. A name proves nothing: show a part of the address with it.
   */
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return procedures.call(() -> contacts.names(users));
  }

  /** Says in the user's identity that it is a program. */
  public Future<Void> markAsBot() {
    return procedures.run(
        () -> {
          if (contacts.bots(List.of(client.address())).isEmpty()) {
            keys.publishProfile(IdentityBlob::asBot);
          }
        });
  }

  /** Those of the users who are marked as bots. It fetches as {@link #names} does. */
  public Future<Set<Address>> bots(Collection<Address> users) {
    return procedures.call(() -> contacts.bots(users));
  }

  /** The same without a request, for users whose names were just fetched. */
  public Future<Set<Address>> knownBots(Collection<Address> users) {
    return procedures.call(() -> contacts.knownBots(users));
  }
}
