package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page on limits names every constant that caps a count, with its value. */
@Tag("check")
class LimitsPageTest {

  private static final Path PAGE = Path.of("src/main/resources/docs/reference/limits.md");
  private static final Path JAVA = Path.of("src/main/java");
  private static final Path WEB = Path.of("src/main/web/src");

  private static final Pattern DECLARATION =
      Pattern.compile("(?:static final (?:int|long)|const) ([A-Z][A-Z_]*) =\\s+([^;]+);");
  private static final Pattern CAP = Pattern.compile(".*[.:](MAX|MOST)(_[A-Z_]+)?");

  /** The last word of a name that limits a time, a size or a number's range, and not a count. */
  private static final Pattern NO_COUNT =
      Pattern.compile(
          ".*_(MS|MILLIS|MICROS|NANOS|SECONDS|MINUTES|AGE"
              + "|BYTES|BITS|CHARS|LENGTH|DEPTH|WIDTH|HEIGHT|SIDE|PIXELS|WINDOW|CREDIT"
              + "|TEXT|NAME|LINE|ID|KEY|HASH|TYPE|TOPIC|PROTOCOL|VERSION|VARIANT|EXTENSION"
              + "|FRAME|MESSAGE|REQUEST|RECORD|HEAD|PAYLOAD|CONTENT|DATA|JSON|FILE|PART|ITEM|CHUNK"
              + "|PLAINTEXT|CIPHERTEXT|SIGNATURE|PROOF|OVERHEAD|CONTROL|VARINT|FOLDED|POSITION"
              + "|READ|WRITE|WRITTEN|PORT|EXACT|MIDDLE|LETTER)");

  private static final Pattern NAME = Pattern.compile("`([\\w/.-]+[.:][A-Z][A-Z_]*)`");
  private static final Pattern NUMBER = Pattern.compile("([\\d_]+)L?(?: << (\\d+))?");

  /** The expressions of all constants, by {@code Class.NAME} or {@code file.ts:NAME}. */
  private static final Map<String, String> CONSTANTS = new TreeMap<>();

  /** A constant on the page, with the value column of its row. */
  private record Listed(String name, String values) {}

  private static final List<Listed> LISTED = new ArrayList<>();

  @BeforeAll
  static void read() throws IOException {
    for (Path file : files(JAVA)) {
      readConstants(file, file.getFileName().toString().replace(".java", "."));
    }
    for (Path file : files(WEB)) {
      readConstants(file, WEB.relativize(file).toString().replace('\\', '/') + ":");
    }
    for (String line : Files.readAllLines(PAGE)) {
      String[] cells = line.split("\\|");
      if (cells.length > 3) {
        NAME.matcher(cells[3])
            .results()
            .forEach(name -> LISTED.add(new Listed(name.group(1), cells[2])));
      }
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(file -> file.toString().matches(".*\\.(java|tsx?)")).toList();
    }
  }

  private static void readConstants(Path file, String prefix) throws IOException {
    DECLARATION
        .matcher(Files.readString(file))
        .results()
        .forEach(constant -> CONSTANTS.put(prefix + constant.group(1), constant.group(2)));
  }

  @Test
  void every_constant_that_caps_a_count_is_on_the_page() {
    List<String> listed = LISTED.stream().map(Listed::name).toList();

    assertThat(CONSTANTS.keySet().stream().filter(CAP.asMatchPredicate()))
        .filteredOn(name -> !NO_COUNT.matcher(name).matches() && !listed.contains(name))
        .as("missing in " + PAGE)
        .isEmpty();
  }

  @Test
  void every_constant_on_the_page_exists() {
    assertThat(LISTED).isNotEmpty().filteredOn(one -> !CONSTANTS.containsKey(one.name())).isEmpty();
  }

  @Test
  void the_values_on_the_page_are_those_of_the_code() {
    for (Listed one : LISTED) {
      Matcher number = NUMBER.matcher(CONSTANTS.getOrDefault(one.name(), ""));
      if (number.matches()) {
        int shift = number.group(2) == null ? 0 : Integer.parseInt(number.group(2));
        long value = Long.parseLong(number.group(1).replace("_", "")) << shift;
        assertThat(one.values().strip().split(", "))
            .as(one.name())
            .contains(String.format(Locale.ROOT, "%,d", value).replace(',', ' '));
      }
    }
  }
}
