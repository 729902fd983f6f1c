package dev.parley.node.monitoring;

import dev.parley.node.monitoring.Problem.Code;
import java.util.Map;

/// A current problem, without its start time.
record Finding(Code code, String reason, Map<String, Long> values) {

  static Finding of(Code code, String reason) {
    return new Finding(code, reason, Map.of());
  }
}
