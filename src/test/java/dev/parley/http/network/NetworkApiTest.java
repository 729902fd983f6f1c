package dev.parley.http.network;

import static dev.parley.http.network.PrivateNode.change;
import static dev.parley.http.network.PrivateNode.group;
import static dev.parley.http.network.PrivateNode.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.bus.Addresses;
import dev.parley.bus.confirm.ConfirmRequest;
import dev.parley.bus.confirm.ConfirmResult;
import dev.parley.http.TestUser;
import dev.parley.http.TestUser.Reply;
import dev.parley.http.network.PrivateNode.Link;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Identity;
import dev.parley.protocol.NodeIdentity;
import dev.parley.protocol.OpType;
import dev.parley.protocol.Role;
import dev.parley.protocol.Signed;
import dev.parley.protocol.SigningString;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What members learn of their network, and the links that its node signs for them. */
class NetworkApiTest {

  @TempDir private static Path directory;
  private static PrivateNode network;

  @BeforeAll
  static void start() {
    network = new PrivateNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private final TestUser ben = network.member();
  private final TestUser key = network.stranger();

  private static JsonObject request(TestUser key) {
    long expires = System.currentTimeMillis() + Hlc.DAY_MS;
    return new JsonObject()
        .put("address", key.address().toString())
        .put("expires", expires)
        .put("uses", 1);
  }

  private static Reply invite(TestUser member, JsonObject request) {
    return member.now().signed("POST", "/network/invitations", request.encode());
  }

  private Link invited(JsonObject request) {
    return new Link(
        key, network.roster, Hash.parse(invite(ben, request).json().getString("op_id")));
  }

  @Test
  void describes_the_network_the_caller_and_the_nodes() {
    NodeIdentity said =
        new NodeIdentity(
            "Boathouse", "https://club.example", List.of("/dns4/club.example/tcp/4001"));
    TestUser node = new TestUser(network.node, network.node.key);
    Identity unsigned = Identity.of(said.encode(), node.unsigned(node.ts));
    Signed signed =
        new Signed(
            node.address(),
            node.ts,
            network.node.id,
            1,
            node.key.sign(1, SigningString.ofRecord(unsigned)),
            0);
    network.node.store(List.of(Identity.of(said.encode(), signed)));
    ben.send(ben.address(), "note");

    JsonObject json = ben.get("/network").json();

    assertThat(json.getString("id")).isEqualTo(network.roster.id().toHex());
    assertThat(json.getString("role")).isEqualTo("member");
    assertThat(json.getLong("stored")).isPositive();
    assertThat(json.getJsonArray("nodes").getJsonObject(0).getMap())
        .containsEntry("url", "https://club.example")
        .containsEntry("peer_id", network.node.id.toString())
        .containsEntry("this", true);
    assertThat(network.admin.now().get("/network").json().getString("role")).isEqualTo("admin");
  }

  @Test
  void a_member_gets_a_link_that_works_until_he_is_removed() {
    JsonObject request = request(key);
    Link link = invited(request);

    assertThat(invite(ben, request).json().getString("status")).isEqualTo("known");
    assertThat(key.get("/invitation").json().getJsonObject("inviter").getString("address"))
        .isEqualTo(ben.address().toString());
    network.remove(ben);
    assertThat(join(network.stranger(), link).code()).isEqualTo("invitation_ended");
  }

  @Test
  void a_link_its_repeat_and_a_join_wait_for_a_second_node_if_asked() {
    JsonObject request = request(key);
    ben.wait = "replicated";
    Link link = invited(request);
    assertThat(invite(ben, request).json().getString("status")).isEqualTo("committed");
    TestUser newcomer = network.stranger();
    newcomer.wait = "replicated";
    ConfirmRequest.Answer confirmed = new ConfirmRequest.Answer(List.of(ConfirmResult.REPLICATED));
    MessageConsumer<ConfirmRequest> sibling =
        network
            .node
            .vertx()
            .eventBus()
            .consumer(Addresses.of(network.node.id).confirm(), asked -> asked.reply(confirmed));

    try {
      assertThat(invite(ben, request).json().getString("status")).isEqualTo("replicated");
      assertThat(join(newcomer, link).body()).contains("\"replicated\"");
    } finally {
      sibling.unregister();
    }
  }

  @Test
  void a_member_gets_no_more_than_the_defaults() {
    long now = System.currentTimeMillis();

    assertThat(invite(ben, request(key).put("uses", 2)).field()).isEqualTo("uses");
    assertThat(
            invite(ben, request(key).put("uses", 101).put("group", group(ben).id().toHex()))
                .field())
        .isEqualTo("uses");
    assertThat(invite(ben, request(key).put("expires", now + 8 * Hlc.DAY_MS)).field())
        .isEqualTo("expires");
    assertThat(invite(ben, request(key).put("expires", 1)).field()).isEqualTo("expires");
    for (int i = 0; i < 10; i++) {
      assertThat(invite(ben, request(network.stranger())).status()).isEqualTo(202);
    }
    assertThat(invite(ben, request(key)).code()).isEqualTo("too_many_invitations");
  }

  @Test
  void a_member_cannot_bring_back_a_revoked_link() {
    invited(request(key));
    change(
        network.admin, network.roster, OpType.REMOVE, key.address(), Role.INVITATION, Terms.NONE);

    assertThat(invite(network.member(), request(key)).code()).isEqualTo("exists");
    assertThat(key.get("/invitation").json().getString("reason")).isEqualTo("revoked");
  }

  @Test
  void admins_can_forbid_members_to_invite() {
    allowMembersToInvite(0);
    try {
      assertThat(invite(ben, request(key)).code()).isEqualTo("not_admin");
    } finally {
      allowMembersToInvite(1);
    }
  }

  private static void allowMembersToInvite(int value) {
    Terms terms = Terms.NONE.with(Term.MEMBERS_INVITE, value);
    change(
        network.admin,
        network.roster,
        OpType.CONFIGURE,
        network.admin.address(),
        Role.MEMBER,
        terms);
  }
}
