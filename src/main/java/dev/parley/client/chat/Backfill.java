package dev.parley.client.chat;

import dev.parley.client.ClosedException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.Recipient;
import dev.parley.client.Retries;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Backlog;
import dev.parley.client.history.ChangeIndex;
import dev.parley.client.history.Cursor;
import dev.parley.client.history.FetchProgress;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One run that fetches the accepted chats into the history, the newest messages of all chats first.
 * It notes each page, so the next run goes on where this one ended.
 */
final class Backfill {

  /** The limit for accepted chats, and again for requests. */
  private static final int MAX_CHATS = 10_000;

  /** The limit for the changes of all chats that wait for their message. */
  private static final long MAX_WAITING_BYTES = 32 * 1024 * 1024;

  private final ChatClient chat;
  private final EncryptedClient client;
  private final ParleyClient plain;
  private final LocalHistory history;
  private final int pageSize;
  private final Consumer<FetchProgress> progress;
  private final BooleanSupplier isWanted;
  private final List<Conversation> accepted = new ArrayList<>();
  private final List<Conversation> requests = new ArrayList<>();
  private final Queue<Job> jobs =
      new PriorityQueue<>(Comparator.comparing((Job job) -> job.range().before()).reversed());

  private long listedMs;
  private boolean isListCut;

  /** Why the first chat failed. The others are still fetched. */
  private Throwable failure;

  /** A chat that lacks messages. */
  private static final class Job {
    final Conversation line;

    /** The history takes an edit or a reaction only with its message, which is fetched later. */
    final ChangeIndex waiting = new ChangeIndex();

    Backlog left;

    Job(Conversation line, Backlog left) {
      this.line = line;
      this.left = left;
    }

    Backlog.Range range() {
      return left.ranges().get(0);
    }
  }

  /**
   * @param isWanted the run ends after the present page when this is false
   */
  Backfill(
      ChatClient chat, int pageSize, Consumer<FetchProgress> progress, BooleanSupplier isWanted) {
    this.chat = chat;
    this.client = chat.encrypted();
    this.plain = client.plain();
    this.history = chat.storage().requireHistory().withClock(plain::nowMs);
    this.pageSize = pageSize;
    this.progress = progress;
    this.isWanted = isWanted;
  }

  Future<FetchProgress> run(Predicate<Recipient> selected) {
    listedMs = plain.nowMs();
    return status()
        .compose(status -> client.keys().check())
        .compose(keys -> chat.devices().sync().otherwiseEmpty())
        .compose(synced -> list(InboxFilter.ACCEPTED, null, accepted, MAX_CHATS))
        .compose(done -> list(InboxFilter.REQUESTS, null, requests, MAX_CHATS))
        .compose(
            done -> chat.fromFellowMembers(requests.stream().map(Conversation::recipient).toList()))
        .compose(fellows -> chat.reader().blocking().map(blocking -> sort(fellows, blocking)))
        .compose(done -> plain.compute(() -> plan(selected)))
        .map(this::report)
        .compose(
            done ->
                Loop.whileTrue(
                    () -> !jobs.isEmpty() && isWanted.getAsBoolean(),
                    () -> fetchPage(jobs.remove())))
        .compose(
            done ->
                failure == null ? plain.compute(history::fetched) : Future.failedFuture(failure))
        .compose(now -> now.isComplete() && !isListCut ? finish() : Future.succeededFuture(now));
  }

  /** A node that is catching up would pass off a part of a chat as all of it. */
  private Future<JsonObject> status() {
    return plain
        .isCatchingUp()
        .compose(
            isBehind ->
                isBehind
                    ? Future.failedFuture(
                        new IllegalStateException(
                            "the node is still fetching messages from other nodes; try again later"))
                    : plain.status());
  }

  private Future<Void> list(InboxFilter only, String after, List<Conversation> into, int left) {
    return plain
        .conversations(only, PageFetch.PAGE, after)
        .compose(chat.reader().rows()::withoutSettings)
        .compose(
            page -> {
              page.conversations().forEach(line -> into.add(line.withLast(null)));
              if (page.next() != null && left > PageFetch.PAGE) {
                return list(only, page.next(), into, left - PageFetch.PAGE);
              }
              isListCut |= page.next() != null && only == InboxFilter.ACCEPTED;
              return Future.succeededFuture();
            });
  }

  /** The chats of fellow members count as accepted, and those of blocked users as requests. */
  private Void sort(Set<Recipient> fellows, Blocking blocking) {
    List<Conversation> all = Stream.concat(accepted.stream(), requests.stream()).toList();
    accepted.clear();
    requests.clear();
    for (Conversation line : all) {
      boolean isKnown =
          line.accepted()
              || fellows.contains(line.recipient())
              || line.peer() != null && blocking.settings().isAccepted(line.recipient(), 0);
      (isKnown && !blocking.hidesDialog(line.recipient()) ? accepted : requests).add(line);
    }
    return null;
  }

