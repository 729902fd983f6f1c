package dev.parley.client.store;

import static java.util.Objects.requireNonNull;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.SkippedMessages;
import dev.parley.client.content.Content;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.conversation.Posted;
import dev.parley.client.conversation.Responses;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.network.Purge;
import dev.parley.client.store.StoredMessage.Kind;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.People;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// A device's local message history. The stored state is independent of arrival order: messages are
/// stored whoever wrote them, and are filtered when they are read.
///
/// A deleted or expired text is erased with its edits and reactions. A tombstone with its id,
/// author and times keeps it from being stored again. The methods block.
public final class History {

  private static final int BATCH = 500;
  private static final long MAX_AHEAD_MS = Duration.ofDays(30).toMillis();

  /// How many of the newest messages of a kind are searched for a valid one.
  private static final int NEWEST = 64;

  private final DeviceDatabase database;
  private final MessageTable rows;
  private final SignedCopies signed;
  private final SkippedMessages skipped;
  private final long maxBytes;

  History(
      DeviceDatabase database,
      Inventory inventory,
      SignedCopies signed,
      SkippedMessages skipped,
      long maxBytes) {
    this.database = database;
    this.rows = new MessageTable(database, inventory);
    this.signed = signed;
    this.skipped = skipped;
    this.maxBytes = maxBytes;
  }

  /// Rejects a timestamp far in the future, since such a message would stay the newest of its chat.
  public static boolean mayKeep(long hlc, long nowMs) {
    return Hlc.physicalMs(hlc) <= nowMs + MAX_AHEAD_MS;
  }

  /// Adds messages of one chat in one transaction, and applies their deletes. Idempotent, except
  /// that a message's HLC timestamp is updated.
  ///
  /// @return whether anything has changed
  public boolean add(Collection<StoredMessage> messages, ChatFacts facts, long nowMs) {
    return database.write(() -> {
      boolean hasChanged = false;
      for (StoredMessage message : messages) {
        hasChanged |= add(message, facts, nowMs);
      }
      messages.stream()
          .filter(message -> Responses.in(message.posted().content()).isPresent())
          .forEach(this::limitResponses);
      while (hasChanged && database.size() > maxBytes && rows.evict()) {
        // The loop condition evicts one batch of rows per iteration.
      }
      return hasChanged;
    });
  }

  private boolean add(StoredMessage arrived, ChatFacts facts, long nowMs) {
    StoredMessage known = rows.get(arrived.chat(), arrived.id());
    StoredMessage message = known == null ? arrived : known.mergedWith(arrived);
    if (known != null && known.posted().hlc() != message.posted().hlc()) {
      // Forces another comparison, since a delayed event may carry an HLC timestamp that the node
      // has since replaced.
      rows.removeFromInventory(known);
    }
    if (message != known) {
      rows.put(message);
      if (message.kind() == Kind.KEY_REQUEST) {
        // Keeps only each user's newest key request.
        rows.newest(message.chat(), Kind.KEY_REQUEST, message.posted().author(), NEWEST).stream()
            .skip(1)
            .forEach(rows::remove);
      }
    }
    eraseIfDue(message, facts, nowMs);
    for (Hash target : message.posted().content().targets()) {
      StoredMessage changed = anyAttempt(message.chat(), target);
      if (changed == null) {
        removeDeletedEdits(message, target, facts);
      } else if (message.posted().content() instanceof Content.Delete
          || !changed.posted().isText()) {
        eraseIfDue(changed, facts, nowMs);
      } else if (withAttempts(changed).posted().erased() != null) {
        remove(message);
      }
    }
    return message != known;
  }

  /// Drops an author's superseded and oldest responses to a target once they exceed the limit. The
  /// result is independent of arrival order, since anything that a dropped response superseded is
  /// older still.
  private void limitResponses(StoredMessage response) {
    List<StoredMessage> all = rows.responsesIfMoreThan(Responses.MAX_PER_AUTHOR, response);
    List<Posted> latest =
        Responses.latest(all.stream().map(StoredMessage::posted).toList(), People.NONE);
    Set<Hash> kept =
        latest.stream()
            .skip(Math.max(0, latest.size() - Responses.MAX_PER_AUTHOR))
            .map(Posted::id)
            .collect(Collectors.toSet());
    all.stream().filter(one -> !kept.contains(one.id())).forEach(this::remove);
  }

