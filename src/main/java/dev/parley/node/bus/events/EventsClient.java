package dev.parley.node.bus.events;

import dev.parley.base.LateInit;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.StoreTimeout;
import dev.parley.protocol.Address;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Client of the store's event feed, for many streams. Confined to one Vert.x context.
public final class EventsClient {

  /// The size of a page of missed events, small enough for a few socket writes and little memory.
  private static final int PAGE_BYTES = 64 * 1024;

  private final Vertx vertx;
  private final DeliveryOptions timeout;
  private final String feed;
  private final String listener;
  @LateInit private MessageConsumer<LiveEvents> consumer;

  public EventsClient(Vertx vertx, Addresses addresses) {
    this.vertx = vertx;
    this.timeout = StoreTimeout.of(vertx);
    this.feed = addresses.events();
    // A new address after each start, so that the feed cannot confuse new streams with old ones.
    this.listener = feed + "." + UUID.randomUUID();
  }

  /// Starts listening. Call it before opening the first stream.
  ///
  /// @param events receives live events, and a callback to run when they are written
  public Future<Void> listen(BiConsumer<LiveEvents, Runnable> events) {
    consumer =
        vertx
            .eventBus()
            .consumer(
                listener, message -> events.accept(message.body(), () -> message.reply(null)));
    return consumer.completion();
  }

  /// Unregisters the consumer of live events, for a caller whose verticle stays deployed.
  public void stopListening() {
    consumer.unregister();
  }

  /// See [EventQuery.Read].
  public Future<EventPage> read(long stream, Address user, @Nullable String after, int maxMissed) {
    return ask(new EventQuery.Read(listener, stream, user, after, maxMissed, PAGE_BYTES));
  }

  /// See [EventQuery.Close].
  public void close(long stream) {
    vertx.eventBus().send(feed, new EventQuery.Close(listener, stream));
  }

  /// See [EventQuery.Check].
  public Future<EventQuery.Checked> check() {
    return ask(new EventQuery.Check(listener));
  }

  private <T> Future<T> ask(EventQuery query) {
    return vertx.eventBus().<T>request(feed, query, timeout).map(Message::body);
  }
}
