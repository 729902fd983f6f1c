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
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Searches the key grants addressed to the user, newest first, for missing chat keys. Each grant is
 * decrypted once and searches resume, so the work is linear in the number of grants. Thread-safe.
 */
final class GrantReader {

  /**
   * The page limits of a search: while a read is waiting for it, and before sending a key request.
   */
  static final int FEW_PAGES = 8;

  static final int MANY_PAGES = 256;

  private static final int FIRST_PAGE = 4;
  private static final int PAGE = 64;
  private static final int MAX_CHATS = 256;
  private static final int MAX_UNREAD_RANGES = 64;

  /**
   * A search restarts after this time, since a grant can reach a node long after its HLC timestamp.
   */
  private static final long RESTART_SEARCH_MS = Duration.ofMinutes(1).toMillis();

  /**
   * For this long after a key request, searches still cover earlier grants, since a restore or the
   * end of a partition may deliver one late.
   */
  private static final long LATE_GRANTS_MS = Duration.ofDays(7).toMillis();

  private final ParleyClientImpl client;
  private final Device device;
  private final Keyrings keyrings;
  private final ChatLocks locks;
  private final SkippedMessages skipped = new SkippedMessages();
  private final Map<Hash, Search> searches = new BoundedMap<>(MAX_CHATS);

  /** The progress of the search through one chat's grants, with one user secret. */
  private static final class Search {

    final UserSecret secret;
    final Map<Hash, Boolean> opened = new BoundedMap<>(MANY_PAGES * PAGE);

    /** The ranges that are not read yet, the newest first. */
    final Deque<MessageFilter> unread = new ArrayDeque<>();

    long newestMs;
    long beganMs;

    Search(UserSecret secret) {
      this.secret = secret;
    }
  }

  GrantReader(ParleyClientImpl client, Device device, Keyrings keyrings) {
    this.client = client;
    this.device = device;
    this.keyrings = keyrings;

    this.locks = new ChatLocks(client.procedures());
  }

  /**
   * Searches the grants for keys, and returns the chat's keyring, which may still be missing some.
   */
  Keyring find(Recipient with, Audience audience, Collection<Hash> wanted, int pages) {
    return locks.run(audience.chat(), () -> read(with, audience, wanted, pages));
  }

  /** Reads all grants, and returns the chat's keyring. */
  Keyring findAll(Recipient with, Audience audience) {
    return locks.run(audience.chat(), () -> readAll(with, audience));
  }

  private Keyring readAll(Recipient with, Audience audience) {
    Keyring ring = keyrings.reload(audience.chat());
    Search search = search(audience.chat());
    if (search != null) {
      addNewest(search);
      for (int left = MANY_PAGES; left > 0 && !search.unread.isEmpty(); left--) {
        ring = store(audience, search, nextPage(with, search));
      }
    }
    return ring;
  }

  private Keyring read(Recipient with, Audience audience, Collection<Hash> wanted, int pages) {
    Keyring ring = keyrings.reload(audience.chat());
    Search search = hasAll(ring, wanted) ? null : search(audience.chat());
    if (search == null) {
      return ring;
    }
    addNewest(search);
    long searchedUpTo = searchedUpTo(ring, wanted);
    for (int left = pages; left > 0 && !hasAll(ring, wanted) && !search.unread.isEmpty(); left--) {
      List<Message> page = nextPage(with, search);
      ring = store(audience, search, page);
      if (page.stream().anyMatch(grant -> grant.hlc() < searchedUpTo)) {
        break;
      }
    }
    return ring;
  }

  /**
   * Returns the HLC timestamp before which the grants are known to lack the keys, or 0. The device
   * has read all grants before it sent its request.
   */
  private long searchedUpTo(Keyring ring, Collection<Hash> wanted) {
    OwnRequest asked = ring.request;
    boolean isOld = client.nowMs() - Hlc.physicalMs(asked.hlc()) > LATE_GRANTS_MS;
    return isOld
            && wanted.stream().allMatch(id -> ring.has(id) || asked.request().ids().contains(id))
        ? asked.hlc()
        : 0;
  }

