package dev.parley.libp2p.host;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.Connection;
import dev.parley.libp2p.Guest;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.IpNetwork;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.jspecify.annotations.Nullable;

/// A connection that awaits admission, with its limits on time, bytes and streams.
final class GuestConnection implements Guest {

  /// The time limit of an unadmitted connection, unless it is renewed.
  static final long STAY_MILLIS = 10_000;

  /// The time in which an unadmitted inbound connection must open its first stream.
  static final long SILENT_MILLIS = 3_000;

  /// The limit on the bytes received from an unadmitted connection, unless it is renewed.
  static final int MAX_BYTES = 256 << 10;

  /// The limit on an unadmitted connection's open streams, and on its rejected ones.
  static final int MAX_STREAMS = 8;

  private final Guests guests;
  private final PeerConnection connection;
  private final CountedLink link;
  private final Loop loop;
  private final String protocol;
  private final Promise<Connection> admitted = Promise.promise();
  private Loop.@Nullable Timer timer;
  private boolean heard;
  private boolean welcome;
  private int refusedStreams;

  GuestConnection(
      Guests guests, PeerConnection connection, CountedLink link, Loop loop, String protocol) {
    this.guests = guests;
    this.connection = connection;
    this.link = link;
    this.loop = loop;
    this.protocol = protocol;
    heard = connection.isInitiator();
    allow(heard ? STAY_MILLIS : SILENT_MILLIS);
  }

  private void allow(long millis) {
    if (timer != null) {
      timer.cancel();
    }
    timer = loop.schedule(millis, () -> close(Reason.TIMEOUT, "the peer was not admitted in time"));
    link.limit(MAX_BYTES, () -> close(Reason.LIMIT, "the peer sent too much for a guest"));
  }

  @Override
  public PeerConnection connection() {
    return connection;
  }

  /// Returns the IP network by which unadmitted connections are grouped.
  @Nullable IpNetwork machine() {
    IpNetwork ip = IpNetwork.of(connection.remoteAddress());
    return ip == null ? null : ip.ofOneCustomer();
  }

  String protocol() {
    return protocol;
  }

  boolean mayUse(String wanted) {
    return welcome || protocol.equals(wanted);
  }

  /// Notes a stream that the guest has opened.
  void used(String agreed) {
    if (!protocol.equals(agreed)) {
      admit();
    } else if (!heard) {
      heard = true;
      renew();
    }
  }

  void streamRefused() {
    if (++refusedStreams > MAX_STREAMS) {
      close(Reason.VIOLATION, "too many refused streams");
    }
  }

  @Override
  public void renew() {
    if (!admitted.future().isComplete()) {
      allow(STAY_MILLIS);
    }
  }

  @Override
  public void admit() {
    if (admitted.future().isComplete()) {
      return;
    }
    Libp2pException refusal = guests.refusal(this);
    if (refusal != null) {
      close(refusal.reason(), refusal.getMessage());
      return;
    }
    endLimits();
    guests.admit(this);
    admitted.tryComplete(connection);
  }

  @Override
  public void admitOnFirstUse() {
    welcome = true;
  }

  @Override
  public void refuse(String reason) {
    close(Reason.DENIED, reason);
  }

  void close(Reason reason, @Nullable String message) {
    if (!admitted.future().isComplete()) {
      endLimits();
      Libp2pException cause = new Libp2pException(reason, message);
      admitted.fail(cause);
      connection.abort(cause);
    }
  }

  /// Fails the pending admission when the connection has closed.
  void closed() {
    endLimits();
    admitted.tryFail(new Libp2pException(Reason.RESET, "the peer closed the connection"));
  }

  private void endLimits() {
    requireNonNull(timer).cancel();
    link.limit(0, null);
  }

  @Override
  public Future<Connection> admitted() {
    return admitted.future();
  }
}
