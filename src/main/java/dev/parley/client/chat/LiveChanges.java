package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatTimer;
import dev.parley.client.conversation.Posted;
import dev.parley.client.devices.SharedSettings;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps the loaded messages of a {@link Chat} in step with their changes, and with the time. */
final class LiveChanges {

  private final Recipient recipient;
  private final NavigableSet<Entry> entries;
  private final ChatReader reader;
  private final Address self;

  /** The user's changes that are not sent yet. */
  private final List<Posted> pending = new ArrayList<>();

  /** Null until the chat's group was loaded. */
  private ChatFacts facts;

  LiveChanges(Recipient recipient, NavigableSet<Entry> entries, ChatReader reader, Address self) {
    this.recipient = recipient;
    this.entries = entries;
    this.reader = reader;
    this.self = self;
  }

  /** The state of a message that the user has written. */
  MessageState stateOf(Posted own) {
    return MessageState.of(
        own,
        facts != null
            ? facts
            : Blocking.of(self, SharedSettings.NONE).facts(recipient, chat -> null),
        reader.nowMs());
  }

  /** A message that the user has just written, as the rules see it. */
  Posted unsent(Content content, long replacedTs) {
    long ts = pending.stream().mapToLong(Posted::ts).reduce(replacedTs, Math::max) + 1;
    long nowMs = reader.nowMs();
    return new Posted(
        Hash.of(new byte[Hash.LENGTH]),
        self,
        Math.max(nowMs, ts),
        Hlc.of(nowMs, 0),
        content instanceof Content.Text,
        true,
        content,
        nowMs,
        null);
  }

  /** Shows a change before it is sent. */
  void addPending(Posted change) {
    pending.add(change);
    apply(change.content().targets());
  }

  /**
   * @param sent the change as it was stored; null if it was refused, or if only its event will tell
   */
  void removePending(Posted change, Posted sent) {
    pending.remove(change);
    List<Hash> targets = change.content().targets();
    if (sent != null) {
      replace(
          entry -> !entry.isPending() && targets.contains(entry.id()),
          entry -> entry.withState(entry.state().with(List.of(sent))));
    }
    apply(targets);
  }

  /** The timer that waits to be sent. */
  Optional<Duration> pendingTimer() {
    return ChatTimer.latest(pending, reader.nowMs())
        .map(set -> ((Content.Timer) set.content()).duration());
  }

  /**
   * Applies new facts, such as an admin who has lost the role. Null stands for those of each
   * message.
   */
  void setFacts(ChatFacts current) {
    facts = current;
    applyAll();
  }

  void applyAll() {
    apply(entry -> true, quote -> !quote.isKnown());
  }

  /** Applies what has arrived for these messages, also where they are quoted. */
  void apply(Collection<Hash> ids) {
    Set<Hash> changed = new HashSet<>(ids);
    apply(
        entry -> changed.contains(entry.id()) || entry.missingBefore(),
        quote -> changed.contains(quote.id()));
  }

  /** Removes what has disappeared. */
  void applyTime() {
    long nowMs = reader.nowMs();
    apply(
        entry -> entry.state().view().eraseAt() != 0 && entry.state().view().eraseAt() <= nowMs,
        quote -> quote.disappearsAt() != null && quote.disappearsAt().toEpochMilli() <= nowMs);
  }

  /** When the next message or quote disappears. */
  Optional<Instant> nextDisappearance() {
    return entries.stream()
        .flatMap(
            entry ->
                Stream.of(
                    entry.disappearsAt(),
                    entry.quote() == null ? null : entry.quote().disappearsAt()))
        .filter(Objects::nonNull)
        .min(Comparator.naturalOrder());
  }

  private void apply(Predicate<Entry> isAffected, Predicate<Quote> isStale) {
    if (entries.isEmpty()) {
      return;
    }
    Ledger ledger = reader.ledger(recipient);
    long nowMs = reader.nowMs();
    Map<Hash, MessageState> updated = new HashMap<>();
    replace(
        entry -> !entry.isPending() && isAffected.test(entry),
        entry -> {
          MessageState state = entry.state().update(ledger, pending, factsOf(entry), nowMs);
          updated.put(entry.id(), state);
          return state.hasDisappeared() ? null : entry.withState(state);
        });
    replace(
        entry -> entry.content().refersTo() != null && entry.quote() == null,
        entry -> entry.withQuote(ledger.quote(entry.content().refersTo(), factsOf(entry), nowMs)));
    replace(
        entry ->
            entry.quote() != null
                && (updated.containsKey(entry.quote().id()) || isStale.test(entry.quote())),
        entry -> {
          MessageState original = updated.get(entry.quote().id());
          return entry.withQuote(
              original == null
                  ? ledger.quote(entry.quote().id(), factsOf(entry), nowMs)
                  : Quote.of(original.message(), original.view()));
        });
  }

  private ChatFacts factsOf(Entry entry) {
    return facts != null ? facts : entry.state().facts();
  }

  /** Replaces entries, or removes those for which the replacement is null. */
  private void replace(Predicate<Entry> which, UnaryOperator<Entry> replacement) {
    for (Entry old : entries.stream().filter(which).toList()) {
      entries.remove(old);
      Entry next = replacement.apply(old);
      if (next != null) {
        entries.add(next);
      }
    }
  }
}
