package dev.parley.client.history;

import dev.parley.client.Recipient;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.Signed;
import java.util.Arrays;

/** A user who receives messages. Their signatures are zeros: a history does not look at them. */
record Chatter(SigningKey key) {

  private static final Protection SEALED = new Protection.Encrypted(false);

  static Chatter create() {
    return new Chatter(SigningKey.random());
  }

  Address address() {
    return key.address();
  }

  Recipient recipient() {
    return new Recipient.Peer(address());
  }

  /** A message from somebody, with a time in Unix milliseconds. */
  ReadMessage from(Chatter author, String text, long ms) {
    return read(
        Message.dialog(address(), 0, text, Bytes.EMPTY, signed(author.address(), ms)), SEALED);
  }

  static ReadMessage inGroup(Hash group, Chatter author, String text, long ms) {
    Signed signed = signed(author.address(), ms);
    return read(Message.group(group, ChatKind.GROUP, 0, text, Bytes.EMPTY, signed), SEALED);
  }

  static ReadMessage read(Message message, Protection protection) {
    return new ReadMessage(message, message, protection);
  }

  private static Signed signed(Address author, long ms) {
    byte[] node = new byte[33];
    Arrays.fill(node, (byte) 2);
    Signature none = Signature.of(new byte[Signature.LENGTH]);
    return new Signed(author, ms, NodeId.ofPublicKey(node), 1, none, Hlc.of(ms, 0));
  }
}
