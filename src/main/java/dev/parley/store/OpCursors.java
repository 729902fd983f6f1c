package dev.parley.store;

import dev.parley.bus.GroupOpsPage;
import dev.parley.protocol.Bytes;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/**
 * Cursors in the list of a group's ops. Each node numbers the ops in its own order, and a restore
 * or a repair changes that order. So a cursor is valid only until the store is closed; with any
 * other cursor the list starts again, and the client misses nothing.
 */
final class OpCursors {

  private final long run = new SecureRandom().nextLong();

  Bytes after(long number) {
    return Bytes.of(
        ByteBuffer.allocate(GroupOpsPage.CURSOR_BYTES).putLong(run).putLong(number).array());
  }

  /** The number of the last op that the client has; 0 if the cursor is null or not valid. */
  long numberOf(Bytes cursor) {
    if (cursor == null) {
      return 0;
    }
    ByteBuffer parts = ByteBuffer.wrap(cursor.view());
    return parts.getLong() == run ? Math.max(0, parts.getLong()) : 0;
  }
}
