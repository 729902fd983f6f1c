package dev.parley.client.e2ee;

import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.KeySource.Earlier;
import dev.parley.client.e2ee.Protection.Reason;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and decrypts messages. Looks for the keys that are in other messages. */
final class MessageReader {

  private static final int PAGE = 100;

  /** The limit of key lookups per page, so that a hostile author cannot cause many requests. */
  private static final int MAX_LOOKUPS = 32;

  /** The most pages to search for one key, since a hostile node could send pages forever. */
  private static final int MAX_PAGES = 50;

  private static final long USUAL_DELAY_MS = 2_000;

  private final ParleyClient client;
  private final Device device;
  private final OwnKeys keys;
  private final VerifiedGroups groups;
  private final Opener opener;

  MessageReader(
      ParleyClient client, Device device, OwnKeys keys, VerifiedGroups groups, Opener opener) {
    this.client = client;
    this.device = device;
    this.keys = keys;
    this.groups = groups;
    this.opener = opener;
  }

  /**
   * Decrypted messages.
   *
   * @param strangers see {@link ReadPage}
   */
  record Opened(List<ReadMessage> messages, List<Rejected> strangers) {}

  Future<Opened> read(Recipient with, List<Message> messages) {
    return with instanceof Recipient.Group group && !messages.isEmpty()
        ? groupOf(group.chat(), messages).compose(verified -> read(with, messages, verified))
        : open(with, messages, null).map(all -> new Opened(all, List.of()));
  }

  private Future<Opened> read(Recipient with, List<Message> messages, VerifiedGroup group) {
    List<Rejected> strangers =
        messages.stream()
            .filter(message -> !group.allows(message))
            .map(MessageReader::reject)
            .toList();
    List<Message> others = messages.stream().filter(group::allows).toList();
    return open(with, others, group).map(all -> new Opened(all, strangers));
  }

  private static Rejected reject(Message message) {
    return new Rejected(
        message.key().toHex(), "its author " + message.author() + " may not write here");
  }

  /** Returns the group from the cache, or reloads it if it does not allow a message. */
  private Future<VerifiedGroup> groupOf(Hash chat, List<Message> messages) {
    return groups
        .find(chat)
        .compose(
            known ->
                messages.stream().allMatch(known::allows)
                    ? Future.succeededFuture(known)
                    : groups.read(chat));
  }

  private Future<List<ReadMessage>> open(
      Recipient with, List<Message> messages, VerifiedGroup group) {
    // The user's keys are checked last: a lookup may show that one of them is missing.
    return decrypt(with, messages, group)
        .compose(
            all ->
                mayLackOwnKey(all)
                    .compose(
                        lacks ->
                            lacks
                                ? keys.check().compose(status -> decrypt(with, messages, group))
                                : Future.succeededFuture(all)));
  }

  private Future<List<ReadMessage>> decrypt(
      Recipient with, List<Message> messages, VerifiedGroup group) {
    return openAll(messages, group)
        .compose(all -> useGivenKeys(all, group))
        .compose(all -> lookUpKeys(with, all, group, USUAL_DELAY_MS))
        .compose(all -> lookUpKeys(with, all, group, Limits.MAX_STAMP_DISTANCE_MS));
  }

  /** Decrypts in chronological order, since earlier messages may hold the keys of later ones. */
  private Future<List<ReadMessage>> openAll(List<Message> messages, VerifiedGroup group) {
    return client.compute(
        () -> {
          List<Message> chronological = new ArrayList<>(messages);
          chronological.sort(Comparator.comparingLong(Message::hlc));
          Map<Hash, ReadMessage> opened = new HashMap<>();
          chronological.forEach(message -> opened.put(message.key(), opener.open(message, group)));
          return messages.stream().map(message -> opened.get(message.key())).toList();
        });
  }

  private Future<List<ReadMessage>> openAgain(List<ReadMessage> all, VerifiedGroup group) {
    return openAll(all.stream().map(ReadMessage::record).toList(), group);
  }

  /** Decrypts again if one of the messages gives keys for older messages. */
  private Future<List<ReadMessage>> useGivenKeys(List<ReadMessage> all, VerifiedGroup group) {
    boolean isUseful =
        all.stream().anyMatch(ReadMessage::givesKeys)
            && all.stream().anyMatch(ReadMessage::lacksKey);
    return isUseful ? openAgain(all, group) : Future.succeededFuture(all);
  }

  /** Whether a message may be for a key that another device has renewed since the last check. */
  private Future<Boolean> mayLackOwnKey(List<ReadMessage> all) {
    return client
        .compute(() -> device.state().own().checkedMs())
        .map(
            checkedMs ->
                all.stream()
                    .filter(read -> read.isUnreadable(Reason.NO_KEY))
                    .anyMatch(read -> read.record().signed().originTs() > checkedMs));
  }

  /**
   * Looks for the messages that hold missing keys.
   *
   * @param distanceMs how far their stamps may be from their signed time
   */
  private Future<List<ReadMessage>> lookUpKeys(
      Recipient with, List<ReadMessage> all, VerifiedGroup group, long distanceMs) {
    List<KeyPlace> places =
        all.stream()
            .filter(read -> read.isUnreadable(Reason.WAITING))
            .flatMap(read -> KeyPlace.of(read.record()).stream())
            .distinct()
            .limit(MAX_LOOKUPS)
            .toList();
    Future<List<ReadMessage>> found = Future.succeededFuture(List.of());
    for (KeyPlace place : places) {
      found = found.compose(before -> open(with, place, group, distanceMs));
    }
    return places.isEmpty()
        ? Future.succeededFuture(all)
        : found.compose(last -> openAgain(all, group));
  }

  private Future<List<ReadMessage>> open(
      Recipient with, KeyPlace place, VerifiedGroup group, long distanceMs) {
    MessageFilter around =
        new MessageFilter(PAGE, null, place.ts - distanceMs, place.ts + distanceMs, true);
    return find(with, place, around, MAX_PAGES).compose(found -> openAll(found, group));
  }

  private Future<List<Message>> find(
      Recipient with, KeyPlace place, MessageFilter filter, int pages) {
    return client
        .messages(with, filter)
        .compose(
            page -> {
              List<Message> found = page.messages().stream().filter(place::isPlaceOf).toList();
              return found.isEmpty() && page.next() != null && pages > 1
                  ? find(with, place, filter.next(page.next()), pages - 1)
                  : Future.succeededFuture(found);
            });
  }

  /** The author and signed time of a message that holds a key. */
  private record KeyPlace(Address author, long ts) {

    /** Where a message's key is; empty if that time is later, or two or more days earlier. */
    private static Optional<KeyPlace> of(Message message) {
      SealedControl sealed = SealedControl.parse(message.control(), MessageContext.of(message));
      long ts = ((Earlier) sealed.source()).ts();
      long sentMs = message.signed().originTs();
      return ts <= sentMs && ts > sentMs - 2 * Hlc.DAY_MS
          ? Optional.of(new KeyPlace(message.author(), ts))
          : Optional.empty();
    }

    private boolean isPlaceOf(Message message) {
      return message.author().equals(author) && message.signed().originTs() == ts;
    }
  }
}
