package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.awaitRefusal;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.crypto.Consent;
import dev.parley.node.http.HttpOptions;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.push.PushOptions;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A thief, or a member, tries to get around a lock-out or to misuse one.
@Tag("slow")
class StolenKeyAttackTest {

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
  void the_old_key_joins_by_no_link_and_no_admin_adds_it_by_mistake() {
    Link known = network.link(Terms.NONE);
    network.changeKey(dora);

    assertThat(join(dora, known).json().getString("reason")).isEqualTo("removed");
    assertThat(join(dora, network.link(Terms.NONE)).json().getString("reason"))
        .isEqualTo("removed");
    MemberOp add =
        PrivateHttpNode.op(
            network.admin,
            network.roster,
            OpType.ADD,
            dora.address(),
            Role.MEMBER,
            Terms.NONE,
            PrivateHttpNode.heads(network.admin, network.roster));
    assertThat(network.send(network.admin, add).code()).isEqualTo("validation");
  }

  /// The join that another node has taken before it heard of the lock-out.
  private void joinElsewhere(HttpTestUser user, Link link) {
    MemberOp add =
        PrivateHttpNode.op(
            link.key(),
            network.roster,
            OpType.ADD,
            user.address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(link.add()));
    network.receive(List.of(signed(link.key(), add)));
  }

  @Test
  void a_join_that_another_node_has_taken_does_not_bring_the_old_key_back() {
    Link known = network.link(Terms.NONE);
    network.changeKey(dora);

    joinElsewhere(dora, known);

    assertThat(status(dora)).isEqualTo(403);
    assertThat(PrivateHttpNode.members(network.admin, network.roster))
        .doesNotContain(dora.address().toString());
  }

  @Test
  void a_removed_key_stays_out_though_another_node_takes_its_join() {
    Link known = network.link(Terms.NONE);
    network.remove(dora);

    joinElsewhere(dora, known);

    assertThat(status(dora)).isEqualTo(403);
  }

  @Test
  void a_key_that_has_left_stays_out_though_another_node_takes_its_join() {
    Link known = network.link(Terms.NONE);
    network.send(dora, network.leave(dora, Terms.NONE));
    awaitRefusal(dora);

    joinElsewhere(dora, known);

    assertThat(status(dora)).isEqualTo(403);
  }

  @Test
  void a_junior_admin_retires_no_senior_one_and_an_undo_ends_what_he_retired() {
    HttpTestUser junior = network.stranger();
    Hash promotion = change(OpType.ADD, junior, Role.ADMIN, Terms.NONE);
    HttpTestUser ben = network.stranger();
    join(ben, network.link(Terms.NONE));
    for (HttpTestUser victim : List.of(network.admin, ben)) {
      MemberOp replacing =
          PrivateHttpNode.op(
              junior,
              network.roster,
              OpType.ADD,
              network.stranger().address(),
              Role.INVITATION,
              Terms.NONE.with(Term.REPLACES, victim.address()),
              List.of(promotion));
      network.receive(List.of(signed(junior, replacing)));
    }
    awaitRefusal(ben);
    assertThat(status(network.admin)).isEqualTo(200);

    MemberOp undo =
        PrivateHttpNode.op(
            network.admin,
            network.roster,
            OpType.REMOVE,
            junior.address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(promotion));
    network.receive(List.of(signed(network.admin, undo)));

    await().until(() -> status(ben) == 200);
  }

  @Test
  void the_links_of_the_old_key_end_also_in_its_groups() {
    HttpTestUser helper = network.member();
    Link intoGroup =
        PrivateHttpNode.link(dora, PrivateHttpNode.group(dora), network.stranger(), Terms.NONE);

    network.changeKey(dora);

    assertThat(join(helper, intoGroup).json().getString("reason")).isEqualTo("inviter_left");
  }

  @Test
  void nobody_names_a_key_without_its_consent() {
    HttpTestUser future = network.stranger();
    HttpTestUser mallory = network.member();
    Terms forDora = Consent.leaveTerms(network.roster.id(), dora.address(), future.key);
    Terms bare = Terms.NONE.with(Term.SUCCESSOR, future.address());

    assertThat(network.send(mallory, network.leave(mallory, bare)).code()).isEqualTo("validation");
    assertThat(network.send(mallory, network.leave(mallory, forDora)).code())
        .isEqualTo("validation");
    assertThat(status(mallory)).isEqualTo(200);
  }

