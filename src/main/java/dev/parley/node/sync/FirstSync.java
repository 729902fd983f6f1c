package dev.parley.node.sync;

import dev.parley.libp2p.Loop;
import dev.parley.protocol.Limits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides when a node that has started has caught up enough to serve. It does not wait for equal
/// records, which nodes under load may never have. It always ends, so that nodes which cannot reach
/// each other do not all stay out of service.
final class FirstSync {

  /// The idle timeout of the initial sync: it ends if no peer delivers records for this long.
  static final long QUIET_MILLIS = 10_000;

  /// The idle timeout after the first sync session has finished, while the node waits for a later
  /// one.
  static final long QUIET_AFTER_SESSION_MILLIS = 30_000;

  /// The overall deadline of the initial sync, since a hostile peer could send records forever.
  static final long MAX_MILLIS = 300_000;

  private static final long TICK_MILLIS = 500;

  private final Loop loop;
  private final Promise<Void> done = Promise.promise();
  private long activeAt;

  /// When the first session finished; null until then.
  private @Nullable Long connectedAt;

  FirstSync(Loop loop) {
    this.loop = loop;
  }

  /// Notes that a session has fetched all that a peer had. Sync leaves the newest records to
  /// gossip, which this node has missed before it was connected. So only a later session covers
  /// everything.
  void sessionFinished(long durationMillis) {
    if (connectedAt == null) {
      connectedAt = loop.now();
      activeAt = connectedAt;
    } else if (loop.now() - durationMillis - connectedAt >= Limits.LIVE_EDGE_MS) {
      done.tryComplete();
    }
  }

  /// Waits until the initial sync has finished or timed out. Call it once.
  Future<Void> await(BooleanSupplier isFetching) {
    long startedAt = loop.now();
    activeAt = startedAt;
    Loop.Timer timer = loop.every(TICK_MILLIS, () -> check(startedAt, isFetching));
    return done.future().onComplete(_ -> timer.cancel());
  }

  private void check(long startedAt, BooleanSupplier isFetching) {
    if (isFetching.getAsBoolean()) {
      activeAt = loop.now();
    }
    long quietMillis = connectedAt == null ? QUIET_MILLIS : QUIET_AFTER_SESSION_MILLIS;
    if (loop.now() - activeAt >= quietMillis || loop.now() - startedAt >= MAX_MILLIS) {
      done.tryComplete();
    }
  }
}
