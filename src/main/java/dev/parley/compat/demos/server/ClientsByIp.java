package dev.parley.compat.demos.server;

import dev.parley.base.TokenBucket;
import dev.parley.protocol.Bytes;
import io.netty.util.NetUtil;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Counts sockets, messages and buffered bytes by IP address.
final class ClientsByIp {

  /// The prefix length in bytes by which IPv6 clients are counted, since one subscriber has at
  /// least a /64.
  private static final int IPV6_PREFIX = 8;

  /// The counters of an IP address or IPv6 /64.
  static final class Visitor {

    final TokenBucket bucket;
    final AttemptWindow registrations = new AttemptWindow(Duration.ofMinutes(1));
    private int sockets;
    private long arriving;

    private Visitor(TokenBucket bucket) {
      this.bucket = bucket;
    }

    long arriving() {
      return arriving;
    }

    void changed(long before, long after) {
      arriving += after - before;
    }
  }

  private final SocketLimits limits;
  private final Map<Object, Visitor> visitors = new HashMap<>();

  ClientsByIp(SocketLimits limits) {
    this.limits = limits;
  }

  /// Registers a socket of an IP address; returns null if the address is at its limit.
  @Nullable Visitor enter(String ip, long now) {
    Object key = ip.indexOf(':') < 0 ? ip : network(ip);
    Visitor visitor =
        visitors.computeIfAbsent(key, _ -> new Visitor(Socket.messageBucket(limits.ipRate(), now)));
    if (visitor.sockets >= limits.socketsPerIp()) {
      return null;
    }
    visitor.sockets++;
    return visitor;
  }

  void leave(Visitor visitor) {
    visitor.sockets--;
  }

  /// Removes addresses without sockets whose rate limits have recovered.
  void forget(long now) {
    visitors
        .values()
        .removeIf(visitor ->
            visitor.sockets == 0
                && visitor.bucket.isFull(TimeUnit.NANOSECONDS.toMillis(now))
                && visitor.registrations.isOver(now));
  }

  private static Object network(String ipv6) {
    byte[] address = NetUtil.createByteArrayFromIpAddressString(ipv6);
    return address == null || address.length <= IPV6_PREFIX
        ? ipv6
        : Bytes.of(Arrays.copyOf(address, IPV6_PREFIX));
  }
}
