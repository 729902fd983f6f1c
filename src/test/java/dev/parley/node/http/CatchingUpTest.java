package dev.parley.node.http;

import static dev.parley.node.http.FakeNetwork.id;
import static dev.parley.node.http.FakeNetwork.peer;
import static dev.parley.node.http.FakeNetwork.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.network.MeshQuery;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads and health of a node that is still catching up.
class CatchingUpTest {

  private static final NetworkState BEHIND = state(true, peer(id(1), true, List.of()));

  @TempDir private Path directory;

  private HttpTestNode node;
  private HttpTestUser alice;

  @BeforeEach
  void start() {
    node = HttpTestNode.withStore(directory);
    alice = new HttpTestUser(node);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void a_missing_identity_is_fetched_from_the_mesh() {
    SigningKey bob = SigningKey.random();
    FakeNetwork network = node.network().says(BEHIND).answers(_ -> store(identity(bob, "bob's")));
    Reply reply = alice.get("/identity/" + bob.address());
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.json().getString("address")).isEqualTo(bob.address().toString());
    assertThat(network.asked)
        .containsExactly(new MeshQuery(Domain.IDENTITY, List.of(Ids.identity(bob.address()))));
  }

  @Test
  void only_the_missing_ones_of_several_identities_are_fetched_from_the_mesh() {
    SigningKey bob = SigningKey.random();
    FakeNetwork network = node.network().says(BEHIND).answers(_ -> store(identity(bob, "bob's")));
    alice.publish(new byte[] {1});
    Reply reply = alice.identities(List.of(alice.address(), bob.address()));
    assertThat(reply.json().getJsonArray("identities")).hasSize(2);
    assertThat(network.asked)
        .containsExactly(new MeshQuery(Domain.IDENTITY, List.of(Ids.identity(bob.address()))));
  }

  @Test
  void a_stored_identity_is_not_fetched() {
    FakeNetwork network = node.network().says(BEHIND);
    alice.publish(new byte[] {1});
    assertThat(alice.get("/identity/" + alice.address()).status()).isEqualTo(200);
    assertThat(network.asked).isEmpty();
  }

  @Test
  void a_user_whom_nobody_knows_is_not_found() {
    FakeNetwork network = node.network().says(BEHIND);
    assertThat(alice.get("/identity/" + stranger()).code()).isEqualTo("not_found");
    assertThat(network.asked).hasSize(1);
  }

  @Test
  void a_node_in_sync_asks_nobody() {
    FakeNetwork network = node.network().says(state(false, peer(id(1), true, List.of())));
    assertThat(alice.get("/identity/" + stranger()).code()).isEqualTo("not_found");
    assertThat(network.asked).isEmpty();
  }

  @Test
  void an_unanswered_mesh_query_times_out() {
    node.network().says(BEHIND).answers(_ -> Future.future(_ -> {}));
    assertThat(alice.get("/identity/" + stranger()).code()).isEqualTo("not_found");
  }

  @Test
  void a_node_that_catches_up_is_ready_and_says_so() {
    node.network().says(BEHIND);
    Reply reply = alice.call("GET", "/health/ready", null, Map.of());
    assertThat(reply.status()).isEqualTo(200);
    assertThat(reply.json().getBoolean("catching_up")).isTrue();
  }

  private static Address stranger() {
    return SigningKey.random().address();
  }

  private Identity identity(SigningKey author, String blob) {
    long now = System.currentTimeMillis();
    Signed unsigned = new Signed(author.address(), now, node.id, SigningString.PLAIN, null, 0);
    Identity content = Identity.of(Bytes.of(blob.getBytes(StandardCharsets.UTF_8)), unsigned);
    Signed signed =
        new Signed(
            author.address(),
            now,
            node.id,
            SigningString.PLAIN,
            author.sign(SigningString.PLAIN, SigningString.ofRecord(content)),
            Hlc.of(now, 0));
    return Identity.of(content.blob(), signed);
  }

  private Future<Outcomes> store(Identity identity) {
    return node.vertx()
        .eventBus()
        .<Outcomes>request(
            Addresses.of(node.id).writer(),
            new Submission(List.of(identity), Source.REPLICA, false))
        .map(Message::body);
  }
}
