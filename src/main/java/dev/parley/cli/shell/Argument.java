package dev.parley.cli.shell;

import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/** An option or a positional parameter of a {@link Command}, and its value after parsing. */
public final class Argument<T> implements Supplier<T> {

  /** Exactly one of the two builders is null. */
  private final OptionSpec.Builder option;

  private final PositionalParamSpec.Builder parameter;
  private final T absent;
  private ArgSpec spec;

  Argument(OptionSpec.Builder option, T absent) {
    this.option = option;
    this.parameter = null;
    this.absent = absent;
  }

  Argument(PositionalParamSpec.Builder parameter, T absent) {
    this.option = null;
    this.parameter = parameter;
    this.absent = absent;
  }

  /** Sets the default of an option, which its help shows in place of {@code ${DEFAULT-VALUE}}. */
  public Argument<T> byDefault(String value) {
    option.defaultValue(value);
    return this;
  }

  /** Lets an option be given without a value, which then means {@code value}. */
  public Argument<T> withoutValue(String value) {
    option.arity("0..1").fallbackValue(value);
    return this;
  }

  /** Makes an option required. */
  public Argument<T> required() {
    option.required(true);
    return this;
  }

  /** Lets all subcommands accept an option too. */
  public Argument<T> inherited() {
    option.scopeType(ScopeType.INHERIT);
    return this;
  }

  /** Sets the parser of the value. */
  public Argument<T> parsedBy(Function<String, T> parse) {
    if (option == null) {
      parameter.converters(new Converter<>(parse));
    } else {
      option.converters(new Converter<>(parse));
    }
    return this;
  }

  /** Makes a positional parameter optional. */
  public Argument<T> optional() {
    parameter.required(false).arity(parameter.arity().min(0));
    return this;
  }

  ArgSpec build() {
    spec = option == null ? parameter.build() : option.build();
    return spec;
  }

  /** The value. If it is not given and has no default: false, an empty list, or null. */
  @Override
  public T get() {
    T value = spec.getValue();
    return value == null ? absent : value;
  }
}
