package dev.parley.client.history;

import dev.parley.protocol.Hlc;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of the history with its own file: the messages of 30 days in one of 16 shards of the
 * chats. So a page of a chat needs only small files, and the file names do not reveal the number of
 * chats.
 *
 * @param period 30 days, counted from 1970
 * @param shard 0 to 15
 */
record Partition(int period, int shard) {

  static final int SHARDS = 16;

  private static final long PERIOD_MS = Duration.ofDays(30).toMillis();
  private static final Pattern NAME = Pattern.compile("([0-9]{1,6})-([0-9a-f])");

  static int periodOf(long ms) {
    return (int) Math.min(ms / PERIOD_MS, 999_999);
  }

  /**
   * The partition of a message.
   *
   * @param hash of its chat
   */
  static Partition of(long hlc, int hash) {
    return new Partition(periodOf(Hlc.physicalMs(hlc)), Math.floorMod(hash, SHARDS));
  }

  /** The partition that a file belongs to, if any. */
  static Optional<Partition> parse(String fileName) {
    Matcher name = NAME.matcher(fileName);
    return name.matches()
        ? Optional.of(
            new Partition(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2), 16)))
        : Optional.empty();
  }

  String fileName() {
    return period + "-" + Integer.toHexString(shard);
  }

  // Not generated: a short command would spend 20 ms on linking the generated methods.
  @Override
  public boolean equals(Object other) {
    return other instanceof Partition that && period == that.period && shard == that.shard;
  }

  @Override
  public int hashCode() {
    return period * SHARDS + shard;
  }
}
