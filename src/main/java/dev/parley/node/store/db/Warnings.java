package dev.parley.node.store.db;

import dev.parley.node.bus.Warning;
import dev.parley.node.bus.Warning.Code;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The warnings of a store, at most one for each code. Thread-safe.
public final class Warnings {

  private static final Logger LOG = LoggerFactory.getLogger(Warnings.class);

  private final Map<Code, Warning> raised = new ConcurrentSkipListMap<>();

  /// Adds a warning, replacing an earlier one with this code.
  public void raise(Code code, String detail) {
    if (raised.put(code, new Warning(code, detail)) == null) {
      LOG.warn("{}: {}", code, detail);
    }
  }

  /// Removes the warning with this code, if there is one.
  public void clear(Code code) {
    if (raised.remove(code) != null) {
      LOG.info("{}: resolved", code);
    }
  }

  /// All warnings, including those about damaged files.
  public List<Warning> with(Damage damage) {
    return Stream.concat(raised.values().stream(), damage.warnings().stream()).toList();
  }
}
