package dev.parley.libp2p.autonat;

import static dev.parley.libp2p.autonat.AutoNat.Reachability.REACHABLE;
import static dev.parley.libp2p.autonat.AutoNat.Reachability.UNKNOWN;
import static dev.parley.libp2p.autonat.AutoNat.Reachability.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.autonat.AutoNatHosts.Node;
import dev.parley.libp2p.autonat.AutoNatMessage.Request;
import dev.parley.libp2p.autonat.AutoNatMessage.Response;
import dev.parley.libp2p.autonat.AutoNatMessage.Status;
import dev.parley.libp2p.peers.TestPeers;
import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class AutoNatTest {

  private final AutoNatHosts hosts = new AutoNatHosts();

  @Test
  void a_host_learns_from_one_peer_that_others_can_dial_it() {
    Node host = hosts.start(1);
    hosts.connect(host, hosts.start(2));
    assertThat(host.autoNat.reachability()).isEqualTo(UNKNOWN);

    hosts.time.run(60_000);

    assertThat(host.autoNat.reachability()).isEqualTo(REACHABLE);
    assertThat(host.changes).isEqualTo(1);
  }

  @Test
  void a_host_that_nobody_can_dial_learns_that_too() {
    Node host = hosts.start(1, 4999);
    hosts.connect(host, hosts.start(2));
    hosts.time.run(60_000);

    assertThat(host.autoNat.reachability()).isEqualTo(UNREACHABLE);
  }

  @Test
  void a_closed_tcp_port_does_not_make_a_host_with_a_web_socket_unreachable() {
    Multiaddr closed = Multiaddr.parse("/ip4/1.1.1.1/tcp/4999");
    Node host = hosts.start(1, List.of(Multiaddr.parse("/dns/a.example/tcp/443/tls/ws"), closed));
    hosts.connect(host, hosts.start(2));
    hosts.time.run(60_000);

    assertThat(host.autoNat.reachability()).isEqualTo(UNKNOWN);
  }

  @Test
  void the_dial_back_leaves_no_connection() {
    Node host = hosts.start(1);
    Node other = hosts.start(2);
    hosts.connect(host, other);
    hosts.time.run(60_000);

    assertThat(other.dialler.connections()).isEmpty();
    assertThat(host.host.connections()).hasSize(1);
  }

  @Test
  void without_peers_nothing_is_known_and_old_answers_expire() {
    Node host = hosts.start(1);
    Node other = hosts.start(2);
    hosts.connect(host, other);
    hosts.time.run(60_000);
    other.host.loop().execute(other.host::close);
    hosts.time.run(AutoNat.VOTE_MILLIS);

    assertThat(host.autoNat.reachability()).isEqualTo(UNKNOWN);
  }

  @Test
  void messages_are_encoded_as_in_other_implementations() {
    Multiaddr address = Multiaddr.parse("/ip4/1.2.3.4/tcp/4001");
    Request request = new Request(TestPeers.peer(1), List.of(address));
    Response response = new Response(Status.OK, "", address);

    assertThat(Request.decode(request.encoded())).isEqualTo(request);
    assertThat(HexFormat.of().formatHex(response.encoded().getBytes()))
        .isEqualTo("08011a0c08001a08" + "0401020304060fa1");
    assertThat(Response.decode(response.encoded())).isEqualTo(response);
    assertThat(Response.decode(Buffer.buffer(new byte[] {8, 1, 26, 0})).status())
        .isEqualTo(Status.OK);
  }
}
