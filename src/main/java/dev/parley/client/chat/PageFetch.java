package dev.parley.client.chat;

import dev.parley.client.Content;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.ChangeIndex;
import dev.parley.client.history.Cursor;
import dev.parley.client.history.Kept;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Fetches one page of a chat from the node, with all its changes. A node can't tell changes from
 * other encrypted messages, so the only way to find them is to read everything that came later. A
 * {@link Ledger} keeps that from being repeated for each page.
 */
final class PageFetch {

  /** The most requests to fill a page, to find its later changes, and to update the history. */
  static final int MAX_REQUESTS = 40;

  static final int PAGE = 500;

  private static final long NOW = Long.MAX_VALUE;

  private final EncryptedClient client;
  private final Recipient chat;
  private final Ledger ledger;
  private final int requests;
  private final int resets;

  /** Gets the changes and the undecrypted messages that are read outside the page. It blocks. */
  private final Consumer<List<ReadMessage>> changeSink;

  private final List<ReadMessage> messages = new ArrayList<>();
  private final ChangeIndex changes = new ChangeIndex();
  private final List<Message> counted = new ArrayList<>();
  private final List<Rejected> rejected = new ArrayList<>();
  private final List<Rejected> strangers = new ArrayList<>();
  private int listed;
  private long newest;
  private String next;
  private ReadPosition peerRead;
  private boolean knowsLaterChanges;

  PageFetch(
      EncryptedClient client,
      Recipient chat,
      Ledger ledger,
      int requests,
      Consumer<List<ReadMessage>> changeSink) {
    this.client = client;
    this.chat = chat;
    this.ledger = ledger;
    this.requests = requests;
    this.resets = ledger.resets();
    this.changeSink = changeSink;
  }

  /** The page. Its messages are followed by changes; only those that people see count as listed. */
  Future<ReadPage> fetch(MessageFilter filter) {
    return fill(filter, filter, requests)
        .compose(filled -> readLater(end(filter)))
        .map(
            isComplete -> {
              knowsLaterChanges = isComplete;
              ledger.changesOf(messages).forEach(changes::add);
              List<ReadMessage> all = new ArrayList<>(messages);
              changes.all().forEach(change -> all.add(change.read()));
              return new ReadPage(
                  new MessagePage(counted, rejected, next, peerRead), all, strangers);
            });
  }

  private Future<Void> fill(MessageFilter wanted, MessageFilter request, int left) {
    return client
        .messages(chat, request)
        .compose(page -> client.plain().compute(() -> take(page, wanted.limit())))
        .compose(
            missing -> {
              if (missing <= 0 || next == null || left == 1 || changes.bytes() > Ledger.MAX_BYTES) {
                return Future.succeededFuture();
              }
              // Expects as many changes for each message as so far.
              int limit =
                  (int) Math.min(PAGE, 8 + (long) missing * listed / Math.max(1, counted.size()));
              return fill(
                  wanted,
                  new MessageFilter(
                      limit, next, wanted.fromMs(), wanted.toMs(), wanted.oldestFirst()),
                  left - 1);
            });
  }

  /** Returns how many messages the page still lacks. */
  private int take(ReadPage page, int limit) {
    long nowMs = client.plain().nowMs();
    List<Kept> all = page.messages().stream().map(read -> Kept.of(read, nowMs)).toList();
    ledger.addKept(all);
    rejected.addAll(page.page().rejected());
    strangers.addAll(page.strangers());
    listed += page.page().messages().size();
    newest = Math.max(newest, stamps(page).getMax());
    peerRead = page.page().peerRead();
    next = page.next();
    for (int i = 0; i < all.size(); i++) {
      Kept kept = all.get(i);
      ReadMessage read = page.messages().get(i);
      if (kept.isChange()) {
        changes.add(kept);
      } else if (counted.size() >= limit && !Cursor.of(read.record()).equals(lastCursor())) {
        next = lastCursor().toString();
      } else {
        messages.add(read);
        if (!read.isSilent() && !kept.posted().hasDisappeared(nowMs)) {
          counted.add(read.record());
        }
      }
    }
    // A newcomer need not read a long past of which nothing was meant for them.
    boolean isAllLeftOut = all.isEmpty() && page.page().messages().size() >= PAGE;
    return isAllLeftOut ? 0 : limit - counted.size() - rejected.size() - strangers.size();
  }

