package dev.parley.client.chat;

import dev.parley.client.LiveEvent;
import dev.parley.client.Recipient;
import org.jspecify.annotations.Nullable;

/// The records that implement [ChatEvent].
final class ChatEventRecords {

  private ChatEventRecords() {}

  record ReceivedImpl(@Nullable String cursor, ChatMessage message) implements ChatEvent.Received {}

  record DecryptedImpl(@Nullable String cursor, ChatMessage message)
      implements ChatEvent.Decrypted {}

  record KeysArrivedImpl(@Nullable String cursor, Recipient chat)
      implements ChatEvent.KeysArrived {}

  record ChangedImpl(@Nullable String cursor, ChatMessage change) implements ChatEvent.Changed {}

  record ControlImpl(@Nullable String cursor, ChatMessage message) implements ChatEvent.Control {}

  record NotAllowedImpl(@Nullable String cursor) implements ChatEvent.NotAllowed {}

  record FailedImpl(@Nullable String cursor, @Nullable Recipient chat, Throwable cause)
      implements ChatEvent.Failed {}

  record OtherImpl(@Nullable String cursor, LiveEvent event) implements ChatEvent.Other {}
}
