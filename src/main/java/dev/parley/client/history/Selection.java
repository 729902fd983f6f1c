package dev.parley.client.history;

import dev.parley.client.MessageFilter;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import java.util.Comparator;
import java.util.List;

/**
 * The messages that a {@link MessageFilter} selects, and their order.
 *
 * @param after the parsed cursor of the filter, null for none
 */
record Selection(MessageFilter filter, Cursor after) {

  /**
   * A page of messages.
   *
   * @param next the cursor of the next one, null at the end
   */
  record Page(List<ReadMessage> messages, String next) {}

  static Selection of(MessageFilter filter) {
    return new Selection(filter, Cursor.parse(filter.after(), filter.oldestFirst()));
  }

  boolean contains(Message message) {
    long ms = Hlc.physicalMs(message.hlc());
    if (ms < filter.fromMs() || ms > filter.toMs()) {
      return false;
    }
    int order = after == null ? 0 : Cursor.of(message).compareTo(after);
    return after == null || (filter.oldestFirst() ? order > 0 : order < 0);
  }

  /** Whether a partition can contain selected messages. */
  boolean touches(Partition partition) {
    long fromMs = filter.fromMs();
    long toMs = filter.toMs();
    if (after != null && filter.oldestFirst()) {
      fromMs = Math.max(fromMs, Hlc.physicalMs(after.hlc()));
    } else if (after != null) {
      toMs = Math.min(toMs, Hlc.physicalMs(after.hlc()));
    }
    return partition.period() >= Partition.periodOf(fromMs)
        && partition.period() <= Partition.periodOf(toMs);
  }

  Comparator<Integer> periods() {
    return filter.oldestFirst() ? Comparator.naturalOrder() : Comparator.reverseOrder();
  }

  Comparator<ReadMessage> messages() {
    Comparator<ReadMessage> order = Comparator.comparing(read -> Cursor.of(read.message()));
    return filter.oldestFirst() ? order : order.reversed();
  }

  /** Whether there are enough messages to fill a page and to know that another one follows. */
  boolean isFull(List<ReadMessage> sorted) {
    return sorted.size() > filter.limit();
  }

  /** Returns the first page. A page never ends between messages with the same cursor. */
  Page page(List<ReadMessage> sorted) {
    int end = Math.min(filter.limit(), sorted.size());
    while (end > 0 && end < sorted.size() && cursor(sorted, end).equals(cursor(sorted, end - 1))) {
      end++;
    }
    boolean isLast = end == sorted.size();
    return new Page(sorted.subList(0, end), isLast ? null : cursor(sorted, end - 1).toString());
  }

  private static Cursor cursor(List<ReadMessage> sorted, int index) {
    return Cursor.of(sorted.get(index).message());
  }
}
