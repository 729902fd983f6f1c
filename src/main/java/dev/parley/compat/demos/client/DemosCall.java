package dev.parley.compat.demos.client;

import dev.parley.base.LateInit;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// A request to a Demos server, with the logic that correlates its response frames.
interface DemosCall<T> {

  enum Part {
    /// The frame is not part of the response.
    OTHERS,
    /// The frame is part of the response, and more will follow.
    MORE,
    /// The response is complete, unless a late frame follows.
    SETTLE,
    /// The response is complete.
    LAST
  }

  List<String> frames();

  Part take(JsonObject frame);

  /// Returns the request's result; throws if the response is an error.
  T result();

  /// A request with a single response frame, which may be an error.
  final class Single<T> implements DemosCall<T> {

    private final String frame;
    private final Predicate<JsonObject> mine;
    private final Function<JsonObject, T> read;
    @LateInit private JsonObject answer;

    Single(String frame, Predicate<JsonObject> mine, Function<JsonObject, T> read) {
      this.frame = frame;
      this.mine = mine;
      this.read = read;
    }

    @Override
    public List<String> frames() {
      return List.of(frame);
    }

    @Override
    public Part take(JsonObject received) {
      if (!mine.test(received)) {
        return Part.OTHERS;
      }
      answer = received;
      return Part.LAST;
    }

    @Override
    public T result() {
      if (DemosFrameReader.isError(answer)) {
        throw DemosException.of(answer);
      }
      return read.apply(answer);
    }
  }
}
