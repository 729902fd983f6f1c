package dev.parley.client.chat;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ConversationPage;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.RefusedException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.cipher.ByteWriter;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.network.Housekeeping;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/// Runs the [Housekeeping] of the user's chats once an hour. The time of the last round is stored,
/// so that short-lived programs take part. Thread-safe.
final class HousekeepingSchedule {

  private static final long PERIOD_MS = Hlc.HOUR_MS;
  private static final int MAX_LISTED = 500;

  private final ChatReader reader;
  private final EncryptedClient client;
  private final long createdMs;

  /// Caches the stored time, so that events cause no disk access.
  private volatile long lastRoundMs;

  HousekeepingSchedule(ChatReader reader) {
    this.reader = reader;
    client = reader.client;
    createdMs = reader.nowMs();
  }

  /// Runs housekeeping if it is due. The future never fails, since the next round retries.
  Future<Void> runIfDue() {
    long nowMs = reader.nowMs();
    if (!isDue(lastRoundMs, nowMs)) {
      return Future.succeededFuture();
    }
    lastRoundMs = nowMs;
    return client.plain().procedures().start(() -> runRound(nowMs)).otherwiseEmpty();
  }

  /// Whether a housekeeping round is due: the clock has moved by a period, forwards or backwards.
  private static boolean isDue(long lastMs, long nowMs) {
    return Math.abs(nowMs - lastMs) >= PERIOD_MS;
  }

  private void runRound(long nowMs) {
    DeviceStore stored = reader.storage.document("housekeeping");
    long lastMs =
        ByteBuffer.wrap(stored.update(old -> old.isEmpty() ? encode(createdMs) : old).view())
            .getLong();
    if (!isDue(lastMs, nowMs)) {
      lastRoundMs = lastMs;
      return;
    }

    boolean hasReuploaded = false;
    for (Hash chat : chats()) {
      GroupState known = client.knownGroupState(chat);
      if (known == null || Housekeeping.isResponsible(client.plain().address(), known)) {
        hasReuploaded |= run(chat, !hasReuploaded);
      }
    }
    // Stores the time only on success, so that the next process repeats a round that could not
    // reach the node.
    stored.update(_ -> encode(nowMs));
  }

  /// Returns the chats that need housekeeping: the roster and the accepted groups. The node cannot
  /// hide a locally known group from this list.
  private Set<Hash> chats() {
    Set<Hash> chats = new LinkedHashSet<>();
    await(client.keyChanges().otherwiseEmpty());
    Optional.ofNullable(client.knownNetwork()).ifPresent(chats::add);
    reader.storage.chats().all().stream()
        .filter(chat -> chat.kind != ChatKind.DM && chat.isAccepted && !chat.isRemoved)
        .forEach(chat -> chats.add(chat.recipient.chat(client.plain().address())));
    await(
            client
                .plain()
                .conversations(InboxFilter.ACCEPTED, MAX_LISTED, null)
                .map(ConversationPage::conversations)
                .otherwise(List.of()))
        .stream()
        .filter(chat -> chat.kind() != ChatKind.DM)
        .forEach(chat -> chats.add(chat.chat()));
    return chats;
  }

  private static Bytes encode(long timeMs) {
    return new ByteWriter().u64(timeMs).toBytes();
  }

  /// Runs a chat's housekeeping. Returns whether it was due and has succeeded.
  ///
  /// @param reuploads whether to re-upload first what the node has lost, which covers all chats
  private boolean run(Hash chat, boolean reuploads) {
    try {
      Housekeeping housekeeping =
          new Housekeeping(client.plain(), chat, client.knownKeyChanges()::isOut);
      if (!housekeeping.isDue()) {
        return false;
      }
      if (reuploads) {
        reader.sync.reupload();
      }
      housekeeping.run();
      return true;
    } catch (ApiException | UntrustedResponseException | RefusedException | ManyJoinsException e) {
      if (ApiException.hasCode(e, "not_member")) {
        return false;
      }
      LoggerFactory.getLogger(HousekeepingSchedule.class)
          .warn(
              "Ended links and former admins of {} were not revoked: {}. If this lasts, revoke the links by hand.",
              chat,
              e.getMessage());
      return false;
    }
  }
}
