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

  /** The keys that were found so far, the newest first. */
  private static final class Found {
    final Map<Hash, MessageKey> keys = new LinkedHashMap<>();
    int messages;
    long sinceMs = Long.MAX_VALUE;
  }

  OldKeys(ParleyClient client, Opener opener, MessageReader reader, MessageSender sender) {
    this.client = client;
    this.opener = opener;
    this.reader = reader;
    this.sender = sender;
  }

  /** Collects the keys that have decrypted a message of the chat. No other keys are given away. */
  Future<KeyOffer> offer(Recipient chat, KeyRequest request) {
    Found found = new Found();
    MessageFilter period = new MessageFilter(PAGE, null, request.fromMs(), request.toMs(), false);
    return readAll(chat, period, MAX_PAGES, read -> add(read, found))
        .map(
            done ->
                new KeyOffer(
                    chat,
                    request.asker(),
                    List.copyOf(found.keys.values()),
                    found.messages,
                    Instant.ofEpochMilli(found.sinceMs)));
  }

  private Future<Void> readAll(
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
                    ? Future.succeededFuture()
                    : readAll(chat, filter.next(page.next()), pages - 1, text));
  }

  private static Void texts(List<ReadMessage> messages, Consumer<ReadMessage> text) {
    messages.stream()
        .filter(read -> read.record().type() == Content.Type.TEXT.number())
        .forEach(text);
    return null;
  }

  private void add(ReadMessage read, Found found) {
    if (read.protection() instanceof Protection.Encrypted) {
      opener.keyOf(read.record()).ifPresent(key -> found.keys.put(key.id(), key));
      found.messages++;
      found.sinceMs = Math.min(found.sinceMs, read.record().signed().originTs());
    }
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
