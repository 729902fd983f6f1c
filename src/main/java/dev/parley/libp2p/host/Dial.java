package dev.parley.libp2p.host;

import dev.parley.libp2p.Libp2pException;
import dev.parley.libp2p.Libp2pException.Reason;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.host.Upgrader.Upgraded;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.transport.RawConnection;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Dials one peer: tries its addresses with short delays between them ("happy eyeballs") until one
/// leads to the peer.
final class Dial {

  /// The maximum number of concurrent attempts per dial: IPv4, IPv6, and one more.
  private static final int MAX_AT_ONCE = 3;

  /// The timeout of a dial, including all addresses and the handshake.
  private static final long TIMEOUT_MILLIS = 10_000;

  /// The delay before the next address is tried in parallel.
  private static final long STAGGER_MILLIS = 250;

  /// Opens and upgrades the connections of a dial, and is notified of the results.
  interface Attempts {

    Future<RawConnection> link(Multiaddr address, long timeoutMillis);

    Future<Upgraded> upgrade(RawConnection link, @Nullable PeerId expected, long timeoutMillis);

    void reached(Multiaddr address, Upgraded upgraded);

    void abandoned(Upgraded upgraded);

    void failed(@Nullable PeerId peer, Multiaddr address, Throwable failure);
  }

  private final @Nullable PeerId expected;
  private final Attempts attempts;
  private final Loop loop;
  private final Deque<Multiaddr> untried = new ArrayDeque<>();
  private final Set<Multiaddr> tried = new LinkedHashSet<>();
  private final Set<RawConnection> upgrading = new LinkedHashSet<>();
  private final Promise<Upgraded> promise = Promise.promise();
  private Loop.@Nullable Timer timeout;
  private Loop.@Nullable Timer stagger;
  private long deadline;
  private int running;
  private Throwable lastFailure;

  Dial(@Nullable PeerId expected, List<Multiaddr> addresses, Attempts attempts, Loop loop) {
    this.expected = expected;
    this.attempts = attempts;
    this.loop = loop;
    this.untried.addAll(addresses);
    this.lastFailure = new Libp2pException(Reason.UNREACHABLE, "no address to dial");
  }

  /// Starts dialling. The first connection to be upgraded wins, and all others are closed.
  Future<Upgraded> start() {
    deadline = loop.now() + TIMEOUT_MILLIS;
    timeout =
        loop.schedule(
            TIMEOUT_MILLIS,
            () -> fail(new Libp2pException(Reason.TIMEOUT, "the dial took too long")));
    next();
    return promise.future();
  }

  /// Tries this address next.
  void tryFirst(Multiaddr address) {
    if (tried.contains(address)) {
      return;
    }
    untried.remove(address);
    untried.addFirst(address);
    if (running > 0) {
      next();
    }
  }

  private void next() {
    if (promise.future().isComplete()) {
      return;
    }
    if (untried.isEmpty() || running >= MAX_AT_ONCE) {
      if (running == 0) {
        fail(lastFailure);
      }
      return;
    }
    running++;
    nextAfter(STAGGER_MILLIS);
    Multiaddr address = untried.poll();
    tried.add(address);
    attempts
        .link(address, deadline - loop.now())
        .compose(link -> upgrade(link))
        .onComplete(upgraded -> reached(address, upgraded), failure -> failed(address, failure));
  }

  private void nextAfter(long millis) {
    if (stagger != null) {
      stagger.cancel();
    }
    stagger = loop.schedule(millis, this::next);
  }

  private Future<Upgraded> upgrade(RawConnection link) {
    if (promise.future().isComplete()) {
      link.close(null);
      return Future.failedFuture(new Libp2pException(Reason.CLOSED, "another address was faster"));
    }
    // The transport has connected, so wait longer before trying the next address.
    nextAfter(8 * STAGGER_MILLIS);
    upgrading.add(link);
    return attempts
        .upgrade(link, expected, deadline - loop.now())
        .onComplete(_ -> upgrading.remove(link));
  }

  private void reached(Multiaddr address, Upgraded upgraded) {
    if (promise.future().isComplete()) {
      attempts.abandoned(upgraded);
      return;
    }
    stop();
    attempts.reached(address, upgraded);
    promise.complete(upgraded);
    closeOthers();
  }

  private void failed(Multiaddr address, Throwable failure) {
    running--;
    if (!promise.future().isComplete()) {
      // Prefer reporting a peer id mismatch, which is more informative than an unreachable address.
      boolean explained = lastFailure instanceof Libp2pException known && known.answered() != null;
      lastFailure = explained ? lastFailure : failure;
      attempts.failed(expected, address, failure);
      next();
    }
  }

  void fail(Throwable failure) {
    stop();
    promise.tryFail(failure);
    closeOthers();
  }

  private void stop() {
    if (timeout != null) {
      timeout.cancel();
    }
    if (stagger != null) {
      stagger.cancel();
    }
  }

  private void closeOthers() {
    Libp2pException cause = new Libp2pException(Reason.CLOSED, "the dial is over");
    List.copyOf(upgrading).forEach(link -> link.close(cause));
  }
}
