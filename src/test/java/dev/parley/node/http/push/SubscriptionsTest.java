package dev.parley.node.http.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {

  private final Subscriptions subscriptions = new Subscriptions(new PushServices(List.of()));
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

  private void add(String browser) {
    String endpoint = "https://fcm.googleapis.com/" + browser;
    subscriptions.add(user, endpoint, "ip", ClientNetwork.of("ip"), 0);
  }
}
