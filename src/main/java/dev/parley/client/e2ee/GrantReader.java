package dev.parley.client.e2ee;

import static dev.parley.client.Procedures.await;

import dev.parley.base.BoundedMap;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.SkippedMessages;
import dev.parley.client.content.Draft;
import dev.parley.client.http.Results.MessagePageImpl;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Searches the key grants addressed to the user, newest first, for missing chat keys. Each grant
/// is decrypted once and searches resume, so the work is linear in the number of grants.
/// Thread-safe.
final class GrantReader {

  /// The page limit of a search that a read is waiting for.
  static final int FEW_PAGES = 8;

  /// The page limit of a thorough search, such as the one before a key request.
  static final int MANY_PAGES = 256;

  private static final int FIRST_PAGE_SIZE = 4;
  private static final int PAGE_SIZE = 64;
  private static final int MAX_CHATS = 256;
  private static final int MAX_UNREAD_RANGES = 64;

  /// A search restarts after this time, since a grant can reach a node long after its HLC
  /// timestamp.
  private static final long RESTART_SEARCH_MS = Duration.ofMinutes(1).toMillis();

  /// For this long after a key request, searches still cover earlier grants, since a restore or the
  /// end of a partition may deliver one late.
  private static final long LATE_GRANTS_MS = Duration.ofDays(7).toMillis();

  private final ParleyClientImpl client;
  private final Device device;
  private final Keyrings keyrings;
  private final ChatLocks locks;
  private final SkippedMessages skipped = new SkippedMessages();
  private final Map<Hash, Search> searches = new BoundedMap<>(MAX_CHATS);

  /// The progress of the search through one chat's grants, with one user secret.
  private static final class Search {

    final UserSecret secret;

    /// The ids of the grants that the search has already tried to decrypt.
    final Map<Hash, Boolean> seenGrants = new BoundedMap<>(MANY_PAGES * PAGE_SIZE);

    /// The ranges that are not read yet, the newest first.
    final Deque<MessageFilter> unreadRanges = new ArrayDeque<>();

    /// The time of the newest grant that was read since the search started.
    long newestGrantMs;

    long startedMs;

    Search(UserSecret secret) {
      this.secret = secret;
    }

    boolean hasUnreadRanges() {
      return !unreadRanges.isEmpty();
    }
  }

  /// A grant and the message that carried it.
  ///
  /// @param content null if the grant is undecryptable
  private record ReceivedGrant(Message message, @Nullable KeyGrant content) {}

  GrantReader(ParleyClientImpl client, Device device, Keyrings keyrings) {
    this.client = client;
    this.device = device;
    this.keyrings = keyrings;
    this.locks = new ChatLocks(client.procedures());
  }

  /// Searches the grants for keys, and returns the chat's keyring, which may still be missing some.
  Keyring find(Recipient with, Audience audience, Collection<Hash> wanted, int maxPages) {
    return locks.run(audience.chat(), () -> findLocked(with, audience, wanted, maxPages));
  }

  /// Reads all grants, and returns the chat's keyring.
  Keyring findAll(Recipient with, Audience audience) {
    return locks.run(audience.chat(), () -> findAllLocked(with, audience));
  }

  /// Stores the keys of a grant that has arrived as a live event.
  Keyring storeLiveGrant(Audience audience, Message grant) {
    Hash chat = audience.chat();
    return locks.run(
        chat,
        () -> {
          Search search = getOrCreateSearch(chat);
          return search == null
              ? keyrings.get(chat)
              : decryptAndStore(audience, search, List.of(grant));
        });
  }

  private Keyring findLocked(
      Recipient with, Audience audience, Collection<Hash> wanted, int maxPages) {
    Keyring ring = keyrings.reload(audience.chat());
    if (hasAll(ring, wanted)) {
      return ring;
    }
    Search search = getOrCreateSearch(audience.chat());
    if (search == null) {
      return ring;
    }
    queueNewestRange(search);
    long cutoffHlc = cutoffHlc(ring, wanted);
    for (int pages = 0; pages < maxPages && search.hasUnreadRanges(); pages++) {
      List<Message> page = fetchNextPage(with, search);
      ring = decryptAndStore(audience, search, page);
      boolean reachedCutoff = page.stream().anyMatch(grant -> grant.hlc() < cutoffHlc);
      if (reachedCutoff || hasAll(ring, wanted)) {
        break;
      }
    }
    return ring;
  }

  private Keyring findAllLocked(Recipient with, Audience audience) {
    Keyring ring = keyrings.reload(audience.chat());
    Search search = getOrCreateSearch(audience.chat());
    if (search == null) {
      return ring;
    }
    queueNewestRange(search);
    for (int pages = 0; pages < MANY_PAGES && search.hasUnreadRanges(); pages++) {
      List<Message> page = fetchNextPage(with, search);
      ring = decryptAndStore(audience, search, page);
    }
    return ring;
  }

  private static boolean hasAll(Keyring ring, Collection<Hash> wanted) {
    return wanted.stream().allMatch(ring::has);
  }

