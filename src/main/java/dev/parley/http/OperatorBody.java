package dev.parley.http;

/** Reads the small bodies of operators' requests. */
final class OperatorBody {

  /** Longer than any address of a peer. */
  private static final int MAX_TEXT = 1_024;

  private static final int MAX_MINUTES = 60;

  private OperatorBody() {}

  /** Requires the body to be an empty object. */
  static void empty(HttpCall call) {
    try (JsonReader in = JsonReader.open(call.body())) {
      if (in.nextField() != null) {
        throw in.unknown();
      }
    }
  }

  /** Reads a body that has exactly one string field. */
  static String text(HttpCall call, String field) {
    String value = null;
    try (JsonReader in = JsonReader.open(call.body())) {
      for (String name = in.nextField(); name != null; name = in.nextField()) {
        if (!name.equals(field)) {
          throw in.unknown();
        }
        value = in.string();
        if (value.length() > MAX_TEXT) {
          throw in.invalid("must have at most " + MAX_TEXT + " characters");
        }
      }
      return in.required(value, field);
    }
  }

  /** A temporary log level. */
  record Logging(String level, long minutes) {

    static Logging of(HttpCall call) {
      String level = null;
      Long minutes = null;
      try (JsonReader in = JsonReader.open(call.body())) {
        for (String name = in.nextField(); name != null; name = in.nextField()) {
          switch (name) {
            case "level" -> {
              level = in.string();
              if (!LogControl.LEVELS.contains(level)) {
                throw in.invalid("must be one of " + String.join(", ", LogControl.LEVELS));
              }
            }
            case "minutes" -> minutes = in.number(1, MAX_MINUTES);
            default -> throw in.unknown();
          }
        }
        return new Logging(in.required(level, "level"), in.required(minutes, "minutes"));
      }
    }
  }
}