  /// Removes the edits of a deleted text that may never arrive, since they reveal its content.
  private void removeDeletedEdits(StoredMessage change, Hash target, ChatFacts facts) {
    Address author = change.posted().author();
    // Skips responses: many votes that arrive before their poll would otherwise take quadratic
    // time.
    if (change.posted().content().type().isResponse()) {
      return;
    }
    List<Content> latest =
        changesOf(change.chat(), target).stream()
            .filter(one -> one.author().equals(author) && facts.counts(one))
            .map(Posted::content)
            .toList();
    if (latest.stream().anyMatch(Content.Delete.class::isInstance)
        && latest.stream().anyMatch(Content.Edit.class::isInstance)) {
      rows.changes(change.chat(), target, author).stream()
          .filter(one -> one.posted().content() instanceof Content.Edit)
          .forEach(this::remove);
    }
  }

  /// Erases a message if it is deleted or expired, and otherwise schedules its next check.
  private void eraseIfDue(StoredMessage row, ChatFacts facts, long nowMs) {
    FullMessage message = load(row);
    Posted posted = message.posted();
    if (!posted.isText()) {
      boolean isErased =
          message.changes().stream()
              .filter(change -> change.erases() && change.author().equals(posted.author()))
              .anyMatch(facts::counts);
      long until = posted.directive().until();
      if (isErased && posted.directive().isErasable() || until != 0 && until <= nowMs) {
        remove(row);
      } else {
        rows.setDue(row, until);
      }
      return;
    }
    MessageView view = message.view(facts, nowMs);
    if (view.erased() != null) {
      erase(message, view.erased());
      return;
    }
    // Schedules a check for each delete too, which may become authorized when the ops that make its
    // author an admin arrive.
    long dueMs =
        LongStream.concat(
                LongStream.of(view.eraseAt()),
                message.changes().stream()
                    .filter(change -> change.content() instanceof Content.Delete)
                    .mapToLong(delete -> delete.receivedAt() + MessageView.ADMIN_DELAY.toMillis()))
            .filter(time -> time > nowMs)
            .min()
            .orElse(0);
    message.attempts().forEach(attempt -> rows.setDue(attempt, dueMs));
  }

  private void erase(FullMessage message, Posted.Erased rest) {
    for (StoredMessage attempt : message.attempts()) {
      if (attempt.posted().erased() == null) {
        rows.put(attempt.erase(rest));
      }
      rows.setDue(attempt, 0);
      signed.remove(attempt.read().message());
    }
    removeEditsAndReactions(message);
  }

  private void removeEditsAndReactions(FullMessage message) {
    for (Hash id : message.ids()) {
      rows.changes(message.attempts().getFirst().chat(), id, null).stream()
          .filter(change -> !(change.posted().content() instanceof Content.Delete))
          .forEach(this::remove);
    }
  }

  private void remove(StoredMessage message) {
    rows.remove(message);
    signed.remove(message.read().message());
  }

  /// Erases expired messages, and all other due data that needs no fresh group state from a node.
  public void eraseExpired(Address self, Function<Recipient, ChatFacts> factsOf, long nowMs) {
    signed.removeExpired(nowMs);
    Predicate<StoredMessage> isFinal = row -> !awaitsAdmins(row, nowMs);
    List<Recipient> chats =
        database.read(() ->
            rows.due(nowMs).stream()
                .filter(isFinal)
                .map(row -> Recipient.of(row.read().message(), self))
                .distinct()
                .toList());
    for (Recipient chat : chats) {
      ChatFacts facts = factsOf.apply(chat);
      forEachDue(isFinal.and(isIn(chat.chat(self))), nowMs, row -> eraseIfDue(row, facts, nowMs));
    }
  }

  /// Whether some message may have to be erased by a time.
  public boolean hasDue(long nowMs) {
    return database.read(() -> !rows.due(nowMs).isEmpty());
  }

  /// Schedules an erasure check of the texts of a group that some purges may cover.
  public void checkPurged(Hash group, List<Purge> purges, long nowMs) {
    Set<Address> authors =
        purges.stream().flatMap(purge -> purge.authors().stream()).collect(Collectors.toSet());
    database.change(() -> {
      if (purges.stream().anyMatch(purge -> purge.chats().contains(group))) {
        rows.setDueByAuthor(group, null, nowMs);
      }
      rows.authorsAmong(group, authors)
          .forEach(author -> rows.setDueByAuthor(group, author, nowMs));
      purges.stream()
          .flatMap(purge -> purge.messages().stream())
          .flatMap(id -> Stream.ofNullable(anyAttempt(group, id)))
          .forEach(row -> rows.setDue(row, nowMs));
    });
  }

