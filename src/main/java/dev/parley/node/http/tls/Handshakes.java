package dev.parley.node.http.tls;

import static java.util.Objects.requireNonNull;

import dev.parley.node.http.server.ClientIp;
import dev.parley.node.http.server.HttpLimits;
import dev.parley.node.http.server.HttpMetrics;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.http.server.RateLimiter;
import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Limits the connections that are accepted but not yet ready for requests: their rate, their
/// number and their time. Their cryptography runs on threads of its own, so a flood of handshakes
/// does not delay the clients that are connected. Thread-safe.
final class Handshakes {

  /// A handshake counts as this many requests in the rate limit of its IP address.
  private static final int REQUESTS = 20;

  private static final long THREAD_IDLE_SECONDS = 10;

  private record Pending(Object ip, Future<?> timeout) {}

  private final int max;
  private final long timeoutMs;
  private final RateLimiter perIp;
  private final HttpMetrics metrics;
  private final @Nullable PortSharing sharing;
  private final ThreadPoolExecutor threads;
  private final Map<Channel, Pending> pending = new HashMap<>();
  private final Map<Object, Set<Channel>> byIp = new LinkedHashMap<>();

  Handshakes(
      HttpLimits limits, RateLimit perIp, HttpMetrics metrics, @Nullable PortSharing sharing) {
    this.max = limits.handshakes();
    this.timeoutMs = limits.request().toMillis();
    this.perIp = new RateLimiter("handshakes", perIp, System::nanoTime);
    this.metrics = metrics;
    this.sharing = sharing;
    int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
    threads =
        new ThreadPoolExecutor(
            count,
            count,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("parley-tls", true));
    // Idle threads end by themselves, so the pool needs no shutdown.
    threads.allowCoreThreadTimeOut(true);
  }

  /// Admits a new connection, or closes it. At the limit it replaces another one.
  void begin(Channel channel) {
    if (!(channel.remoteAddress() instanceof InetSocketAddress remote)) {
      channel.close();
      return;
    }
    Object ip = ClientIp.of(SocketAddress.inetSocketAddress(remote));
    if (perIp.take(ip, REQUESTS) > 0) {
      metrics.connectionRefused();
      channel.close();
      return;
    }
    Runnable close = channel::close;
    Future<?> timeout = channel.eventLoop().schedule(close, timeoutMs, TimeUnit.MILLISECONDS);
    Channel replaced = add(channel, new Pending(ip, timeout));
    channel.closeFuture().addListener(_ -> end(channel));
    if (sharing != null) {
      sharing.watch(channel, () -> end(channel));
    }
    if (replaced != null) {
      metrics.connectionRefused();
      replaced.close();
    }
  }

  /// Runs a step of a handshake. Each connection has one at a time, which bounds the queue.
  void compute(Runnable step) {
    threads.execute(step);
  }

  /// Cancels the queued handshake task of a closed connection.
  void cancel(Runnable step) {
    threads.remove(step);
  }

  /// Stops watching a connection: it is ready for requests, or closed.
  synchronized void end(Channel channel) {
    Pending ended = pending.remove(channel);
    if (ended != null) {
      ended.timeout.cancel(false);
      Set<Channel> same = requireNonNull(byIp.get(ended.ip));
      same.remove(channel);
      if (same.isEmpty()) {
        byIp.remove(ended.ip);
      }
    }
  }

  /// Registers a pending handshake. At the limit, returns the connection to evict: the oldest of
  /// the IP address with the most.
  private synchronized @Nullable Channel add(Channel channel, Pending added) {
    pending.put(channel, added);
    byIp.computeIfAbsent(added.ip, _ -> new LinkedHashSet<>()).add(channel);
    if (pending.size() <= max) {
      return null;
    }
    Set<Channel> most = Set.of();
    for (Set<Channel> same : byIp.values()) {
      most = same.size() > most.size() ? same : most;
    }
    Channel oldest = most.iterator().next();
    end(oldest);
    return oldest;
  }
}
