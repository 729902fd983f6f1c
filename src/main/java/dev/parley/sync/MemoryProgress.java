package dev.parley.sync;

import dev.parley.base.BoundedMap;
import dev.parley.protocol.Domain;
import java.util.Map;

/** Keeps the marks in memory; the least recently saved one is dropped first. */
final class MemoryProgress implements Progress {

  record Day(Domain domain, int day) {}

  private final Map<Day, Mark> marks = new BoundedMap<>(MAX_MARKS);

  @Override
  public Mark load(Domain domain, int day) {
    return marks.get(new Day(domain, day));
  }

  @Override
  public void save(Domain domain, int day, Mark mark) {
    marks.put(new Day(domain, day), mark);
  }

  @Override
  public void forget(Domain domain, int day) {
    marks.remove(new Day(domain, day));
  }

  /** All marks, the oldest first. */
  Map<Day, Mark> marks() {
    return marks;
  }
}
