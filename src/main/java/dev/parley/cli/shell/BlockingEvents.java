package dev.parley.cli.shell;

import dev.parley.client.chat.ChatEvent;
import io.vertx.core.streams.ReadStream;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Adapts the stream of live events to blocking, pull-based reads.
public final class BlockingEvents implements AutoCloseable {

  private final ReadStream<ChatEvent> stream;

  /// The hand-off queue, with at most one event or the failure that ended the stream.
  private final BlockingQueue<Object> next = new LinkedBlockingQueue<>();

  public BlockingEvents(ReadStream<ChatEvent> stream) {
    this.stream = stream.pause().exceptionHandler(next::add).handler(next::add);
  }

  public ChatEvent next() throws InterruptedException {
    stream.fetch(1);
    Object taken = next.take();
    if (taken instanceof ChatEvent event) {
      return event;
    }
    throw taken instanceof RuntimeException failure ? failure : new Failure(taken.toString());
  }

  @Override
  public void close() {
    stream.handler(null);
  }
}
