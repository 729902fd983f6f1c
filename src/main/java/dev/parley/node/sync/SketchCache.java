package dev.parley.node.sync;

import dev.parley.node.sync.sketch.Sketch;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keeps the latest sketch of each session, because the peer will ask for more of its symbols. The
/// total size is bounded; a dropped sketch is read from the store again. Confined to one event
/// loop.
final class SketchCache {

  private static final int ELEMENT_BYTES = 8;

  /// A range with its two bounds takes about 200 bytes.
  private static final int ELEMENTS_PER_RANGE = 25;

  /// The sketch cache's capacity: 64 MB, or a sixteenth of a smaller heap.
  private static final long MAX_ELEMENTS =
      Math.min(8_000_000, Runtime.getRuntime().maxMemory() / 16 / ELEMENT_BYTES);

  private static final long LIFETIME_MS = 60_000;

  private record Entry(Domain domain, List<Range> ranges, Sketch sketch, long expiresAt) {

    /// Returns the entry's memory usage, in units of sketch elements.
    long size() {
      return sketch.size() + (long) ELEMENTS_PER_RANGE * ranges.size();
    }
  }

  /// The cached sketches by session, oldest first.
  private final Map<Integer, Entry> entries = new LinkedHashMap<>();

  private long elements;
  private int sessions;

  /// Returns an id for a new session.
  int newSession() {
    return sessions++;
  }

  /// The session's sketch of these ranges.
  @Nullable Sketch get(int session, Domain domain, List<Range> ranges) {
    Entry entry = entries.get(session);
    return entry != null && entry.domain == domain && entry.ranges.equals(ranges)
        ? entry.sketch
        : null;
  }

  void put(int session, Domain domain, List<Range> ranges, Sketch sketch, long nowMs) {
    remove(session);
    entries.put(session, new Entry(domain, ranges, sketch, nowMs + LIFETIME_MS));
    elements += entries.get(session).size();
    Iterator<Entry> oldest = entries.values().iterator();
    while (elements > MAX_ELEMENTS && entries.size() > 1) {
      elements -= oldest.next().size();
      oldest.remove();
    }
    expire(nowMs);
  }

  void remove(int session) {
    Entry entry = entries.remove(session);
    elements -= entry == null ? 0 : entry.size();
  }

  void expire(long nowMs) {
    entries
        .values()
        .removeIf(entry -> {
          boolean expired = entry.expiresAt < nowMs;
          elements -= expired ? entry.size() : 0;
          return expired;
        });
  }

  /// The size of all cached sketches together.
  long elements() {
    return elements;
  }
}
