package dev.parley.cli.shell;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LateInit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ScopeType;

/// An option or a positional parameter of a [Command], and its value after parsing.
public final class Argument<T extends @Nullable Object> implements Supplier<T> {

  /// The builder of an option; null exactly if this argument is a positional parameter.
  private final OptionSpec.@Nullable Builder option;

  private final PositionalParamSpec.@Nullable Builder parameter;
  private final @Nullable T absent;
  @LateInit private ArgSpec spec;

  Argument(OptionSpec.Builder option, @Nullable T absent) {
    this.option = option;
    this.parameter = null;
    this.absent = absent;
  }

  Argument(PositionalParamSpec.Builder parameter, @Nullable T absent) {
    this.option = null;
    this.parameter = parameter;
    this.absent = absent;
  }

  /// Sets the default of an option, which its help shows in place of `${DEFAULT-VALUE}`.
  public Argument<T> byDefault(String value) {
    option().defaultValue(value);
    return this;
  }

  /// Lets an option be given without a value, which then means `value`.
  public Argument<T> withoutValue(String value) {
    option().arity("0..1").fallbackValue(value);
    return this;
  }

  public Argument<T> required() {
    option().required(true);
    return this;
  }

  /// Lets all subcommands accept an option too.
  public Argument<T> inherited() {
    option().scopeType(ScopeType.INHERIT);
    return this;
  }

  public Argument<T> parsedBy(Function<String, T> parse) {
    if (option == null) {
      requireNonNull(parameter).converters(new Converter<>(parse));
    } else {
      option.converters(new Converter<>(parse));
    }
    return this;
  }

  public Argument<T> optional() {
    requireNonNull(parameter).required(false).arity(parameter.arity().min(0));
    return this;
  }

  ArgSpec build() {
    spec = option == null ? requireNonNull(parameter).build() : option.build();
    return spec;
  }

  /// Returns the parsed value. An absent argument without a default is false, an empty list, or
  /// null.
  @Override
  @SuppressWarnings("NullAway") // T is nullable if the argument may be absent.
  public T get() {
    T value = spec.getValue();
    return value == null ? absent : value;
  }

  private OptionSpec.Builder option() {
    return requireNonNull(option, "not an option");
  }
}
