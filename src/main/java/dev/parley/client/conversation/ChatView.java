package dev.parley.client.conversation;

import dev.parley.client.content.Content;
import dev.parley.protocol.Hash;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The texts and timers of a whole chat as they are shown. It depends on the set of messages, the
 * group's state and the time, and not on the order of arrival.
 *
 * @param rows in the order of their stamps
 */
public record ChatView(List<Row> rows) {

  private static final Comparator<Posted> BY_STAMP =
      Comparator.comparingLong(Posted::hlc).thenComparing(Posted::id);

  /**
   * One message.
   *
   * @param missingBefore the text that is missing before it, or null
   */
  public record Row(Posted message, MessageView view, Content.Previous missingBefore) {}

  /**
   * @param messages each one once
   */
  public static ChatView of(Collection<Posted> messages, ChatFacts facts, long now) {
    Function<Hash, List<Posted>> changes = changesByTarget(messages);
    Set<Hash> known = new HashSet<>();
    messages.forEach(message -> known.add(message.id()));
    List<Row> rows = new ArrayList<>();
    for (Posted message :
        messages.stream().filter(one -> hasRow(one, facts)).sorted(BY_STAMP).toList()) {
      MessageView view = MessageView.of(message, changes.apply(message.id()), facts, now);
      if (view.state() == MessageView.State.DISAPPEARED) {
        continue;
      }
      Content.Previous missing =
          Gaps.before(message, view, known::contains, changes, facts, now).orElse(null);
      if (missing != null) {
        // Two devices of one user can name the same text. It is reported once.
        known.add(missing.id());
      }
      rows.add(new Row(message, view, missing));
    }
    return new ChatView(rows);
  }

  /** Finds the changes that target a message. */
  public static Function<Hash, List<Posted>> changesByTarget(Collection<Posted> messages) {
    Map<Hash, List<Posted>> changes = new HashMap<>();
    for (Posted message : messages) {
      for (Hash target : message.content().targets()) {
        changes.computeIfAbsent(target, id -> new ArrayList<>()).add(message);
      }
    }
    return id -> changes.getOrDefault(id, List.of());
  }

  private static boolean hasRow(Posted message, ChatFacts facts) {
    boolean isTimer =
        facts.peer() != null && message.content() instanceof Content.Timer && message.isEncrypted();
    return (message.isText() || isTimer)
        && facts.mayWrite(message.author(), message.hlc())
        && !facts.isHidden(message.author());
  }
}
