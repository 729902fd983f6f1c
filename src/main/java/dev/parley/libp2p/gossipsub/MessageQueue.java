package dev.parley.libp2p.gossipsub;

import org.jspecify.annotations.Nullable;

/// A queue of messages with the time at which each was added: two ring buffers, which shrink with
/// it.
final class MessageQueue {

  private static final int SMALLEST = 8;
  private static final EncodedMessage[] NONE = {};
  private static final long[] NEVER = {};

  private @Nullable EncodedMessage[] messages = NONE;
  private long[] since = NEVER;
  private int first;
  private int size;

  void add(EncodedMessage message, long now) {
    if (size == messages.length) {
      resize(Math.max(SMALLEST, 2 * size));
    }
    int at = first + size & messages.length - 1;
    messages[at] = message;
    since[at] = now;
    size++;
  }

  int size() {
    return size;
  }

  EncodedMessage peek() {
    return messages[first];
  }

  long waitingSince() {
    return since[first];
  }

  void remove() {
    messages[first] = null;
    first = first + 1 & messages.length - 1;
    size--;
    shrink();
  }

  EncodedMessage removeLast() {
    int at = first + --size & messages.length - 1;
    EncodedMessage last = messages[at];
    messages[at] = null;
    shrink();
    return last;
  }

  private void shrink() {
    if (size == 0) {
      messages = NONE;
      since = NEVER;
      first = 0;
    } else if (messages.length > 8 * SMALLEST && size <= messages.length / 4) {
      resize(messages.length / 2);
    }
  }

  private void resize(int capacity) {
    EncodedMessage[] newMessages = new EncodedMessage[capacity];
    long[] newSince = new long[capacity];
    for (int i = 0; i < size; i++) {
      newMessages[i] = messages[first + i & messages.length - 1];
      newSince[i] = since[first + i & messages.length - 1];
    }
    messages = newMessages;
    since = newSince;
    first = 0;
  }
}