  /// Returns the ids that some users have deleted while they were admins, whether or not that is in
  /// force.
  public List<Hash> takenDownBy(Hash group, Set<Address> users, ChatFacts facts) {
    return rows.authorsAmong(group, users).stream()
        .flatMap(user -> rows.newest(group, Kind.CHANGE, user, Integer.MAX_VALUE).stream())
        .map(StoredMessage::posted)
        .filter(change -> change.content() instanceof Content.Delete)
        .filter(delete -> facts.wasAdmin(delete.author(), delete.hlc()))
        .flatMap(delete -> delete.content().targets().stream())
        .distinct()
        .toList();
  }

  /// The groups with a delete or a purge that is final now, if it is still in force.
  public List<Hash> groupsToCheck(long nowMs) {
    return database.read(() ->
        rows.due(nowMs).stream()
            .filter(row -> awaitsAdmins(row, nowMs))
            .map(StoredMessage::chat)
            .distinct()
            .toList());
  }

  /// Erases the messages of one of the [#groupsToCheck] that were taken down.
  public void eraseHidden(Hash group, ChatFacts current, long nowMs) {
    forEachDue(isIn(group), nowMs, row -> eraseIfDue(row, current, nowMs));
  }

  /// Like [#eraseHidden], but keeps the texts that an admin may have restored, and checks them
  /// again a day later.
  public void eraseUnrestorable(Hash group, ChatFacts known, long nowMs) {
    forEachDue(
        isIn(group),
        nowMs,
        row -> {
          FullMessage text = load(row);
          MessageView view = text.view(known, nowMs);
          if (view.admin() == null || known.isPurged(text.posted())) {
            eraseIfDue(row, known, nowMs);
          } else {
            long end = view.disappearsAt() == 0 ? Long.MAX_VALUE : view.disappearsAt();
            rows.setDue(row, Math.min(end, nowMs + Hlc.DAY_MS));
          }
        });
  }

  private static Predicate<StoredMessage> isIn(Hash chat) {
    return row -> row.chat().equals(chat);
  }

  private boolean awaitsAdmins(StoredMessage due, long nowMs) {
    return due.posted().isText()
        && due.read().message().kind() != ChatKind.DM
        && tryLoad(due).filter(text -> !text.posted().hasDisappeared(nowMs)).isPresent();
  }

  private void forEachDue(
      Predicate<StoredMessage> which, long nowMs, Consumer<StoredMessage> action) {
    Supplier<List<StoredMessage>> due = () -> rows.due(nowMs).stream().filter(which).toList();
    if (!database.read(due).isEmpty()) {
      database.change(() ->
          due.get().forEach(row -> skipped.tryRun(row.chat(), row.id(), () -> action.accept(row))));
    }
  }

  /// Erases what the user has deleted with a chat, on any device.
  public void eraseDeleted(Recipient with, Address self, SharedSettings settings) {
    Hash chat = with.chat(self);
    Position end = new Position(settings.deletedUpTo(with), -1).next();
    database.change(() -> {
      settings.deletedHlcs(with).stream()
          .flatMap(hlc -> rows.findByHlc(chat, hlc).stream())
          .filter(row -> settings.isDeleted(with, row.posted().hlc(), row.posted().author()))
          .forEach(this::removeWithChanges);
      List<StoredMessage> some;
      do {
        some = rows.list(chat, Kind.CHANGE, Position.START, end, true, BATCH);
        some.forEach(this::removeWithChanges);
      } while (!some.isEmpty());
    });
  }

  private void removeWithChanges(StoredMessage row) {
    removeEditsAndReactions(withAttempts(row));
    remove(row);
  }

  /// Finds a message by the id of any of its attempts.
  public @Nullable FullMessage find(Hash chat, Hash id) {
    return database.read(
        () -> Optional.ofNullable(anyAttempt(chat, id)).flatMap(this::tryLoad).orElse(null));
  }

  /// Like [#find], but does not load the message's changes, which may be many.
  public @Nullable FullMessage findUnchanged(Hash chat, Hash id) {
    return database.read(
        () -> Optional.ofNullable(anyAttempt(chat, id)).map(this::withAttempts).orElse(null));
  }

  /// Whether a message is stored, even as undecryptable or as a tombstone.
  public boolean has(Hash chat, Hash id) {
    return had(chat, id, Long.MAX_VALUE);
  }

  /// Whether a message was already stored as of a [#lastArrival] value.
  public boolean had(Hash chat, Hash id, long arrival) {
    return rows.had(chat, id, arrival);
  }

