package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.conversation.Actions;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.Gaps;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.history.ChangeIndex;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A message with its changes, and what the rules make of them. It is immutable, and does not depend
 * on what a {@link Ledger} forgets later.
 */
public final class MessageState {

  private final Posted message;
  private final List<Posted> changes;
  private final ChatFacts facts;
  private final MessageView view;
  private final boolean missingBefore;

  private MessageState(
      Posted message,
      List<Posted> changes,
      ChatFacts facts,
      MessageView view,
      boolean missingBefore) {
    this.message = message;
    this.changes = changes;
    this.facts = facts;
    this.view = view;
    this.missingBefore = missingBefore;
  }

  /** A message without changes. */
  static MessageState of(Posted message, ChatFacts facts, long nowMs) {
    return new MessageState(
        message, List.of(), facts, MessageView.of(message, List.of(), facts, nowMs), false);
  }

  /** A message with what a ledger knows about it. */
  static MessageState of(Posted message, Ledger ledger, ChatFacts facts, long nowMs) {
    return new MessageState(message, List.of(), facts, null, false)
        .update(ledger, List.of(), facts, nowMs);
  }

  /**
   * Applies the rules again.
   *
   * @param pending the user's changes that are not sent yet; they are shown, but not kept
   */
  MessageState update(Ledger ledger, List<Posted> pending, ChatFacts current, long nowMs) {
    Posted known = ledger.text(message.id());
    Posted base = known != null && known.erased() != null ? known : message;
    List<Posted> all = merge(changes, ledger.changes(message.id()));
    MessageView stored = MessageView.of(base, all, current, nowMs);
    if (stored.erased() != null) {
      return new MessageState(base.erase(stored.erased()), List.of(), current, stored, false);
    }
    MessageView shown =
        pending.isEmpty()
            ? stored
            : MessageView.of(
                base, Stream.concat(all.stream(), pending.stream()).toList(), current, nowMs);
    boolean isMissing =
        Gaps.before(base, shown, id -> ledger.text(id) != null, ledger::changes, current, nowMs)
            .filter(previous -> ledger.reachesBackTo(previous.ts()))
            .isPresent();
    return new MessageState(base, all, current, shown, isMissing);
  }

  private static List<Posted> merge(List<Posted> some, List<Posted> more) {
    return some.isEmpty() ? more : more.isEmpty() ? some : ChangeIndex.latest(some, more);
  }

  /** A copy with more changes, which the next {@link #update} applies. */
  MessageState with(List<Posted> more) {
    return new MessageState(message, merge(changes, more), facts, view, missingBefore);
  }

  MessageState withoutGap() {
    return new MessageState(message, changes, facts, view, false);
  }

  Posted message() {
    return message;
  }

  List<Posted> changes() {
    return changes;
  }

  ChatFacts facts() {
    return facts;
  }

  public MessageView view() {
    return view;
  }

  /** What the user can do with the message. */
  public Actions actions() {
    return Actions.of(message, view, facts);
  }

  /** The signed time of the user's latest change of this message; 0 if there is none. */
  long lastOwnChange() {
    return changes.stream()
        .filter(change -> change.author().equals(facts.self()))
        .mapToLong(Posted::ts)
        .max()
        .orElse(0);
  }

  boolean hasDisappeared() {
    return view.state() == MessageView.State.DISAPPEARED;
  }

  Instant editedAt() {
    return timeOrNull(view.editedAt());
  }

  Address deletedBy() {
    return switch (view.state()) {
      case HIDDEN, DELETED -> view.admin() == null ? message.author() : view.admin();
      case SHOWN, DISAPPEARED -> null;
    };
  }

  Instant disappearsAt() {
    return timeOrNull(view.disappearsAt());
  }

  boolean missingBefore() {
    return missingBefore;
  }

  /** The id of the text that is missing before this one, or null. */
  Hash missing() {
    return missingBefore ? ((Content.Text) view.content()).previous().id() : null;
  }

  static Instant timeOrNull(long unixMs) {
    return unixMs == 0 ? null : ChatMessage.time(unixMs);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MessageState that
        && view.equals(that.view)
        && missingBefore == that.missingBefore;
  }

  @Override
  public int hashCode() {
    return view.hashCode();
  }

  @Override
  public String toString() {
    return view.state().toString();
  }
}
