package dev.parley.client.e2ee;

import dev.parley.client.Content;
import dev.parley.client.Markup;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.ChatView;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses the keys of a chat that may be given to somebody. One key opens many messages: an
 * author's day in a group, a week in a dialog. So a key that opens a deleted or disappearing
 * message, or an edit of one, is never chosen.
 */
final class KeyChoice {

  /** How long the key of a dialog is usually used, with a margin. */
  private static final long DIALOG_KEY_MS = 8 * Hlc.DAY_MS;

  private final KeyRequest request;
  private final ChatFacts facts;
  private final long nowMs;
  private final Map<Hash, Posted> messages = new HashMap<>();
  private final Map<Hash, UsedKey> keys = new LinkedHashMap<>();
  private long oldestMs = Long.MAX_VALUE;

  /** A key, and the texts and changes that it opens. */
  private static final class UsedKey {
    final MessageKey key;
    final List<Posted> opens = new ArrayList<>();

    /** Whether the message that introduced the key was found. */
    boolean hasFirst;

    UsedKey(MessageKey key) {
      this.key = key;
    }

    long sinceMs() {
      return opens.stream().mapToLong(Posted::ts).min().orElse(Long.MAX_VALUE);
    }
  }

  KeyChoice(KeyRequest request, ChatFacts facts, long nowMs) {
    this.request = request;
    this.facts = facts;
    this.nowMs = nowMs;
  }

  /**
   * @param key the key that has opened the message; null if there is none
   */
  void add(ReadMessage read, MessageKey key) {
    Message record = read.record();
    oldestMs = Math.min(oldestMs, record.signed().originTs());
    Posted posted = Posted.of(read.message(), withoutWords(read.content()), key != null, nowMs);
    Content content = posted.content();
    boolean isWanted =
        posted.isText() || content.type().isChange() || content instanceof Content.Timer;
    if (!isWanted || content instanceof Content.Unreadable) {
      return;
    }
    messages.put(posted.id(), posted);
    if (key != null) {
      UsedKey used = keys.computeIfAbsent(key.id(), id -> new UsedKey(key));
      used.opens.add(posted);
      KeySource source = SealedControl.parse(record.control(), MessageContext.of(record)).source();
      used.hasFirst |= !(source instanceof KeySource.Earlier);
    }
  }

  /** So that a long chat fits in memory. */
  private static Content withoutWords(Content content) {
    if (content instanceof Content.Text text) {
      return Content.Text.of("").withTimer(text.timer());
    } else if (content instanceof Content.Edit edit) {
      return new Content.Edit(edit.target(), "", Markup.NONE);
    }
    return content instanceof Content.Unknown ? Content.Text.of("") : content;
  }

  /**
   * @param isComplete whether all messages of the chat were added. If not, a key that may open
   *     earlier ones is left out.
   */
  KeyOffer offer(Recipient chat, boolean isComplete) {
    Function<Hash, List<Posted>> deletes =
        ChatView.changesByTarget(
            messages.values().stream()
                .filter(one -> one.content() instanceof Content.Delete)
                .toList());
    Set<Hash> open = new HashSet<>();
    for (Posted message : messages.values()) {
      MessageView view = MessageView.of(message, deletes.apply(message.id()), facts, nowMs);
      if (view.state() == MessageView.State.SHOWN && view.disappearsAt() == 0) {
        open.add(message.id());
      }
    }
    List<UsedKey> offered =
        keys.values().stream()
            .filter(used -> isComplete || isWhollyRead(used))
            .filter(used -> used.opens.stream().anyMatch(this::isRequested))
            .filter(used -> used.opens.stream().map(KeyChoice::original).allMatch(open::contains))
            .toList();
    return new KeyOffer(
        chat,
        request.asker(),
        offered.stream().map(used -> used.key).toList(),
        (int) offered.stream().flatMap(used -> used.opens.stream()).filter(Posted::isText).count(),
        Instant.ofEpochMilli(
            offered.stream().mapToLong(UsedKey::sinceMs).min().orElse(Long.MAX_VALUE)));
  }

  private boolean isWhollyRead(UsedKey used) {
    return facts.peer() == null ? used.hasFirst : used.sinceMs() > oldestMs + DIALOG_KEY_MS;
  }

  /** A text in the requested period, or a change of one. */
  private boolean isRequested(Posted message) {
    if (!message.isText()) {
      return message.content().targets().stream()
          .map(messages::get)
          .anyMatch(target -> target != null && target.isText() && isRequested(target));
    }
    long stampMs = Hlc.physicalMs(message.hlc());
    return request.fromMs() <= stampMs && stampMs <= request.toMs();
  }

  /** An edit is as secret as its text. If that is unknown, it may have had a timer. */
  private static Hash original(Posted message) {
    return message.content() instanceof Content.Edit edit ? edit.target() : message.id();
  }
}