  /// Returns the HLC timestamp before which the grants are known to lack the wanted keys, or 0. The
  /// device read all grants before it sent its key request, so older ones lack the requested keys.
  private long cutoffHlc(Keyring ring, Collection<Hash> wanted) {
    OwnRequest sent = ring.request;
    long requestAgeMs = client.nowMs() - Hlc.physicalMs(sent.hlc());
    if (requestAgeMs <= LATE_GRANTS_MS) {
      return 0;
    }
    boolean requestedAllMissingKeys =
        wanted.stream().filter(id -> !ring.has(id)).allMatch(sent.request().ids()::contains);
    return requestedAllMissingKeys ? sent.hlc() : 0;
  }

  /// Returns a chat's search with the user's current secret; null if the device lacks the secret.
  private @Nullable Search getOrCreateSearch(Hash chat) {
    UserSecret secret = device.state().secret();
    if (secret == null) {
      return null;
    }
    synchronized (searches) {
      return searches.compute(
          chat, (_, old) -> old != null && old.secret.equals(secret) ? old : new Search(secret));
    }
  }

  /// Queues the range of the grants that are newer than those read, or of all after a restart.
  private void queueNewestRange(Search search) {
    boolean isRestartDue =
        !search.hasUnreadRanges()
            && Math.abs(client.nowMs() - search.startedMs) >= RESTART_SEARCH_MS;
    if (isRestartDue) {
      search.startedMs = client.nowMs();
      search.newestGrantMs = 0;
    }
    search.unreadRanges.push(
        grantsSince(search.newestGrantMs, MessageFilter.latest(FIRST_PAGE_SIZE)));
    if (search.unreadRanges.size() > MAX_UNREAD_RANGES) {
      search.unreadRanges.removeLast();
    }
  }

  /// Fetches one page of the newest unread range, and queues the rest of that range.
  private List<Message> fetchNextPage(Recipient with, Search search) {
    // The range stays queued until the request has succeeded, so that a failure skips no grant.
    MessageFilter range = search.unreadRanges.getFirst();
    MessagePageImpl page = await(client.recordPage(with, range));
    search.unreadRanges.removeFirst();
    if (page.next() != null) {
      search.unreadRanges.push(
          grantsSince(range.fromMs(), MessageFilter.latest(PAGE_SIZE).next(page.next())));
    }
    for (Message grant : page.records()) {
      search.newestGrantMs = Math.max(search.newestGrantMs, Hlc.physicalMs(grant.hlc()));
    }
    return page.records();
  }

  private MessageFilter grantsSince(long fromMs, MessageFilter page) {
    return page.withTimeRange(fromMs, Long.MAX_VALUE).addressedTo(client.address());
  }

  /// Stores the keys from grants by any author. That is safe, since a forged key has another id and
  /// decrypts nothing.
  private Keyring decryptAndStore(Audience audience, Search search, List<Message> messages) {
    Hash chat = audience.chat();
    OwnRequest request = keyrings.get(chat).request;
    List<ReceivedGrant> grants =
        decryptUnseen(search, messages).stream()
            .filter(grant -> grant.content() != null || isFirstAnswer(grant.message(), request))
            .toList();
    if (grants.isEmpty()) {
      return keyrings.get(chat);
    }
    return keyrings.update(
        chat, ring -> grants.forEach(grant -> addToKeyring(ring, audience, grant)));
  }

  /// Decrypts the grants that the search has not seen yet, and marks them as seen.
  private List<ReceivedGrant> decryptUnseen(Search search, List<Message> messages) {
    List<ReceivedGrant> grants = new ArrayList<>();
    for (Message message : messages) {
      if (message.type() != KeyGrant.TYPE) {
        continue;
      }
      boolean isUnseen = search.seenGrants.put(message.key(), true) == null;
      if (isUnseen) {
        Optional<KeyGrant> content =
            skipped.attempt(message.chat(), message.key(), () -> decrypt(message, search.secret));
        grants.add(new ReceivedGrant(message, content.orElse(null)));
      }
    }
    return grants;
  }

  private @Nullable KeyGrant decrypt(Message grant, UserSecret secret) {
    return KeyGrant.open(grant.chat(), grant.author(), Draft.of(grant), client.address(), secret)
        .orElse(null);
  }

  private void addToKeyring(Keyring ring, Audience audience, ReceivedGrant grant) {
    Message message = grant.message();
    if (isFirstAnswer(message, ring.request)) {
      ring.request = ring.request.answered();
    }
    KeyGrant content = grant.content();
    if (content != null) {
      List<Hash> missingOps = audience.unknown(content.seen());
      content.keys().forEach(key -> ring.add(key, message.author(), message.key(), missingOps));
    }
  }

  /// Whether a grant is the first answer to the pending key request. An undecryptable one qualifies
  /// too, since it stops other members from answering.
  private boolean isFirstAnswer(Message grant, OwnRequest request) {
    return request.isPending()
        && !request.isAnswered()
        && KeySharer.isAnswer(grant, client.address(), request.hlc());
  }
}
