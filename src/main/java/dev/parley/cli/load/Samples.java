package dev.parley.cli.load;

import java.util.Collections;
import java.util.List;

/// One or more measurements of the same quantity.
public record Samples(List<Double> values) {

  public double median() {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  public double min() {
    return Collections.min(values);
  }

  public double max() {
    return Collections.max(values);
  }
}
