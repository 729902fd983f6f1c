package dev.parley.node.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RotatingTagTest {

  @Test
  void a_tag_outlasts_neither_its_hour_nor_a_restart() {
    RotatingTag tag = new RotatingTag();

    assertThat(tag.at(0))
        .isEqualTo(tag.at(Duration.ofMinutes(59).toNanos()))
        .isNotEqualTo(tag.at(Duration.ofHours(1).toNanos()))
        .isNotEqualTo(new RotatingTag().at(0));
  }
}
