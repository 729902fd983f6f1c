package dev.parley.client.e2ee;

import dev.parley.client.Content;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Consumer;

/** Asks others for the keys of old messages, and gives them. */
final class OldKeys {

  private static final int PAGE = 500;

  /** The newest 20 000 messages of a chat. */
  private static final int MAX_PAGES = 40;

  private static final int KEYS_A_MESSAGE = 1_024;

  private final ParleyClient client;
  private final Opener opener;
  private final MessageReader reader;
  private final MessageSender sender;

  /** A key, and the texts that it decrypts. */
  private static final class UsedKey {
    final MessageKey key;
    int messages;
    long sinceMs = Long.MAX_VALUE;
    boolean isRequested;

    /** Whether the message that introduced the key was found. */
    boolean hasFirst;

    UsedKey(MessageKey key) {
      this.key = key;
    }
  }

  OldKeys(ParleyClient client, Opener opener, MessageReader reader, MessageSender sender) {
    this.client = client;
    this.opener = opener;
    this.reader = reader;
    this.sender = sender;
  }

  /**
   * Collects the keys that have decrypted a message of the chat in the requested period. No other
   * keys are given away. A key of a group decrypts up to a day of messages, and all of them are
   * counted. If there are too many to read, a key whose first message was not reached is left out.
   */
  Future<KeyOffer> offer(Recipient chat, KeyRequest request) {
    long margin = chat instanceof Recipient.Group ? Hlc.DAY_MS : 0;
    long fromMs = Math.max(0, request.fromMs() - margin);
    long toMs = Math.min(Hlc.MAX_PHYSICAL_MS, request.toMs() + margin);
    MessageFilter around = new MessageFilter(PAGE, null, fromMs, toMs, false);
    Map<Hash, UsedKey> found = new LinkedHashMap<>();
    return readAll(chat, around, MAX_PAGES, read -> add(read, request, found))
        .map(
            isComplete ->
                found.values().stream()
                    .filter(used -> used.isRequested && (isComplete || used.hasFirst))
                    .toList())
        .map(
            offered ->
                new KeyOffer(
                    chat,
                    request.asker(),
                    offered.stream().map(used -> used.key).toList(),
                    offered.stream().mapToInt(used -> used.messages).sum(),
                    Instant.ofEpochMilli(
                        offered.stream()
                            .mapToLong(used -> used.sinceMs)
                            .min()
                            .orElse(Long.MAX_VALUE))));
  }

  /** Reads texts, the newest first; returns whether the pages were enough for all of them. */
  private Future<Boolean> readAll(
      Recipient chat, MessageFilter filter, int pages, Consumer<ReadMessage> text) {
    return client
        .messages(chat, filter)
        .compose(
            page ->
                reader
                    .read(chat, page.messages())
                    .compose(opened -> client.compute(() -> texts(opened.messages(), text)))
                    .map(page))
        .compose(
            page ->
                page.next() == null || pages == 1
                    ? Future.succeededFuture(page.next() == null)
                    : readAll(chat, filter.next(page.next()), pages - 1, text));
  }

  private static Void texts(List<ReadMessage> messages, Consumer<ReadMessage> text) {
    messages.stream()
        .filter(read -> read.record().type() == Content.Type.TEXT.number())
        .forEach(text);
    return null;
  }

  private void add(ReadMessage read, KeyRequest request, Map<Hash, UsedKey> found) {
    Message record = read.record();
    MessageKey key =
        read.protection() instanceof Protection.Encrypted
            ? opener.keyOf(record).orElse(null)
            : null;
    if (key == null) {
      return;
    }
    UsedKey used = found.computeIfAbsent(key.id(), id -> new UsedKey(key));
    long stampMs = Hlc.physicalMs(record.hlc());
    KeySource source = SealedControl.parse(record.control(), MessageContext.of(record)).source();
    used.messages++;
    used.sinceMs = Math.min(used.sinceMs, record.signed().originTs());
    used.isRequested |= request.fromMs() <= stampMs && stampMs <= request.toMs();
    used.hasFirst |= !(source instanceof KeySource.Earlier);
  }

  /** Asks for the keys of all messages that cannot be decrypted; returns their number. */
  Future<Integer> ask(Recipient chat, Address whom) {
    LongSummaryStatistics closed = new LongSummaryStatistics();
    return readAll(
            chat,
            MessageFilter.latest(PAGE),
            MAX_PAGES,
            read -> {
              if (read.lacksKey()) {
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
