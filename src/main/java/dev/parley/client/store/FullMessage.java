package dev.parley.client.store;

import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Hash;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A stored message, joined with its repeats and its changes.
///
/// @param posted the input to the display rules. Merged attempts have the position of the earliest,
///   and the text and timer of the longest-lived.
/// @param attempts the rows that it consists of, earliest first; see [Repeats]
/// @param changes its reactions, edits and deletes, all retargeted to the id of `posted`
public record FullMessage(Posted posted, List<StoredMessage> attempts, List<Posted> changes) {

  /// Returns the attempt that supplies this message's content.
  public ReadMessage read() {
    return attempts.stream()
        .filter(one -> one.posted().ts() == posted.ts())
        .findFirst()
        .orElseThrow()
        .read();
  }

  public Position position() {
    return attempts.getFirst().position();
  }

  /// Returns the ids of all attempts, any of which other messages may reference.
  public List<Hash> ids() {
    return Stream.concat(Stream.of(posted.id()), attempts.stream().map(StoredMessage::id))
        .distinct()
        .toList();
  }

  public MessageView view(ChatFacts facts, long nowMs) {
    return MessageView.of(posted, ids(), changes, facts, nowMs);
  }

  /// Merges a row with the other attempts that have the same text.
  ///
  /// @param first the id of the first attempt, which may not be stored
  /// @param candidates the rows that are or reference that attempt, including `row`
  static FullMessage of(StoredMessage row, Hash first, List<StoredMessage> candidates) {
    List<StoredMessage> all =
        candidates.stream().sorted(Comparator.comparing(StoredMessage::position)).toList();
    StoredMessage original = all.stream().filter(FullMessage::hasWords).findFirst().orElse(row);
    boolean isOriginal = !hasWords(row) || Repeats.haveSameContent(row.posted(), original.posted());
    StoredMessage words = isOriginal ? original : row;
    List<StoredMessage> attempts =
        all.stream()
            .filter(one ->
                hasWords(one) ? Repeats.haveSameContent(one.posted(), words.posted()) : isOriginal)
            .toList();
    Posted last =
        attempts.stream()
            .max(
                Comparator.comparing(FullMessage::isDeleted)
                    .thenComparing(FullMessage::hasWords)
                    .thenComparingLong(FullMessage::staysUntil)
                    .thenComparingLong(one -> one.posted().ts()))
            .orElseThrow()
            .posted();
    Posted earliest = attempts.getFirst().posted();
    return new FullMessage(
        last.movedTo(isOriginal ? first : earliest.id(), earliest.hlc()), attempts, List.of());
  }

  private static boolean hasWords(StoredMessage attempt) {
    return attempt.posted().erased() == null && attempt.posted().content() instanceof Content.Text;
  }

  private static long staysUntil(StoredMessage attempt) {
    long end = attempt.posted().disappearsAt();
    return end == 0 ? Long.MAX_VALUE : end;
  }

  private static boolean isDeleted(StoredMessage attempt) {
    return attempt.posted().erased() != null && !attempt.posted().erased().hasDisappeared();
  }
}