  private FetchProgress plan(Predicate<Recipient> selected) {

    Map<Hash, Backlog> plans = history.fetchNotes().plan(accepted, listedMs);
    accepted.stream()
        .filter(line -> selected.test(line.recipient()) && !plans.get(line.chat()).isDone())
        .forEach(line -> jobs.add(new Job(line, plans.get(line.chat()))));
    return history.fetched();
  }

  private Void report(FetchProgress now) {
    progress.accept(now);
    return null;
  }

  private Future<Void> fetchPage(Job job) {
    Recipient with = job.line.recipient();
    MessageFilter filter =
        new MessageFilter(
            pageSize, job.range().before().toString(), job.range().fromMs(), Long.MAX_VALUE, false);
    return client
        .messages(with, filter)
        .compose(
            page ->
                learnNames(job, page.messages())
                    .compose(done -> plain.compute(() -> store(job, page, page.messages()))))
        .transform(
            stored ->
                stored.succeeded()
                    ? Future.succeededFuture(report(stored.result()))
                    : skip(stored.cause()));
  }

  /** One broken chat does not stop the others, but a failure of the node or the disk does. */
  private Future<Void> skip(Throwable cause) {
    failure = failure == null ? cause : failure;
    return isGeneral(cause) ? Future.failedFuture(cause) : Future.succeededFuture();
  }

  /** Whether a failure is not the fault of one chat. */
  static boolean isGeneral(Throwable cause) {
    return Retries.isTemporary(cause)
        || cause instanceof UncheckedIOException
        || cause instanceof ClosedException;
  }

  /** An export and an archive take the names from the device. */
  private Future<?> learnNames(Job job, List<ReadMessage> messages) {
    return client.names(
        Stream.concat(
                Stream.ofNullable(job.line.peer()),
                messages.stream().map(read -> read.record().author()))
            .distinct()
            .toList());
  }

  private FetchProgress store(Job job, ReadPage page, List<ReadMessage> messages) {
    Cursor before = job.range().before();
    Cursor next = Cursor.parse(page.next(), false);
    if (next != null && next.compareTo(before) >= 0) {
      throw new UntrustedAnswerException("its pages of messages do not advance");
    }
    long nowMs = plain.nowMs();
    List<Kept> kept =
        chat.storage()
            .withoutDeleted(
                job.line.recipient(), messages.stream().map(read -> Kept.of(read, nowMs)).toList());
    if (!history.whole().add(job.line.chat(), withWaitingChanges(job, kept))) {
      throw new IllegalStateException(
          "the history has no room for so many messages in 30 days: " + job.line.recipient());
    }
    job.left = job.left.after(messages, next, job.waiting.all());
    chat.reader()
        .notes()
        .change(
            job.line.recipient(),
            note ->
                note.with(messages, chat.address(), nowMs)
                    .withHistoryCheckedTo(
                        job.left.isDone() || note.historyCheckedTo() == 0 ? job.left.top() : 0));
    FetchProgress now = history.fetchNotes().update(job.line.chat(), job.left);
    // A hostile node could send pages without a new message for ever.
    if (next != null
        && page.page().messages().stream()
            .map(Cursor::of)
            .noneMatch(at -> at.compareTo(before) < 0 && at.compareTo(next) >= 0)) {
      throw new UntrustedAnswerException("it sent a page without a new message; try again");
    }
    if (!job.left.isDone()) {
      jobs.add(job);
      limitWaiting();
    }
    return now;
  }

  private static Set<Kept> withWaitingChanges(Job job, List<Kept> page) {
    page.stream().filter(kept -> kept.isChange() && !kept.isDelete()).forEach(job.waiting::add);
    Set<Kept> all = new LinkedHashSet<>(page);
    page.forEach(kept -> all.addAll(job.waiting.remove(kept.id())));
    return all;
  }

  private void limitWaiting() {
    List<ChangeIndex> all = jobs.stream().map(job -> job.waiting).toList();
    while (all.stream().mapToLong(ChangeIndex::bytes).sum() > MAX_WAITING_BYTES) {
      ChangeIndex largest = Collections.max(all, Comparator.comparingLong(ChangeIndex::bytes));
      largest.shrinkTo(largest.bytes() / 2);
    }
  }

  /** The history has all that the node keeps. The client may be at another node by now. */
  private Future<FetchProgress> finish() {
    return status()
        .map(ReadReceipt::keptBy)
        .compose(kept -> plain.compute(() -> noteCovered(kept)));
  }

  private FetchProgress noteCovered(Duration kept) {
    Instant from = Instant.ofEpochMilli(Math.max(0, listedMs - kept.toMillis()));
    history
        .fetchNotes()
        .addCovered(List.of(new FetchProgress.Period(from, Instant.ofEpochMilli(listedMs))));
    return history.fetched();
  }
}
