package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Notification;
import dev.parley.node.bus.Notification.Cause;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.RandomRecords;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushLimitsTest {

  private static final Address ADA = RecordFactory.user(1);

  private final PushLimits limits = new PushLimits();
  private final RandomRecords random = new RandomRecords(1);

  @ParameterizedTest
  @CsvSource({"TEXT, 140", "INVITATION, 140", "MENTION, 11", "REQUEST, 11"})
  void an_hour_of_flooding_causes_a_limited_number_of_pushes(Cause cause, int expected) {
    int pushes = 0;
    for (int ms = 0; ms <= 3_600_000; ms += 500) {
      int author = cause == Cause.REQUEST ? ms : 2;
      pushes += limits.tryAcquire(ADA, by(author, cause), ms) ? 1 : 0;
      pushes += limits.release(ms).size();
    }

    assertThat(pushes).isEqualTo(expected);
  }

  @Test
  void deferred_pushes_are_sent_later_as_one() {
    flood();

    assertThat(limits.release(29_999)).isEmpty();
    assertThat(limits.release(30_000)).containsExactly(ADA);
    assertThat(limits.hasDeferred()).isFalse();
  }

  @Test
  void a_flood_delays_neither_another_author_nor_another_recipient() {
    flood();

    assertThat(limits.tryAcquire(ADA, by(3, Cause.TEXT), 0)).isTrue();
    assertThat(limits.tryAcquire(RecordFactory.user(4), by(2, Cause.TEXT), 0)).isTrue();
    assertThat(limits.hasDeferred()).isFalse();
  }

  @Test
  void many_authors_together_wait_for_the_limit_of_the_user() {
    assertThat(
            IntStream.range(2, 100)
                .filter(author -> limits.tryAcquire(ADA, by(author, Cause.TEXT), 0)))
        .hasSize(30);
    assertThat(limits.release(1_000)).containsExactly(ADA);
  }

  @Test
  void a_flood_of_chats_or_hints_displaces_no_notification_of_another_author() {
    RecentNotifications recent = new RecentNotifications();
    Notification honest = by(3, Cause.MENTION);
    recent.add(honest);

    recent.add(
        new Notification(
            Cause.MENTION, honest.chat(), false, RecordFactory.user(2), random.hash(), 2));
    IntStream.range(0, 100).forEach(_ -> recent.add(by(2, Cause.TEXT)));

    assertThat(recent.list()).hasSize(RecentNotifications.MAX).contains(honest);
  }

  private void flood() {
    for (int i = 0; i < 100; i++) {
      limits.tryAcquire(ADA, by(2, Cause.TEXT), 0);
    }
  }

  private Notification by(int author, Cause cause) {
    return new Notification(
        cause, random.hash(), false, RecordFactory.user(author), random.hash(), 1);
  }
}
