package dev.parley.client.chat;

import dev.parley.base.Preview;
import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import org.jspecify.annotations.Nullable;

/// An event of [ChatClient#events]. Content that blocking hides causes no event.
@Preview
public sealed interface ChatEvent {

  /// Returns the cursor with which [ChatClient#events(String)] resumes after this event, even in
  /// another process. Null until a node has responded. Unlike a [LiveEvent#cursor], it outlasts a
  /// resync.
  @Nullable String cursor();

  /// A new visible message has arrived. It may be the user's own.
  non-sealed interface Received extends ChatEvent {

    ChatMessage message();
  }

  /// A message that was unreadable when it was [Received], now that its key has arrived.
  non-sealed interface Decrypted extends ChatEvent {

    ChatMessage message();
  }

  /// Keys have arrived that messages of a chat were waiting for. List these messages again.
  non-sealed interface KeysArrived extends ChatEvent {

    Recipient chat();
  }

  /// A reaction, a vote, an edit, a delete or a dialog's new timer has arrived. The change is
  /// valid, or cannot be validated yet because its target is missing. Changes can arrive in any
  /// order; [ChatClient#message] returns the merged result.
  non-sealed interface Changed extends ChatEvent {

    ChatMessage change();
  }

  /// A new control message between clients, which people do not see.
  non-sealed interface Control extends ChatEvent {

    ChatMessage message();
  }

  /// The node sent a message whose author may not write in its group.
  non-sealed interface NotAllowed extends ChatEvent {}

  /// An event could not be processed and was skipped, or some missed messages could not be fetched
  /// after a resync. Transient errors of the node are retried instead.
  non-sealed interface Failed extends ChatEvent {

    /// Returns the chat that the skipped event concerned, if any.
    @Nullable Recipient chat();

    Throwable cause();
  }

  /// Any event but a message: a change to a group, a read position, the state of the connection.
  non-sealed interface Other extends ChatEvent {

    LiveEvent event();
  }
}
