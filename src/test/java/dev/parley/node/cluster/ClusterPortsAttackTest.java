package dev.parley.node.cluster;

import static dev.parley.Wait.await;
import static dev.parley.node.cluster.TestMember.LOOPBACK;
import static dev.parley.node.cluster.TestMember.SECRET;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.FreePort;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.spi.cluster.NodeInfo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.protocols.TpHeader;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.UUID;
import org.jgroups.util.Util;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A stranger connects to both ports of a member, and listens where members dial.
@Tag("slow")
class ClusterPortsAttackTest {

  private static final String TARGET = "target";
  private static final byte ALERT = 21;
  private static final int ALERT_BYTES = 7;

  /// The start of a TLS record of 16 000 bytes, with a first message of a client that fills it.
  private static final byte[] LONG_HELLO = {22, 3, 3, 0x3e, (byte) 0x80, 1, 0, 0x3e, 0x7c};

  /// The port of a member that is down.
  private static int dead;

  private static TestMember ada;
  private static TestMember bob;
  private static List<String> heardOnBus;
  private static List<String> heardByJGroups;

  private final Stranger stranger = new Stranger();

  private enum Port {
    MEMBERS,
    BUS;

    int of(TestMember member) {
      return this == BUS ? member.busPort() : member.port();
    }

    SSLContext tls(ClusterSecret secret) throws Exception {
      return Stranger.tls(
          ada.vertx(), this == BUS ? secret.busCertificate() : secret.membersCertificate());
    }

    Port other() {
      return this == BUS ? MEMBERS : BUS;
    }

    byte[] message(String text) throws IOException {
      Buffer message = this == BUS ? busMessage(TARGET, text) : jgroupsMessage(text);
      return withLength(message).getBytes();
    }

    List<String> heard() {
      return this == BUS ? heardOnBus : heardByJGroups;
    }
  }

  @BeforeAll
  static void start() throws Exception {
    dead = FreePort.next();
    ada = TestMember.join(SECRET, dead);
    bob = TestMember.join(SECRET, ada.port());
    ada.awaitMembers(2);
    heardOnBus = ada.listen(TARGET);
    heardByJGroups = new CopyOnWriteArrayList<>();
    Protocol spy =
        new Protocol() {
          @Override
          public Object up(Message message) {
            // Those of members have the header of a further protocol.
            if (message.getNumHeaders() > 1) {
              return super.up(message);
            }
            return heardByJGroups.add(new String(message.getArray(), ISO_8859_1));
          }
        };
    ProtocolStack stack = ada.protocols();
    stack.insertProtocolInStack(spy, stack.getTransport(), ProtocolStack.Position.ABOVE);
  }

  @AfterEach
  void both_are_still_the_only_members() {
    stranger.close();
    await().until(() -> ada.members().size() == 2 && bob.members().size() == 2);
  }

  @AfterAll
  static void stop() {
    bob.close();
    ada.close();
  }

  @ParameterizedTest
  @EnumSource
  void only_a_connection_with_the_secret_is_heard(Port port) throws Exception {
    port.heard().clear();
    int number = port.of(ada);

    Socket plain = stranger.connect(number);
    Stranger.write(plain, port.message("in plain text"));
    assertThat(Stranger.readToEnd(plain)).hasSizeLessThanOrEqualTo(ALERT_BYTES);
    for (SSLContext wrong :
        List.of(
            Stranger.tls(ada.vertx(), null), port.tls(Stranger.GUESS), port.other().tls(SECRET))) {
      Socket socket = stranger.connect(number, wrong);
      Stranger.write(socket, port.message("without the certificate"));
      assertThat(Stranger.readToEnd(socket)).isEmpty();
    }
    Stranger.write(stranger.connect(number, port.tls(SECRET)), port.message("with the secret"));

    await().until(() -> port.heard().contains("with the secret"));
    assertThat(port.heard()).containsExactly("with the secret");
  }

  @Test
  void a_member_with_another_secret_stays_alone() {
    try (TestMember guessing = TestMember.join(Stranger.GUESS, ada.port(), bob.port())) {
      assertThat(guessing.members()).hasSize(1);
      assertThat(ada.members()).noneMatch(guessing.members()::contains);
    }
  }

