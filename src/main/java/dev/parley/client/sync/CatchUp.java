package dev.parley.client.sync;

import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Recipient;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.store.Inventory;
import dev.parley.client.store.Position;
import dev.parley.client.sync.ReplicaApi.Comparison;
import dev.parley.client.sync.ReplicaApi.Part;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// One sync pass over a chat, from the newest message to the oldest. It compares the node's range
/// digests with the local [Inventory], fetches the ranges that differ, and passes the verified
/// messages to [Ingest]. Each step makes one request for messages. Not thread-safe; the methods
/// block.
public final class CatchUp {

  /// Bounds the steps without progress, since a malicious node could return empty pages forever.
  private static final int MAX_EMPTY_STEPS = 8;

  private final DeviceSync sync;
  private final Recipient chat;
  private final Hash id;
  private final Inventory inventory;
  private final long sinceMs;
  private final long connection;

  /// The node's range digests that this pass has not processed yet, newest first.
  private final Deque<Part> parts = new ArrayDeque<>();

  private final List<Rejected> rejected = new ArrayList<>();
  private final Set<Address> authors = new HashSet<>();

  /// The messages that this pass could not store. They count as progress all the same.
  private final NavigableSet<Position> skipped = new TreeSet<>();

  /// The lower bound of the pass. Nothing before it is compared or fetched.
  private Position floor;

  /// The position from which on the device has all messages that the node lists.
  private Position reached = Position.END;

  private long newestListed;
  private boolean isRefused;
  private int emptySteps;

  CatchUp(DeviceSync sync, Recipient chat, long sinceMs) {
    this.sync = sync;
    this.chat = chat;
    this.id = chat.chat(sync.client.plain().address());
    this.inventory = sync.storage.inventory();
    this.sinceMs = sinceMs;
    this.connection = sync.client.connection();
    this.floor = sync.floorOf(chat).orLater(Position.atTime(sinceMs));
  }

  public Recipient chat() {
    return chat;
  }

  public Position reached() {
    return reached;
  }

  /// Whether the device has all that the node lists from a position on.
  public boolean covers(Position position) {
    return !position.orLater(floor).isBefore(reached);
  }

  public boolean isDone() {
    return covers(Position.START);
  }

  /// Returns the fetched messages that failed verification.
  public List<Rejected> rejected() {
    return rejected;
  }

  /// Returns the authors of the messages stored since the last call.
  public List<Address> drainAuthors() {
    List<Address> taken = List.copyOf(authors);
    authors.clear();
    return taken;
  }

  /// Advances the pass towards a position, by comparing digests or fetching a page.
  ///
  /// @param limit the maximum number of messages to fetch
  public void step(Position target, int limit) {
    Position before = reached;
    if (needsComparing(target)) {
      take(sync.api.compare(List.of(question(target))).getFirst());
    } else {
      fetch(parts.isEmpty() ? limit : Math.min(limit, countDiffering()));
    }
    emptySteps = isDone() || newestBetween(reached, before).isPresent() ? 0 : emptySteps + 1;
    if (emptySteps > MAX_EMPTY_STEPS) {
      throw new UntrustedResponseException("it sends pages without a new message; try again");
    }
  }

  /// Returns the newest message in `[from, before)` that is known or was skipped.
  private Optional<Position> newestBetween(Position from, Position before) {
    return Stream.concat(
            inventory.between(id, from, before, 1).stream(),
            Stream.ofNullable(skipped.lower(before)).filter(one -> !one.isBefore(from)))
        .max(Comparator.naturalOrder());
  }

  /// Whether the next step compares digests. After a refused comparison it fetches a page instead,
  /// whose error gives the reason.
  boolean needsComparing(Position target) {
    return !isRefused
        && parts.isEmpty()
        && !inventory.between(id, startOf(target), reached, 1).isEmpty();
  }

  private Position startOf(Position target) {
    return Position.atTime(target.timeMs()).orLater(floor);
  }

  ReplicaApi.Query question(Position target) {
    boolean asksForOps = chat instanceof Recipient.Group && reached.equals(Position.END);
    return new ReplicaApi.Query(
        chat, startOf(target), reached, asksForOps ? sync.client.knownOpsCursor(id) : null);
  }

  void take(Comparison comparison) {
    if (comparison.hasNewOps()) {
      sync.readGroup(chat);
      floor = sync.floorOf(chat).orLater(Position.atTime(sinceMs));
    }
    isRefused = comparison.parts().isEmpty();
    parts.addAll(comparison.parts());
    skipEqualParts();
  }

  private int countDiffering() {
    int count = 0;
    for (Iterator<Part> next = parts.iterator(); next.hasNext() && count < ReplicaApi.MAX_PAGE; ) {
      Part part = next.next();
      if (count > 0 && isEqual(part)) {
        break;
      }
      count += Math.max(1, part.count());
    }
    return count;
  }

  private boolean isEqual(Part part) {
    List<Position> own = inventory.between(id, part.from(), part.before(), part.count() + 1);
    return own.size() == part.count() && Inventory.hashOf(own).equals(part.hash());
  }

  private void skipEqualParts() {
    Position from = reached;
    while (!parts.isEmpty()
        && (!parts.element().from().isBefore(from) || isEqual(parts.element()))) {
      from = from.orEarlier(parts.remove().from());
    }
    if (from.isBefore(reached)) {
      reach(from);
    }
  }

  /// Fetches the next page without comparing digests. A dialog's page also carries the peer's read
  /// position.
  public void fetch(int limit) {
    if (isDone()) {
      return;
    }
    ReplicaApi.Page page =
        sync.inGroup(
            chat, () -> sync.api.page(chat, floor, reached, Math.min(limit, ReplicaApi.MAX_PAGE)));
    Set<Position> listed =
        inventory.among(
            id,
            page.messages().stream()
                .map(ReplicaApi.Listed::position)
                .filter(Objects::nonNull)
                .toList());
    List<Message> fresh =
        page.messages().stream()
            .filter(one -> !listed.contains(one.position()))
            .map(one -> one.verify(chat, sync.client.plain().address(), rejected))
            .filter(message -> message != null && !message.directive().isAddressed())
            .toList();

    sync.ingest
        .take(chat, fresh, stored -> stored.addPeerRead(page.peerRead()))
        .forEach(message -> skipped.add(Position.of(message)));
    fresh.stream().map(Position::of).filter(one -> !skipped.contains(one)).forEach(listed::add);
    fresh.forEach(message -> authors.add(message.author()));
    boolean hasLost =
        sync.storage.write(() -> inventory.replace(id, page.from(), page.before(), listed));
    reach(page.from());
    skipEqualParts();

    if (hasLost) {
      sync.reupload.offer(chat);
    }
  }

  private void reach(Position from) {
    if (reached.equals(Position.END)) {
      newestListed = newestBetween(from, Position.END).orElse(from).hlc();
    }
    reached = from;
    sync.storage
        .chats()
        .update(
            chat,
            stored -> {
              boolean isAtBeginning = isDone() && sinceMs == 0;
              if (isAtBeginning && stored.completeTo < from.hlc()) {
                // Discards the synced range: the node's history now begins after it, so the gap can
                // never be closed.
                stored.completeTo = 0;
              }
              stored.addComplete(from.hlc(), Math.max(1, newestListed));
              stored.hasBeginning |= isAtBeginning;
            });
    if (sync.storage.chats().get(chat).completeTo >= newestListed) {
      sync.markCurrent(chat, connection);
    }
  }
}
