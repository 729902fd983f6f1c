package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.node.push.Subscriptions.TooMany;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Thousands of subscriptions, of one user or of many who are one.
@Tag("slow")
class SubscriptionFloodAttackTest {

  private static final VapidKey KEY = VapidKey.of(new byte[32]);

  private static final long NOW = TimeUnit.DAYS.toMillis(20_000);

  private final Subscriptions subscriptions = new Subscriptions(new PushServices(List.of()), KEY);

  @Test
  void a_user_has_at_most_five_subscriptions() {
    for (int i = 0; i < Subscriptions.PER_USER; i++) {
      add(1, i, "ip");
    }
    add(1, 5, "ip");
    add(1, 0, "ip");
    assertThat(subscriptions.of(user(1))).hasSize(Subscriptions.PER_USER);
  }

  @Test
  void one_ip_address_cannot_take_all_slots_with_throwaway_users() {
    for (int i = 0; i < Subscriptions.PER_IP; i++) {
      add(i, 0, "ip");
    }
    assertThatThrownBy(() -> add(1_000, 0, "ip")).isInstanceOf(TooMany.class);
    add(1_000, 0, "another");
    add(1, 0, "ip");
    subscriptions.add(
        user(1_001), endpoint(0), "ip", ClientNetwork.of("ip"), NOW + TimeUnit.DAYS.toMillis(1));
  }

  @Test
  void a_node_has_a_total_limit_and_drops_inactive_subscriptions() {
    for (int i = 0; i < Subscriptions.MAX; i++) {
      add(i, 0, i / 10);
    }
    assertThatThrownBy(() -> add(Subscriptions.MAX, 0, "ip")).isInstanceOf(TooMany.class);

    subscriptions.seen(user(7), NOW + 1_000);
    subscriptions.removeOld(NOW + Subscriptions.KEPT_MS + 1);
    assertThat(subscriptions.users()).containsExactly(user(7));
    assertThat(subscriptions.size()).isEqualTo(1);
    add(Subscriptions.MAX, 0, "ip");
  }

  @Test
  void a_hundred_ipv6_networks_keep_nobody_else_out_also_after_a_restart() {
    add(1, 0, "192.0.2.1");
    flood(i -> String.format(Locale.ROOT, "2001:db8:0:%x::1", i));
    Subscriptions restarted = new Subscriptions(new PushServices(List.of()), KEY);
    subscriptions.changes().forEach(restarted::read);

    for (Subscriptions full : List.of(subscriptions, restarted)) {
      for (String ip : List.of("192.0.2.1", "198.51.100.1", "2001:db8:1::1")) {
        full.add(user(2), endpoint(ip.hashCode()), ip, ClientNetwork.of(ip), NOW);
      }
      String more = "2001:db8:0:ffff::1";
      assertThatThrownBy(() -> full.add(user(3), endpoint(0), more, ClientNetwork.of(more), NOW))
          .isInstanceOf(TooMany.class);
      assertThat(full.of(user(1))).hasSize(1);
      assertThat(full.of(user(2))).hasSize(3);
      assertThat(full.size()).isEqualTo(Subscriptions.MAX);
    }
  }

  @Test
  void many_sites_of_one_provider_do_not_evict_an_office_of_another() {
    for (int i = 0; i < 200; i++) {
      add(i, 0, "192.0.2." + i);
    }
    flood(i -> String.format(Locale.ROOT, "2001:db8:%x::1", i));
    for (int i = 0; i < 1_000; i++) {
      add(1_000 + i, 0, String.format(Locale.ROOT, "2001:db8:%x::1", 1_000 + i));
    }

    assertThat(IntStream.range(0, 200)).allMatch(i -> subscriptions.of(user(i)).size() == 1);
  }

  @Test
  void a_network_loses_its_newest_subscription_first() {
    add(1, 0, "2001:db8::1");
    flood(i -> String.format(Locale.ROOT, "2001:db8:0:%x::1", 1 + i));

    add(2, 0, "192.0.2.1");

    assertThat(subscriptions.of(user(1))).hasSize(1);
    assertThat(subscriptions.of(user(100_000 + Subscriptions.MAX - 2))).isEmpty();
  }

  @Test
  void damaged_lines_and_hosts_that_are_not_allowed_any_more_are_left_out() {
    add(1, 0, "ip");
    List<Subscriptions.Entry> lines = subscriptions.changes();
    assertThat(subscriptions.changes()).isNull();
    Subscriptions read = new Subscriptions(new PushServices(List.of()), KEY);
    lines.forEach(read::read);
    for (String damaged :
        List.of("", "x", user(2) + " x - - https://fcm.googleapis.com/", "0x 1 - - https://x/")) {
      read.read(new Subscriptions.Entry(damaged, KEY));
    }
    read.read(
        new Subscriptions.Entry(user(2) + " " + NOW + " - - https://removed.example.org/x", KEY));
    assertThat(read.users()).containsExactly(user(1));
    assertThat(read.of(user(1))).isEqualTo(subscriptions.of(user(1)));
  }

  @Test
  void long_lists_of_mutes_are_limited_and_leave_room_for_short_ones() {
    Mutes longest = blocking(Mutes.MAX);
    int fitting = Subscriptions.MAX_MUTES / Mutes.MAX;
    IntStream.rangeClosed(0, fitting).forEach(i -> add(i, 0, i));
    IntStream.range(0, fitting).forEach(i -> subscriptions.mute(user(i), longest));

    assertThatThrownBy(() -> subscriptions.mute(user(fitting), longest))
        .isInstanceOf(TooMany.class);
    assertThat(subscriptions.mute(user(fitting), blocking(Subscriptions.SHORT_LIST))).isTrue();
    subscriptions.removeAll(user(0));
    assertThat(subscriptions.mute(user(fitting), longest)).isTrue();
  }

  @Test
  void mutes_survive_a_restart() {
    add(1, 0, "ip");
    add(1, 1, "ip");
    subscriptions.changes();
    subscriptions.mute(user(1), blocking(3));

    Subscriptions restarted = new Subscriptions(new PushServices(List.of()), KEY);
    subscriptions.changes().forEach(restarted::read);

    assertThat(restarted.of(user(1))).hasSize(2);
    assertThat(restarted.mutes(user(1)).has(user(2), NOW)).isTrue();
    assertThat(restarted.mutes(user(1)).has(user(3), NOW)).isFalse();
  }

  private static Mutes blocking(int count) {
    List<String> users = IntStream.range(0, count).mapToObj(i -> user(i).toString()).toList();
    return Mutes.fromJson(new JsonObject().put("blocked", users).toBuffer().getBytes());
  }

  private void add(int user, int browser, Object ip) {
    subscriptions.add(user(user), endpoint(browser), ip, ClientNetwork.of(ip.toString()), NOW);
  }

  /// Takes all free places, with a hundred users at each address.
  private void flood(IntFunction<String> address) {
    for (int i = 0; subscriptions.size() < Subscriptions.MAX; i++) {
      add(100_000 + i, 0, address.apply(i / Subscriptions.PER_IP));
    }
  }

  private static String endpoint(int browser) {
    return "https://updates.push.services.mozilla.com/wpush/v2/" + browser;
  }

  private static Address user(int number) {
    return Address.of(ByteBuffer.allocate(Address.LENGTH).putInt(number).array());
  }
}
