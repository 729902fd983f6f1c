package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Host;
import dev.parley.libp2p.address.Multiaddr;
import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnAddressesTest {

  private static final String LOOPBACK = "/ip4/127.0.0.1/tcp/4001";
  private static final String LAN = "/ip4/192.168.1.5/tcp/4001";
  private static final String LOCAL_URL = "http://127.0.0.1:3000";
  private static final String SERVER = "https://chat.example.org";

  /// A node with a URL and addresses; `joinedAt` is null for the first node.
  private static OwnAddresses node(String joinedAt, String url, String... addresses) {
    List<Multiaddr> own = Stream.of(addresses).map(Multiaddr::parseOrUrl).toList();
    Host host =
        (Host)
            Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (_, _, _) -> own);
    List<Multiaddr> introducers = Stream.ofNullable(joinedAt).map(Multiaddr::parseOrUrl).toList();
    Future<URI> known = Future.succeededFuture(URI.create(url));
    return new OwnAddresses(host, new RosterOptions(null, introducers, "", known, false, false));
  }

  @Test
  void a_node_at_home_publishes_and_dials_nothing_on_loopback() {
    OwnAddresses home = node(SERVER, LOCAL_URL, LOOPBACK);

    assertThat(home.published()).isEmpty();
    assertThat(home.publishedUrl()).isNull();
    assertThat(home.mayDial(Multiaddr.parseOrUrl(LOCAL_URL))).isFalse();
    assertThat(home.mayDial(Multiaddr.parseOrUrl(SERVER))).isTrue();
    assertThat(home.mayDial(Multiaddr.parse(LAN))).isTrue();
  }

  @Test
  void nodes_on_one_machine_use_loopback() {
    OwnAddresses second = node("http://127.0.0.1:3001", LOCAL_URL, LOOPBACK);

    assertThat(second.published()).containsExactly(Multiaddr.parse(LOOPBACK));
    assertThat(second.publishedUrl()).hasToString(LOCAL_URL);
    assertThat(second.mayDial(Multiaddr.parse(LOOPBACK))).isTrue();
  }

  @Test
  void a_server_publishes_a_tcp_address_only_if_it_listens_there() {
    OwnAddresses onePort = node(null, SERVER, SERVER, LOOPBACK);

    assertThat(onePort.published()).isEmpty();
    assertThat(onePort.publishedUrl()).hasToString(SERVER);
    assertThat(node(null, SERVER, SERVER, LAN).published())
        .containsExactly(Multiaddr.parse("/dns/chat.example.org/tcp/4001"), Multiaddr.parse(LAN));
  }

  @Test
  void a_server_dials_no_url_in_its_own_network() {
    OwnAddresses server = node(null, SERVER, SERVER, LOOPBACK);

    assertThat(server.mayDial(Multiaddr.parseOrUrl("http://192.168.1.1/admin"))).isFalse();
  }
}
