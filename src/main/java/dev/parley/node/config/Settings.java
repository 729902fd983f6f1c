package dev.parley.node.config;

import dev.parley.base.Contract;
import dev.parley.base.Durations;
import dev.parley.base.MalformedException;
import dev.parley.node.InvalidSettingException;
import dev.parley.protocol.Access;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Settings by name, as text. Later sources replace earlier ones. Each read validates the value,
/// and its error says the name, the source and what would be valid.
public final class Settings {

  /// @param items null unless the source has a list
  private record Entry(String value, @Nullable List<String> items, String source) {}

  /// The source of settings that come from a JSON object.
  static final String JSON = "JSON";

  private final Map<String, Entry> entries = new LinkedHashMap<>();
  private final Set<String> known = new TreeSet<>();

  /// The names that were read with another value than their default.
  private final Set<String> changed = new TreeSet<>();

  private final List<IgnoredSettings> ignored = new ArrayList<>();

  /// Environment variables of other software, by the name of the setting that they set.
  private final Map<String, String> variableAliases = new LinkedHashMap<>();

  Settings() {}

  void put(String name, String value, String source) {
    entries.put(name, new Entry(value, null, source));
  }

  void put(String name, List<String> items, String source) {
    entries.put(name, new Entry(String.join(",", items), List.copyOf(items), source));
  }

  boolean has(String name) {
    return entries.containsKey(name);
  }

  public String text(String name, String otherwise) {
    String text = raw(name);
    return text == null ? otherwise : compared(name, text, otherwise);
  }

  /// Notes whether the value differs from the default, and returns it.
  private <T> T compared(String name, T value, @Nullable T otherwise) {
    if (!value.equals(otherwise)) {
      changed.add(name);
    }
    return value;
  }

  private @Nullable String raw(String name) {
    known.add(name);
    Entry entry = entries.get(name);
    if (entry != null && entry.items() != null) {
      throw wrong(name, "must not be a list");
    }
    return entry == null ? null : entry.value();
  }

  public long number(String name, long otherwise, long min, long max) {
    String text = raw(name);
    if (text == null) {
      return otherwise;
    }
    try {
      long value = Long.parseLong(text.trim());
      if (value >= min && value <= max) {
        return compared(name, value, otherwise);
      }
    } catch (NumberFormatException _) {
      // Reported below, like a number out of range.
    }
    throw wrong(name, String.format(Locale.ROOT, "must be a whole number from %d to %d", min, max));
  }

  public int integer(String name, int otherwise, int min, int max) {
    return (int) number(name, otherwise, min, max);
  }

