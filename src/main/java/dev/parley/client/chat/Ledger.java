package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.history.ChangeIndex;
import dev.parley.client.history.Kept;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a running client has seen of one chat: the changes by their target, the beginnings of the
 * texts, and the period in which it has missed nothing. Thread-safe.
 */
final class Ledger {

  /** Above it the texts are dropped, and the changes of the authors who have the most. */
  static final int MAX_BYTES = 24 * 1024 * 1024;

  /** About what the beginning of a text takes in memory. */
  private static final int TEXT_BYTES = 600;

  private static final int MENTION_BYTES = 100;

  private final ChangeIndex changes = new ChangeIndex();
  private final Map<Hash, Posted> texts = new HashMap<>();
  private long textBytes;

  /** Null if there is none. */
  private Period complete;

  private int resets;
  private long lastKeyArrival;

  private volatile Predicate<Posted> isDeleted = text -> false;

  /** From one hlc to another. */
  record Period(long from, long to) {}

  void add(Collection<ReadMessage> messages, long nowMs) {
    addKept(messages.stream().map(read -> Kept.of(read, nowMs)).toList());
  }

  synchronized void addKept(Collection<Kept> messages) {
    for (Kept kept : messages) {
      Posted posted = kept.posted();
      if (kept.isChange()) {
        changes.add(kept);
      } else if (posted.isText()) {
        addText(posted);
      }
    }
    if (bytes() > MAX_BYTES) {
      texts.clear();
      textBytes = 0;
      changes.shrinkTo(MAX_BYTES / 2);
      reset();
    }
  }

  /**
   * Takes the chat's number in {@code EncryptedClient.keyArrivals}. With a new key, more changes
   * can be read.
   */
  synchronized void noteKeys(long arrival) {
    if (arrival != lastKeyArrival) {
      lastKeyArrival = arrival;
      reset();
    }
  }

  synchronized void addText(Posted text) {
    Posted old = texts.get(text.id());
    if (old == null || text.erased() != null || old.content() instanceof Content.Unreadable) {
      Posted beginning = shortened(text);
      texts.put(text.id(), beginning);
      textBytes += bytes(beginning) - (old == null ? 0 : bytes(old));
    }
  }

  private static int bytes(Posted text) {
    return TEXT_BYTES + text.content().markup().mentions().size() * MENTION_BYTES;
  }

  private static Posted shortened(Posted whole) {
    Content content = whole.content();
    if (content instanceof Content.Text text) {
      content = Quote.beginning(text).withPrevious(null);
    } else if (content instanceof Content.Unknown) {
      content = new Content.Unreadable();
    }
    return new Posted(
        whole.id(),
        whole.author(),
        whole.ts(),
        whole.hlc(),
        true,
        whole.isEncrypted(),
        content,
        0,
        whole.erased(),
        whole.isShared(),
        whole.directive());
  }

  private void reset() {
    complete = null;
    resets++;
  }

  synchronized long bytes() {
    return changes.bytes() + textBytes;
  }

  /** The beginning of a text; null if it was not seen. */
  synchronized Posted text(Hash id) {
    return texts.get(id);
  }

  synchronized List<Posted> changes(Hash target) {
    return changes.posted(target);
  }

  /** The changes of these messages, as a history stores them. */
  synchronized List<Kept> changesOf(Collection<ReadMessage> messages) {
    return messages.stream()
        .flatMap(read -> changes.of(read.message().key()).stream())
        .distinct()
        .toList();
  }

  /** The period of which every message was seen; null if there is none. */
  synchronized Period complete() {
    return complete;
  }

  /** How often it has dropped what it knew. */
  synchronized int resets() {
    return resets;
  }

  /**
   * Notes that every message from one hlc to another was added.
   *
   * @param resetsBefore the {@link #resets} before the first of them was added
   * @return false if some were dropped since
   */
  synchronized boolean markComplete(int resetsBefore, long from, long to) {
    if (resetsBefore != resets) {
      return false;
    }
    complete =
        complete == null || complete.to < from
            ? new Period(from, to)
            : new Period(Math.min(from, complete.from), Math.max(to, complete.to));
    return true;
  }

  /** Whether a message with this signed time would have been seen, if the node had it. */
  synchronized boolean reachesBackTo(long ts) {
    return complete != null
        && Hlc.physicalMs(complete.from) <= Math.max(0, ts - Limits.MAX_STAMP_DISTANCE_MS);
  }

  /** Sets which texts the user has deleted with the chat. They are not quoted. */
  void setDeleted(Predicate<Posted> test) {
    isDeleted = test;
  }

  /** The quote of a text of this chat, after its changes. */
  Quote quote(Hash id, ChatFacts facts, long nowMs) {
    Posted text = text(id);
    return text == null || isDeleted.test(text) || facts.blocked().test(text.author())
        ? Quote.unknown(id)
        : Quote.of(text, MessageView.of(text, changes(id), facts, nowMs));
  }

  /** Whether a change has an effect, or may have one when its target arrives. */
  boolean mayCount(Posted change, ChatFacts facts, long nowMs) {
    for (Hash id : change.content().targets()) {
      Posted text = text(id);
      if (text == null
          || text.content() instanceof Content.Unreadable
          || counts(change, text, facts, nowMs)) {
        return true;
      }
    }
    return false;
  }

  private boolean counts(Posted change, Posted text, ChatFacts facts, long nowMs) {
    if (change.content() instanceof Content.Delete) {
      Posted whole =
          new Posted(
              text.id(),
              text.author(),
              text.ts(),
              text.hlc(),
              true,
              text.isEncrypted(),
              Content.Text.of(""),
              0,
              null);
      return MessageView.of(whole, List.of(change), facts, nowMs).state()
          != MessageView.State.SHOWN;
    }
    List<Posted> relevant = new ArrayList<>(changes(text.id()));
    relevant.removeIf(other -> !(other.content() instanceof Content.Delete));
    relevant.add(change);
    MessageView view = MessageView.of(text, relevant, facts, nowMs);
    return view.state() == MessageView.State.SHOWN
        && (change.content() instanceof Content.Reaction
            ? change.isEncrypted() || !text.isEncrypted()
            : view.editedAt() != 0);
  }
}
