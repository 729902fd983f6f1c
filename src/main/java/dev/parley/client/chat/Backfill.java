package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;

import dev.parley.client.ClosedException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
import dev.parley.client.StorageException;
import dev.parley.client.http.Retries;
import dev.parley.client.store.Coverage;
import dev.parley.client.store.FetchProgress;
import dev.parley.client.store.Position;
import dev.parley.client.sync.CatchUp;
import dev.parley.client.sync.DeviceSync;
import dev.parley.client.sync.Listing;
import dev.parley.protocol.Address;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One run that downloads the history of many chats, newest messages first across all chats. A
/// later run skips the ranges that are already in sync with the node. The methods block.
final class Backfill {

  private final ChatReader reader;
  private final ParleyClientImpl plain;
  private final DeviceSync sync;
  private final int pageSize;
  private final BooleanSupplier isWanted;

  /// The unfinished catch-up passes, ordered so that the one with the least progress runs next.
  private final Queue<CatchUp> left =
      new PriorityQueue<>(Comparator.comparing(CatchUp::reached).reversed());

  private int done;

  /// The first failure of a chat. The backfill continues with the other chats.
  private @Nullable RuntimeException failure;

  /// @param isWanted returns false to cancel the backfill after the current step
  Backfill(ChatReader reader, int pageSize, BooleanSupplier isWanted) {
    this.reader = reader;
    this.plain = reader.client.plain();
    this.sync = reader.sync;
    this.pageSize = pageSize;
    this.isWanted = isWanted;
  }

  /// Fetches all messages of the accepted chats.
  FetchProgress fetchAll(Consumer<FetchProgress> progress) {
    Coverage coverage = reader.storage.coverage();
    long listedMs = plain.nowMs();
    requireCaughtUpNode();
    await(reader.client.keys().check());
    Listing listing = sync.listing();
    boolean isListWhole = listing.fetchBoth(Conversations.MAX_CHATS, Conversations.MAX_CHATS);
    List<Recipient> accepted = acceptedAmong(listing.rows());
    Runnable report =
        () -> {
          long reachedMs =
              left.isEmpty() ? 0 : Math.min(listedMs, left.element().reached().timeMs());
          progress.accept(coverage.setProgress(done, accepted.size(), reachedMs, listedMs));
        };
    run(accepted, 0, report);
    if (!isListWhole || done < accepted.size()) {
      return coverage.progress();
    }
    // Reads the status again, since the client may have failed over to another node.
    long retentionMs = ReadReceipt.retentionOf(requireCaughtUpNode()).toMillis();
    return coverage.addCovered(
        List.of(
            new FetchProgress.Period(
                Instant.ofEpochMilli(Math.max(0, listedMs - retentionMs)),
                Instant.ofEpochMilli(listedMs))));
  }

  /// Fetches the messages of all chats that were written since a time.
  void fetchSince(long sinceMs) {
    Listing listing = sync.listing();
    listing.fetchBoth(Conversations.MAX_CHATS, Conversations.MAX_CHATS);
    Blocking blocking = reader.blocking();
    List<Recipient> chats =
        listing.rows().stream()
            .filter(row ->
                Hlc.physicalMs(row.lastHlc()) >= sinceMs && !blocking.hidesDialog(row.recipient()))
            .map(Conversation::recipient)
            .toList();
    run(chats, sinceMs, () -> {});
  }

  /// Fails if the node is still syncing, since its partial history would look complete.
  private JsonObject requireCaughtUpNode() {
    if (await(plain.isCatchingUp())) {
      throw new RefusedException(
          NODE_SYNCING, "the node is still fetching messages from other nodes; try again later");
    }
    return await(plain.status());
  }

  /// Selects the accepted chats. This includes chats with co-members, and excludes those of blocked
  /// users.
  private List<Recipient> acceptedAmong(Collection<Conversation> rows) {
    StoreView view = reader.view();
    Set<Recipient> requests =
        rows.stream()
            .map(Conversation::recipient)
            .filter(chat -> !view.isAccepted(reader.storage.chats().get(chat)))
            .collect(Collectors.toSet());
    requests.removeAll(new CoMemberChats(reader.client).among(requests));
    return rows.stream()
        // Skips the user's own dialog unless it is accepted, since it may contain only
        // device-to-device messages.
        .filter(row ->
            !plain.address().equals(row.peer())
                || view.blocking.settings().isAccepted(row.recipient(), 0))
        .map(Conversation::recipient)
        .filter(chat -> !requests.contains(chat) && !view.blocking.hidesDialog(chat))
        .toList();
  }

  private void run(List<Recipient> chats, long sinceMs, Runnable report) {
    List<CatchUp> passes = new ArrayList<>();
    chats.forEach(chat -> attempt(() -> passes.add(sync.catchUp(chat, sinceMs))));
    Set<CatchUp> failed = new HashSet<>();
    sync.compareAll(
        passes,
        (pass, cause) -> {
          failed.add(pass);
          skip(cause);
        });
    passes.stream()
        .filter(pass -> !failed.contains(pass))
        .forEach(pass -> attempt(() -> resume(pass)));
    report.run();
    while (!left.isEmpty() && isWanted.getAsBoolean()) {
      CatchUp pass = left.remove();
      attempt(() -> {
        pass.step(Position.START, pageSize);
        resume(pass);
      });
      report.run();
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void resume(CatchUp pass) {
    // Caches the names for offline reading.
    List<Address> users = new ArrayList<>(pass.drainAuthors());
    if (!users.isEmpty() && pass.chat() instanceof Recipient.Peer peer) {
      users.add(peer.address());
    }
    await(reader.client.names(users));
    if (pass.isDone()) {
      sync.decryptWaiting(pass.chat());
      done++;
    } else {
      left.add(pass);
    }
  }

  private void attempt(Runnable work) {
    Optional.ofNullable(ChatReader.tryToFetch(work)).ifPresent(this::skip);
  }

  /// One broken chat does not stop the others, but a failure of the node or the disk does.
  private void skip(RuntimeException cause) {
    if (isGeneral(cause)) {
      throw cause;
    }
    failure = failure == null ? cause : failure;
  }

  /// Whether a failure affects all chats rather than a single one.
  static boolean isGeneral(@Nullable Throwable cause) {
    return Retries.isTemporary(cause)
        || cause instanceof StorageException
        || cause instanceof ClosedException;
  }
}
