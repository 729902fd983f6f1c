package dev.parley.libp2p.autonat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.libp2p.Multiaddr;
import dev.parley.libp2p.PeerId;
import dev.parley.libp2p.Requests;
import dev.parley.libp2p.autonat.AutoNatHosts.Node;
import dev.parley.libp2p.autonat.AutoNatMessage.Request;
import dev.parley.libp2p.autonat.AutoNatMessage.Response;
import dev.parley.libp2p.autonat.AutoNatMessage.Status;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A peer wants this host to dial a victim, or to do nothing but dial. */
class DialBackAttackTest {

  private final AutoNatHosts hosts = new AutoNatHosts();
  private final Node server = hosts.start(1);
  private final Node mallory = hosts.start(2);

  @Test
  void the_address_of_a_third_party_is_not_dialled() {
    Node victim = hosts.start(3);
    hosts.connect(mallory, server);

    assertThat(ask(mallory.host.peerId(), victim.host.addresses()).status())
        .isEqualTo(Status.DIAL_REFUSED);
    assertThat(ask(victim.host.peerId(), victim.host.addresses()).status())
        .isEqualTo(Status.BAD_REQUEST);
    assertThat(server.dialler.stats().dialled()).isZero();
  }

  @Test
  void a_peer_is_dialled_a_few_times_a_minute_only() {
    hosts.connect(mallory, server);
    hosts.time.run(2 * DialBackServer.PERIOD_MILLIS);
    List<Status> answers = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      answers.add(ask(mallory.host.peerId(), mallory.host.addresses()).status());
    }

    assertThat(answers).filteredOn(Status.OK::equals).hasSizeLessThanOrEqualTo(6);
    assertThat(answers).contains(Status.DIAL_REFUSED);
  }

  @Test
  void a_malformed_request_resets_the_stream() {
    hosts.connect(mallory, server);

    assertThat(request(Buffer.buffer(new byte[] {8, 1})).failed()).isTrue();
    assertThat(request(Buffer.buffer(new byte[] {18, 127})).failed()).isTrue();
  }

  private Response ask(PeerId peer, List<Multiaddr> addresses) {
    return Response.decode(request(new Request(peer, addresses).encoded()).result());
  }

  private Future<Buffer> request(Buffer request) {
    Future<Buffer> answer =
        Requests.request(
            mallory.host, server.host.peerId(), AutoNat.PROTOCOL, request, DialBackServer.REQUESTS);
    hosts.time.run(1_000);
    return answer;
  }
}
