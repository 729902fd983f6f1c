package dev.parley;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The part of the chart's check that needs no Helm. `src/test/deployment/helm/run` does the rest.
class HelmChartTest {

  private static final Pattern VARIABLE = Pattern.compile("PARLEY_[A-Z0-9_]+(?=\"|\\R)");

  /// A node does not start with an unknown variable.
  @Test
  void every_variable_of_the_pods_is_a_setting() throws IOException {
    JsonNode settings = new TomlMapper().readTree(Files.readString(Path.of("conf/node.toml")));
    String pods = Files.readString(Path.of("conf/helm/parley/templates/statefulset.yaml"));

    assertThat(VARIABLE.matcher(pods).results().map(MatchResult::group))
        .contains("PARLEY_DATA", "PARLEY_JOIN")
        .isSubsetOf(variables("PARLEY", settings).toList());
  }

  private static Stream<String> variables(String name, JsonNode setting) {
    return setting.isObject()
        ? setting.properties().stream()
            .flatMap(entry -> variables(name + "_" + entry.getKey(), entry.getValue()))
        : Stream.of(name.toUpperCase(Locale.ROOT));
  }
}
