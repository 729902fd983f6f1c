package dev.parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import io.vertx.core.streams.ReadStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// What a program gets of a stream of events, in order.
public final class ReceivedEvents {

  public static final String END = "end";

  private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

  public ReceivedEvents(ReadStream<LiveEvent> stream) {
    stream.endHandler(_ -> received.add(END));
    stream.exceptionHandler(received::add).handler(received::add);
  }

  public Object next() throws InterruptedException {
    return Wait.next(received);
  }

  public <T> T next(Class<T> type) throws InterruptedException {
    Object event = next();
    assertThat(event).isInstanceOf(type);
    return type.cast(event);
  }

  /// The text of the next event, which must be a message.
  public String text() throws InterruptedException {
    return next(LiveEvent.NewMessage.class).message().text();
  }

  public boolean isEmpty() {
    return received.isEmpty();
  }
}
