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
  non-sealed interface Received extends ChatEvent {

    ChatMessage message();
  }

  /** A message that was unreadable when it was {@link Received}, now that its key has arrived. */
  non-sealed interface Decrypted extends ChatEvent {

    ChatMessage message();
  }

  /** Keys have arrived that messages of a chat were waiting for. List these messages again. */
  non-sealed interface KeysArrived extends ChatEvent {

    Recipient chat();
  }

  /**
   * A reaction, a vote, an edit, a delete, or the new timer of a dialog: see {@code
   * change.content()}. It counts, or its target is unknown here and it may count. Changes can
   * arrive in any order; {@link ChatClient#message} tells their result.
   */
  non-sealed interface Changed extends ChatEvent {

    ChatMessage change();
  }

  /** A new control message between clients, which people do not see. */
  non-sealed interface Control extends ChatEvent {

    ChatMessage message();
  }

  /** The node sent a message whose author may not write in its group. */
  non-sealed interface NotAllowed extends ChatEvent {}

  /**
   * An event cannot be processed, and is skipped. While the node is away or busy, the stream waits
   * instead.
   */
  non-sealed interface Failed extends ChatEvent {

    /** Where to look for what was missed; null if the event concerns no chat. */
    @Nullable Recipient chat();

    Throwable cause();
  }

  /** Any event but a message: a change to a group, a read position, the state of the connection. */
  non-sealed interface Other extends ChatEvent {

    LiveEvent event();
  }
}