  private @Nullable StoredMessage anyAttempt(Hash chat, Hash id) {
    StoredMessage row = rows.get(chat, id);
    return row != null ? row : rows.repeatsOf(chat, id).stream().findFirst().orElse(null);
  }

  /// Returns the changes that target a message, even if that message is not stored.
  public List<Posted> changesOf(Hash chat, Hash id) {
    return rows.hasChanges(chat, id)
        ? rows.latestChanges(chat, id).stream().map(StoredMessage::posted).toList()
        : List.of();
  }

  /// Returns the ids of all the author's edits of a message, including superseded ones, which also
  /// reveal its content.
  public List<Hash> editsOf(Hash chat, FullMessage message) {
    return message.ids().stream()
        .flatMap(id -> rows.changes(chat, id, message.posted().author()).stream())
        .filter(change -> change.posted().content() instanceof Content.Edit)
        .map(StoredMessage::id)
        .toList();
  }

  private FullMessage withAttempts(StoredMessage row) {
    Hash first = Objects.requireNonNullElse(row.firstAttempt(), row.id());
    List<StoredMessage> repeats =
        row.posted().isText() ? rows.repeatsOf(row.chat(), first) : List.of();
    if (repeats.isEmpty()) {
      return new FullMessage(row.posted(), List.of(row), List.of());
    }
    Map<Hash, StoredMessage> candidates = new HashMap<>();
    Stream.concat(repeats.stream(), Stream.of(row)).forEach(one -> candidates.put(one.id(), one));
    StoredMessage named = rows.get(row.chat(), first);
    if (named != null && (named.firstAttempt() != null || !named.posted().isText())) {
      // Merges nothing, since only a text that is not itself a repeat can be a first attempt.
      return new FullMessage(row.posted(), List.of(row), List.of());
    } else if (named != null) {
      candidates.put(first, named);
    }
    return FullMessage.of(row, first, List.copyOf(candidates.values()));
  }

  private Optional<FullMessage> tryLoad(StoredMessage row) {
    return skipped.attempt(row.chat(), row.id(), () -> load(row));
  }

  private FullMessage load(StoredMessage row) {
    FullMessage message = withAttempts(row);
    Hash id = message.posted().id();
    List<Posted> changes =
        message.ids().stream()
            .flatMap(one ->
                changesOf(row.chat(), one).stream()
                    .map(change -> one.equals(id) ? change : change.retargeted(id)))
            .toList();
    return new FullMessage(message.posted(), message.attempts(), changes);
  }

  /// Which messages a [#scan] visits, and in which order.
  public record Range(Position from, Position before, boolean oldestFirst) {

    public static final Range NEWEST_FIRST = new Range(Position.START, Position.END, false);
    public static final Range OLDEST_FIRST = new Range(Position.START, Position.END, true);

    public static Range of(MessageFilter filter) {
      Position from = Position.atTime(filter.fromMs());
      Position before =
          filter.toMs() == Long.MAX_VALUE ? Position.END : Position.atTime(filter.toMs() + 1);
      if (filter.after() == null) {
        return new Range(from, before, filter.oldestFirst());
      }
      return filter.oldestFirst()
          ? new Range(from.orLater(Position.after(filter.after())), before, true)
          : new Range(from, before.orEarlier(Position.before(filter.after())), false);
    }

    private Range after(Position visited) {
      return oldestFirst
          ? new Range(visited.next(), before, true)
          : new Range(from, visited, false);
    }
  }

  /// Streams the messages of a range, without changes and with repeats merged. They are read lazily
  /// in growing batches, with no lock held in between.
  ///
  /// @param chat null for all chats
  public Stream<FullMessage> scan(@Nullable Hash chat, Range range) {
    return scan(chat, range, _ -> true);
  }

