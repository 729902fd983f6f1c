package dev.parley.base;

import java.util.LinkedHashMap;
import java.util.Map;

/// An LRU map: when it is full, a new entry evicts the least recently used one. Iteration starts at
/// that entry. Reading changes the order, so do not read the map while iterating.
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {

  private static final long serialVersionUID = 1;

  private final int maxSize;

  public BoundedMap(int maxSize) {
    super(16, 0.75f, true);
    this.maxSize = maxSize;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > maxSize;
  }
}