  private Cursor lastCursor() {
    return Cursor.of(counted.get(counted.size() - 1));
  }

  private static LongSummaryStatistics stamps(ReadPage page) {
    return page.page().messages().stream().mapToLong(Message::hlc).summaryStatistics();
  }

  /** The hlc up to which the page reaches. */
  private long end(MessageFilter filter) {
    if (filter.oldestFirst() && next != null) {
      return newest;
    }
    long byTime =
        filter.toMs() >= Hlc.MAX_PHYSICAL_MS ? NOW : Hlc.of(filter.toMs(), Hlc.MAX_LOGICAL);
    return filter.oldestFirst() || filter.after() == null
        ? byTime
        : Math.min(byTime, Cursor.parse(filter.after(), false).hlc());
  }

  /** Reads what the ledger lacks from an hlc until now; false if that takes too many requests. */
  Future<Boolean> readLater(long from) {
    if (from == NOW) {
      return Future.succeededFuture(true);
    }
    Ledger.Period known = ledger.complete();
    if (known == null || known.to() < from) {
      return readBack(null, from);
    }
    return scan(
            MessageFilter.since(Long.toString(known.to()), PAGE),
            requests,
            stamps -> ledger.markComplete(resets, known.to(), stamps.getMax()))
        .compose(
            isComplete ->
                isComplete && known.from() > from
                    ? readBack(Long.toString(known.from() + 1), from)
                    : Future.succeededFuture(isComplete));
  }

  private Future<Boolean> readBack(String after, long until) {
    MessageFilter back = new MessageFilter(PAGE, after, Hlc.physicalMs(until), NOW, false);
    return scan(
        back, requests, stamps -> ledger.markComplete(resets, stamps.getMin(), stamps.getMax()));
  }

  /**
   * Reads the messages between an hlc and a page that begins with the newest message.
   *
   * @return the hlc up to which every message was read
   */
  Future<Long> readUpToPage(long from) {
    long until = next == null ? 0 : Cursor.parse(next, false).hlc();
    if (from == 0 || from >= until) {
      return Future.succeededFuture(newest);
    }
    AtomicLong reached = new AtomicLong(from);
    MessageFilter between =
        new MessageFilter(PAGE, Long.toString(from), 0, Hlc.physicalMs(until), true);
    return scan(between, requests, stamps -> reached.set(stamps.getMax()))
        .map(isComplete -> isComplete ? newest : reached.get());
  }

  private Future<Boolean> scan(
      MessageFilter filter, int left, Consumer<LongSummaryStatistics> progress) {
    return client
        .messages(chat, filter)
        .compose(
            page ->
                client
                    .plain()
                    .compute(
                        () -> {
                          ledger.add(page.messages(), client.plain().nowMs());
                          changeSink.accept(
                              page.messages().stream()
                                  .filter(
                                      read ->
                                          Content.Type.of(read.message().type()).isChange()
                                              || read.awaitsKey())
                                  .toList());
                          if (!page.page().messages().isEmpty()) {
                            progress.accept(stamps(page));
                          }
                          return page.next();
                        }))
        .compose(
            more ->
                more == null || left == 1
                    ? Future.succeededFuture(more == null)
                    : scan(filter.next(more), left - 1, progress));
  }

  /**
   * Tells the ledger how far back it knows the chat now.
   *
   * @param page the fetched page, which a history may have extended
   * @return whether the ledger has all changes of the page
   */
  boolean finish(MessageFilter filter, ReadPage page) {
    if (!knowsLaterChanges) {
      return false;
    }
    long from = Hlc.of(Math.min(Math.max(0, filter.fromMs()), Hlc.MAX_PHYSICAL_MS), 0);
    if (filter.oldestFirst()) {
      if (counted.isEmpty()) {
        return true;
      }
      from = counted.get(0).hlc();
    } else if (page.next() != null) {
      from = Cursor.parse(page.next(), false).hlc();
    }
    Ledger.Period known = ledger.complete();
    boolean isEmpty = from > newest && (known == null || from > known.to());
    return isEmpty || ledger.markComplete(resets, from, newest);
  }
}
