package dev.parley.sync;

import dev.parley.libp2p.Loop;
import dev.parley.libp2p.PeerId;
import dev.parley.protocol.Domain;
import dev.parley.replica.Replica.Stored;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.ObjIntConsumer;

/** Compares all domains with one peer, one after the other, over one stream. */
final class SyncSession implements SessionStats.Listener {

  /**
   * Memberships before the messages that depend on them; messages last, since they are the most
   * numerous.
   */
  private static final List<Domain> ORDER =
      List.of(Domain.MEMBERS, Domain.IDENTITY, Domain.READS, Domain.MESSAGES);

  /** A session that brings too few new records in this time does not keep others waiting. */
  private static final long STALLED_MILLIS = 5_000;

  private static final int MIN_RECORDS = 16;

  /** After this time the session ends; the next one continues from there. */
  private static final long MAX_MILLIS = 120_000;

  private final Loop loop;
  private final PeerSync peer;
  private final SyncCounters counters;
  private final ObjIntConsumer<PeerId> forgeries;
  private final long startedAt;
  private Loop.Timer timeout;
  private StreamChannel channel;
  private long stored;
  private long progressStored;
  private long progressAt;
  private boolean equal = true;
  private long differences;
  private long pushed;
  private long bytes;

  SyncSession(Loop loop, PeerSync peer, SyncCounters counters, ObjIntConsumer<PeerId> forgeries) {
    this.loop = loop;
    this.peer = peer;
    this.counters = counters;
    this.forgeries = forgeries;
    this.startedAt = loop.now();
    this.progressAt = startedAt;
  }

  PeerSync peer() {
    return peer;
  }

  Future<Void> run(SyncProtocol protocol) {
    timeout = loop.schedule(MAX_MILLIS, () -> abort("it took too long"));
    return protocol
        .open(peer.peer())
        .compose(
            opened -> {
              channel = opened;
              return compare(protocol, 0);
            })
        .onComplete(
            done -> {
              timeout.cancel();
              count();
              if (done.succeeded()) {
                channel.end();
              } else {
                abort("the session failed");
              }
            });
  }

  private void count() {
    if (channel != null) {
      bytes = channel.bytes();
      counters.bytes += bytes;
      counters.roundTrips += channel.roundTrips();
    }
  }

  private Future<Void> compare(SyncProtocol protocol, int index) {
    if (index == ORDER.size()) {
      return Future.succeededFuture();
    }
    Domain domain = ORDER.get(index);
    return protocol
        .compare(channel, domain, this)
        .compose(
            report -> {
              counters.compared(report);
              peer.compared(domain, report, loop.wallClock());
              equal &= report.equal();
              pushed += report.pushed();
              differences += report.missing() + report.surplus();
              return compare(protocol, index + 1);
            });
  }

  @Override
  public void peerClock(long peerMs) {
    peer.clock(peerMs, loop.now());
  }

  @Override
  public void stored(Stored records) {
    stored += records.stored();
    if (records.forged() > 0) {
      forgeries.accept(peer.peer(), records.forged());
    }
  }

  boolean isStalled() {
    if (stored >= progressStored + MIN_RECORDS) {
      progressStored = stored;
      progressAt = loop.now();
    }
    return loop.now() - progressAt > STALLED_MILLIS;
  }

  /** Ends the session as a failed one. */
  void abort(String reason) {
    if (channel != null) {
      channel.abort(reason);
    }
  }

  /** How many new records arrived. */
  long stored() {
    return stored;
  }

  /** How many records only one of the nodes had. */
  long differences() {
    return differences;
  }

  /** Whether both nodes had the same records from the start. */
  boolean isEqual() {
    return equal;
  }

  /** Bytes sent and received. */
  long bytes() {
    return bytes;
  }

  long millis() {
    return loop.now() - startedAt;
  }

  String summary() {
    return equal
        ? "equal"
        : "in=%d out=%d differences=%d bytes=%d".formatted(stored, pushed, differences, bytes);
  }
}