  public boolean flag(String name, boolean otherwise) {
    String text = text(name, String.valueOf(otherwise));
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw wrong(name, "must be true or false");
    };
  }

  public Duration duration(String name, Duration otherwise, Duration max) {
    String text = raw(name);
    if (text == null) {
      return otherwise;
    }
    try {
      Duration value = Durations.parse(text.trim());
      if (!value.isZero() && value.compareTo(max) <= 0) {
        return compared(name, value, otherwise);
      }
    } catch (MalformedException _) {
      // Reported below, like a time out of range.
    }
    throw wrong(
        name,
        "must be a time such as \"100ms\", \"30s\" or \"5m\", at most " + max.toSeconds() + "s");
  }

  @Contract("_, !null -> !null")
  public @Nullable Path path(String name, @Nullable Path otherwise) {
    String text = raw(name);
    if (text == null) {
      return otherwise;
    }
    try {
      if (!text.isBlank()) {
        return compared(name, Path.of(text), otherwise);
      }
    } catch (InvalidPathException _) {
      if (!text.chars().allMatch(c -> c < 128)) {
        throw wrong(name, "cannot be used in this locale: set LANG=C.UTF-8");
      }
    }
    throw wrong(name, "must be the name of a file or directory");
  }

  public List<String> list(String name, List<String> otherwise) {
    List<String> items = items(name);
    return items == null ? otherwise : compared(name, items, otherwise);
  }

  private @Nullable List<String> items(String name) {
    Entry entry = entries.get(name);
    if (entry != null && entry.items() != null) {
      return entry.items();
    }
    String text = raw(name);
    if (text == null) {
      return null;
    }
    return Arrays.stream(text.split(",")).map(String::trim).filter(s -> !s.isEmpty()).toList();
  }

  /// Parses each item of a list.
  ///
  /// @param kind the kind of the items for the error, in the plural
  public <T> List<T> list(String name, List<T> otherwise, Function<String, T> parse, String kind) {
    List<String> texts = items(name);
    if (texts == null) {
      return otherwise;
    }
    try {
      return compared(name, texts.stream().map(parse).toList(), otherwise);
    } catch (MalformedException e) {
      throw wrong(name, "must list " + kind + ": " + e.getMessage());
    }
  }

  public <E extends Enum<E>> E choice(String name, E otherwise, Class<E> type) {
    String text = raw(name);
    if (text == null) {
      return otherwise;
    }
    for (E constant : type.getEnumConstants()) {
      if (named(constant).equals(text)) {
        return compared(name, constant, otherwise);
      }
    }
    String all =
        String.join(", ", Arrays.stream(type.getEnumConstants()).map(Settings::named).toList());
    throw wrong(name, "must be one of " + all);
  }

  private static String named(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Returns the error for a setting. It quotes the value, unless that is a secret.
  public InvalidSettingException wrong(String name, @Nullable String what) {
    Entry entry = entries.get(name);
    return new InvalidSettingException(
        entry == null || name.endsWith("secret")
            ? name + " " + what
            : String.format(
                Locale.ROOT, "%s = %s (%s) %s", name, entry.value(), entry.source(), what));
  }

  /// Marks settings as having no effect, so that the node names them at its start. Read them first:
  /// those that are at their defaults are left out.
  ///
  /// @param advice why they have none, and what to do instead
  /// @param names a name that ends with a dot stands for its whole table
  public void ignore(String advice, String... names) {
    ignoreAt(Set.of(Access.values()), advice, names);
  }

  /// Marks settings as having no effect in the given access modes.
  void ignoreAt(Set<Access> at, String advice, String... names) {
    List<String> found = changed.stream().filter(name -> isAmong(name, names)).toList();
    if (!found.isEmpty()) {
      ignored.add(new IgnoredSettings(found, at, advice));
    }
  }

  private static boolean isAmong(String name, String... names) {
    return Arrays.stream(names)
        .anyMatch(one -> one.endsWith(".") ? name.startsWith(one) : name.equals(one));
  }

  List<IgnoredSettings> ignored() {
    return List.copyOf(ignored);
  }

  /// Declares a second environment variable for a setting. It overrides the file; the setting's
  /// `PARLEY_…` variable and its flag override it.
  public void declareVariableAlias(String name, String variable) {
    variableAliases.put(name, variable);
  }

  /// Applies the declared aliases that are set and not blank.
  void readVariableAliases(Map<String, String> environment) {
    variableAliases.forEach((name, variable) -> {
      String value = environment.getOrDefault(variable, "");
      if (!value.isBlank()) {
        put(name, value, variable);
      }
    });
  }

  /// Returns the names of the settings read so far.
  Set<String> known() {
    return Set.copyOf(known);
  }

  /// Whether a name is the TOML table of some known setting.
  boolean isTable(String name) {
    return known.stream().anyMatch(other -> other.startsWith(name + "."));
  }

  /// Rejects settings that were never read, so that no typo is ignored.
  void refuseUnknown() {
    for (Map.Entry<String, Entry> entry : entries.entrySet()) {
      if (!known.contains(entry.getKey())) {
        String name = entry.getKey();
        String meant =
            isTable(name)
                ? " but a table: " + tableAdvice(name, entry.getValue().source())
                : SpellingSuggestion.of(name, known)
                    .map(similar -> "; did you mean " + similar + "?")
                    .orElse("");
        throw new InvalidSettingException(
            String.format(
                Locale.ROOT, "%s (%s) is not a setting%s", name, entry.getValue().source(), meant));
      }
    }
  }

  private static String tableAdvice(String table, String source) {
    return source.equals(JSON)
        ? "its value must be an object"
        : String.format(Locale.ROOT, "put its settings below a line [%s]", table);
  }
}
