package dev.parley.node.http.operator;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.StorageUsage;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.http.request.Endpoint;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the operator of one of two real local nodes sees during and after the visit of a peer that
/// exchanges no records.
@ExtendWith(VertxExtension.class)
class TwoNodesStatusTest {

  @TempDir private Path directory;
  private TestNetwork network;
  private Parley first;
  private Parley second;
  private ParleyClientImpl operator;
  private Host dialler;

  @BeforeEach
  void start(Vertx vertx) {
    SigningKey key = SigningKey.random();
    network = TestNetwork.empty(vertx, directory);
    first = network.addNode("first", options -> options.withOperators(List.of(key.address())));
    second = network.addNode("second");
    operator = network.client(first, key);

    PrivateKey throwaway = PrivateKey.generate(KeyType.ED25519, new SecureRandom());
    Multiaddr address = Multiaddr.parse(first.peerAddresses().getFirst());
    dialler = await(Libp2p.host(vertx, HostOptions.of(throwaway)));
    dialler.loop().execute(() -> dialler.connect(address));
    await().until(() -> identifiedPeers() == 2);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  @Test
  void every_get_succeeds_and_the_dial_back_is_not_remembered_as_a_peer() {
    String diallerId = dialler.peerId().toString();
    String secondId = second.peerId().toString();
    await().untilAsserted(() -> assertThat(storagePeerIds()).contains(diallerId, secondId));
    assertThatEveryGetSucceeds();
    assertThat(await(NetworkClient.of(operator).storage(1)).peers())
        .extracting(StorageUsage.Peer::peerId)
        .containsExactly(second.peerId());

    dialler.loop().execute(dialler::close);
    network.stop("second");
    await().until(() -> network.state(first).peers().isEmpty());

    // The HTTP API caches the state of the network for a moment.
    await().untilAsserted(() -> assertThat(storagePeerIds()).containsExactly(secondId));
    assertThatEveryGetSucceeds();
  }

  private void assertThatEveryGetSucceeds() {
    Stream<Endpoint> operatorsOnly =
        Stream.of(Endpoint.values())
            .filter(endpoint -> endpoint.isForOperators() && endpoint.method() == HttpMethod.GET)
            // Operators may not call these: they are for commands that have the node's key.
            .filter(endpoint -> endpoint != Endpoint.OPERATOR_ICE)
            .filter(endpoint -> endpoint != Endpoint.EXPORT_RECORDS);
    assertThat(Stream.concat(operatorsOnly, Stream.of(Endpoint.NODE, Endpoint.STORAGE)))
        .allSatisfy(endpoint -> assertThatCode(() -> get(endpoint)).doesNotThrowAnyException());
  }

  private long identifiedPeers() {
    return network.state(first).peers().stream().filter(peer -> !peer.agent().isEmpty()).count();
  }

  private List<String> storagePeerIds() {
    return get(Endpoint.STORAGE).toJsonObject().getJsonArray("peers").stream()
        .map(peer -> ((JsonObject) peer).getString("peer_id"))
        .toList();
  }

  private Buffer get(Endpoint endpoint) {
    return Buffer.buffer(await(operator.requests().getBytes(endpoint.template(), _ -> true)));
  }
}
