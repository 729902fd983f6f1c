package dev.parley.cli;

import static dev.parley.StableApi.stable;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.StableApi;
import dev.parley.cli.shell.Terminal;
import dev.parley.client.content.Content;
import dev.parley.node.config.SettingNames;
import dev.parley.node.http.request.Endpoint;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Compares what users can depend on with a checked-in list, so that each change is a decision.
class PublicSurfaceTest {

  private static final Path EXPECTED = Path.of("src/test/resources/public-surface.txt");
  private static final Path ACTUAL = Path.of("target/public-surface.txt");

  @Test
  void the_product_has_exactly_the_listed_surface() throws IOException {
    List<String> actual =
        Stream.of(
                section("command", commands(RootCommand.commandLine(Terminal.system()))),
                section(
                    "command",
                    inSource(
                        "java/dev/parley/cli/chat/LineChat.java",
                        "(?m)^ +(/\\w+) ",
                        "parley chat $1")),
                section("setting", SettingNames.all().stream()),
                section(
                    "route",
                    Stream.of(Endpoint.values())
                        .map(route -> route.template() + " " + route.method())),
                section(
                    "gateway",
                    inSource("java/dev/parley/cli/bot/TelegramApi.java", "case (\".*\") ->", "$1")),
                section(
                    "message-type java",
                    Stream.of(Content.Type.values())
                        .filter(type -> type.number() >= 0)
                        .map(type -> type + " " + type.number())),
                section(
                    "message-type web",
                    inSource(
                        "web/src/engine/protocol/content.ts",
                        "const (?!MAX_)([A-Z_]+) = (\\d+);",
                        "$1 $2")),
                section(
                    "java",
                    StableApi.markedTypes().stream()
                        .flatMap(StableApi::withNested)
                        .flatMap(PublicSurfaceTest::declarations)))
            .flatMap(List::stream)
            .toList();
    Files.write(ACTUAL, actual);
    List<String> expected = Files.readAllLines(EXPECTED);

    Stream<String> added =
        actual.stream().filter(line -> !expected.contains(line)).map(line -> "+ " + line);
    Stream<String> removed =
        expected.stream().filter(line -> !actual.contains(line)).map(line -> "- " + line);
    assertThat(Stream.concat(added, removed))
        .as("The public surface has changed. If that is intended: cp %s %s", ACTUAL, EXPECTED)
        .isEmpty();
  }

  private static List<String> section(String kind, Stream<String> items) {
    List<String> lines = items.sorted().map(item -> kind + " " + item).toList();
    assertThat(lines).as(kind).isNotEmpty();
    return lines;
  }

  private static Stream<String> commands(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    String arguments =
        spec.args().stream()
            .filter(argument -> !argument.inherited())
            .map(argument -> " " + nameOf(argument))
            .collect(Collectors.joining());
    return Stream.concat(
        Stream.of(spec.qualifiedName() + arguments),
        command.getSubcommands().values().stream().flatMap(PublicSurfaceTest::commands));
  }

  private static String nameOf(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  /// Finds the entries of a table that exists only as source code.
  private static Stream<String> inSource(String file, String regex, String format)
      throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(Path.of("src/main", file)))
        .results()
        .map(match -> match.group().replaceFirst(regex, format));
  }

  private static Stream<String> declarations(Class<?> type) {
    Stream<String> members =
        Stream.of(
                stable(type.getDeclaredFields()).map(Field::toGenericString),
                stable(type.getDeclaredConstructors()).map(Executable::toGenericString),
                stable(type.getDeclaredMethods())
                    .filter(method ->
                        !Set.of("equals", "hashCode", "toString").contains(method.getName()))
                    .map(Executable::toGenericString))
            .flatMap(some -> some)
            .map(signature ->
                signature
                    .replace(type.getName() + ".", "")
                    .replaceAll("public |synchronized |\\b([a-z]\\w*\\.)+(?=[A-Z])", ""));
    return Stream.concat(
        Stream.of(type.getName()), members.map(member -> type.getName() + ": " + member));
  }
}
