package dev.parley.node.monitoring;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli;
import dev.parley.client.e2ee.TestClock;
import dev.parley.crypto.SigningKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A private node compares its clock with those of the members who open event streams.
@Tag("slow")
@ExtendWith(VertxExtension.class)
class WrongServerClockTest {

  private final TestClock clock = new TestClock();
  @TempDir private Path directory;
  private TestNetwork network;
  private SigningKey ada;
  private SigningKey ben;

  @BeforeEach
  void found(Vertx vertx) {
    network = TestNetwork.found(vertx, directory, options -> options.withClock(clock));
    ada = network.addPerson(Role.ADMIN);
    ben = network.addPerson(Role.MEMBER);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void members_who_correct_their_clocks_reveal_the_wrong_one_until_it_is_set() {
    clock.advance(Duration.ofSeconds(45));
    listen(ada);
    listen(ben);

    await().untilAsserted(() -> assertThat(health()).contains("clock_differs", "ahead of"));
    String said =
        new InProcessCli().run("doctor", "--data", network.data("first").toString()).out();
    System.out.println(said);
    assertThat(said.replaceAll("\\s+", " ")).contains("timedatectl set-ntp true");

    clock.advance(Duration.ofSeconds(-45));
    await().untilAsserted(() -> assertThat(health()).doesNotContain("clock_differs"));
  }

  @Test
  void members_whose_requests_are_refused_as_stale_count_too() {
    clock.advance(Duration.ofHours(3));
    listen(ada);
    listen(ben);

    await().untilAsserted(() -> assertThat(health()).contains("clock_differs", "3 hours ahead"));
  }

  @Test
  void strangers_and_forged_requests_neither_raise_the_warning_nor_clear_it() throws IOException {
    listen(ada);
    listen(ben);
    for (Address user : new Address[] {ada.address(), ben.address()}) {
      assertThat(forge(user)).isEqualTo(401);
    }
    assertThat(freshHealth()).doesNotContain("clock_differs");

    clock.advance(Duration.ofHours(3));
    listen(SigningKey.random());
    listen(SigningKey.random());
    listen(ada);
    assertThat(freshHealth()).doesNotContain("clock_differs");

    listen(ben);
    await().untilAsserted(() -> assertThat(health()).contains("2 of the 2 members"));
  }

  private void listen(SigningKey key) {
    await(
        network
            .client(network.first(), key)
            .requests()
            .open(TestNetwork.url(network.first()), "/events", Duration.ZERO)
            .otherwiseEmpty());
  }

  private int forge(Address user) throws IOException {
    HttpURLConnection request =
        (HttpURLConnection)
            TestNetwork.url(network.first()).resolve("/events").toURL().openConnection();
    request.setRequestProperty("X-User", user.toString());
    request.setRequestProperty("X-Ts", Long.toString(clock.millis() - 3_600_000));
    request.setRequestProperty("X-Node", network.first().peerId().toString());
    request.setRequestProperty("X-Sig", SigningKey.random().sign(1, new byte[1]).toHex());
    request.setRequestProperty("X-Sig-Version", "1");
    return request.getResponseCode();
  }

  /// Moves the clock just past the age up to which the node caches its report.
  private String freshHealth() {
    clock.advance(Duration.ofSeconds(1));
    return health();
  }

  private String health() {
    String address = Addresses.of(network.first().peerId()).health();
    return network.<Buffer>ask(address, "overview").toString();
  }
}
