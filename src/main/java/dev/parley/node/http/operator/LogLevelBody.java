package dev.parley.node.http.operator;

import dev.parley.node.http.request.HttpError;
import dev.parley.node.http.server.HttpCall;
import dev.parley.protocol.codec.JsonReader;

/// The body of a request for a temporary log level.
record LogLevelBody(String level, long minutes) {

  private static final int MAX_MINUTES = 60;

  static LogLevelBody of(HttpCall call) {
    String level = null;
    Long minutes = null;
    try (JsonReader in = JsonReader.open(call.body(), HttpError::invalid)) {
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
      return new LogLevelBody(in.required(level, "level"), in.required(minutes, "minutes"));
    }
  }
}
