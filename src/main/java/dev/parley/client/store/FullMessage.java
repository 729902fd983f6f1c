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

/**
 * A message with all that the device has about it.
 *
 * @param posted the message as the rules see it. That of several attempts has the place of the
 *     earliest, and the words and the timer of the one that stays longest.
 * @param attempts the rows that it is made of, the earliest first; see {@link Repeats}
 * @param changes its reactions, edits and deletes. Each names the id of {@code posted}, whichever
 *     attempt its author has named.
 */
public record FullMessage(Posted posted, List<StoredMessage> attempts, List<Posted> changes) {

  /** The attempt that has its content. */
  public ReadMessage read() {
    return attempts.stream()
        .filter(one -> one.posted().ts() == posted.ts())
        .findFirst()
        .orElseThrow()
        .read();
  }

  public Position position() {
    return attempts.get(0).position();
  }

  /** The ids by which others may name it. */
  public List<Hash> ids() {
    return Stream.concat(Stream.of(posted.id()), attempts.stream().map(StoredMessage::id))
        .distinct()
        .toList();
  }

  public MessageView view(ChatFacts facts, long nowMs) {
    return MessageView.of(posted, changes, facts, nowMs);
  }

  /**
   * Joins a row with those other attempts that are the same text.
   *
   * @param first the id of the first attempt, which the device may lack
   * @param candidates the rows that are that attempt or name it, also {@code row}
   */
  static FullMessage of(StoredMessage row, Hash first, List<StoredMessage> candidates) {
    List<StoredMessage> all =
        candidates.stream().sorted(Comparator.comparing(StoredMessage::position)).toList();
    StoredMessage original = all.stream().filter(FullMessage::hasWords).findFirst().orElse(row);
    boolean isOriginal = !hasWords(row) || Repeats.haveSameContent(row.posted(), original.posted());
    StoredMessage words = isOriginal ? original : row;
    List<StoredMessage> attempts =
        all.stream()
            .filter(
                one ->
                    hasWords(one)
                        ? Repeats.haveSameContent(one.posted(), words.posted())
                        : isOriginal)
            .toList();
    Posted last =
        attempts.stream()
            .max(
                Comparator.comparing(FullMessage::isDeleted)
                    .thenComparing(FullMessage::hasWords)
                    .thenComparing(FullMessage::staysUntil)
                    .thenComparing(one -> one.posted().ts()))
            .orElseThrow()
            .posted();
    Posted earliest = attempts.get(0).posted();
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
