package dev.parley.cli.node;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// One finding of a test that doctor runs, with the fields of the checks for disaster recovery.
record CheckResult(String risk, String text, @Nullable String step) {

  static CheckResult ok(String text) {
    return new CheckResult("ok", text, null);
  }

  static CheckResult note(String text, String step) {
    return new CheckResult("note", text, step);
  }

  static CheckResult warning(String text, String step) {
    return new CheckResult("warning", text, step);
  }

  boolean isWarning() {
    return risk.equals("warning");
  }

  JsonObject toJson(String help) {
    return JsonObject.of("risk", risk, "text", text, "step", step, "help", help);
  }
}
