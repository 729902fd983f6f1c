package dev.parley.client.chat;

import dev.parley.client.LiveEvent;
import dev.parley.client.Procedures;
import dev.parley.client.StorageException;
import dev.parley.client.events.EventMapper;
import dev.parley.client.http.Retries;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.BiFunction;

/// Adapts a [ChatFeed] to an event stream, and runs it off the event loop since it blocks.
final class ChatStream<T> implements EventMapper<T> {

  private final ChatClientImpl chat;
  private final ChatFeed feed;
  private final Procedures procedures;
  private final BiFunction<LiveEvent, List<ChatEvent>, List<T>> select;
  private volatile Runnable wake = () -> {};

  /// @param select computes the stream's items from a raw event and the chat events derived from it
  ChatStream(
      ChatClientImpl chat,
      ChatCursor after,
      BiFunction<LiveEvent, List<ChatEvent>, List<T>> select) {
    this.chat = chat;
    this.feed = new ChatFeed(chat.reader(), chat.devices(), after, this::wake);
    this.procedures = chat.encrypted().plain().procedures();
    this.select = select;
  }

  @Override
  public void attach(Runnable wakeStream) {
    wake = wakeStream;
  }

  void wake() {
    wake.run();
  }

  @Override
  public Future<List<T>> apply(LiveEvent event) {
    return procedures.spawn(() -> {
      List<T> result = select.apply(event, feed.apply(event));
      chat.runPeriodicTasks(event);
      return result;
    });
  }

  @Override
  public boolean isTemporary(Throwable failure) {
    return failure instanceof StorageException it ? it.isTemporary() : Retries.isTemporary(failure);
  }

  @Override
  public Future<Boolean> isRecoverable(Throwable refusal) {
    return procedures
        .spawn(() -> chat.reader().sync.mayBeAdmitted(refusal))
        .otherwise(Retries::isTemporary);
  }
}
