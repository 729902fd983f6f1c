package dev.parley.client.e2ee;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Message;

/** The chat and author of a message. A message can be decrypted only in its own context. */
record MessageContext(Hash chat, Address author, boolean isDialog) {

  static MessageContext of(Message message) {
    return new MessageContext(message.chat(), message.author(), message.kind() == ChatKind.DM);
  }
}
