package dev.parley.node.bus;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Follows the [RosterSummary] for one context. It listens to the writer, and also asks the store
/// regularly: in a cluster the store may start later, and a published message can be lost.
public final class RosterWatch {

  private static final long ASK_EVERY_MS = 1_000;

  private final Vertx vertx;
  private final ReaderClient reader;
  private final Consumer<RosterSummary> onChange;
  private final MessageConsumer<RosterSummary> consumer;
  private final long timer;
  private volatile @Nullable RosterSummary current;

  /// @param onChange is called with each newer roster, on the context of this call
  public RosterWatch(Vertx vertx, Addresses addresses, Consumer<RosterSummary> onChange) {
    this.vertx = vertx;
    this.reader = new ReaderClient(vertx, addresses, 1_000);
    this.onChange = onChange;
    consumer = vertx.eventBus().consumer(addresses.roster(), message -> take(message.body()));
    timer = vertx.isClustered() ? vertx.setPeriodic(ASK_EVERY_MS, _ -> refresh()) : -1;
  }

  /// Reloads the roster from the store. Call it once at startup.
  public Future<RosterSummary> refresh() {
    return reader.roster().map(this::take);
  }

  private RosterSummary take(RosterSummary roster) {
    if (current == null || roster.version() > current.version()) {
      current = roster;
      onChange.accept(roster);
    }
    return current;
  }

  public Future<Void> close() {
    vertx.cancelTimer(timer);
    return consumer.unregister();
  }
}
