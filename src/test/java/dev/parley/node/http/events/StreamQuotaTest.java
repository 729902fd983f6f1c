package dev.parley.node.http.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.http.events.StreamQuota.Slot;
import dev.parley.node.http.request.HttpError;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.RandomRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StreamQuotaTest {

  private final RandomRecords random = new RandomRecords(1);
  private final List<Object> lost = new ArrayList<>();

  private final AtomicLong nanos = new AtomicLong();

  /// Of 16 connections, 12 may be streams.
  private final StreamQuota quota =
      new StreamQuota(EventStreamLimits.defaults().withCounts(2, 8), 16, nanos::get);

  private Slot take(Object ip) {
    return quota.take(ip, random.address(), _ -> lost.add(ip));
  }

  @Test
  void a_user_is_present_between_two_polls_but_not_for_longer() {
    Address alice = random.address();
    Slot poll = quota.take("1", alice, _ -> {});
    quota.expectPoll(alice);
    quota.free(poll);

    nanos.addAndGet(StreamQuota.POLL_GAP.toNanos() - 1);
    assertThat(quota.has(alice)).isTrue();
    nanos.incrementAndGet();
    assertThat(quota.has(alice)).isFalse();
  }

  @Test
  void the_limit_per_user_applies_across_addresses() {
    Address alice = random.address();
    Slot first = quota.take("1", alice, _ -> {});
    quota.take("2", alice, _ -> {});

    assertThatThrownBy(() -> quota.take("3", alice, _ -> {})).hasMessageContaining("address");

    quota.free(first);
    quota.free(first);
    quota.take("3", alice, _ -> {});
    assertThatThrownBy(() -> quota.take("3", alice, _ -> {})).isInstanceOf(HttpError.class);
  }

  @Test
  void the_limit_per_ip_address_applies_across_users() {
    for (int i = 0; i < 8; i++) {
      take("1");
    }

    assertThatThrownBy(() -> take("1")).hasMessageContaining("IP address");
    take("2");
    assertThat(quota.size()).isEqualTo(9);
  }

  @Test
  void at_the_total_limit_the_ip_address_with_the_most_streams_loses_one() {
    for (int i = 0; i < 8; i++) {
      take("greedy");
    }
    for (int i = 0; i < 11; i++) {
      take("other " + i);
    }

    assertThatThrownBy(() -> take("one more")).hasMessageContaining("node");
    assertThat(lost).containsOnly("greedy").hasSize(7);
    assertThat(quota.size()).isEqualTo(12);
  }
}
