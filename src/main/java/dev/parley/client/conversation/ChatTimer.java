package dev.parley.client.conversation;

import dev.parley.client.Content;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;

/** The timer that a client puts on the texts that it sends to a chat. Zero means none. */
public final class ChatTimer {

  /** A timer that is signed further ahead waits for its time, or nobody could replace it. */
  private static final long MAX_AHEAD_MS = 10 * 60_000;

  private ChatTimer() {}

  public static Duration ofDialog(Collection<Posted> messages, long now) {
    return latest(messages, now)
        .map(set -> ((Content.Timer) set.content()).duration())
        .orElse(Duration.ZERO);
  }

  /** The message that sets the timer of a dialog. A device keeps it, also when nodes drop it. */
  public static Optional<Posted> latest(Collection<Posted> messages, long now) {
    return messages.stream()
        .filter(one -> one.content() instanceof Content.Timer && one.ts() <= now + MAX_AHEAD_MS)
        .max(Posted.BY_SIGNED_TIME);
  }
}
