package dev.parley.node.replication.roster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.parley.OwnJvm;
import dev.parley.node.replication.roster.RosterNetwork.Node;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.OpType;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@OwnJvm("it reads the log")
class PrivatePeersLogTest {

  private final Logger log = (Logger) LoggerFactory.getLogger(PrivatePeers.class);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private RosterNetwork network;

  @BeforeEach
  void open(@TempDir Path directory) {
    network = new RosterNetwork(directory);
    logged.start();
    log.addAppender(logged);
    log.setLevel(Level.INFO);
  }

  @AfterEach
  void close() {
    log.setLevel(null);
    log.detachAppender(logged);
    network.close();
  }

  /// A joining node's roster is incomplete, so a node cannot claim that the peer was removed.
  @Test
  void a_disconnect_is_attributed_to_the_local_copy_of_the_roster() {
    Node peer = network.addNode(network.first);
    network.untilEqual(network.first, peer);

    network.first.byRoot(OpType.REMOVE, peer.address(), Role.NODE);
    network.cluster.run(1);

    assertThat(logged.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .contains(
            "disconnecting the peer "
                + peer.host().peerId()
                + ", which is not in this node's copy of the roster");
  }
}
