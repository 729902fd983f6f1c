package dev.parley.node.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.MalformedException;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {

  private static final VapidKey KEY = VapidKey.of(new byte[32]);

  private final Subscriptions subscriptions = new Subscriptions(new PushServices(List.of()), KEY);
  private final Address user = SigningKey.random().address();

  @Test
  void only_the_first_subscription_of_a_user_is_reported() {
    List<Address> reported = new ArrayList<>();
    subscriptions.onNewUser(reported::add);

    add("phone");
    add("phone");
    add("laptop");
    assertThat(reported).containsExactly(user);

    subscriptions.removeAll(user);
    add("phone");
    assertThat(reported).containsExactly(user, user);
  }

  @Test
  void a_sixth_browser_replaces_the_least_recently_renewed_one() {
    List.of("a", "b", "c", "d", "e", "a").forEach(this::add);
    subscriptions.seen(user, 1_000);

    add("f");

    assertThat(browsers()).containsExactlyInAnyOrder("/a", "/c", "/d", "/e", "/f");
  }

  @Test
  void the_order_of_renewals_survives_a_restart() {
    List.of("a", "b", "c", "d", "e").forEach(this::add);
    subscriptions.changes();
    add("a");
    List<Subscriptions.Entry> saved = subscriptions.changes();
    subscriptions.removeAll(user);
    saved.forEach(subscriptions::read);

    add("f");

    assertThat(browsers()).containsExactlyInAnyOrder("/a", "/c", "/d", "/e", "/f");
  }

  @Test
  void an_invalid_endpoint_replaces_nothing() {
    List.of("a", "b", "c", "d", "e").forEach(this::add);

    assertThatThrownBy(() -> add("not a path")).isInstanceOf(MalformedException.class);

    assertThat(browsers()).hasSize(5);
  }

  private List<String> browsers() {
    return subscriptions.of(user).stream().map(Subscription::target).toList();
  }

  private void add(String browser) {
    String endpoint = "https://fcm.googleapis.com/" + browser;
    subscriptions.add(user, endpoint, "ip", ClientNetwork.of("ip"), 0);
  }
}
