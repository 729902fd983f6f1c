package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.base.Malformed;
import dev.parley.client.AnswerReader;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.Results.MessagePageImpl;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads renewals: copies of the signed records of a pinned text and of its last edit. */
final class Renewals {

  private static final int TYPE = 20;
  private static final int PAGE = 50;

  /** Any member can post junk renewals, and a hostile node could send pages for ever. */
  private static final int MAX_PAGES = 200;

  private static final int MAX_BYTES = 16_000_000;

  private Renewals() {}

  /**
   * Returns the verified text of a pin and the renewed changes by its author, or nothing.
   *
   * @param cutoffMs earlier renewals are ignored: they could have outlived the delete of the text
   */
  static List<Message> fetch(ParleyClientImpl client, Hash group, Hash pin, long cutoffMs) {
    MessageFilter filter =
        MessageFilter.latest(PAGE)
            .withTimeRange(cutoffMs, Long.MAX_VALUE)
            .addressedTo(Address.of(Arrays.copyOf(pin.view(), Address.LENGTH)));
    Map<Hash, Message> records = new HashMap<>();
    long bytes = 0;
    for (int pages = 0; pages < MAX_PAGES && bytes < MAX_BYTES; pages++) {
      MessagePageImpl page = await(client.recordPage(new Recipient.Group(group), filter));
      for (Message renewal : page.records()) {
        bytes += renewal.contentBytes();
        recordIn(renewal).ifPresent(record -> records.put(record.key(), record));
      }
      if (page.next() == null) {
        break;
      }
      filter = filter.next(page.next());
    }
    Message text = records.get(pin);
    return text == null
        ? List.of()
        : records.values().stream()
            .filter(
                record ->
                    record.key().equals(pin)
                        || record.author().equals(text.author())
                            && record.type() != Content.Type.TEXT.number())
            .toList();
  }

  /**
   * Keeps the pinned text and its edits. No node has admitted the record in a renewal, so a removed
   * key could have signed it, for example as a delete.
   */
  static List<ReadMessage> textAndEdits(Hash pin, List<ReadMessage> renewed) {
    return renewed.stream()
        .filter(
            read ->
                read.record().key().equals(pin)
                    || read.record().directive().erases().isEmpty()
                        && read.content() instanceof Content.Edit edit
                        && edit.target().equals(pin))
        .toList();
  }

  private static Optional<Message> recordIn(Message renewal) {
    try {
      return Optional.of(renewal)
          .filter(one -> one.type() == TYPE)
          .map(one -> AnswerReader.message(new JsonObject(one.text()), one.chat(), false));
    } catch (DecodeException | Malformed | ClassCastException junk) {
      return Optional.empty();
    }
  }
}
