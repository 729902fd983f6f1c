package dev.parley.cli;

import static dev.parley.Wait.await;

import dev.parley.FreePort;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.Author;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Runs nodes with a small heap on copies of a {@link LargeStore}. */
final class LargeNodes {

  static final int MISSING = 10;

  private static final Pattern SESSION = Pattern.compile("synced with \\S+ in \\d+ ms: .*");

  private final LargeStore large;
  private final Path directory;

  LargeNodes(LargeStore large, Path directory) {
    this.large = large;
    this.directory = directory;
  }

  /** A new data directory with all records. */
  Path copy(String name) throws IOException {
    Path data = directory.resolve(name);
    large.copyTo(data);
    return data;
  }

  /** Adds ten signed messages in ten days, the first and the large one among them. */
  void addTen(Path data) throws IOException {
    Author author =
        new Author(
            1,
            NodeId.of(PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes()));
    List<Message> messages = new ArrayList<>();
    for (int i = 0; i < MISSING; i++) {
      long day = large.firstDay() + (long) i * (LargeStore.DAYS - 1) / (MISSING - 1);
      long ts = day * Hlc.DAY_MS + Hlc.DAY_MS / 3;
      messages.add(
          Author.stamped(author.message(Address.of(new byte[Address.LENGTH]), "missed " + i, ts)));
    }
    try (InlineStore store = LargeStore.open(data)) {
      store.apply(messages, Source.REPLICA);
    }
  }

  /** Starts a node that keeps all days, and dials these peers. */
  JarNode start(Path data, JarNode... peers) throws IOException {
    List<String> addresses = new ArrayList<>();
    for (JarNode peer : peers) {
      addresses.add(peer.address());
    }
    return start(data, LargeStore.RETENTION_DAYS, String.join(",", addresses));
  }

  /** Starts a node at which the first day has expired. */
  JarNode startExpiring(Path data) throws IOException {
    return start(data, large.retentionWithoutFirstDay(), "");
  }

  private static JarNode start(Path data, int retentionDays, String bootstrap) throws IOException {
    Map<String, String> environment = new HashMap<>(JarNode.UNLIMITED);
    environment.put("PARLEY_STORE_RETENTION_DAYS", String.valueOf(retentionDays));
    environment.put("PARLEY_P2P_LISTEN", "/ip4/127.0.0.1/tcp/" + FreePort.next());
    environment.put("PARLEY_P2P_BOOTSTRAP", bootstrap);
    environment.put("PARLEY_P2P_REMEMBER_PEERS", "false");
    return Jar.usesLauncher()
        ? JarNode.start(data, environment)
        : JarNode.small(data, environment, "127.0.0.1:0");
  }

  /** What the logs say about sessions that found differences; waits for the first one. */
  static List<String> sessions(JarNode one, JarNode other) {
    return await()
        .atMost(2, TimeUnit.MINUTES)
        .until(
            () ->
                SESSION
                    .matcher(one.log() + other.log())
                    .results()
                    .map(found -> found.group())
                    .toList(),
            found -> !found.isEmpty());
  }
}