  /// Scans a range for a search. For speed, it skips unchanged messages that fail a prefilter.
  public Stream<FullMessage> scan(
      @Nullable Hash chat, Range range, Predicate<StoredMessage> mayMatch) {
    Iterator<FullMessage> messages =
        new Iterator<>() {
          private final Queue<FullMessage> batch = new ArrayDeque<>();
          private @Nullable Range rest = range;
          private int size = 8;

          @Override
          public boolean hasNext() {
            while (batch.isEmpty() && rest != null) {
              rest =
                  database.read(() -> readBatch(chat, requireNonNull(rest), size, mayMatch, batch));
              size = Math.min(BATCH, 4 * size);
            }
            return !batch.isEmpty();
          }

          @Override
          public FullMessage next() {
            return batch.remove();
          }
        };
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(messages, Spliterator.ORDERED), false);
  }

  /// Reads one batch, and returns the remaining range, if any.
  private @Nullable Range readBatch(
      @Nullable Hash chat,
      Range range,
      int size,
      Predicate<StoredMessage> mayMatch,
      Queue<FullMessage> into) {
    List<StoredMessage> found =
        chat == null
            ? rows.list(Kind.CONTROL, range.from, range.before, range.oldestFirst, size)
            : rows.list(chat, Kind.CONTROL, range.from, range.before, range.oldestFirst, size);
    for (StoredMessage row : found) {
      if (mayMatch.test(row)
          || rows.hasChanges(row.chat(), row.id())
          || row.firstAttempt() != null) {
        tryLoad(row)
            .filter(one -> one.attempts().getFirst().id().equals(row.id()))
            .ifPresent(into::add);
      }
    }
    return found.isEmpty() ? null : range.after(found.getLast().position());
  }

  /// The newest messages that set the timer of a dialog.
  public List<Posted> timers(Hash chat) {
    return rows.newest(chat, Kind.TIMER, null, NEWEST).stream().map(StoredMessage::posted).toList();
  }

  /// An author's newest text that does not disappear.
  public Optional<Posted> lastLastingText(Hash chat, Address author) {
    return Stream.of(1, NEWEST)
        .flatMap(limit -> rows.newest(chat, Kind.SHOWN, author, limit).stream())
        .map(StoredMessage::posted)
        .filter(one -> one.isText() && !one.hasDisappeared(Long.MAX_VALUE))
        .findFirst();
  }

  /// The undecrypted messages and the key requests in `[from, before)`, the newest first.
  public List<StoredMessage> needingKeys(Hash chat, Position from, Position before) {
    return rows.needingKeys(chat, from, before, BATCH);
  }

  /// The late texts that are readable, and that the user has not seen yet.
  public List<FullMessage> unseen(Hash chat) {
    return database.read(() ->
        rows.unseen(chat, BATCH).stream()
            .filter(row -> !row.needsKeys())
            .flatMap(row -> tryLoad(row).stream())
            .filter(one -> one.attempts().stream().allMatch(StoredMessage::isLate))
            .toList());
  }

  /// Returns the texts that wait for their keys, and that a read position passes or has passed.
  ///
  /// @param isUnconfirmed tests the HLC timestamp of a text that is not marked as late
  public List<StoredMessage> skippedBy(Hash chat, long position, LongPredicate isUnconfirmed) {
    return needingKeys(chat, Position.START, new Position(position, -1).next()).stream()
        .filter(row -> row.posted().isText())
        .filter(row -> row.isLate() || isUnconfirmed.test(row.posted().hlc()))
        .toList();
  }

  /// Marks the late texts as seen. The skipped ones become unread when they are decrypted.
  public void markSeen(Hash chat, List<StoredMessage> skipped) {
    database.change(() -> {
      rows.markSeen(chat);
      skipped.stream()
          .flatMap(text -> Stream.ofNullable(rows.get(chat, text.id())))
          .forEach(rows::markUnseen);
    });
  }

  /// Whether the node has lost one of the user's messages, and rejects its re-upload.
  public boolean isUndelivered(FullMessage own) {
    return own.attempts().stream().allMatch(attempt -> signed.isRefused(attempt.read().message()));
  }

  /// Returns the local sequence number of the most recently stored message.
  public long lastArrival() {
    return rows.lastArrival();
  }

  /// The highest HLC timestamp of all stored messages; 0 if there are none.
  public long newestHlc() {
    return rows.newestHlc();
  }

  /// The HLC timestamp of an author's newest text or change in a chat; 0 if there is none.
  public long newestHlcBy(Hash chat, Address author) {
    return Stream.of(Kind.SHOWN, Kind.CHANGE)
        .flatMap(kind -> rows.newest(chat, kind, author, 1).stream())
        .mapToLong(newest -> newest.posted().hlc())
        .max()
        .orElse(0);
  }

  /// Returns the next batch of messages that were stored after a [#lastArrival] value, or written
  /// at a time or later. The oldest come first.
  public List<StoredMessage> arrivedOrWrittenAfter(long arrival, long timeMs, Position from) {
    return rows.arrivedOrWrittenAfter(arrival, Hlc.of(timeMs, 0), from, BATCH);
  }
}
