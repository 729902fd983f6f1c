package dev.parley.client.chat;

import dev.parley.base.Stable;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An event of {@link ChatClient#events}. What blocking hides causes none. */
@Stable
@NullMarked
public sealed interface ChatEvent {

  /** The cursor for resuming after this event; see {@link LiveEvent#cursor}. */
  @Nullable String cursor();

  /** A new message that people see, also one that the user wrote. */
  record Received(@Nullable String cursor, ChatMessage message) implements ChatEvent {}

  /** A message that was unreadable when it was {@link Received}, now that its key has arrived. */
  record Decrypted(@Nullable String cursor, ChatMessage message) implements ChatEvent {}

  /** Keys have arrived that messages of a chat were waiting for. List these messages again. */
  record KeysArrived(@Nullable String cursor, Recipient chat) implements ChatEvent {}

  /**
   * A reaction, a vote, an edit, a delete, or the new timer of a dialog: see {@code
   * change.content()}. It counts, or its target is unknown here and it may count. Changes can
   * arrive in any order; {@link ChatClient#message} tells their result.
   */
  record Changed(@Nullable String cursor, ChatMessage change) implements ChatEvent {}

  /** A new control message between clients, which people do not see. */
  record Control(@Nullable String cursor, ChatMessage message) implements ChatEvent {}

  /** The node sent a message whose author may not write in its group. */
  record NotAllowed(@Nullable String cursor) implements ChatEvent {}

  /**
   * An event cannot be processed, and is skipped. While the node is away or busy, the stream waits
   * instead.
   *
   * @param chat where to look for what was missed; null if the event concerns no chat
   */
  record Failed(@Nullable String cursor, @Nullable Recipient chat, Throwable cause)
      implements ChatEvent {}

  /** Any event but a message: a change to a group, a read position, the state of the connection. */
  record Other(LiveEvent event) implements ChatEvent {

    @Override
    public @Nullable String cursor() {
      return event.cursor();
    }
  }
}
