package dev.parley.client.chat;

import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import dev.parley.client.conversation.ChatFacts;
import dev.parley.client.conversation.MessageView;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.store.FullMessage;
import dev.parley.client.store.History;
import dev.parley.client.store.Position;
import dev.parley.client.store.StoredChat;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Signs copies of the deletes that a purge has taken off the nodes, in the groups where the user
/// is an admin. Otherwise a new device would show those texts again. A run is idempotent, since a
/// text with a stored copy needs no other. Thread-safe.
final class PurgedDeletes {

  /// For how long after a purge the groups are checked, since the user may yet become an admin.
  private static final long RECHECK_MS = 7 * Hlc.DAY_MS;

  private static final long RETRY_MS = Duration.ofMinutes(1).toMillis();

  private final ChatReader reader;
  private final ChatWriter writer;
  private final History history;
  private final AtomicLong dueMs = new AtomicLong();
  private final AtomicBoolean isRunning = new AtomicBoolean();

  PurgedDeletes(ChatReader reader, ChatWriter writer) {
    this.reader = reader;
    this.writer = writer;
    this.history = reader.storage.history();
  }

  /// Makes a run due if an event may have brought a purge or a promotion, and starts a due run.
  void note(LiveEvent event) {
    if (event instanceof GroupChangeImpl || event instanceof LiveEvent.Ready) {
      dueMs.set(0);
    }
    runIfDue();
  }

  /// Starts a run in the background if one is due. The future never fails.
  Future<Void> runIfDue() {
    if (reader.nowMs() < dueMs.get() || !isRunning.compareAndSet(false, true)) {
      return Future.succeededFuture();
    }
    dueMs.set(Long.MAX_VALUE);
    return reader
        .inBackground(this::run)
        .andThen(_ -> isRunning.set(false))
        // Runs again if an event has asked for that during the run.
        .compose(_ -> dueMs.get() == 0 ? runIfDue() : Future.succeededFuture());
  }

  private void run() {
    Set<Address> purged = reader.sync.knownPurges().authorsPurgedAfter(reader.nowMs() - RECHECK_MS);
    if (purged.isEmpty()) {
      return;
    }
    for (StoredChat chat : reader.storage.chats().all()) {
      if (chat.recipient instanceof Recipient.Group group
          && !chat.isRemoved
          && ChatReader.tryToFetch(() -> copy(group, purged)) != null) {
        retryLater();
      }
    }
  }

  private void retryLater() {
    dueMs.accumulateAndGet(reader.nowMs() + RETRY_MS, Math::min);
  }

  private void copy(Recipient.Group group, Set<Address> purged) {
    List<Hash> targets =
        history.takenDownBy(group.chat(), purged, reader.sync.facts(group, _ -> false));
    if (targets.isEmpty() || !mayNeedCopies(group, targets)) {
      return;
    }
    // Syncs first, since another admin may have restored a text, or made a copy.
    if (!reader.catchUp(group, false, ChatReader.MAX_PAGE, () -> Position.START).isDone()) {
      retryLater();
      return;
    }
    ChatFacts facts = reader.sync.facts(group, _ -> false);
    writer.copyDeletes(
        group,
        targets.stream()
            .map(id -> history.find(group.chat(), id))
            .filter(Objects::nonNull)
            .filter(text -> isAdmin(facts) && needsCopy(text, facts))
            .toList());
  }

  private boolean mayNeedCopies(Recipient.Group group, List<Hash> targets) {
    ChatFacts facts = reader.sync.facts(group, _ -> false);
    return isAdmin(facts)
        && targets.stream()
            .map(id -> history.find(group.chat(), id))
            .anyMatch(text -> text == null || needsCopy(text, facts));
  }

  private static boolean isAdmin(ChatFacts facts) {
    return facts.isAdminSince(facts.self(), Long.MAX_VALUE);
  }

  private boolean needsCopy(FullMessage text, ChatFacts facts) {
    // The author's own delete would be final, although the purged one may be a thief's.
    return !facts.people().isSamePerson(text.posted().author(), facts.self())
        && text.view(facts, reader.nowMs()).admin() != null
        && MessageView.hasLostItsDeletes(text.posted(), text.changes(), facts);
  }
}
