package dev.parley.client.e2ee;

import dev.parley.base.Stable;
import dev.parley.client.Recipient;
import dev.parley.protocol.Address;
import java.time.Instant;
import java.util.List;

/** Keys of a chat's old messages that are ready to be given to somebody. */
@Stable
public final class KeyOffer {

  private final Recipient chat;
  private final Address receiver;
  private final List<MessageKey> keys;
  private final int messages;
  private final Instant since;

  KeyOffer(Recipient chat, Address receiver, List<MessageKey> keys, int messages, Instant since) {
    this.chat = chat;
    this.receiver = receiver;
    this.keys = List.copyOf(keys);
    this.messages = messages;
    this.since = since;
  }

  public Recipient chat() {
    return chat;
  }

  /** The user who will be able to read the old messages. */
  public Address receiver() {
    return receiver;
  }

  /** The number of text messages that the keys decrypt. */
  public int messages() {
    return messages;
  }

  /** The time of the oldest message that the keys open. */
  public Instant since() {
    return since;
  }

  /** Whether there is nothing to give. */
  public boolean isEmpty() {
    return keys.isEmpty();
  }

  List<MessageKey> keys() {
    return keys;
  }
}
