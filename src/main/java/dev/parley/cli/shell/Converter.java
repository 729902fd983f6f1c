package dev.parley.cli.shell;

import dev.parley.base.MalformedException;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Parses the value of an argument, and reports a [MalformedException] one as wrong usage.
public record Converter<T>(Function<String, T> parse) implements ITypeConverter<T> {

  @Override
  public T convert(String text) {
    try {
      return parse.apply(text);
    } catch (MalformedException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
