package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static dev.parley.node.http.roster.PrivateHttpNode.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.Consent;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.store.rows.RosterRows;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who comes by a link with approval waits until an admin adds them.
@Tag("slow")
class ApprovalTest {

  @TempDir private Path directory;
  private PrivateHttpNode network;
  private HttpTestUser ada;
  private HttpTestUser mara;
  private Link poster;

  @BeforeEach
  void start() {
    network = new PrivateHttpNode(directory);
    ada = network.admin;
    mara = network.stranger();
    poster = network.link(Terms.NONE.with(Term.APPROVAL));
    assertThat(join(mara, poster).status()).isEqualTo(202);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private static String refusal(HttpTestUser user) {
    return user.now().get("/conversations").json().getString("reason");
  }

  @Test
  void she_can_only_publish_her_name_until_an_admin_adds_her() {
    assertThat(
            poster
                .key()
                .now()
                .get("/invitation")
                .json()
                .getJsonObject("network")
                .getBoolean("approval"))
        .isTrue();
    assertThat(mara.now().publish(new byte[] {1}).status()).isEqualTo(202);
    assertThat(refusal(mara)).isEqualTo("waiting");
    assertThat(mara.get("/network/groups").status()).isEqualTo(403);
    assertThat(mara.get("/ice").status()).isEqualTo(403);
    assertThat(join(mara, poster).status()).isEqualTo(200);
    JsonObject before = ada.now().get("/network").json();
    assertThat(before.getJsonArray("waiting")).containsExactly(mara.address().toString());
    assertThat(before.getInteger("people")).isEqualTo(1);
    assertThat(PrivateHttpNode.members(ada, network.roster))
        .doesNotContain(mara.address().toString());

    change(ada, network.roster, OpType.ADD, mara.address(), Role.MEMBER, Terms.NONE);

    JsonObject after = mara.now().get("/network").json();
    assertThat(after.getJsonArray("waiting")).isEmpty();
    assertThat(after.getInteger("people")).isEqualTo(2);
  }

  @Test
  void who_was_declined_cannot_ask_again_and_the_link_stays() {
    change(ada, network.roster, OpType.REMOVE, mara.address(), Role.MEMBER, Terms.NONE);

    assertThat(refusal(mara)).isEqualTo("removed");
    assertThat(join(mara, poster).json().getString("reason")).isEqualTo("removed");
    assertThat(join(network.stranger(), poster).status()).isEqualTo(202);
  }

  @Test
  void a_link_without_approval_ends_the_wait() {
    assertThat(join(mara, network.link(Terms.NONE)).status()).isEqualTo(202);

    assertThat(mara.now().get("/conversations").status()).isEqualTo(200);
  }

  @Test
  void a_link_to_a_group_alone_does_not() {
    Link link =
        PrivateHttpNode.link(ada, PrivateHttpNode.group(ada), network.stranger(), Terms.NONE);

    assertThat(join(mara, link).json().getString("reason")).isEqualTo("waiting");
  }

  @Test
  void a_successor_is_no_way_around_the_approval() {
    HttpTestUser next = network.stranger();
    Hash join =
        Hash.parse(
            ada
                .now()
                .get("/groups/" + network.roster.id() + "/ops")
                .json()
                .getJsonArray("ops")
                .stream()
                .map(JsonObject.class::cast)
                .filter(op -> op.getString("target").equals(mara.address().toString()))
                .findAny()
                .orElseThrow()
                .getString("op_id"));
    Terms consent = Consent.leaveTerms(network.roster.id(), mara.address(), next.key);
    network.receive(
        List.of(
            signed(
                mara,
                op(
                    mara,
                    network.roster,
                    OpType.REMOVE,
                    mara.address(),
                    Role.MEMBER,
                    consent,
                    List.of(join)))));
    assertThat(refusal(mara)).isEqualTo("replaced");

    assertThat(next.now().get("/network").code()).isEqualTo("not_invited");
  }

  @Test
  void at_most_twenty_wait() {
    for (int i = 1; i < RosterRows.MAX_WAITING; i++) {
      assertThat(join(network.stranger(), poster).status()).isEqualTo(202);
    }
    HttpTestUser late = network.stranger();
    assertThat(join(late, poster).json().getString("reason")).isEqualTo("too_many_waiting");

    change(ada, network.roster, OpType.ADD, mara.address(), Role.MEMBER, Terms.NONE);

    assertThat(join(late, poster).status()).isEqualTo(202);
  }

  @Test
  void a_member_cannot_end_the_link_although_he_can_compute_its_key() {
    HttpTestUser key = poster.key();
    MemberOp end =
        op(
            key,
            network.roster,
            OpType.REMOVE,
            key.address(),
            Role.INVITATION,
            Terms.NONE,
            List.of(poster.add()));
    MemberOp stamped = signed(key, end).withHlc(Hlc.of(System.currentTimeMillis() - 1_000, 0));
    await(
        new WriterClient(
                network.node.vertx(), Addresses.of(network.node.id), Submission.Source.DEVICE, 1)
            .reupload(network.member().address(), List.of(stamped)));

    HttpTestUser.Reply reply = join(network.stranger(), poster);

    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
  }
}
