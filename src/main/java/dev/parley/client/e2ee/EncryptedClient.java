package dev.parley.client.e2ee;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
import dev.parley.client.cipher.PaddedContent;
import dev.parley.client.network.KeyChanges;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Identity;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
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
import java.util.function.Function;

/**
 * A client with end-to-end encryption, on top of a {@link ParleyClient}. Thread-safe.
 *
 * <p>It sends plain text only by {@link #sendUnencrypted}. While it reads and writes, it also asks
 * for missing keys and answers the key requests of others. Call {@link #settleKeys} before a
 * program ends.
 */
@Stable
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

  private final ParleyClient client;
  private final Device device;
  private final OwnKeys keys;
  private final Contacts contacts;
  private final VerifiedGroups groups;
  private final VerifiedRoster roster;
  private final Audiences audiences;
  private final KeyExchange exchange;
  private final MessageReader reader;
  private final MessageSender sender;
  private final Previews previews;

  private EncryptedClient(
      ParleyClient given,
      DeviceStore store,
      GroupCache groupCache,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted) {
    groups = new VerifiedGroups(given, groupCache, this::added);
    client = groups.client();
    roster = new VerifiedRoster(client, groups, groupCache);
    device = new Device(store);
    keys = new OwnKeys(client, device);
    contacts = new Contacts(client, device, store);
    audiences = new Audiences(client, device, keys, contacts, groups, roster);
    exchange =
        new KeyExchange(
            client, device, store, keys, contacts, audiences, chat -> isAccepted.apply(this, chat));
    reader = new MessageReader(client, groups, audiences, exchange);
    sender = new MessageSender(client, device, contacts, audiences, exchange, reader);
    previews = new Previews(client, groups, reader);
  }

  /** Creates a client for one device. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store) {
    return of(client, store, GroupCache.NONE);
  }

  /** Creates a client that need not download the ops of its groups again at each start. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store, GroupCache groups) {
    return of(client, store, groups, EncryptedClient::isAccepted);
  }

  /**
   * @param isAccepted whether a chat is no message request, so that keys are asked for and given
   *     there
   */
  @Internal
  public static EncryptedClient of(
      ParleyClient client,
      DeviceStore store,
      GroupCache groups,
      BiFunction<EncryptedClient, Recipient, Future<Boolean>> isAccepted) {
    return new EncryptedClient(client, store, groups, isAccepted);
  }

  /**
   * A message that was sent.
   *
   * @param isShared whether later members of the group may get its key
   * @param excluded members who cannot read it yet, because they have no key
   */
  public record Sent(
      Receipt receipt, boolean isEncrypted, boolean isShared, List<Address> excluded) {}

  /**
   * How a message is sent.
   *
   * @param replacedTs the signed time of a message that it replaces, so that it is signed later; 0
   *     for none
   * @param isTargetShared for a reaction, edit or delete: whether the message that it changes is
   *     shared
   */
  @Internal
  public record Delivery(WriteConcern concern, long replacedTs, boolean isTargetShared) {}

  /**
   * The client for everything that is not encrypted. Change groups with this one: it keeps the
   * user's removals, and uses the ops that this device has seen.
   */
  public ParleyClient plain() {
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
    return groups
        .readComplete(chat)
        .compose(
            group ->
                readPositions(chat, null, group.members().size(), new HashMap<>())
                    .compose(reads -> client.compute(() -> group.members(reads)))
                    .map(
                        all ->
                            new MemberPage(
                                chat, group.kind(), group.title(), group.heads(), all, null)));
  }

  /** Reads the node's list of members, but no more pages than {@code left} members need. */
  private Future<Map<Address, ReadPosition>> readPositions(
      Hash chat, String after, int left, Map<Address, ReadPosition> reads) {
    return client
        .groups()
        .members(chat, MEMBERS_PER_PAGE, after)
        .compose(
            page -> {
              page.members().forEach(member -> reads.put(member.address(), member.read()));
              return page.next() == null || left < 0
                  ? Future.succeededFuture(reads)
                  : readPositions(chat, page.next(), left - MEMBERS_PER_PAGE, reads);
            });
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
  @Internal
  public Future<Sent> send(Recipient to, Function<Duration, Draft> compose, Delivery delivery) {
    return sender.send(to, compose, delivery);
  }

  /** Sends a message that every node can read, such as one to a client without encryption. */
  public Future<Sent> sendUnencrypted(Recipient to, Draft draft, WriteConcern concern) {
    return roster
        .find()
        .compose(
            changes -> {
              if (to instanceof Recipient.Peer peer) {
                audiences.requireNotOut(peer.address(), changes);
              }
              return client.send(to, MessageSender.withEnd(draft, client.nowMs()), concern);
            })
        .map(receipt -> new Sent(receipt, false, false, List.of()));
  }

  /** Fails if a message is too long to be encrypted, or as {@link #send} would for lack of keys. */
  @Internal
  public Future<Void> check(Recipient to, Draft draft) {
    int excess = PaddedContent.excess(draft);
    return excess > 0
        ? Future.failedFuture(
            new Malformed(
                "the text is too long for these files: shorten it by " + excess + " bytes"))
        : audiences.destination(to).mapEmpty();
  }

  /** Does what {@link ParleyClient#renewGroup} does, with an encrypted message to the old group. */
  public Future<Receipt> renewGroup(Hash chat, Set<Address> without) {
    return client
        .groups()
        .renew(chat, without)
        .compose(
            made ->
                send(
                        new Recipient.Group(chat),
                        new Content.Moved(made.chat()).toDraft(),
                        WriteConcern.COMMITTED)
                    .map(made));
  }

  /** A newcomer asks for the history at once, and whoever adds somebody gives it. */
  private Future<Void> added(Hash chat, Address user) {
    Recipient group = new Recipient.Group(chat);
    return audiences
        .forReading(group)
        .compose(
            audience ->
                !audience.hasHistory()
                    ? Future.<Boolean>succeededFuture()
                    : keys.status()
                        .compose(status -> reader.readNewest(group))
                        .compose(
                            read ->
                                user.equals(client.address())
                                    ? exchange.requester.settle(group)
                                    : exchange.giver.give(group, user)))
        .mapEmpty();
  }

  /**
   * Does at once what would happen within seconds: it answers the key requests that this client has
   * seen, and asks for the keys that it has missed. It never fails.
   *
   * @return the chats in which the device now waits for an answer
   */
  public Future<List<Recipient>> settleKeys() {
    return exchange.giver.answerEverywhere().compose(answered -> exchange.requester.settleAll());
  }

  /** Whether the user has written in a chat, or the node lists it as accepted. */
  @Internal
  public Future<Boolean> isAccepted(Recipient chat) {
    return client
        .compute(() -> exchange.known(chat).hasWriter(client.address()))
        .compose(
            hasWritten -> hasWritten ? Future.succeededFuture(true) : isListedAsAccepted(chat));
  }

  /** Whether the node lists a chat as accepted. */
  @Internal
  public Future<Boolean> isListedAsAccepted(Recipient chat) {
    return isListed(chat, null, MAX_PAGES);
  }

  private Future<Boolean> isListed(Recipient chat, String after, int pages) {
    return client
        .conversations(InboxFilter.ACCEPTED, CHATS_PER_PAGE, after)
        .compose(
            page -> {
              boolean found =
                  page.conversations().stream()
                      .anyMatch(line -> line.accepted() && line.recipient().equals(chat));
              return found || page.next() == null || pages == 1
                  ? Future.succeededFuture(found)
                  : isListed(chat, page.next(), pages - 1);
            });
  }

  /**
   * For each chat in which a missing key has arrived, a number that grows with each further one.
   */
  @Internal
  public Map<Recipient, Long> keyArrivals() {
    return exchange.missing.lastArrivals();
  }

  /**
   * A number that stays the same for as long as {@link #note} gets every event; 0 while it gets
   * none.
   */
  @Internal
  public long connection() {
    return exchange.connection();
  }

  /** Lists and decrypts messages of a chat. */
  public Future<ReadPage> messages(Recipient with, MessageFilter filter) {
    return keys.status()
        .compose(status -> client.messages(with, filter))
        .compose(page -> roster.find().map(page))
        .compose(
            page ->
                reader
                    .read(with, page.messages())
                    .map(opened -> new ReadPage(page, opened.messages(), opened.strangers())));
  }

  /**
   * Decrypts messages of a chat that arrived in another way, for example as live events. Messages
   * that wait for a key can be retried after more messages have arrived. Group messages whose
   * author may not write there are left out, and so are undecrypted ones that were not meant for
   * the user.
   */
  public Future<List<ReadMessage>> open(Recipient with, List<Message> messages) {
    return keys.status()
        .transform(status -> reader.read(with, messages))
        .map(MessageReader.Opened::messages);
  }

  /**
   * Lists conversations as {@link ParleyClient#conversations} does, with decrypted previews. One
   * that cannot be decrypted stays as it is: without text, and with control. A group's title is
   * taken from its signed ops, and it has no preview by an author who may not write in it.
   */
  public Future<ConversationPage> conversations(InboxFilter only, int limit, String after) {
    return keys.status()
        .compose(status -> client.conversations(only, limit, after))
        .compose(page -> roster.find().map(page))
        .compose(
            page ->
                previews
                    .open(page.conversations())
                    .map(all -> new ConversationPage(all, page.next())));
  }

  /**
   * Who is out of the network, and who has a new key. It is cached for a minute, and never fails.
   */
  @Internal
  public Future<KeyChanges> keyChanges() {
    return roster.find();
  }

  /** The same as the node has it now. It fails unless the node is of the user's private network. */
  @Internal
  public Future<KeyChanges> readKeyChanges() {
    return roster.read();
  }

  /** The same as this device last saw it. It blocks on the disk. */
  @Internal
  public KeyChanges knownKeyChanges() {
    return roster.known();
  }

  /**
   * What stands for the user's present secret; empty if this device lacks it. It blocks on the
   * disk.
   */
  @Internal
  public Bytes presentKey() {
    return device
        .state()
        .presentSecret()
        .map(secret -> Bytes.of(secret.keyDigest().view()))
        .orElse(Bytes.EMPTY);
  }

  /**
   * Whether a message was sealed with the key that only the holders of that secret have. It blocks
   * on the disk.
   */
  @Internal
  public boolean isUnderOwnKey(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted
        && device
            .state()
            .presentSecret()
            .map(secret -> secret.ownChatKey().id(read.record().chat()))
            .equals(SealedControl.of(read.record()).map(SealedControl::keyId));
  }

  /**
   * The others in a chat who have published a new public key in the last 30 days, as far as this
   * device has seen, each with the time. Usually they have lost their secret, but a thief of their
   * signing key could do the same. It asks no node.
   */
  public Future<Map<Address, Instant>> newSecrets(Recipient chat) {
    return client.compute(
        () -> {
          GroupState group =
              chat instanceof Recipient.Group it ? groups.knownState(it.chat()) : null;
          Map<Address, Instant> found = new TreeMap<>();
          device
              .state()
              .contacts()
              .forEach(
                  (user, contact) -> {
                    if (client.nowMs() - contact.newSecretMs() < NEW_SECRET_MS
                        && (group == null
                            ? chat.equals(new Recipient.Peer(user))
                            : group.membership(user).isMember())) {
                      found.put(user, Instant.ofEpochMilli(contact.newSecretMs()));
                    }
                  });
          return found;
        });
  }

  /** The title of a group or channel, from its signed ops. */
  public Future<String> title(Hash chat) {
    return groups.find(chat).map(VerifiedGroup::title);
  }

  /** The state of a group or channel, from its signed ops. It is cached for a minute. */
  @Internal
  public Future<GroupState> groupState(Hash chat) {
    return groups.find(chat).map(VerifiedGroup::state);
  }

  /** The state of a group as this device last saw it; null if it has not. It blocks on the disk. */
  @Internal
  public GroupState knownGroupState(Hash chat) {
    return groups.knownState(chat);
  }

  /** The timer of a group, from its signed ops. It asks the node for new ones. */
  @Internal
  public Future<Duration> groupTimer(Hash chat) {
    return groups
        .read(chat)
        .compose(group -> client.compute(() -> group.state().timer(group.history().ops())));
  }

  /** The signed ops from which {@link #groupState} follows, also those that do not count. */
  public Future<List<MemberOp>> groupOps(Hash chat) {
    return groups.find(chat).map(group -> group.history().ops());
  }

  /**
   * Updates the cached keys and groups from an event. Pass each of the {@link ParleyClient#events}
   * to this method before passing its message to {@link #open}.
   */
  public Future<Void> note(LiveEvent event) {
    exchange.note(event);
    if (event instanceof LiveEvent.GroupChange change) {
      groups.forget(change.op().chat());
      if (change.isOfNetwork()) {
        roster.forget();
      }
    } else if (event instanceof LiveEvent.Ready) {
      roster.forget();
      keys.publishEventually();
    } else if (event instanceof LiveEvent.NewMessage it && it.message().directive().isAddressed()) {
      return exchange.arrived(it.chat(), it.message());
    } else if (event instanceof LiveEvent.NewMessage) {
      // Its author may be the new key of somebody who is blocked.
      return roster.find().mapEmpty();
    } else if (event instanceof LiveEvent.NewIdentity changed) {
      Identity identity = changed.identity();
      return identity.author().equals(client.address())
          ? keys.check().mapEmpty()
          : contacts.learn(identity).mapEmpty();
    }
    return Future.succeededFuture();
  }

  /**
   * Sets the user's public name, of at most 64 bytes; an empty name removes it.
   *
   * @return fails with {@link Malformed} if it has control or invisible characters
   */
  public Future<Void> setName(String name) {
    return keys.publishProfile(identity -> identity.withName(name)).mapEmpty();
  }

  /**
   * Sets the user's public picture; an empty array removes it. It is not encrypted.
   *
   * @param file a PNG, JPEG or WebP of at most 4 KiB and 512 × 512 pixels. Its metadata is removed.
   * @return fails with {@link Malformed} if it is not
   */
  public Future<Void> setPicture(byte[] file) {
    return keys.publishProfile(identity -> identity.withPicture(file)).mapEmpty();
  }

  /**
   * The names of the users who have one. A call fetches at most 256 unknown names, so more may be
   * missing at first. A name proves nothing: show a part of the address with it.
   */
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return contacts.names(users);
  }
}
