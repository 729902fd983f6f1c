package dev.parley.store;

import dev.parley.bus.GroupOpsPage;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * Cursors in the list of a group's ops. Each node numbers the ops in its own order, and a restore
 * or a repair changes that order. So a position is valid only until the store is closed; without
 * one the list starts again, and the client misses nothing.
 *
 * <p>A cursor keeps the positions at other nodes too. Otherwise a client behind a load balancer
 * would get the first page again and again.
 */
final class OpCursors {

  private final long run = new SecureRandom().nextLong();

  /**
   * @param before the client's cursor, null for none
   */
  Bytes after(long number, Bytes before) {
    ByteBuffer out = ByteBuffer.allocate(GroupOpsPage.MAX_POSITIONS * GroupOpsPage.POSITION_BYTES);
    out.putLong(run).putLong(number);
    for (ByteBuffer in = positions(before); in.hasRemaining() && out.hasRemaining(); ) {
      long otherRun = in.getLong();
      long otherNumber = in.getLong();
      if (otherRun != run) {
        out.putLong(otherRun).putLong(otherNumber);
      }
    }
    return Bytes.of(Arrays.copyOf(out.array(), out.position()));
  }

  /** The number of the last op that the client has; 0 if the cursor has no position here. */
  long numberOf(Bytes cursor) {
    for (ByteBuffer in = positions(cursor); in.hasRemaining(); ) {
      boolean isOwn = in.getLong() == run;
      long number = in.getLong();
      if (isOwn) {
        return Math.max(0, number);
      }
    }
    return 0;
  }

  private static ByteBuffer positions(Bytes cursor) {
    return ByteBuffer.wrap(cursor == null ? new byte[0] : cursor.view());
  }
}
