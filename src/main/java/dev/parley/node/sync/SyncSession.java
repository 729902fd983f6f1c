package dev.parley.node.sync;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.node.replication.verification.Replica.Stored;
import dev.parley.node.sync.wire.UnknownDomain;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Domain;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Compares all domains with one peer, one after the other. After a failure in one domain, the next
/// one gets a new stream.
final class SyncSession implements SessionStats.Listener {

  /// The time after which a session with too few new records is stalled, and no longer blocks
  /// others.
  private static final long STALLED_MILLIS = 5_000;

  private static final int MIN_RECORDS = 16;

  /// The time that a session has to find a gap, before its rate of records is judged.
  static final long STARTUP_MILLIS = 2_000;

  private static final int BULK_RECORDS_PER_SECOND = 200;

  /// The time slice of one domain, after which it yields if it has transferred records.
  private static final long DOMAIN_MILLIS = 25_000;

  /// The maximum duration of a sync session. The next one resumes its work.
  private static final long MAX_MILLIS = 120_000;

  private final Loop loop;
  private final PeerSync peer;
  private final SyncCounters counters;
  private final BiConsumer<PeerId, Stored> received;
  private final long startedAt;
  private final Deque<Domain> domains = new ArrayDeque<>();
  private final Promise<Void> result = Promise.promise();
  private @Nullable StreamChannel channel;
  private long domainStartedAt;

  private @Nullable Throwable failure;

  /// Whether the remaining domains are skipped.
  private boolean ended;

  private boolean finished = true;
  private long stored;
  private long progressStored;
  private long progressAt;
  private long bulkUntil;
  private boolean equal = true;
  private long differences;
  private long refused;
  private long pushed;
  private long bytes;

  /// All HLC timestamps before this time were fetched in all domains so far; 0 if some may be
  /// missing.
  private long completeBeforeMs = Long.MAX_VALUE;

  /// The end of the span that is compared in this domain; 0 if the peer has not told it.
  private long edgeMs;

  SyncSession(
      Loop loop, PeerSync peer, SyncCounters counters, BiConsumer<PeerId, Stored> received) {
    this.loop = loop;
    this.peer = peer;
    this.counters = counters;
    this.received = received;
    this.startedAt = loop.now();
    this.progressAt = startedAt;
    this.bulkUntil = startedAt + STARTUP_MILLIS;
  }

  PeerSync peer() {
    return peer;
  }

  /// Syncs all domains. If one fails, the others are still tried before the future fails.
  ///
  /// @param prepared a precondition that must succeed first
  Future<Void> run(SyncProtocol protocol, Future<Void> prepared) {
    // A domain that failed last time comes last, since it may use up the time of the session.
    Domain.SENDING_ORDER.stream()
        .sorted(Comparator.comparing(peer::hasFailed))
        .forEach(domains::add);
    Loop.Timer timeout = loop.schedule(MAX_MILLIS, () -> abort("it took too long"));
    prepared
        .compose(_ -> compareNext(protocol))
        .onComplete(_ -> result.tryComplete(), result::tryFail);
    return result.future().onComplete(_ -> timeout.cancel());
  }

  private Future<Void> compareNext(SyncProtocol protocol) {
    if (ended || domains.isEmpty()) {
      close();
      return failure == null ? Future.succeededFuture() : Future.failedFuture(failure);
    }
    Domain domain = domains.poll();
    return open(protocol)
        .compose(opened -> compare(protocol, opened, domain))
        .compose(_ -> compareNext(protocol));
  }

  private Future<StreamChannel> open(SyncProtocol protocol) {
    if (channel != null) {
      return Future.succeededFuture(channel);
    }
    return protocol.open(peer.peer());
  }

  private Future<Void> compare(SyncProtocol protocol, StreamChannel opened, Domain domain) {
    channel = opened;
    if (ended) {
      return Future.succeededFuture();
    }
    domainStartedAt = loop.now();
    edgeMs = 0;
    RangeSync sync = protocol.sync(channel, domain, this);
    return sync.run()
        .transform(done -> {
          compared(sync.report(), done.cause());
          return Future.succeededFuture();
        });
  }

  private void compared(SyncReport report, @Nullable Throwable cause) {
    counters.compared(report);
    boolean hasAll = cause == null && report.finished() && report.fetched().untimely() == 0;
    completeBeforeMs = Math.min(completeBeforeMs, hasAll ? edgeMs : 0);
    if (cause instanceof UnknownDomain) {
      peer.lacks(report.domain());
      return;
    }
    peer.compared(report, cause, loop.wallClock());
    equal &= report.equal();
    finished &= report.finished();
    pushed += report.pushed();
    differences += report.missing() + report.surplus();
    refused += report.fetched().untimely();
    if (cause != null) {
      failure = failure == null ? cause : failure;
      requireNonNull(channel).abort("the comparison failed");
      close();
    }
  }

  private void close() {
    if (channel != null) {
      bytes += channel.bytes();
      counters.bytes += channel.bytes();
      counters.roundTrips += channel.roundTrips();
      channel.end();
      channel = null;
    }
  }

  @Override
  public boolean needsPush(Domain domain) {
    return peer.needsPush(domain);
  }

  @Override
  public boolean isOverdue() {
    return loop.now() - domainStartedAt > DOMAIN_MILLIS;
  }

  @Override
  public void peerClock(long peerMs) {
    peer.clock(peerMs, loop.now());
    edgeMs = peerMs - Limits.LIVE_EDGE_MS;
  }

  @Override
  public void stored(Stored records) {
    stored += records.stored();
    long earned = records.stored() * 1_000L / BULK_RECORDS_PER_SECOND;
    bulkUntil = Math.min(Math.max(bulkUntil, loop.now()) + earned, loop.now() + STALLED_MILLIS);
    ended |= records.forged() > 0;
    received.accept(peer.peer(), records);
  }

  boolean isStalled() {
    if (stored >= progressStored + MIN_RECORDS) {
      progressStored = stored;
      progressAt = loop.now();
    }
    return loop.now() - progressAt > STALLED_MILLIS;
  }

  /// Whether the session has just started or is filling a gap, which another would fetch again.
  boolean mayBeBulkTransfer() {
    return loop.now() < bulkUntil;
  }

  /// Ends the session as a failed one.
  void abort(String reason) {
    ended = true;
    failure = failure == null ? new Libp2pException(Reason.TIMEOUT, reason) : failure;
    if (channel != null) {
      channel.abort(reason);
    }
    // Release the session's slot, even if requests are still pending.
    result.tryFail(failure);
  }

  /// How many new records arrived.
  long stored() {
    return stored;
  }

  /// How many records only one of the nodes had, without those that this node rejects.
  long differences() {
    return Math.max(0, differences - refused);
  }

  /// Whether both nodes had the same records from the start.
  boolean isEqual() {
    return equal;
  }

  /// Whether the session compared everything before its time ran out.
  boolean isFinished() {
    return finished;
  }

  /// After a success, this node has all the peer's records with an HLC timestamp before this time.
  long completeBeforeMs() {
    return completeBeforeMs;
  }

  /// Bytes sent and received.
  long bytes() {
    return bytes;
  }

  long millis() {
    return loop.now() - startedAt;
  }

  String summary() {
    return equal
        ? "equal"
        : String.format(
            Locale.ROOT,
            "in=%d out=%d differences=%d bytes=%d",
            stored,
            pushed,
            differences,
            bytes);
  }
}
