package dev.parley.node.bus.events;

import dev.parley.protocol.signal.Signal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// New events for the live streams of one HTTP event loop, in the order of their arrival. If the
/// feed asks for a reply, the listener sends null when it has written them, so that the feed can
/// limit the data in flight. Above that limit the feed drops events.
///
/// @param number counts the messages to this listener in its session from 1, including dropped
///   ones. A gap means that some are missing: then the listener must read all its streams again
/// @param evicted the streams that the feed has closed, because their users are in too many groups
///   for its memory
public record LiveEvents(long number, List<Delivery> deliveries, List<Long> evicted) {

  /// Either an event or a typing signal, with the streams that receive it.
  public record Delivery(@Nullable Event event, @Nullable Signal signal, List<Long> streams) {

    public Delivery(Event event, List<Long> streams) {
      this(event, null, streams);
    }

    public Delivery {
      streams = List.copyOf(streams);
    }
  }

  public LiveEvents {
    deliveries = List.copyOf(deliveries);
    evicted = List.copyOf(evicted);
  }

  public LiveEvents(long number, List<Delivery> deliveries) {
    this(number, deliveries, List.of());
  }
}