  /** Stores the keys of a grant that has arrived as a live event. */
  Keyring take(Audience audience, Message grant) {
    Hash chat = audience.chat();
    return locks.run(
        chat,
        () -> {
          Search search = search(chat);
          return search == null ? keyrings.get(chat) : store(audience, search, List.of(grant));
        });
  }

  private static boolean hasAll(Keyring ring, Collection<Hash> wanted) {
    return wanted.stream().allMatch(ring::has);
  }

  /** Returns the search state of a chat, provided that the device has the user's secret. */
  private @Nullable Search search(Hash chat) {
    UserSecret secret = device.state().secret();
    if (secret == null) {
      return null;
    }
    synchronized (searches) {
      return searches.compute(
          chat, (id, old) -> old != null && old.secret.equals(secret) ? old : new Search(secret));
    }
  }

  private void addNewest(Search search) {
    if (search.unread.isEmpty() && Math.abs(client.nowMs() - search.beganMs) >= RESTART_SEARCH_MS) {
      search.beganMs = client.nowMs();
      search.newestMs = 0;
    }
    search.unread.push(
        MessageFilter.latest(FIRST_PAGE)
            .withTimeRange(search.newestMs, Long.MAX_VALUE)
            .addressedTo(client.address()));
    if (search.unread.size() > MAX_UNREAD_RANGES) {
      search.unread.removeLast();
    }
  }

  private List<Message> nextPage(Recipient with, Search search) {
    MessageFilter range = search.unread.element();
    MessagePageImpl page = await(client.recordPage(with, range));
    search.unread.pop();
    if (page.next() != null) {
      search.unread.push(
          MessageFilter.latest(PAGE)
              .next(page.next())
              .withTimeRange(range.fromMs(), Long.MAX_VALUE)
              .addressedTo(client.address()));
    }
    for (Message grant : page.records()) {
      search.newestMs = Math.max(search.newestMs, Hlc.physicalMs(grant.hlc()));
    }
    return page.records();
  }

  /**
   * Stores the keys from grants by any author. That is safe, since a forged key has another id and
   * decrypts nothing.
   */
  private Keyring store(Audience audience, Search search, List<Message> messages) {
    Map<Message, Optional<KeyGrant>> grants = new LinkedHashMap<>();
    OwnRequest request = keyrings.get(audience.chat()).request;
    for (Message message : messages) {
      if (message.type() == KeyGrant.TYPE && search.opened.put(message.key(), true) == null) {
        grants.put(
            message,
            skipped.attempt(
                message.chat(),
                message.key(),
                () ->
                    KeyGrant.open(
                            message.chat(),
                            message.author(),
                            Draft.of(message),
                            client.address(),
                            search.secret)
                        .orElse(null)));
      }
    }
    grants
        .entrySet()
        .removeIf(one -> one.getValue().isEmpty() && !isFirstAnswer(one.getKey(), request));
    return grants.isEmpty()
        ? keyrings.get(audience.chat())
        : keyrings.update(
            audience.chat(),
            ring -> grants.forEach((message, grant) -> add(ring, audience, message, grant)));
  }

  private void add(Keyring ring, Audience audience, Message message, Optional<KeyGrant> grant) {
    if (isFirstAnswer(message, ring.request)) {
      ring.request = new OwnRequest(ring.request.request(), ring.request.hlc(), true);
    }
    grant.ifPresent(opened -> {
      List<Hash> awaits = audience.unknown(opened.seen());
      opened.keys().forEach(key -> ring.add(key, message.author(), message.key(), awaits));
    });
  }

  /**
   * Whether a grant is the first answer to the pending key request. An undecryptable one qualifies
   * too, since it stops other members from answering.
   */
  private boolean isFirstAnswer(Message grant, OwnRequest request) {
    return request.isPending()
        && !request.isAnswered()
        && KeySharer.isAnswer(grant, client.address(), request.hlc());
  }
}
