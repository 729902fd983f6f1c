package dev.parley.libp2p.host;

import dev.parley.base.BoundedMap;
import dev.parley.base.TokenBuckets;
import dev.parley.libp2p.Connection;
import dev.parley.libp2p.ConnectionLimits;
import dev.parley.libp2p.ConnectionRules;
import dev.parley.libp2p.HostStats.Refusal;
import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.IpNetwork;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.PeerId;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Accepts or refuses inbound connections by rules, limits and bans, before any cryptography.
final class ConnectionGater {

  /// The maximum number of bans; beyond it the oldest is lifted.
  private static final int MAX_BANS = 10_000;

  /// The number of IP addresses that the connect rate limiter tracks. Evicting one resets its
  /// limit.
  private static final int MAX_MACHINES = 4_096;

  /// The time in which an IP address's token bucket refills by its connection limit.
  private static final int REFILL_SECONDS = 4;

  private final Loop loop;
  private final ConnectionLimits limits;
  private final HostCounters counters;
  private final TokenBuckets<IpNetwork> connects;
  private final Map<IpNetwork, Integer> held = new HashMap<>();
  private final Map<PeerId, Long> bannedUntil = new BoundedMap<>(MAX_BANS);
  private ConnectionRules rules;

  ConnectionGater(
      Loop loop, ConnectionRules rules, ConnectionLimits limits, HostCounters counters) {
    this.loop = loop;
    this.rules = rules;
    this.limits = limits;
    this.counters = counters;
    int perSecond = Math.max(1, limits.perAddress() / REFILL_SECONDS);
    this.connects = new TokenBuckets<>(perSecond, 2 * limits.perAddress(), MAX_MACHINES);
  }

  void rules(ConnectionRules rules) {
    this.rules = rules;
  }

  boolean allows(Connection connection) {
    return rules.allows(connection.remotePeer()) && rules.allows(connection.remoteAddress());
  }

  /// Admits an inbound connection, or returns why not. An admitted one must later be released with
  /// [#leave].
  @Nullable Refusal enter(Multiaddr remote, int links) {
    Refusal refusal = refusalOf(remote, links);
    if (refusal != null) {
      counters.refused(refusal);
      return refusal;
    }
    hold(remote);
    return null;
  }

  private @Nullable Refusal refusalOf(Multiaddr remote, int links) {
    if (!rules.allows(remote)) {
      return Refusal.RULES;
    }
    if (links >= limits.hardLimit()) {
      return Refusal.CONNECTIONS;
    }
    IpNetwork ip = IpNetwork.of(remote);
    if (ip == null) {
      return null;
    }
    IpNetwork customer = ip.ofOneCustomer();
    if (held.getOrDefault(customer, 0) >= limits.perAddress()) {
      return Refusal.PER_ADDRESS;
    }
    return connects.tryTake(customer, loop.now()) ? null : Refusal.TOO_OFTEN;
  }

  /// Counts a connection towards its IP address's limit.
  void hold(Multiaddr remote) {
    IpNetwork ip = IpNetwork.of(remote);
    if (ip != null) {
      held.merge(ip.ofOneCustomer(), 1, Integer::sum);
    }
  }

  void leave(Multiaddr remote) {
    IpNetwork ip = IpNetwork.of(remote);
    if (ip != null) {
      held.computeIfPresent(ip.ofOneCustomer(), (_, links) -> links == 1 ? null : links - 1);
    }
  }

  /// Whether the rules allow to dial an address. A DNS name is allowed until it is resolved.
  boolean allows(Multiaddr address) {
    return IpNetwork.of(address) == null || rules.allows(address);
  }

  /// Returns why a peer is refused; null if it is accepted.
  @Nullable Libp2pException refusal(PeerId peer) {
    if (!rules.allows(peer)) {
      counters.refused(Refusal.RULES);
      return new Libp2pException(Reason.DENIED, "the rules deny the peer: " + peer);
    }
    if (isBanned(peer)) {
      counters.refused(Refusal.BANNED);
      return new Libp2pException(Reason.DENIED, "the peer is banned: " + peer);
    }
    return null;
  }

  private boolean isBanned(PeerId peer) {
    Long until = bannedUntil.get(peer);
    return until != null && loop.now() < until;
  }

  void ban(PeerId peer, long durationMillis) {
    long now = loop.now();
    long until = durationMillis > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + durationMillis;
    bannedUntil.merge(peer, until, Math::max);
  }

  /// Removes expired bans.
  void sweep() {
    long now = loop.now();
    connects.sweep(now);
    bannedUntil.values().removeIf(until -> until <= now);
  }
}
