package dev.parley.node.sync;

import dev.parley.base.MalformedException;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/// The statistics of a sync session for one domain.
final class SessionStats {

  /// Receives what a session finds out about the peer.
  interface Listener {

    /// Called with the time that the peer has reported.
    default void peerClock(long peerMs) {}

    /// Called with the result of storing a batch of the peer's records.
    default void stored(Stored records) {}

    /// Whether the peer has not pulled its missing records of a domain for several sessions.
    default boolean needsPush(Domain domain) {
      return false;
    }

    /// Whether the domain has had its share of the session's time.
    default boolean isOverdue() {
      return false;
    }
  }

  private final Domain domain;
  private final SyncChannel channel;
  private final Listener listener;
  private boolean equal;
  private boolean finished = true;
  private long missing;
  private long surplus;
  private Stored fetched = Stored.NONE;
  private int pushed;
  private int streamed;

  /// The first failure of a range that was given up.
  private @Nullable Throwable failure;

  SessionStats(Domain domain, SyncChannel channel, Listener listener) {
    this.domain = domain;
    this.channel = channel;
    this.listener = listener;
  }

  void equal(boolean equal) {
    this.equal = equal;
  }

  /// Whether to send the records that the peer is missing. Normally each node pulls its own,
  /// because all peers of a node would otherwise push the same gap at once.
  boolean needsPush() {
    return listener.needsPush(domain);
  }

  /// Whether the domain's time slice is over. A comparison that has transferred nothing continues,
  /// or every session would repeat the same steps without progress.
  boolean isOverdue() {
    return fetched.stored() + pushed > 0 && listener.isOverdue();
  }

  void unfinished() {
    finished = false;
  }

  /// Notes that a range was given up.
  void failed(Throwable cause) {
    failure = failure == null ? cause : failure;
  }

  void differs(long missing, long surplus) {
    this.missing += missing;
    this.surplus += surplus;
  }

  /// Counts records of the peer.
  ///
  /// @throws MalformedException if one of them is forged, which ends the session
  void fetched(Stored records) {
    fetched = fetched.plus(records);
    listener.stored(records);
    if (records.forged() > 0) {
      throw new MalformedException("records", "have invalid signatures");
    }
  }

  /// Counts records of a whole range; only now it is known which of them were missing.
  void streamed(Stored records) {
    missing += records.stored();
    streamed += records.stored() + records.known() + records.untimely();
    fetched(records);
  }

  void pushed(int records) {
    pushed += records;
  }

  /// The report, or the failure if a range was given up.
  Future<SyncReport> result() {
    return failure == null ? Future.succeededFuture(report()) : Future.failedFuture(failure);
  }

  SyncReport report() {
    return new SyncReport(
        domain,
        equal,
        finished,
        missing,
        surplus,
        fetched,
        pushed,
        streamed,
        channel.bytes(),
        channel.roundTrips());
  }
}
