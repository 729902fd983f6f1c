package dev.parley.client.e2ee;

import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hlc;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;

/** Asks others for the keys of old messages, and gives them. */
final class OldKeys {

  private static final int PAGE = 500;

  /** The newest 20 000 messages of a chat. */
  private static final int MAX_PAGES = 40;

  private static final int KEYS_A_MESSAGE = 1_024;

  private final ParleyClient client;
  private final VerifiedGroups groups;
  private final Opener opener;
  private final MessageReader reader;
  private final MessageSender sender;

  OldKeys(
      ParleyClient client,
      VerifiedGroups groups,
      Opener opener,
      MessageReader reader,
      MessageSender sender) {
    this.client = client;
    this.groups = groups;
    this.opener = opener;
    this.reader = reader;
    this.sender = sender;
  }

  /**
   * Collects the keys that have decrypted a text of the requested period, or a change of one; see
   * {@link KeyChoice}. It reads the whole chat, since a delete can come at any later time.
   */
  Future<KeyOffer> offer(Recipient chat, KeyRequest request) {
    return facts(chat)
        .map(facts -> new KeyChoice(request, facts, client.nowMs()))
        .compose(
            choice ->
                readAll(
                        chat,
                        MessageFilter.latest(PAGE),
                        MAX_PAGES,
                        read -> choice.add(read, keyOf(read)))
                    .compose(isComplete -> client.compute(() -> choice.offer(chat, isComplete))));
  }

  private Future<ChatFacts> facts(Recipient chat) {
    Address self = client.address();
    return chat instanceof Recipient.Peer peer
        ? Future.succeededFuture(ChatFacts.ofDialog(self, peer.address(), user -> false))
        : groups
            .read(chat.chat(self))
            .map(group -> ChatFacts.ofGroup(self, group.state(), user -> false));
  }

  private MessageKey keyOf(ReadMessage read) {
    return read.protection() instanceof Protection.Encrypted
        ? opener.keyOf(read.record()).orElse(null)
        : null;
  }

  /** Reads messages, the newest first; returns whether the pages were enough for all of them. */
  private Future<Boolean> readAll(
      Recipient chat, MessageFilter filter, int pages, Consumer<ReadMessage> use) {
    return client
        .messages(chat, filter)
        .compose(
            page ->
                reader
                    .read(chat, page.messages())
                    .compose(opened -> client.compute(() -> useAll(opened.messages(), use)))
                    .map(page))
        .compose(
            page ->
                page.next() == null || pages == 1
                    ? Future.succeededFuture(page.next() == null)
                    : readAll(chat, filter.next(page.next()), pages - 1, use));
  }

  private static Void useAll(List<ReadMessage> messages, Consumer<ReadMessage> use) {
    messages.forEach(use);
    return null;
  }

  /** Asks for the keys of all messages that cannot be decrypted; returns their number. */
  Future<Integer> ask(Recipient chat, Address whom) {
    LongSummaryStatistics closed = new LongSummaryStatistics();
    return readAll(
            chat,
            MessageFilter.latest(PAGE),
            MAX_PAGES,
            read -> {
              if (read.lacksKey() && read.record().type() == Content.Type.TEXT.number()) {
                closed.accept(Hlc.physicalMs(read.record().hlc()));
              }
            })
        .compose(
            done -> {
              int count = (int) closed.getCount();
              if (count == 0) {
                return Future.succeededFuture(0);
              }
              KeyRequest request =
                  new KeyRequest(client.address(), closed.getMin(), closed.getMax());
              return sender.sendTo(chat, whom, request.draft()).map(count);
            });
  }

  Future<Void> give(KeyOffer offer) {
    Future<Void> given = Future.succeededFuture();
    List<MessageKey> keys = offer.keys();
    for (int from = 0; from < keys.size(); from += KEYS_A_MESSAGE) {
      ByteArrayOutputStream secrets = new ByteArrayOutputStream();
      keys.subList(from, Math.min(keys.size(), from + KEYS_A_MESSAGE))
          .forEach(key -> secrets.writeBytes(key.bytes()));
      Draft draft = new Content.GivesKeys(Bytes.of(secrets.toByteArray())).toDraft();
      given = given.compose(before -> sender.sendTo(offer.chat(), offer.receiver(), draft));
    }
    return given;
  }
}
