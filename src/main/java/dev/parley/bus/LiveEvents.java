package dev.parley.bus;

import java.util.List;

/**
 * New events for the live streams of one HTTP event loop, in the order of their arrival. The
 * listener replies with null when it has written them, so that the feed can limit what is under
 * way. What is too much it drops.
 *
 * @param number counts the messages to this listener in its session from 1, also those that were
 *     dropped. A gap means that some are missing: then the listener must read all its streams again
 */
public record LiveEvents(long number, List<Delivery> deliveries) {

  /** One event and the streams that get it. */
  public record Delivery(Event event, List<Long> streams) {

    public Delivery {
      streams = List.copyOf(streams);
    }
  }

  public LiveEvents {
    deliveries = List.copyOf(deliveries);
  }
}
