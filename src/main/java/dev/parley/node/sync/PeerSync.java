package dev.parley.node.sync;

import dev.parley.base.Backoff;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.bus.network.NetworkState.DomainState;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.protocol.records.Domain;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The anti-entropy sync state of one connected peer.
final class PeerSync {

  /// @param failure why the last session failed in this domain
  /// @param failures how many sessions in a row have failed in it
  /// @param stalledSessions in how many sessions in a row the peer has not fetched what it is
  ///   missing
  private record Compared(
      long equalAt,
      long missingHere,
      long missingThere,
      @Nullable Throwable failure,
      int failures,
      int stalledSessions) {

    static final Compared NEVER = new Compared(0, 0, 0, null, 0, 0);

    Compared resetStalledSessions() {
      return new Compared(equalAt, missingHere, missingThere, failure, failures, 0);
    }
  }

  private static final long FIRST_DELAY_MILLIS = 20;
  private static final Backoff AFTER_FAILURE = new Backoff(1_000, 32_000);

  /// The number of consecutive failed sessions that indicates a persistent problem, rather than a
  /// peer's restart.
  private static final int LASTING_FAILURES = 3;

  private static final int STALLED_SESSIONS_BEFORE_PUSH = 6;

  private final PeerId peer;
  private final Map<Domain, Compared> domains = new EnumMap<>(Domain.class);

  /// The domains that the peer has, as far as this node knows.
  private final Set<Domain> shared = EnumSet.allOf(Domain.class);

  private final long connectedAt;
  private final boolean dialled;

  /// The offset of the peer's clock from the loop's monotonic clock.
  private @Nullable Long clockOffset;

  private String lastSession = "";
  private long differences = Long.MAX_VALUE;
  private long retryAt;
  private int failures;
  private int doublings;
  private boolean urgentScheduled;
  private boolean caughtUp;

  /// @param dialled whether this node chose the peer
  PeerSync(PeerId peer, long connectedAt, boolean dialled) {
    this.connectedAt = connectedAt;
    this.peer = peer;
    this.dialled = dialled;
  }

  PeerId peer() {
    return peer;
  }

  /// @param failure null if the comparison succeeded
  void compared(SyncReport report, @Nullable Throwable failure, long wallClock) {
    shared.add(report.domain());
    Compared before = last(report.domain());
    // A slow connection may end each session early, and still bring all records.
    boolean slow = !(failure instanceof Unavailable) && report.fetched().stored() > 0;
    boolean fetches = report.pushed() == 0 && report.surplus() < before.missingThere();
    boolean waiting = report.surplus() > 0 && !fetches;
    if (fetches && report.surplus() > 0) {
      // The peer is still pulling this domain, and will come to the others.
      domains.replaceAll((_, last) -> last.resetStalledSessions());
    }
    domains.put(
        report.domain(),
        new Compared(
            report.equal() ? wallClock : before.equalAt(),
            report.missing(),
            report.surplus(),
            failure,
            failure == null || slow ? 0 : Math.min(before.failures() + 1, LASTING_FAILURES),
            waiting ? Math.min(before.stalledSessions() + 1, STALLED_SESSIONS_BEFORE_PUSH) : 0));
  }

  /// Notes that the peer does not have a domain, so there is nothing to compare in it.
  void lacks(Domain domain) {
    shared.remove(domain);
    domains.remove(domain);
  }

  private Compared last(Domain domain) {
    return domains.getOrDefault(domain, Compared.NEVER);
  }

  /// Whether to push records, because the peer does not pull them: it never initiates sync, or is
  /// busy with others.
  boolean needsPush(Domain domain) {
    return last(domain).stalledSessions() == STALLED_SESSIONS_BEFORE_PUSH;
  }

  /// Whether the connection is outbound. Inbound peers are less trusted, since anybody can dial a
  /// node.
  boolean isDialled() {
    return dialled;
  }

  /// Whether the last session failed in this domain.
  boolean hasFailed(Domain domain) {
    return last(domain).failure() != null;
  }

  /// Why the last sessions all failed in this domain; null if one of them did not.
  @Nullable Throwable lastingFailure(Domain domain) {
    return last(domain).failures() == LASTING_FAILURES ? last(domain).failure() : null;
  }

  /// Records the time that the peer has reported.
  void clock(long peerMs, long loopNow) {
    clockOffset = peerMs - loopNow;
  }

  /// Returns the peers' clock offsets, preferring outbound peers. They are kept relative to the
  /// monotonic clock, since the wall clock may have been adjusted.
  static PeerClocks clocks(Collection<PeerSync> peers, long loopNow, long wallClock) {
    List<PeerSync> chosen = peers.stream().filter(peer -> peer.dialled).toList();
    Collection<PeerSync> counted = chosen.isEmpty() ? peers : chosen;
    return new PeerClocks(
        counted.size(),
        counted.stream()
            .filter(peer -> peer.clockOffset != null)
            .map(peer -> peer.clockAhead(loopNow, wallClock))
            .toList());
  }

  /// Returns how far the peer's clock is ahead of `wallClock`.
  @Nullable Long clockAhead(long loopNow, long wallClock) {
    return clockOffset == null ? null : clockOffset + loopNow - wallClock;
  }

  void ended(String result) {
    lastSession = result;
  }

  String lastSession() {
    return lastSession;
  }

  /// Whether another session should follow at once: this one brought records, or left fewer
  /// differences.
  boolean isConverging(long stored, long left) {
    boolean converging = stored > 0 || left > 0 && left < differences;
    differences = left == 0 ? Long.MAX_VALUE : left;
    doublings = converging ? doublings : 0;
    return converging;
  }

  /// The delay before the next urgent session, which doubles each time.
  long nextDelay(long maxMillis) {
    return new Backoff(FIRST_DELAY_MILLIS, maxMillis).delay(doublings++);
  }

  /// Marks an urgent session as scheduled; false if one already was.
  boolean scheduleUrgent() {
    boolean first = !urgentScheduled;
    urgentScheduled = true;
    return first;
  }

  void urgentStarted() {
    urgentScheduled = false;
  }

  /// Delays the next session; the delay doubles with each failure.
  void failed(long now) {
    retryAt = now + AFTER_FAILURE.delay(failures++);
  }

  void succeeded() {
    failures = 0;
    retryAt = 0;
  }

  long connectedAt() {
    return connectedAt;
  }

  /// Marks this node as caught up with the peer; false if it already was.
  boolean markCaughtUp() {
    boolean first = !caughtUp;
    caughtUp = true;
    return first;
  }

  boolean mayBeAsked(long now) {
    return now >= retryAt;
  }

  /// Whether each domain that both nodes have was equal in some session.
  boolean wasEqual() {
    return !shared.isEmpty() && shared.stream().allMatch(domain -> last(domain).equalAt() > 0);
  }

  /// The state of each domain that both nodes have; empty until one of them was compared.
  List<DomainState> states() {
    return domains.isEmpty() ? List.of() : shared.stream().map(this::state).toList();
  }

  private DomainState state(Domain domain) {
    Compared last = last(domain);
    return new DomainState(domain.kind(), last.equalAt(), last.missingHere(), last.missingThere());
  }
}