  @Test
  void nobody_burns_the_future_key_of_somebody_else() {
    HttpTestUser future = network.stranger();
    HttpTestUser mallory = network.member();
    Terms bare = Terms.NONE.with(Term.SUCCESSOR, future.address());
    network.receive(List.of(signed(mallory, network.leave(mallory, bare))));

    assertThat(join(future, network.link(Terms.NONE)).status()).isEqualTo(202);

    assertThat(status(future)).isEqualTo(200);
  }

  @Test
  void a_removed_successor_does_not_come_in_again() {
    HttpTestUser next = network.changeKey(dora);

    network.remove(next);

    assertThat(network.succeed(next, dora, network.linkReplacing(dora)).json().getString("reason"))
        .isEqualTo("removed");
  }

  @Test
  void a_retired_key_is_no_operator_and_its_successor_is_none_either() {
    HttpTestUser operator = network.namedOperator;
    assertThat(operator.now().get("/network/storage").status()).isEqualTo(200);
    change(OpType.ADD, operator, Role.MEMBER, Terms.NONE);

    HttpTestUser next = network.changeKey(operator);

    for (String path : List.of("/operator", "/network/storage", "/node")) {
      assertThat(operator.now().get(path).code()).isEqualTo("not_invited");
    }
    assertThat(next.now().get("/operator").code()).isEqualTo("not_operator");
  }

  @Test
  void a_new_key_brings_no_new_quota() {
    change(OpType.CONFIGURE, network.admin, Role.MEMBER, Terms.NONE.with(Term.QUOTA, 50_000));
    assertThat(sendLarge(dora).status()).isEqualTo(202);

    HttpTestUser next = network.changeKey(dora);

    assertThat(sendLarge(next).code()).isEqualTo("quota_exceeded");
    assertThat(network.storedBy(next)).isGreaterThan(30_000);
  }

  private Reply sendLarge(HttpTestUser user) {
    return user.now().control(network.admin.address(), 9, new byte[30_000]);
  }

  @Test
  void a_thief_elsewhere_does_not_use_up_the_rate_limit_of_the_owner() {
    HttpOptions options =
        OptionsEditor.with(
            HttpTestNode.options().withRates(new RateLimit(1, 20), RateLimit.OFF),
            "trustForwardedFor",
            true);
    try (PrivateHttpNode limited = new PrivateHttpNode(directory.resolve("limited"), options)) {
      HttpTestUser owner = limited.member();
      Map<String, String> thief =
          owner.requestHeaders("GET", "/network", "", System.currentTimeMillis());
      thief.put("X-Forwarded-For", "203.0.113.7");
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> owner.call("GET", "/network", null, thief).status() == 429);

      assertThat(status(owner)).isEqualTo(200);
      assertThat(status(limited.changeKey(owner))).isEqualTo(200);
    }
  }

  @Test
  void an_admin_who_is_added_again_by_a_helper_is_still_undone() {
    HttpTestUser victim = network.member();
    HttpTestUser helper = network.stranger();
    Hash promotion = change(OpType.ADD, dora, Role.ADMIN, Terms.NONE);
    PrivateHttpNode.change(
        dora, network.roster, OpType.REMOVE, victim.address(), Role.MEMBER, Terms.NONE);
    promote(dora, helper);
    promote(helper, dora);

    assertUndone(promotion, victim);
  }

  @Test
  void an_admin_who_leaves_after_many_adds_is_still_undone() {
    HttpTestUser victim = network.member();
    Hash promotion = change(OpType.ADD, dora, Role.ADMIN, Terms.NONE);
    PrivateHttpNode.change(
        dora, network.roster, OpType.REMOVE, victim.address(), Role.MEMBER, Terms.NONE);
    for (int i = 0; i < 70; i++) {
      promote(dora, dora);
    }
    PrivateHttpNode.change(
        dora, network.roster, OpType.REMOVE, dora.address(), Role.MEMBER, Terms.NONE);

    assertUndone(promotion, victim);
  }

  private void promote(HttpTestUser admin, HttpTestUser target) {
    PrivateHttpNode.change(
        admin, network.roster, OpType.ADD, target.address(), Role.ADMIN, Terms.NONE);
  }

  private void assertUndone(Hash promotion, HttpTestUser victim) {
    MemberOp undo =
        PrivateHttpNode.op(
            network.admin,
            network.roster,
            OpType.REMOVE,
            dora.address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(promotion));
    JsonObject body =
        new JsonObject().put("ops", List.of(network.admin.json(undo))).put("undo", true);
    Reply reply = network.admin.now().ops(network.roster.id(), body.encode(), "");

    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
    assertThat(PrivateHttpNode.members(network.admin, network.roster))
        .contains(victim.address().toString())
        .doesNotContain(dora.address().toString());
  }
}
