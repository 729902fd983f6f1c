package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;

import dev.parley.client.ClosedException;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.RefusedException;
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
import java.io.UncheckedIOException;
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

/**
 * One run that catches up with many chats, the newest messages of all chats first. The next run
 * skips what this one has fetched, since it is equal at the node and on the device. The methods
 * block.
 */
final class Backfill {

  private final ChatReader reader;
  private final ParleyClientImpl plain;
  private final DeviceSync sync;
  private final int pageSize;
  private final BooleanSupplier isWanted;

  /** The passes that are not done, the one that has come least far first. */
  private final Queue<CatchUp> left =
      new PriorityQueue<>(Comparator.comparing(CatchUp::reached).reversed());

  private int done;

  /** Why the first chat failed. The others are still fetched. */
  private @Nullable RuntimeException failure;

  /**
   * @param isWanted the run ends after the present step when this is false
   */
  Backfill(ChatReader reader, int pageSize, BooleanSupplier isWanted) {
    this.reader = reader;
    this.plain = reader.client.plain();
    this.sync = reader.sync;
    this.pageSize = pageSize;
    this.isWanted = isWanted;
  }

  /** Fetches all messages of the accepted chats. */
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
    // The client may be at another node by now.
    long retentionMs = ReadReceipt.retentionOf(requireCaughtUpNode()).toMillis();
    return coverage.addCovered(
        List.of(
            new FetchProgress.Period(
                Instant.ofEpochMilli(Math.max(0, listedMs - retentionMs)),
                Instant.ofEpochMilli(listedMs))));
  }

  /** Fetches what was written from a time on, in all chats. */
  void fetchSince(long sinceMs) {
    Listing listing = sync.listing();
    listing.fetchBoth(Conversations.MAX_CHATS, Conversations.MAX_CHATS);
    Blocking blocking = reader.blocking();
    List<Recipient> chats =
        listing.rows().stream()
            .filter(
                row ->
                    Hlc.physicalMs(row.lastHlc()) >= sinceMs
                        && !blocking.hidesDialog(row.recipient()))
            .map(Conversation::recipient)
            .toList();
    run(chats, sinceMs, () -> {});
  }

  /** A node that is catching up would pass off a part of a chat as all of it. */
  private JsonObject requireCaughtUpNode() {
    if (await(plain.isCatchingUp())) {
      throw new RefusedException(
          NODE_SYNCING, "the node is still fetching messages from other nodes; try again later");
    }
    return await(plain.status());
  }

  /** The chats of fellow members count as accepted, and those of blocked users as requests. */
  private List<Recipient> acceptedAmong(Collection<Conversation> rows) {
    StoreView view = reader.view();
    Set<Recipient> requests =
        rows.stream()
            .map(Conversation::recipient)
            .filter(chat -> !view.isAccepted(reader.storage.chats().get(chat)))
            .collect(Collectors.toSet());
    requests.removeAll(new CoMemberChats(reader.client).among(requests));
    return rows.stream()
        // The user's own dialog may have only the messages between devices.
        .filter(
            row ->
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
      attempt(
          () -> {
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

  /** One broken chat does not stop the others, but a failure of the node or the disk does. */
  private void skip(RuntimeException cause) {
    if (isGeneral(cause)) {
      throw cause;
    }
    failure = failure == null ? cause : failure;
  }

  /** Whether a failure is not the fault of one chat. */
  static boolean isGeneral(@Nullable Throwable cause) {
    return Retries.isTemporary(cause)
        || cause instanceof UncheckedIOException
        || cause instanceof ClosedException;
  }
}
