package dev.parley.system.benchmarks;

import dev.parley.cli.load.Samples;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Measures several programs in alternating rounds, so that a change in the machine's speed affects
/// all alike, and prints a Markdown table. The first program is the baseline of the ratios.
public final class Comparison {

  private final List<String> programs;

  /// The samples of each figure, by program and round.
  private final Map<String, List<List<Double>>> figures = new LinkedHashMap<>();

  public Comparison(List<String> programs) {
    this.programs = programs;
  }

  /// Runs one step for each program. The order alternates between rounds, because a program's
  /// background work may slow the next one down.
  ///
  /// @param round negative during the warm-up, whose figures are discarded
  /// @param steps each returns its figures by their names
  public void measure(int round, List<? extends Callable<Map<String, Double>>> steps)
      throws Exception {
    List<Integer> order = IntStream.range(0, programs.size()).boxed().toList();
    for (int program : round % 2 == 0 ? order : order.reversed()) {
      Map<String, Double> measured = steps.get(program).call();
      if (round >= 0) {
        measured.forEach((figure, value) -> samples(figure).get(program).add(value));
      }
    }
  }

  private List<List<Double>> samples(String figure) {
    return figures.computeIfAbsent(
        figure, _ -> programs.stream().<List<Double>>map(_ -> new ArrayList<>()).toList());
  }

  public void print() {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    List<String> heads = new ArrayList<>(List.of("median (range)", programs.getFirst()));
    for (String program : programs.subList(1, programs.size())) {
      heads.addAll(List.of(program, "ratio"));
    }
    out.println(row(heads));
    out.println(row(Collections.nCopies(heads.size(), "---")));
    figures.forEach((figure, samples) -> {
      List<Double> baseline = samples.getFirst();
      List<String> cells = new ArrayList<>(List.of(figure, cell("%.1f", baseline)));
      for (List<Double> values : samples.subList(1, samples.size())) {
        cells.addAll(List.of(cell("%.1f", values), cell("%.2f", ratios(values, baseline))));
      }
      out.println(row(cells));
    });
  }

  /// Divides the samples of the same round.
  private static List<Double> ratios(List<Double> values, List<Double> baseline) {
    return IntStream.range(0, values.size())
        .mapToObj(round -> values.get(round) / baseline.get(round))
        .toList();
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |";
  }

  /// Formats the median and the range.
  static String cell(String number, List<Double> values) {
    Samples samples = new Samples(values);
    String format = values.size() == 1 ? number : number + " (" + number + " to " + number + ")";
    return String.format(Locale.ROOT, format, samples.median(), samples.min(), samples.max());
  }
}
