package dev.parley.node.site;

import dev.parley.protocol.Limits;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// Generates the documentation's section on protocol limits.
public final class LimitsSection implements GeneratedSection {

  @Override
  public String name() {
    return "limits";
  }

  @Override
  public String markdown() {
    Map<String, String> limits = new LinkedHashMap<>();
    limits.put("text (UTF-8)", bytes(Limits.TEXT_BYTES));
    limits.put("control", bytes(Limits.CONTROL_BYTES));
    limits.put("title (UTF-8)", bytes(Limits.TITLE_BYTES));
    limits.put("blob of an identity", bytes(Limits.BLOB_BYTES));
    limits.put("encoded record", bytes(Limits.RECORD_BYTES));
    limits.put("ops in `prev`", Integer.toString(Limits.PREV_OPS));
    limits.put(
        "signed time of a request, from the node's clock", seconds(Limits.REQUEST_WINDOW_MS));
    limits.put("HLC timestamp ahead of a node's clock", seconds(Limits.MAX_DRIFT_MS));
    limits.put(
        "HLC timestamp of a record, from its signed time", seconds(Limits.MAX_HLC_DISTANCE_MS));
    StringBuilder table = new StringBuilder("| limit | at most |\n|---|---|\n");
    limits.forEach(
        (what, most) -> table.append(String.format(Locale.ROOT, "| %s | %s |\n", what, most)));
    return table.toString();
  }

  private static String bytes(int count) {
    return String.format(Locale.ROOT, "%,d bytes", count).replace(',', ' ');
  }

  private static String seconds(long millis) {
    return millis / 1_000 + " s";
  }
}
