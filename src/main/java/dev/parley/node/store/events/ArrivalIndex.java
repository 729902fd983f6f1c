package dev.parley.node.store.events;

import dev.parley.node.store.rows.Arrival;
import dev.parley.node.store.rows.ArrivalLog;
import dev.parley.node.store.rows.Tag;
import java.util.Arrays;
import java.util.function.LongConsumer;

/// An in-memory hash table that finds the newest arrivals by tag. The entries are in a ring buffer,
/// two for each arrival: one for each of its tags. Entries with the same tag form a linked list,
/// newest first.
final class ArrivalIndex {

  private static final int SMALLEST = 1 << 13;
  private static final int LARGEST = 2 * ArrivalLog.KEPT;
  private static final int NONE = -1;

  /// The hash multiplier. It is secret, so that nobody can choose tags that share a bucket.
  private final long factor;

  private long first = -1;
  private long newest;
  private long[] tags;

  /// For each entry: the previous entry with the same tag.
  private int[] older;

  /// The collision chain: links the newest entries of the tags that share a bucket.
  private int[] next;

  private int[] buckets;

  /// @param secret a random number
  ArrivalIndex(long secret) {
    factor = secret | 1;
    allocate(SMALLEST);
  }

  private void allocate(int size) {
    tags = new long[size];
    older = new int[size];
    next = new int[size];
    buckets = new int[size / 2];
    Arrays.fill(buckets, NONE);
  }

  /// Adds an arrival, whose number is greater than all earlier ones.
  void add(Arrival arrival) {
    first = first < 0 ? arrival.number() : first;
    if (2 * (arrival.number() - first) >= tags.length && tags.length < LARGEST) {
      grow();
    }
    newest = arrival.number();
    put(2 * newest, arrival.tag());
    put(2 * newest + 1, arrival.other());
  }

  private void grow() {
    long[] before = tags;
    allocate(2 * before.length);
    for (long entry = 2 * first; entry <= 2 * newest + 1; entry++) {
      put(entry, before[(int) entry & before.length - 1]);
    }
  }

  private void put(long entry, long tag) {
    int slot = (int) entry & tags.length - 1;
    if (tags[slot] != Tag.NONE && newestOf(tags[slot]) == slot) {
      unlink(tags[slot]);
    }
    tags[slot] = tag;
    if (tag != Tag.NONE) {
      older[slot] = unlink(tag);
      int bucket = bucket(tag);
      next[slot] = buckets[bucket];
      buckets[bucket] = slot;
    }
  }

  private int bucket(long tag) {
    return (int) (tag * factor >>> Long.numberOfLeadingZeros(buckets.length - 1L));
  }

  private int newestOf(long tag) {
    int slot = buckets[bucket(tag)];
    while (slot != NONE && tags[slot] != tag) {
      slot = next[slot];
    }
    return slot;
  }

  /// Takes the newest entry of a tag out of its bucket, and returns it.
  private int unlink(long tag) {
    int bucket = bucket(tag);
    int before = NONE;
    int slot = buckets[bucket];
    while (slot != NONE && tags[slot] != tag) {
      before = slot;
      slot = next[slot];
    }
    if (slot != NONE && before == NONE) {
      buckets[bucket] = next[slot];
    } else if (slot != NONE) {
      next[before] = next[slot];
    }
    return slot;
  }

  /// Calls `found` with the numbers of a tag's arrivals, newest first, back to `after`.
  void find(long tag, long after, int limit, LongConsumer found) {
    int slot = newestOf(tag);
    long later = Long.MAX_VALUE;
    for (int count = 0; slot != NONE && count < limit; count++) {
      long entry = entryAt(slot);
      // If the entry is not older, the ring buffer has overwritten the one that was linked.
      if (entry >= later || entry / 2 <= after) {
        return;
      }
      found.accept(entry / 2);
      later = entry;
      slot = older[slot];
    }
  }

  private long entryAt(int slot) {
    long last = 2 * newest + 1;
    return last - (last - slot & tags.length - 1);
  }
}
