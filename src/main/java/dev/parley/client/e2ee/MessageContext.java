package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;

/** The chat and author of a message. What was sealed for one context does not open in another. */
record MessageContext(Hash chat, Address author, boolean isDialog) {

  static MessageContext of(Message message) {
    return new MessageContext(message.chat(), message.author(), message.kind() == ChatKind.DM);
  }
}
