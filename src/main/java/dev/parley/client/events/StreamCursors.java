package dev.parley.client.events;

import dev.parley.base.BoundedMap;
import dev.parley.client.LiveEvent;
import dev.parley.client.LiveEvent.ReadPosition;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.events.LiveEventRecords.NewIdentityImpl;
import dev.parley.client.events.LiveEventRecords.NewMessageImpl;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The stream's cursor for each node, since a cursor is valid only at the node that issued it.
///
/// For each standby node it keeps the last two cursors. After a failover the stream resumes from
/// the older one, so that it includes events that the previous node got late or never. Events that
/// were already delivered are skipped.
final class StreamCursors {

  /// The size of the deduplication window, in events.
  static final int MAX_REMEMBERED = 32_768;

  /// The number of events after which the cursors of the standby nodes are refreshed.
  static final int REFRESH_INTERVAL = MAX_REMEMBERED / 4;

  /// A position to resume from.
  ///
  /// @param delivered the number of events that had been delivered when the cursor was fetched
  private record ResumePoint(String cursor, long delivered) {}

  private final Map<URI, ResumePoint> older = new HashMap<>();
  private final Map<URI, ResumePoint> newer = new HashMap<>();

  /// The version of each delivered record; the same or an older version is a duplicate.
  private final Map<Object, Long> versions = new BoundedMap<>(MAX_REMEMBERED);

  private long delivered;

  /// Drops the cursors of nodes that are not in the list.
  void retain(List<URI> nodes) {
    older.keySet().retainAll(nodes);
    newer.keySet().retainAll(nodes);
  }

  /// The cursor for resuming at a node without gaps or duplicates.
  @Nullable String cursor(URI node) {
    for (ResumePoint place : new ResumePoint[] {older.get(node), newer.get(node)}) {
      if (place != null && delivered - place.delivered() <= MAX_REMEMBERED / 2) {
        return place.cursor();
      }
    }
    return null;
  }

  /// Records that the current node has delivered all events up to this cursor.
  void advance(URI node, String cursor) {
    older.remove(node);
    newer.put(node, new ResumePoint(cursor, delivered));
  }

  /// Records the current cursor of a standby node.
  void recordStandby(URI node, String cursor) {
    older.put(node, newer.put(node, new ResumePoint(cursor, delivered)));
  }

  long delivered() {
    return delivered;
  }

  /// Whether an event has not been delivered yet; also marks it as delivered.
  boolean isNew(LiveEvent event) {
    return switch (event) {
      case NewMessageImpl it -> isNew(it.message().key(), 0);
      case GroupChangeImpl it -> isNew(it.op().key(), 0);
      case NewIdentityImpl it -> isNew(it.identity().key(), it.identity().hlc());
      case ReadPosition it -> isNew(List.of(it.chat(), it.reader()), it.position());
      default -> true;
    };
  }

  private boolean isNew(Object key, long version) {
    Long known = versions.get(key);
    if (known != null && known >= version) {
      return false;
    }
    versions.put(key, version);
    delivered++;
    return true;
  }
}
