package dev.parley.protocol.json;

import dev.parley.protocol.Bytes;
import java.util.List;
import java.util.function.Function;

/// The fields of one parsed JSON object, by name. An implementation decides how strict it is, and
/// words the errors: each method throws if its field is missing or invalid.
public interface FieldSource {

  boolean has(String name);

  String text(String name);

  long number(String name);

  /// Reads a number that takes one byte in a record.
  int oneByte(String name);

  Bytes base64(String name);

  <E extends Enum<E>> E constant(String name, Class<E> type);

  /// Reads a string, and converts it with a parser that throws at invalid input.
  <T> T parsed(String name, Function<String, T> parser);

  /// Reads an array of strings, and converts each with a parser that throws at invalid input.
  <T> List<T> list(String name, Function<String, T> parser);
}
