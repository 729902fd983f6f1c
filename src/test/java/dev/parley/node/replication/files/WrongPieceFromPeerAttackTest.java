package dev.parley.node.replication.files;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.Host;
import dev.parley.libp2p.HostOptions;
import dev.parley.libp2p.Libp2p;
import dev.parley.libp2p.address.Multiaddr;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.files.SampleFile;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A peer sends a real node the right list, and then pieces of the right length with other bytes.
class WrongPieceFromPeerAttackTest {

  private final Vertx vertx = Vertx.vertx();
  private final SigningKey ada = SigningKey.random();
  private final SampleFile file = SampleFile.of(ada.address(), SampleFile.THREE_PIECES, 1);
  @TempDir private Path directory;

  @AfterEach
  void close() {
    await(vertx.close());
  }

  @Test
  void wrong_piece_is_not_stored_and_the_right_one_comes_from_another_peer() {
    TestNetwork network = TestNetwork.empty(vertx, directory);
    NodeFiles victim = new NodeFiles(vertx, network.addNode("victim"));
    victim.announce(ada, file, file.size(), Duration.ofMinutes(1));
    Multiaddr address = Multiaddr.parse(victim.node().peerAddresses().getFirst());

    Host liar = liar(victim.live(file));
    liar.loop().execute(() -> liar.connect(address));
    await().until(() -> victim.network().files().wrongPieces() > 0);
    assertThat(await(victim.bytes().stats()).bytes()).isZero();

    NodeFiles honest = new NodeFiles(vertx, network.addNode("honest"));
    network.converged();
    honest.put(file);

    victim.awaitFile(file);
    assertThat(victim.network().files().wrongPieces()).isBetween(1L, 3L);
  }

  private Host liar(LiveFile live) {
    PrivateKey key = PrivateKey.generate(KeyType.SECP256K1, new SecureRandom());
    return await(Libp2p.host(vertx, HostOptions.of(key), host -> lie(host, live)));
  }

  private void lie(Host host, LiveFile live) {
    MemoryFiles files = new MemoryFiles(host.loop());
    files.live.put(live.ref(), live);
    files.hold(live, 0, file.pieces().size());
    files.onRead = bytes -> bytes.length() == file.list().length() ? file.list() : bytes;
    new FileServer(host, files);
  }
}
