package dev.parley.node.http.operator;

import java.util.List;

/// Reads and sets the process's log level. Thread-safe.
public interface LogControl {

  List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");

  /// The current level, one of [#LEVELS].
  String level();

  void level(String level);
}
