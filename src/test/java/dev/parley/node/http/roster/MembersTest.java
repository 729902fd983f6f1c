package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.BusCodec;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.http.request.Siblings;
import dev.parley.protocol.Address;
import dev.parley.protocol.Ids;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.records.NetworkSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The cache of members, before a store whose answers the test delays.
class MembersTest {

  private final Vertx vertx = Vertx.vertx();
  private final Address ben = SigningKey.random().address();
  private final Members members =
      new Members(
          SigningKey.random().address(),
          new Siblings(
              NodeId.of(
                  PrivateKey.generate(KeyType.SECP256K1, new SecureRandom()).peerId().bytes()),
              List.of()));
  private final BlockingQueue<io.vertx.core.eventbus.Message<Object>> queries =
      new LinkedBlockingQueue<>();
  private ReaderClient reader;

  @BeforeEach
  void start() {
    BusCodec.registerAll(vertx.eventBus());
    Addresses addresses =
        Addresses.of(NodeId.parse("16Uiu2HAmLfizdwU2229Fs9mY9bwp4Wpyy4HTPEwStkH29RtB1YRm"));
    await(vertx.eventBus().consumer(addresses.reader(), queries::add).completion());
    reader = new ReaderClient(vertx, addresses, 10);
    members.update(roster(1, 0));
  }

  @AfterEach
  void stop() {
    await(vertx.close());
  }

  private RosterSummary roster(long version, long lastRemoval) {
    return new RosterSummary(
        Ids.identity(ben),
        version,
        lastRemoval,
        "",
        ben,
        1,
        List.of(),
        NetworkSettings.DEFAULTS,
        List.of());
  }

  private void answer(RosterStatus rosterStatus) throws InterruptedException {
    queries.take().reply(new RosterStatus.Page(List.of(rosterStatus)));
  }

  @Test
  void a_member_is_cached_until_somebody_is_removed() throws InterruptedException {
    Future<Set<Address>> outsiders = members.outsiders(reader, List.of(ben));
    answer(RosterStatus.MEMBER);
    assertThat(await(outsiders)).isEmpty();

    members.update(roster(2, 0));
    assertThat(members.isCached(ben)).isTrue();
    members.update(roster(3, 3));
    assertThat(members.isCached(ben)).isFalse();
  }

  @Test
  void an_answer_that_a_removal_has_overtaken_is_not_believed() throws InterruptedException {
    Future<Set<Address>> outsiders = members.outsiders(reader, List.of(ben));

    members.update(roster(2, 2));
    answer(RosterStatus.MEMBER);
    answer(RosterStatus.FORMER);

    assertThat(await(outsiders)).containsExactly(ben);
    assertThat(members.isCached(ben)).isFalse();
  }
}
