package dev.parley.client.e2ee;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.ConversationPage;
import dev.parley.client.Draft;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.WriteConcern;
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
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A client with end-to-end encryption, on top of a {@link ParleyClient}. Thread-safe.
 *
 * <p>Channels and groups of more than {@link #MAX_MEMBERS} are not encrypted. In all other chats it
 * sends plain text only if the user agrees.
 */
@Stable
public final class EncryptedClient {

  /** Larger groups are not encrypted. Ask the user before a group grows beyond that. */
  public static final int MAX_MEMBERS = KeySource.Slots.MAX;

  private static final int MEMBERS_PER_PAGE = 500;

  private final ParleyClient client;
  private final Device device;
  private final OwnKeys keys;
  private final Contacts contacts;
  private final VerifiedGroups groups;
  private final VerifiedRoster roster;
  private final Opener opener;
  private final MessageReader reader;
  private final MessageSender sender;
  private final Previews previews;
  private final OldKeys oldKeys;

  private EncryptedClient(ParleyClient given, DeviceStore store, GroupCache groupCache) {
    groups = new VerifiedGroups(given, groupCache);
    client = groups.client();
    roster = new VerifiedRoster(client, groups, groupCache);
    device = new Device(store);
    keys = new OwnKeys(client, device);
    contacts = new Contacts(client, device);
    opener = new Opener(client.address(), device, user -> roster.known().isOut(user));
    reader = new MessageReader(client, device, keys, groups, opener);
    sender = new MessageSender(client, device, contacts, groups, roster);
    previews = new Previews(client, groups, opener, reader);
    oldKeys = new OldKeys(client, groups, opener, reader, sender);
  }

  /** Creates a client for one device. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store) {
    return of(client, store, GroupCache.NONE);
  }

  /** Creates a client that need not download the ops of its groups again at each start. */
  public static EncryptedClient of(ParleyClient client, DeviceStore store, GroupCache groups) {
    return new EncryptedClient(client, store, groups);
  }

  /** What is sent when a message cannot be encrypted for all its readers. */
  public enum Fallback {
    /** In a dialog, sending fails. A group gets the message encrypted; some can't read it. */
    NONE,
    /** Sends plain text. In a dialog with a user who never had a key, the choice is remembered. */
    PLAIN_TEXT
  }

  /**
   * A message that was sent.
   *
   * @param isEncrypted whether it was encrypted
   * @param excluded members who cannot read it, because they have no key
   */
  public record Sent(Receipt receipt, boolean isEncrypted, List<Address> excluded) {}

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

  /** Whether adding a user takes a group above {@link #MAX_MEMBERS}, which ends its encryption. */
  public Future<Boolean> wouldEndEncryption(Hash group, Address user) {
    return groups
        .readComplete(group)
        .map(
            it ->
                it.isEncrypted()
                    && it.members().size() == MAX_MEMBERS
                    && !it.members().contains(user));
  }

  /**
   * Sends a message.
   *
   * @return fails with {@link NoEncryptionException} if the user has to agree to plain text, and
   *     with {@link MissingKeysException} if this device lacks the user's keys
   */
  public Future<Sent> send(Recipient to, Draft draft, WriteConcern concern, Fallback fallback) {
    return send(to, draft, concern, fallback, 0);
  }

  /** Sends a message that replaces one with this signed time, and so must be signed later. */
  @Internal
  public Future<Sent> send(
      Recipient to, Draft draft, WriteConcern concern, Fallback fallback, long replacedTs) {
    MessageSender.Delivery delivery = new MessageSender.Delivery(concern, replacedTs);
    return keys.status().compose(status -> sender.send(to, draft, delivery, fallback));
  }

  /** Fails if a message is too long to be encrypted, or as {@link #send} would for lack of keys. */
  @Internal
  public Future<Void> check(Recipient to, Draft draft, Fallback fallback) {
    int excess = PaddedContent.excess(draft);
    return excess > 0
        ? Future.failedFuture(
            new Malformed(
                "the text is too long for these files: shorten it by " + excess + " bytes"))
        : keys.status().compose(status -> sender.check(to, fallback));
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
   * author may not write there are left out.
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
   * The public keys of the user's present secret, the newest last; empty if this device lacks it.
   * It blocks on the disk.
   */
  @Internal
  public List<Bytes> presentKeys() {
    return opener.presentKeys();
  }

  /**
   * Whether a message is sealed from and to such keys. Anybody can seal to a public key, and a
   * thief may have a secret that was replaced. It blocks on the disk.
   */
  @Internal
  public boolean isBetweenPresentKeys(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted
        && opener.isBetweenPresentKeys(read.record());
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
    if (event instanceof LiveEvent.GroupChange change) {
      groups.forget(change.op().chat());
      if (change.isOfNetwork()) {
        roster.forget();
      }
    } else if (event instanceof LiveEvent.Ready) {
      roster.forget();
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

  /**
   * Prepares to give the keys of a chat's old messages to a user who lost their keys or is new in a
   * group. Ask the user before sending the offer: it lets the receiver read all these messages,
   * with their changes. A key that also opens a deleted or disappearing message is left out.
   */
  public Future<KeyOffer> offerKeys(Recipient chat, Address receiver) {
    return offerKeys(chat, KeyRequest.ofAll(receiver));
  }

  /** Prepares to give only those keys that somebody asks for. */
  public Future<KeyOffer> offerKeys(Recipient chat, KeyRequest request) {
    return keys.status().compose(status -> oldKeys.offer(chat, request));
  }

  /**
   * Asks a user for the keys of the messages in a chat that this device cannot decrypt.
   *
   * @return the number of such text messages; if it is 0, no request is sent
   */
  public Future<Integer> askForKeys(Recipient chat, Address whom) {
    return keys.status().compose(status -> oldKeys.ask(chat, whom));
  }

  /** Gives the keys. Fails with {@link Malformed} if the receiver is not in the chat any more. */
  public Future<Void> send(KeyOffer offer) {
    return keys.status().compose(status -> oldKeys.give(offer));
  }

  /** The secrets that this device has now. It blocks on the disk. */
  @Internal
  public HeldSecrets secrets() {
    return new HeldSecrets(device, client.nowMs());
  }
}
