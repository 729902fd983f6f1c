package dev.parley.client.sync;

import static dev.parley.client.Procedures.await;

import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.content.Content;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.http.ResponseReader;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads renewals: copies of the signed records of a pinned text and of its last edit.
final class Renewals {

  private static final int TYPE = 20;
  private static final int PAGE = 50;

  /// Bounds the pagination against a malicious node. No member can fill this many pages within the
  /// default quota.
  private static final int MAX_PAGES = 50_000;

  /// The maximum size of the renewals kept for one pin. Only records by the pinned text's author
  /// count towards it.
  private static final int MAX_BYTES = 16_000_000;

  private static final int RECORD_BYTES = 512;

  /// How much later than its renewal a record may be signed.
  private static final long MAX_AHEAD_MS = 60_000;

  private Renewals() {}

  /// Returns the verified text of a pin and the renewed changes by its author, or nothing.
  ///
  /// @param cutoffMs earlier renewals are ignored: they could have outlived the delete of the text
  static List<Message> fetch(ParleyClientImpl client, Hash group, Hash pin, long cutoffMs) {
    MessageFilter filter =
        MessageFilter.latest(PAGE)
            .withTimeRange(cutoffMs, Long.MAX_VALUE)
            .addressedTo(Address.of(Arrays.copyOf(pin.view(), Address.LENGTH)));
    Message text =
        records(client, group, filter)
            .filter(record -> record.key().equals(pin))
            .findFirst()
            .orElse(null);
    if (text == null) {
      return List.of();
    }
    Map<Hash, Message> found = new HashMap<>(Map.of(pin, text));
    long bytes = 0;
    for (Iterator<Message> all = records(client, group, filter).iterator();
        all.hasNext() && bytes < MAX_BYTES; ) {
      Message record = all.next();
      boolean isChange =
          record.author().equals(text.author()) && record.type() != Content.Type.TEXT.number();
      if (isChange && found.putIfAbsent(record.key(), record) == null) {
        bytes += record.contentBytes() + RECORD_BYTES;
      }
    }
    return List.copyOf(found.values());
  }

  /// Fetches the pages lazily, since any member can bury the real renewals under junk.
  private static Stream<Message> records(
      ParleyClientImpl client, Hash group, MessageFilter filter) {
    Recipient chat = new Recipient.Group(group);
    return Stream.iterate(
            await(client.recordPage(chat, filter)),
            Objects::nonNull,
            page ->
                page.next() == null
                    ? null
                    : await(client.recordPage(chat, filter.next(page.next()))))
        .limit(MAX_PAGES)
        .flatMap(page -> page.records().stream())
        .flatMap(renewal -> recordIn(renewal).stream());
  }

  /// Keeps only the pinned text and its edits. No node has authorized the record inside a renewal,
  /// so a removed key could have signed it, for example as a delete.
  static List<ReadMessage> textAndEdits(Hash pin, List<ReadMessage> renewed) {
    return renewed.stream()
        .filter(read ->
            read.record().key().equals(pin)
                || read.record().directive().erases().isEmpty()
                    && read.content() instanceof Content.Edit edit
                    && edit.target().equals(pin))
        .toList();
  }

  /// Parses the record in a renewal. Its JSON and its date are arbitrary, since no node has checked
  /// them.
  private static Optional<Message> recordIn(Message renewal) {
    try {
      return Optional.of(renewal)
          .filter(one -> one.type() == TYPE)
          .map(one -> ResponseReader.message(new JsonObject(one.text()), one.chat(), false))
          .filter(record -> predates(record, renewal));
    } catch (RuntimeException junk) {
      return Optional.empty();
    }
  }

  private static boolean predates(Message record, Message renewal) {
    return record.signed().originTs() <= renewal.signed().originTs() + MAX_AHEAD_MS
        && Hlc.physicalMs(record.hlc()) <= Hlc.physicalMs(renewal.hlc());
  }
}
