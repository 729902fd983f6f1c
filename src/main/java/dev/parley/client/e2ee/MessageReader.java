package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;
import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.SkippedMessages;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Drafts;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The decryption step of the receive path, after the records' signatures have been verified.
///
/// It checks against the group's ops that each author may post, obtains the chat keys from the
/// keyring or from grants, and decrypts. A message without a key is returned as undecryptable, and
/// [KeyExchange] requests the key. Thread-safe; the methods block.
final class MessageReader {

  private static final int PAGE = 50;
  private static final int MAX_HISTORY_PAGES = 1_000;
  private static final long WAITING_MS = Duration.ofDays(7).toMillis();

  private final ParleyClientImpl client;
  private final VerifiedGroups groups;
  private final Audiences audiences;
  private final KeyExchange exchange;
  private final SkippedMessages skipped = new SkippedMessages();

  /// The ids of the keys whose whole period was read without finding a message of theirs.
  private final Map<Hash, Boolean> neverUsed =
      Collections.synchronizedMap(new BoundedMap<>(Keyring.MAX_KEYS));

  MessageReader(
      ParleyClientImpl client, VerifiedGroups groups, Audiences audiences, KeyExchange exchange) {
    this.client = client;
    this.groups = groups;
    this.audiences = audiences;
    this.exchange = exchange;
  }

  /// The result of decrypting a batch of records.
  ///
  /// @param all one message for each record that is not addressed to particular users
  /// @param messages those that are authorized and were meant for the user
  record Opened(List<ReadMessage> all, List<ReadMessage> messages) {}

  /// Reads a chat's newest page for its keys and its key requests.
  void readNewest(Recipient with) {
    skipped.runBatch(
        await(client.recordPage(with, MessageFilter.latest(PAGE))).records(),
        some -> read(with, some));
  }

  /// Fetches all keys of a group's history, and reads a message of each, so that they may be passed
  /// on. It skips the periods whose keys are known to be in use.
  void readHistoryKeys(Recipient group) {
    Audience audience = audiences.forReading(group);
    Hash chat = audience.chat();
    exchange.grants.findAll(group, audience);
    OptionalLong fromMs = nextPossibleUse(chat, 0);
    String cursor = null;
    for (int pages = 0; pages < MAX_HISTORY_PAGES && fromMs.isPresent(); pages++) {
      MessageFilter filter =
          MessageFilter.since(cursor, PAGE).withTimeRange(fromMs.getAsLong(), Long.MAX_VALUE);
      MessagePageImpl page = await(client.recordPage(group, filter));
      skipped.runBatch(page.records(), some -> read(group, some));
      cursor = page.next();
      long reachedMs =
          page.records().stream()
              .mapToLong(record -> Hlc.physicalMs(record.hlc()))
              .reduce(fromMs.getAsLong(), Math::max);
      fromMs = cursor == null ? OptionalLong.empty() : nextPossibleUse(chat, reachedMs);
    }
    long searchedMs = fromMs.orElse(client.nowMs());
    exchange
        .keyrings
        .get(chat)
        .sharedWithoutWriter()
        .filter(key -> Keyring.lastUseMs(key) < searchedMs)
        .forEach(key -> neverUsed.put(key.id(chat), true));
  }

  /// Returns the earliest time, from `fromMs` on, at which a key may get its first writer.
  private OptionalLong nextPossibleUse(Hash chat, long fromMs) {
    return exchange
        .keyrings
        .get(chat)
        .sharedWithoutWriter()
        .filter(key -> Keyring.lastUseMs(key) >= fromMs && !neverUsed.containsKey(key.id(chat)))
        .mapToLong(key -> Math.max(fromMs, Keyring.firstUseMs(key)))
        .min();
  }

  /// Authorizes and decrypts records. Only authorized messages affect the key exchange.
  Opened read(Recipient with, List<Message> records) {
    List<Message> messages =
        records.stream().filter(message -> !message.directive().isAddressed()).toList();
    VerifiedGroup group =
        with instanceof Recipient.Group it && !messages.isEmpty()
            ? groupOf(it.chat(), messages)
            : null;
    List<Message> taken = messages.stream().filter(message -> accepts(message, group)).toList();
    boolean involvesKeys =
        taken.stream().anyMatch(one -> SealedControl.isIn(one) || one.type() == KeyRequest.TYPE);
    Audience audience = involvesKeys ? audiences.forReading(with) : null;
    Keyring ring =
        involvesKeys
            ? exchange.keys(with, requireNonNull(audience), keyIds(taken, group))
            : exchange.keyrings.get(with.chat(client.address()));

    long joined = group == null ? 0 : group.state().membership(client.address()).since();
    List<ReadMessage> all = messages.stream().map(message -> open(message, ring, joined)).toList();
    List<ReadMessage> applicable =
        all.stream()
            .filter(read -> accepts(read.record(), group) && counts(read, group))
            .filter(read -> !read.isKeyMissing() || isMeantForUser(read, group, audience))
            .toList();
    if (involvesKeys) {
      exchange.afterReading(with, requireNonNull(audience), applicable);
    }
    return new Opened(all, applicable);
  }

