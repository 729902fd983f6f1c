package dev.parley.node.bus;

import java.util.List;

/// The response to a [Submission]: one outcome for each record, in the same order.
public record Outcomes(List<Outcome> outcomes) {

  public Outcomes {
    outcomes = List.copyOf(outcomes);
  }
}
