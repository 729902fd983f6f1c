package dev.parley.node.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.MemoryBudget.Lease;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {

  private static final long TOTAL = 64L << 20;
  private static final long MIB = 1 << 20;
  private static final long SECOND = 1_000_000_000L;

  private final MemoryBudget.Gauges gauges = new MemoryBudget.Gauges();
  private long now = 1;
  private final MemoryBudget budget = new MemoryBudget(TOTAL, 100, () -> now, gauges);
  private final List<String> granted = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();

  private List<Lease> takeAll(Object ip, Object user) {
    List<Lease> taken = new ArrayList<>();
    for (Lease next = take(ip, user); next != null; next = take(ip, user)) {
      taken.add(next);
    }
    return taken;
  }

  private Lease take(Object ip, Object user) {
    return budget.take(ip, user, MIB, false);
  }

  private Lease queue(String ip, String user) {
    return budget.queue(
        ip, user, MIB, false, () -> granted.add(ip + user), () -> refused.add(ip + user));
  }

  @Test
  void one_user_gets_a_third_and_one_address_half_of_it() {
    assertThat(takeAll("ip", "alice")).hasSize(21);
    for (int i = 0; i < 100; i++) {
      takeAll("ip", "user " + i);
    }

    assertThat(budget.used()).isBetween(28 * MIB, 32 * MIB);
  }

  @Test
  void a_small_request_fits_however_many_clients_are_greedy() {
    for (int i = 0; i < 200; i++) {
      takeAll("ip " + i, "user");
    }

    assertThat(budget.take("late", "user", 0, false)).isNotNull();
    assertThat(budget.used()).isLessThanOrEqualTo(TOTAL);
  }

  @Test
  void a_request_larger_than_the_budget_runs_when_nothing_else_is_held() {
    Lease small = budget.take("ip", "a", 0, false);
    assertThat(budget.take("ip", "b", 2 * TOTAL, false)).isNull();

    small.release();
    assertThat(budget.take("ip", "b", 2 * TOTAL, false)).isNotNull();
  }

  @Test
  void waiting_requests_take_turns_by_address_and_by_user() {
    Lease all = budget.take("3", "x", TOTAL, false);
    for (int i = 0; i < 3; i++) {
      queue("1", "a");
    }
    queue("1", "b");
    queue("2", "a");

    all.release();
    assertThat(granted).containsExactly("1a", "2a", "1b", "1a", "1a");
  }

  @Test
  void a_request_that_waits_too_long_is_refused() {
    takeAll("ip", "a");
    queue("ip", "a");
    now += 4 * SECOND;
    budget.tick();
    assertThat(refused).isEmpty();

    now += 2 * SECOND;
    budget.tick();
    assertThat(refused).containsExactly("ipa");
    assertThat(budget.waiting()).isZero();
    assertThat(gauges.refused()).hasValue(1);
  }

  @Test
  void a_full_queue_evicts_from_the_client_with_the_most_entries() {
    takeAll("1", "a");
    for (int i = 0; i < 100; i++) {
      queue("1", "a");
    }
    queue("1", "a");
    assertThat(refused).containsExactly("1a");

    takeAll("2", "b");
    queue("2", "b");
    queue("1", "c");
    assertThat(refused).containsExactly("1a", "1a", "1a");
    assertThat(budget.waiting()).isEqualTo(100);
  }

  @Test
  void a_stalled_client_is_closed_when_others_wait() {
    List<String> closed = new ArrayList<>();
    List<Lease> held = takeAll("ip", "a");
    for (Lease lease : held) {
      lease.startTransfer(() -> {
        closed.add("closed");
        lease.release();
      });
    }
    now += 3 * SECOND;
    budget.tick();
    assertThat(closed).isEmpty();

    held.getFirst().progress();
    queue("ip", "a");
    budget.tick();
    assertThat(closed).hasSize(1);
    assertThat(granted).hasSize(1);
    assertThat(held.getFirst()).satisfies(moving -> moving.release());
  }

  @Test
  void pending_long_bodies_use_at_most_half_of_the_budget() {
    int bodies = 0;
    for (int i = 0; i < 200; i++) {
      bodies += budget.take("ip " + i, "user", MIB, true) == null ? 0 : 1;
    }

    assertThat(bodies).isEqualTo(32);
    assertThat(budget.take("reader", "user", MIB, false)).isNotNull();
  }

  @Test
  void an_estimate_is_corrected_and_lets_others_in() {
    List<Lease> held = takeAll("ip", "a");
    queue("ip", "a");
    held.getFirst().resize(1_000);

    assertThat(granted).hasSize(1);
  }

  @Test
  void nothing_is_held_after_all_is_released() {
    List<Lease> held = takeAll("ip", "a");
    Lease waits = queue("ip", "b");
    Lease gone = queue("other", "c");
    gone.release();
    held.forEach(Lease::release);
    held.forEach(Lease::release);
    waits.release();

    assertThat(budget.used()).isZero();
    assertThat(budget.waiting()).isZero();
    assertThat(budget.addresses()).isZero();
    assertThat(gauges.used()).hasValue(0);
    assertThat(gauges.waiting()).hasValue(0);
  }
}
