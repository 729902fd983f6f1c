package dev.parley.cli.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.shell.TimeText;
import dev.parley.client.chat.ChatMessages;
import java.time.Instant;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChatFormatTest {

  @ParameterizedTest
  @CsvSource({
    "Europe/Berlin, 2026-03-29T00:59:00Z, 2026-03-29T01:59+01:00",
    "Europe/Berlin, 2026-03-29T01:00:00Z, 2026-03-29T03:00+02:00",
    "Asia/Kathmandu, 2026-12-31T20:00:00Z, 2027-01-01T01:45+05:45",
    "America/St_Johns, 2026-01-01T00:00:00Z, 2025-12-31T20:30-03:30"
  })
  void a_time_uses_the_utc_offset_of_its_own_date(String zone, Instant time, String local) {
    assertThat(TimeText.localTime(time, TimeZone.getTimeZone(zone))).hasToString(local);
  }

  @Test
  void a_time_out_of_range_is_clamped_to_the_last_year() {
    assertThat(
            TimeText.localTime(ChatMessages.time(Long.MAX_VALUE), TimeZone.getTimeZone("UTC"))
                .getYear())
        .isEqualTo(9999);
  }
}
