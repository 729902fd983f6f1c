package dev.parley.client.chat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.HeldSecrets;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Kept;
import dev.parley.client.history.LocalHistory;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hlc;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;

/**
 * Forgets old secrets while nodes still keep their messages. The accepted chats must be in the
 * history. It first stores the requests that the secrets open, and the message keys that the user
 * may give to others.
 */
final class Forgetting {

  /** For how long a replaced key may be used: a sender may have been offline for a week. */
  private static final long OUTDATED_KEY_MS = 8 * Hlc.DAY_MS;

  private static final long MAX_REQUEST_BYTES = 1024 * 1024;
  private static final long MAX_ALL_REQUESTS_BYTES = 16 * 1024 * 1024;

  /** What a message or an empty page counts beside its content. */
  private static final int RECORD_BYTES = 512;

  /**
   * The first page is small, so that all requests have their turn before a flood uses up the limit.
   */
  private static final int FIRST_PAGE = 2;

  private static final int PAGE = 16;

  private final EncryptedClient client;
  private final ChatStorage storage;
  private final LocalHistory history;
  private final HeldSecrets secrets;
  private final Duration kept;
  private final long untilMs;
  private final Queue<Turn> turns = new ArrayDeque<>();
  private long fromMs;
  private long totalBytes;

  /** The next page of a request, of which so many bytes are fetched. */
  private record Turn(Conversation line, String after, long bytes) {}

  /**
   * @param kept how long the node keeps messages
   */
  Forgetting(EncryptedClient client, ChatStorage storage, HeldSecrets secrets, Duration kept) {
    this.client = client;
    this.storage = storage;
    this.history = storage.history().withClock(client.plain()::nowMs);
    this.secrets = secrets;
    this.kept = kept;
    this.untilMs = secrets.lastOldMs() + OUTDATED_KEY_MS;
  }

  Future<Void> run(List<Conversation> accepted, List<Conversation> requests) {
    return client
        .plain()
        .compute(
            () -> {
              fromMs = history.fetchNotes().forgottenMs();
              return secrets.lastOldMs() > 0 && history.whole().hasRoom();
            })
        .compose(isDue -> isDue ? secureAndForget(accepted, requests) : Future.succeededFuture());
  }

  private Future<Void> secureAndForget(List<Conversation> accepted, List<Conversation> requests) {
    requests.stream().filter(this::isAffected).forEach(line -> turns.add(new Turn(line, null, 0)));
    Iterator<Conversation> chats =
        accepted.stream()
            .filter(this::isAffected)
            .sorted(Comparator.comparingLong(Conversation::lastHlc))
            .iterator();
    return Loop.whileTrue(
            () -> !turns.isEmpty() && totalBytes < MAX_ALL_REQUESTS_BYTES,
            () -> fetch(turns.remove()))
        .compose(done -> Loop.whileTrue(chats::hasNext, () -> keepKeys(chats.next())))
        .compose(done -> client.plain().compute(this::forget));
  }

  private boolean isAffected(Conversation line) {
    return line.kind() != ChatKind.CHANNEL && Hlc.physicalMs(line.lastHlc()) > fromMs;
  }

  private Future<Void> fetch(Turn turn) {
    MessageFilter filter =
        new MessageFilter(
            turn.after == null ? FIRST_PAGE : PAGE, turn.after, fromMs, untilMs, true);
    return client
        .messages(turn.line.recipient(), filter)
        .compose(page -> client.plain().compute(() -> store(turn, page)))
        // A stranger can make a group that never resolves.
        .recover(
            cause ->
                Backfill.isGeneral(cause) ? Future.failedFuture(cause) : Future.succeededFuture());
  }

  private Void store(Turn turn, ReadPage page) {
    long nowMs = client.plain().nowMs();
    List<Kept> messages = page.messages().stream().map(read -> Kept.of(read, nowMs)).toList();
    history.whole().add(turn.line.chat(), storage.withoutDeleted(turn.line.recipient(), messages));
    long bytes =
        RECORD_BYTES
            + page.page().messages().stream()
                .mapToLong(one -> RECORD_BYTES + one.contentBytes())
                .sum();
    totalBytes += bytes;
    if (page.next() != null && turn.bytes + bytes < MAX_REQUEST_BYTES) {
      turns.add(new Turn(turn.line, page.next(), turn.bytes + bytes));
    }
    return null;
  }

  private Future<Void> keepKeys(Conversation line) {
    long expiryMs = Math.min(untilMs + kept.toMillis(), Hlc.MAX_PHYSICAL_MS);
    return client
        .offerKeys(line.recipient(), new KeyRequest(history.user(), fromMs, untilMs))
        .compose(
            offer ->
                client
                    .plain()
                    .compute(
                        () -> {
                          secrets.keep(line.chat(), offer, expiryMs);
                          return null;
                        }));
  }

  private Void forget() {
    if (history.whole().hasRoom() && secrets.forgetOld()) {
      history.fetchNotes().setForgotten(secrets.lastOldMs());
    }
    return null;
  }
}
