package dev.parley.client;

import dev.parley.base.BoundedMap;
import dev.parley.client.LiveEvent.GroupChange;
import dev.parley.client.LiveEvent.NewIdentity;
import dev.parley.client.LiveEvent.NewMessage;
import dev.parley.client.LiveEvent.ReadPosition;
import java.util.List;
import java.util.Map;

/**
 * How far a stream has come at each node, since a cursor is understood by one node only.
 *
 * <p>Of the nodes that are not in use, it keeps two cursors that were taken one after the other. If
 * such a node takes over, it goes on from the older one, so that it also tells what the other node
 * got late or never. What has been told already is left out.
 */
final class Progress {

  /** How many events are remembered. */
  static final int MEMORY = 32_768;

  /** How many events may pass until the cursors of the other nodes are taken again. */
  static final int RENEWAL = MEMORY / 4;

  /**
   * A place to go on.
   *
   * @param told how many events had been told when the cursor was taken
   */
  private record Place(String cursor, long told) {}

  private final Place[] older;
  private final Place[] newer;

  /** The version of each record that was told: an older one is not news. */
  private final Map<Object, Long> versions = new BoundedMap<>(MEMORY);

  private long told;

  Progress(int nodes) {
    older = new Place[nodes];
    newer = new Place[nodes];
  }

  /** The cursor from which a node misses nothing and repeats nothing; null if there is none. */
  String cursor(int node) {
    for (Place place : new Place[] {older[node], newer[node]}) {
      if (place != null && told - place.told() <= MEMORY / 2) {
        return place.cursor();
      }
    }
    return null;
  }

  /** The node in use has told everything up to this cursor. */
  void reach(int node, String cursor) {
    older[node] = null;
    newer[node] = new Place(cursor, told);
  }

  /** A node that is not in use is at this cursor now. */
  void note(int node, String cursor) {
    older[node] = newer[node];
    newer[node] = new Place(cursor, told);
  }

  long told() {
    return told;
  }

  /** Whether an event has not been told yet; it counts as told afterwards. */
  boolean isNew(LiveEvent event) {
    if (event instanceof NewMessage it) {
      return isNew(it.message().key(), 0);
    } else if (event instanceof GroupChange it) {
      return isNew(it.op().key(), 0);
    } else if (event instanceof NewIdentity it) {
      return isNew(it.identity().key(), it.identity().hlc());
    } else if (event instanceof ReadPosition it) {
      return isNew(List.of(it.chat(), it.reader()), it.position());
    }
    return true;
  }

  private boolean isNew(Object key, long version) {
    Long known = versions.get(key);
    if (known != null && known >= version) {
      return false;
    }
    versions.put(key, version);
    told++;
    return true;
  }
}
