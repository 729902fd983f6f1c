package dev.parley.node.store.read;

import dev.parley.base.LogThrottle;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.node.store.db.StoreException;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves database queries from the event bus, for the HTTP API and for anti-entropy sync. It
/// blocks on a worker thread, so there is one instance for each concurrent query.
public final class ReaderVerticle extends VerticleBase {

  private static final Logger LOG = LoggerFactory.getLogger(ReaderVerticle.class);

  private final Addresses addresses;
  private final StoreReads reads;
  private final SyncReads sync;
  private final LogThrottle failureLog = new LogThrottle(Duration.ofMinutes(10));

  public ReaderVerticle(Addresses addresses, StoreReads reads, SyncReads sync) {
    this.addresses = addresses;
    this.reads = reads;
    this.sync = sync;
  }

  @Override
  public Future<?> start() {
    return vertx
        .eventBus()
        .<Query<?>>consumer(addresses.reader())
        .handler(this::answer)
        .completion();
  }

  private void answer(Message<Query<?>> message) {
    try {
      Query<?> query = message.body();
      message.reply(query instanceof SyncQuery<?> ? sync.answer(query) : reads.answer(query));
    } catch (RefusedQuery e) {
      message.fail(e.refusal().ordinal(), e.getMessage());
    } catch (RuntimeException e) {
      log(message.body(), e);
      message.fail(Refusal.UNAVAILABLE.ordinal(), "the store cannot read; the node's log says why");
    }
  }

  /// Logs a failed query: bugs with a stack trace, and recurring corruption errors at a limited
  /// rate.
  private void log(Query<?> query, RuntimeException failure) {
    String name = query.getClass().getSimpleName();
    if (!(failure instanceof StoreException)) {
      LOG.error("cannot answer {}", name, failure);
    } else if (failureLog.tryAcquire()) {
      LOG.error("cannot answer {}: {}", name, failure.getMessage());
    }
  }
}
