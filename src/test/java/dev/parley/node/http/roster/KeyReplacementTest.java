package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.awaitRefusal;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.Consent;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.TestStream;
import dev.parley.node.push.PushOptions;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A lock-out retires a key, and an admin's link admits its successor.
@Tag("slow")
class KeyReplacementTest {

  @TempDir private Path directory;
  private PrivateHttpNode network;
  private HttpTestUser dora;

  @BeforeEach
  void start() {
    PushOptions push = PushOptions.DEFAULT.withDirectory(directory);
    network = new PrivateHttpNode(directory.resolve("db"), push);
    dora = network.member();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Hash change(OpType type, HttpTestUser target, Role role, Terms terms) {
    return PrivateHttpNode.change(
        network.admin, network.roster, type, target.address(), role, terms);
  }

  private static int status(HttpTestUser user) {
    return user.now().get("/conversations").status();
  }

  @Test
  void the_successor_comes_in_and_the_old_key_loses_everything() {
    dora.signed("POST", "/push", "{\"endpoint\":\"https://fcm.googleapis.com/x\"}");
    try (TestStream stream = TestStream.open(dora, null)) {
      assertThat(stream.next().kind()).isEqualTo("ready");

      HttpTestUser next = network.changeKey(dora);

      assertThat(status(next)).isEqualTo(200);
      assertThat(dora.send(network.admin.address(), "hello").code()).isEqualTo("not_invited");
      assertThat(Stream.generate(stream::next).anyMatch(event -> event.kind().equals("end")))
          .isTrue();
    }
    await().until(() -> network.node.meters.get("parley.push.subscriptions").gauge().value() == 0);
  }

  @Test
  void the_list_has_two_leaves_of_a_key_at_most_and_comes_in_pages() {
    HttpTestUser ben = network.member();
    List<MemberOp> leaves =
        Stream.generate(() -> signed(dora, network.leave(dora, network.stranger())))
            .limit(3)
            .toList();
    network.receive(leaves);
    network.lockOut(ben);

    JsonObject first = network.admin.now().get("/network/successors?limit=1").json();
    JsonObject rest =
        network.admin.get("/network/successors?after=" + first.getString("next")).json();

    assertThat(List.of(first.getJsonArray("ops").size(), rest.getJsonArray("ops").size()))
        .containsExactlyInAnyOrder(1, 2);
    assertThat(rest.getString("next")).isNull();
  }

  @Test
  void only_a_key_that_is_out_can_be_replaced_and_an_admin_can_add_it_again() {
    Function<HttpTestUser, Reply> replace =
        old ->
            network.send(
                network.admin,
                PrivateHttpNode.op(
                    network.admin,
                    network.roster,
                    OpType.ADD,
                    network.stranger().address(),
                    Role.INVITATION,
                    Terms.NONE.with(Term.REPLACES, old.address()),
                    PrivateHttpNode.heads(network.admin, network.roster)));
    assertThat(replace.apply(dora).code()).isEqualTo("exists");
    assertThat(replace.apply(network.stranger()).code()).isEqualTo("not_found");
    network.remove(dora);
    assertThat(replace.apply(dora).status()).isEqualTo(202);
    assertThat(join(dora, network.link(Terms.NONE)).json().getString("reason"))
        .isEqualTo("removed");

    change(OpType.ADD, dora, Role.MEMBER, Terms.NONE);

    assertThat(status(dora)).isEqualTo(200);
  }

  @Test
  void a_lock_out_admits_nobody_and_the_named_key_joins_only_by_a_link_that_replaces_the_old_one() {
    HttpTestUser ben = network.member();
    network.lockOut(ben);
    HttpTestUser next = network.lockOut(dora);

    assertThat(status(next)).isEqualTo(403);
    assertThat(join(next, network.link(Terms.NONE)).json().getString("reason"))
        .isEqualTo("removed");
    assertThat(network.succeed(next, ben, network.linkReplacing(ben)).status()).isEqualTo(403);
    network.replace(dora, next);
    assertThat(status(next)).isEqualTo(200);
  }

  @Test
  void a_join_by_a_replacement_link_needs_the_consent_and_no_other_term() {
    HttpTestUser next = network.lockOut(dora);
    PrivateHttpNode.Link link = network.linkReplacing(dora);
    Hash roster = network.roster.id();

    for (Terms wrong :
        List.of(
            Terms.NONE,
            Consent.joinTerms(roster, network.admin.address(), next.key),
            Consent.joinTerms(roster, dora.address(), network.stranger().key),
            Consent.leaveTerms(roster, dora.address(), next.key))) {
      assertThat(join(next, link, wrong).code()).isEqualTo("validation");
    }
    assertThat(network.succeed(next, dora, link).status()).isEqualTo(202);
  }

  @Test
  void a_successor_can_lock_itself_out_at_once_and_may_name_any_key() {
    HttpTestUser next = network.changeKey(dora);

    assertThat(network.send(next, network.leave(next, network.member())).status()).isEqualTo(202);

    awaitRefusal(next);
  }

  @Test
  void an_admin_can_replace_her_own_key_while_it_is_in() {
    HttpTestUser next = network.stranger();

    network.replace(network.admin, next);

    assertThat(status(next)).isEqualTo(200);
    assertThat(status(network.admin)).isEqualTo(200);
  }
}
