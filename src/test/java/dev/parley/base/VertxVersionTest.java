package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VertxVersionTest {

  @ParameterizedTest
  @ValueSource(strings = {"5.0.7", "5.0.12", "5.1.0", "5.10.0-SNAPSHOT", "5.0.7.redhat-00001", ""})
  void a_supported_or_unknown_version_is_accepted(String version) {
    assertThat(VertxVersion.problemWith(version)).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.5.27", "5.0.0.CR8", "5.0.6", "6.0.7"})
  void another_version_is_named_with_the_supported_range(String version) {
    assertThat(VertxVersion.problemWith(version)).contains(version, "5.0.7 or a newer 5.x");
  }
}
