package dev.parley.node.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.server.MemoryBudget.Lease;
import dev.parley.protocol.records.Pieces;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Outsiders fill the memory for long bodies, and send just fast enough not to stall.
class TricklingBodiesAttackTest {

  private static final long PIECE = Pieces.PIECE_BYTES + MemoryBudget.MIN_BYTES;
  private static final int SLOTS = 40;

  private long now = 1;
  private final MemoryBudget budget =
      new MemoryBudget(2 * SLOTS * PIECE, 1_000, () -> now, new MemoryBudget.Gauges());
  private final List<Lease> trickling = new ArrayList<>();
  private final List<String> closed = new ArrayList<>();
  private final List<String> granted = new ArrayList<>();

  @Test
  void a_member_s_piece_gets_the_memory_of_a_slow_body_before_the_outsiders_that_wait() {
    fill(4, PIECE);
    for (int i = 0; i < 20; i++) {
      queue("ip " + i % 4, "outsider", PIECE, true);
    }
    queue("home", "piece", PIECE, true);

    trickle(1);
    assertThat(closed).isEmpty();
    trickle(1);
    assertThat(closed).hasSize(1);
    assertThat(granted).containsExactly("piece");
  }

  @Test
  void shorter_bodies_do_not_take_the_room_that_is_made_for_a_piece() {
    fill(4, PIECE / 4);
    for (int i = 0; i < 20; i++) {
      queue("ip " + i % 4, "outsider", PIECE / 4, true);
    }
    queue("home", "piece", PIECE, true);

    trickle(2);
    assertThat(closed).hasSize(4);
    assertThat(granted).containsExactly("piece");
  }

  @Test
  void outsiders_cannot_displace_the_only_body_of_an_address() {
    fill(SLOTS, PIECE);
    queue("outside", "outsider", PIECE, true);

    trickle(3);
    assertThat(closed).isEmpty();
  }

  @Test
  void texts_and_reads_overtake_their_user_s_waiting_piece() {
    fill(SLOTS, PIECE);
    queue("home", "piece", PIECE, true);

    assertThat(budget.take("home", "user", 1_000, true)).isNotNull();
    assertThat(budget.take("home", "user", 3 * Pieces.PIECE_BYTES, false)).isNotNull();
    assertThat(budget.take("home", "user", PIECE, true)).isNull();
  }

  @Test
  void a_text_that_must_wait_too_is_served_before_its_user_s_pieces() {
    Lease all = budget.take("other", "user", 2 * SLOTS * PIECE, false);
    queue("home", "upload", PIECE, true);
    queue("home", "download", Pieces.PIECE_BYTES, false);
    queue("home", "first text", 2_000, true);
    queue("home", "second text", 1_000, true);

    all.release();
    assertThat(granted).containsExactly("first text", "second text", "download", "upload");
  }

  private void fill(int addresses, long bytes) {
    for (int i = 0; i < SLOTS * PIECE / bytes; i++) {
      String ip = "ip " + i % addresses;
      Lease lease = budget.take(ip, "key " + i, bytes, true);
      lease.startTransfer(() -> {
        closed.add(ip);
        lease.release();
      });
      trickling.add(lease);
    }
  }

  private void queue(String ip, String name, long bytes, boolean body) {
    budget.queue(ip, "user", bytes, body, () -> granted.add(name), () -> {});
  }

  private void trickle(int seconds) {
    now += seconds * 1_000_000_000L;
    trickling.forEach(Lease::progress);
    budget.tick();
  }
}
