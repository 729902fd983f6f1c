package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.base.Utf8;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Membership;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Verifies and decrypts messages, with the keys that the device has or finds in grants.
 * Thread-safe.
 */
final class MessageReader {

  private static final int NEWEST_PAGE = 50;
  private static final long WAITING_MS = Duration.ofDays(7).toMillis();

  private final ParleyClient client;

  private final VerifiedGroups groups;
  private final Audiences audiences;
  private final KeyExchange exchange;

  MessageReader(
      ParleyClient client, VerifiedGroups groups, Audiences audiences, KeyExchange exchange) {
    this.client = client;

    this.groups = groups;
    this.audiences = audiences;
    this.exchange = exchange;
  }

  /**
   * Decrypted messages.
   *
   * @param strangers see {@link ReadPage}
   */
  record Opened(List<ReadMessage> messages, List<Rejected> strangers) {}

  /** Reads a chat's newest page for its keys and its key requests. */
  Future<Opened> readNewest(Recipient with) {
    return client
        .messages(with, MessageFilter.latest(NEWEST_PAGE))
        .compose(page -> read(with, page.messages()));
  }

  Future<Opened> read(Recipient with, List<Message> all) {
    List<Message> messages =
        all.stream().filter(message -> !message.directive().isAddressed()).toList();
    return with instanceof Recipient.Group group && !messages.isEmpty()
        ? groupOf(group.chat(), messages).compose(verified -> read(with, messages, verified))
        : open(with, messages, null).map(opened -> new Opened(opened, List.of()));
  }

  private Future<Opened> read(Recipient with, List<Message> messages, VerifiedGroup group) {
    List<Rejected> strangers =
        messages.stream()
            .filter(message -> !group.takes(message))
            .map(MessageReader::reject)
            .toList();
    return open(with, messages.stream().filter(group::takes).toList(), group)
        .map(opened -> new Opened(opened, strangers));
  }

  private static Rejected reject(Message message) {
    return new Rejected(
        message.key().toHex(), "its author " + message.author() + " may not write here");
  }

  /** Returns the group from the cache, or reloads it if it does not take a message. */
  private Future<VerifiedGroup> groupOf(Hash chat, List<Message> messages) {
    return groups
        .find(chat)
        .compose(
            known ->
                messages.stream().allMatch(known::takes)
                    ? Future.succeededFuture(known)
                    : groups.read(chat));
  }

  /**
   * @param group null in a dialog
   */
  private Future<List<ReadMessage>> open(
      Recipient with, List<Message> messages, VerifiedGroup group) {
    if (messages.stream()
        .noneMatch(message -> SealedControl.isIn(message) || message.type() == KeyRequest.TYPE)) {
      return Future.succeededFuture(
          messages.stream().map(MessageReader::plain).filter(read -> counts(read, group)).toList());
    }
    Set<Hash> keyIds =
        messages.stream()
            .filter(message -> mayCount(message, group))
            .flatMap(message -> SealedControl.of(message).stream())
            .map(SealedControl::keyId)
            .collect(Collectors.toSet());
    return audiences
        .forReading(with)
        .compose(
            audience ->
                exchange
                    .keys(with, audience, keyIds)
                    .compose(ring -> client.compute(() -> openAll(messages, group, audience, ring)))
                    .compose(opened -> exchange.afterReading(with, audience, opened).map(opened)));
  }

  private List<ReadMessage> openAll(
      List<Message> messages, VerifiedGroup group, Audience audience, Keyring ring) {
    Membership own = group == null ? null : group.state().membership(client.address());
    return messages.stream()
        .map(message -> open(message, ring, own == null ? 0 : own.since()))
        .filter(read -> counts(read, group))
        .filter(
            read ->
                own == null
                    || !read.lacksKey()
                    || own.roleAt(read.record().hlc()) != null
                    || read.isShared() && audience.hasHistory())
        .toList();
  }

  /**
   * Of somebody who only reads a channel, a text counts for nothing, also if it stays undecrypted.
   */
  private static boolean mayCount(Message message, VerifiedGroup group) {
    return message.type() != Content.Type.TEXT.number() || isByWriter(message, group);
  }

  private static boolean counts(ReadMessage read, VerifiedGroup group) {
    Message message = read.message();
    return isByWriter(message, group)
        || !message.directive().erases().isEmpty()
        || message.type() == KeyRequest.TYPE
        || read.content() instanceof Content.Reaction
        || read.lacksKey() && mayCount(message, group);
  }

  private static boolean isByWriter(Message message, VerifiedGroup group) {
    return group == null || group.allows(message.kind(), message.author(), message.hlc());
  }

  /**
   * @param joined the stamp at which the user became a member; 0 in a dialog
   */
  private ReadMessage open(Message message, Keyring ring, long joined) {
    if (!SealedControl.isIn(message) || !message.directive().erases().isEmpty()) {
      return plain(message);
    }
    SealedControl sealed = SealedControl.of(message).orElse(null);
    if (sealed == null) {
      return unreadable(message, SealedControl.whyNotParsed(message.control()));
    }
    ChatKey key = ring.key(sealed.keyId()).orElse(null);
    if (key == null) {
      boolean isRecent =
          client.nowMs() - Hlc.physicalMs(Math.max(joined, message.hlc())) < WAITING_MS;
      return unreadable(message, isRecent ? Protection.Reason.WAITING : Protection.Reason.NO_KEY);
    }
    try {
      Draft content = sealed.open(key, message.chat(), message.author());
      return new ReadMessage(
          with(message, content), message, new Protection.Encrypted(key.isShared()));
    } catch (Malformed e) {
      return unreadable(message, Protection.Reason.DAMAGED);
    }
  }

  /** A message that erases others is nothing but their delete, whatever else it says. */
  private static ReadMessage plain(Message message) {
    List<Hash> erased = message.directive().erases();
    return new ReadMessage(
        erased.isEmpty() ? message : with(message, new Content.Delete(erased).toDraft()),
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

  /**
   * Decrypts the preview of a conversation's newest message, if the device has its key. It blocks.
   */
  Optional<Draft> open(Conversation line) {
    Preview last = line.last();
    try {
      return SealedControl.parse(last.control())
          .flatMap(
              control ->
                  exchange
                      .known(line.recipient())
                      .key(control.keyId())
                      .map(key -> control.open(key, line.chat(), last.author())));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }
}
