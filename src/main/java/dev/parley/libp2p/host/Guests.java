package dev.parley.libp2p.host;

import static java.util.Objects.requireNonNull;

import dev.parley.libp2p.AdmissionPolicy;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.HostStats.Refusal;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.host.Upgrader.Upgraded;
import dev.parley.libp2p.keys.PeerId;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Registers upgraded connections: immediately, or as unadmitted guests if the host has an
/// [AdmissionPolicy]. Guests have limits separate from those of peers, and a new one evicts the
/// oldest of its kind.
final class Guests {

  /// The maximum number of unadmitted inbound connections that the admission policy does not
  /// expect.
  static final int MAX_STRANGERS = 32;

  /// The maximum number of unexpected guests per IP address, and of any guests per peer id.
  static final int MAX_ALIKE = 4;

  private final HostContext context;
  private final Connections connections;
  private final ConnectionGater gater;

  /// The unadmitted connections, oldest first.
  private final Set<GuestConnection> guests = new LinkedHashSet<>();

  private @Nullable AdmissionPolicy admissionPolicy;

  Guests(HostContext context, Connections connections, ConnectionGater gater) {
    this.context = context;
    this.connections = connections;
    this.gater = gater;
  }

  void admissionPolicy(AdmissionPolicy admissionPolicy) {
    this.admissionPolicy = admissionPolicy;
  }

  /// Returns why the host must not dial; null if it may.
  @Nullable Libp2pException dialRefusal() {
    String reason = admissionPolicy == null ? null : admissionPolicy.whyNotDial();
    return reason == null ? null : new Libp2pException(Reason.DENIED, reason);
  }

  /// Registers an upgraded connection that the gater has counted. The future succeeds when its peer
  /// is admitted.
  Future<Connection> add(Upgraded upgraded) {
    PeerConnection connection = new PeerConnection(upgraded, context);
    if (admissionPolicy != null) {
      return receive(connection, upgraded.link());
    }
    if (!connections.makeRoom()) {
      upgraded.session().close(tooMany());
      gater.leave(connection.remoteAddress());
      return Future.failedFuture(tooMany());
    }
    connections.add(connection);
    return Future.succeededFuture(connection);
  }

  private static Libp2pException tooMany() {
    return new Libp2pException(Reason.LIMIT, "too many connections");
  }

  private Future<Connection> receive(PeerConnection connection, CountedLink link) {
    GuestConnection guest =
        new GuestConnection(
            this, connection, link, context.loop(), requireNonNull(admissionPolicy).protocol());
    PeerId peer = connection.remotePeer();
    makeRoom(MAX_ALIKE, other -> other.connection().remotePeer().equals(peer));
    if (isStranger(guest)) {
      makeRoom(
          MAX_ALIKE,
          other -> isStranger(other) && Objects.equals(other.machine(), guest.machine()));
      makeRoom(MAX_STRANGERS, this::isStranger);
    }
    guests.add(guest);
    guest.admitted().onComplete(_ -> guests.remove(guest));
    connection.restrictTo(guest);
    admissionPolicy.arrived(guest);
    connection.start((closed, _) -> {
      gater.leave(closed.remoteAddress());
      guest.closed();
    });
    return guest.admitted();
  }

  private boolean isStranger(GuestConnection guest) {
    Connection connection = guest.connection();
    return !connection.isInitiator()
        && !requireNonNull(admissionPolicy).expects(connection.remotePeer());
  }

  private void makeRoom(int limit, Predicate<GuestConnection> kind) {
    List<GuestConnection> ofKind = guests.stream().filter(kind).toList();
    if (ofKind.size() >= limit) {
      context.counters().refused(Refusal.CONNECTIONS);
      ofKind.getFirst().close(Reason.LIMIT, "too many guests");
    }
  }

  /// Returns why a guest cannot be admitted now; null if it can.
  @Nullable Libp2pException refusal(GuestConnection guest) {
    PeerId peer = guest.connection().remotePeer();
    if (guest.connection().isClosed() || !requireNonNull(admissionPolicy).expects(peer)) {
      return new Libp2pException(Reason.DENIED, "the peer is no longer expected: " + peer);
    }
    return connections.makeRoom() ? null : tooMany();
  }

  void admit(GuestConnection guest) {
    guest.connection().restrictTo(null);
    connections.add(guest.connection());
  }

  void close(Predicate<Connection> which, String reason) {
    List.copyOf(guests).stream()
        .filter(guest -> which.test(guest.connection()))
        .forEach(guest -> guest.close(Reason.CLOSED, reason));
  }
}