  @Test
  void a_server_at_a_dead_members_address_is_told_nothing() throws Exception {
    SSLContext tls = Port.MEMBERS.tls(Stranger.GUESS);

    assertThat(stranger.impersonate(stranger.listen(dead), tls)).isEmpty();
  }

  @Test
  void a_relay_from_a_dead_members_address_to_a_living_member_is_refused() throws Exception {
    ServerSocket listener = stranger.listen(dead);
    for (TestMember living : List.of(ada, bob)) {
      Socket dialled = stranger.accept(listener);
      Socket relayed = stranger.connect(living.port());
      Stranger.relay(dialled, relayed);

      assertThat(Stranger.readToEnd(relayed)).hasSize(ALERT_BYTES).startsWith(ALERT);
    }
  }

  @Test
  void a_server_or_a_relay_at_the_address_of_a_bus_reads_and_adds_nothing() throws Exception {
    List<String> heard = bob.listen("bob");
    ServerSocket listener = stranger.listen(0);
    // As if the process had died, and the stranger had taken its port before the others noticed.
    NodeInfo taken = new NodeInfo(LOOPBACK, listener.getLocalPort(), null);
    await(Future.<Void>future(done -> bob.table().setNodeInfo(taken, done)));

    Future<?> first = ada.vertx().eventBus().request("bob", "first secret");
    assertThat(stranger.impersonate(listener, Port.BUS.tls(Stranger.GUESS))).isEmpty();
    await().until(first::failed);

    ada.vertx().eventBus().send("bob", "second secret");
    Socket dialled = stranger.accept(listener);
    Socket relayed = stranger.connect(bob.busPort());
    ByteArrayOutputStream seen = Stranger.relay(dialled, relayed);
    Stranger.relay(relayed, dialled);
    await().until(() -> !heard.isEmpty());
    Stranger.write(relayed, withLength(busMessage("bob", "forged")).getBytes());

    await().until(relayed::isClosed);
    assertThat(seen.toString(ISO_8859_1)).doesNotContain("secret");
    assertThat(heard).containsExactly("second secret");
  }

  @Test
  void silent_and_trickling_connections_keep_no_member_out_and_are_closed() throws Exception {
    // It never answers the members that dial it.
    stranger.listen(dead);
    List<Socket> silent = new ArrayList<>();
    List<Socket> trickling = new ArrayList<>();
    for (int i = 0; i < PendingHandshakes.MAX_HANDSHAKES * 2 / 3; i++) {
      for (Port port : Port.values()) {
        silent.add(stranger.connect(port.of(ada)));
        trickling.add(stranger.connect(port.of(ada)));
      }
    }
    trickling.forEach(socket -> Stranger.write(socket, LONG_HELLO));
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    timer.scheduleWithFixedDelay(
        () -> trickling.forEach(socket -> Stranger.write(socket, new byte[1])),
        0,
        500,
        TimeUnit.MILLISECONDS);

    try (TestMember carol = TestMember.join(SECRET, dead, ada.port())) {
      carol.awaitMembers(3);
      carol.awaitAnswer(TARGET);
      silent.forEach(Stranger::readToEnd);
      trickling.forEach(Stranger::readToEnd);
    } finally {
      timer.shutdownNow();
    }
  }

  /// Version 2 of the format, the codec for strings, no reply address and no headers.
  private static Buffer busMessage(String address, String text) {
    return Buffer.buffer(new byte[] {2, 9, 0})
        .appendBuffer(withLength(Buffer.buffer(address)))
        .appendInt(0)
        .appendBuffer(withLength(Buffer.buffer("stranger")))
        .appendInt(4)
        .appendBuffer(withLength(Buffer.buffer(text)));
  }

  private static Buffer jgroupsMessage(String text) throws IOException {
    Message message =
        new BytesMessage(null, text.getBytes(ISO_8859_1))
            .setFlag(Message.Flag.OOB)
            .setSrc(UUID.randomUUID())
            .putHeader(ada.protocols().getTransport().getId(), new TpHeader("parley"));
    ByteArrayDataOutputStream out = new ByteArrayDataOutputStream();
    Util.writeMessage(message, out, true);
    return Buffer.buffer().appendBytes(out.buffer(), 0, out.position());
  }

  private static Buffer withLength(Buffer bytes) {
    return Buffer.buffer().appendInt(bytes.length()).appendBuffer(bytes);
  }
}