  /// Decrypts a message with the locally stored keys, without a request.
  ReadMessage readOffline(Message message) {
    return open(message, exchange.keyrings.get(message.chat()), 0);
  }

  /// Returns the cached group, or reloads it if the cached state would reject one of the messages.
  private VerifiedGroup groupOf(Hash chat, List<Message> messages) {
    VerifiedGroup known = groups.find(chat);
    return messages.stream().allMatch(known::accepts) ? known : groups.read(chat);
  }

  private static boolean accepts(Message message, @Nullable VerifiedGroup group) {
    return group == null || group.accepts(message);
  }

  private static Set<Hash> keyIds(List<Message> messages, @Nullable VerifiedGroup group) {
    return messages.stream()
        .filter(message -> mayApply(message, group))
        .flatMap(message -> SealedControl.of(message).stream())
        .map(SealedControl::keyId)
        .collect(Collectors.toSet());
  }

  private boolean isMeantForUser(
      ReadMessage read, @Nullable VerifiedGroup group, @Nullable Audience audience) {
    return group == null
        || group.state().membership(client.address()).roleAt(read.record().hlc()) != null
        || read.isShared() && requireNonNull(audience).hasHistory();
  }

  /// Whether a message could take effect. A text from a read-only member of a channel cannot, so
  /// its key is not needed.
  private static boolean mayApply(Message message, @Nullable VerifiedGroup group) {
    return message.type() != Content.Type.TEXT.number() || isByWriter(message, group);
  }

  private static boolean counts(ReadMessage read, @Nullable VerifiedGroup group) {
    Message message = read.message();
    return isByWriter(message, group)
        || !message.directive().erases().isEmpty()
        || message.type() == KeyRequest.TYPE
        || read.content().type().isResponse()
        || read.isKeyMissing() && mayApply(message, group);
  }

  private static boolean isByWriter(Message message, @Nullable VerifiedGroup group) {
    return group == null || group.allows(message.kind(), message.author(), message.hlc());
  }

  /// @param joined the HLC timestamp at which the user became a member; 0 in a dialog
  private ReadMessage open(Message message, Keyring ring, long joined) {
    boolean isRecent =
        client.nowMs() - Hlc.physicalMs(Math.max(joined, message.hlc())) < WAITING_MS;
    return open(
        message, ring::key, isRecent ? Protection.Reason.WAITING : Protection.Reason.NO_KEY);
  }

  /// Applies the rules for a reader to a record.
  ///
  /// @param keys finds a chat key by its id
  /// @param withoutKey why the message is unreadable if its key is missing
  static ReadMessage open(
      Message message, Function<Hash, Optional<ChatKey>> keys, Protection.Reason withoutKey) {
    if (!SealedControl.isIn(message) || !message.directive().erases().isEmpty()) {
      return plain(message);
    }
    SealedControl sealed = SealedControl.of(message).orElse(null);
    if (sealed == null) {
      return unreadable(message, SealedControl.whyNotParsed(message.control()));
    }
    ChatKey key = keys.apply(sealed.keyId()).orElse(null);
    if (key == null) {
      return unreadable(message, withoutKey);
    }
    try {
      Draft content = sealed.open(key, message.chat(), message.author());
      return new ReadMessage(
          with(message, content), message, new Protection.Encrypted(key.isShared()));
    } catch (MalformedException _) {
      return unreadable(message, Protection.Reason.DAMAGED);
    }
  }

  private static ReadMessage plain(Message message) {
    List<Hash> erased = message.directive().erases();
    return new ReadMessage(
        erased.isEmpty() ? message : with(message, Drafts.ofErasure(message)),
        message,
        new Protection.None());
  }

  private static ReadMessage unreadable(Message message, Protection.Reason reason) {
    return new ReadMessage(message, message, new Protection.Unreadable(reason));
  }

  private static Message with(Message message, Draft content) {
    return Message.stored(
        message.key(),
        message.chat(),
        message.kind(),
        message.peer(),
        content.type(),
        Utf8.encode(content.text(), "text"),
        content.control(),
        message.directive(),
        message.signed());
  }
}
