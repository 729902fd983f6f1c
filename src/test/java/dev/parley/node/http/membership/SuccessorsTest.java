package dev.parley.node.http.membership;

import static dev.parley.Wait.await;
import static dev.parley.node.http.membership.PrivateNode.awaitRefusal;
import static dev.parley.node.http.membership.PrivateNode.join;
import static dev.parley.node.http.membership.PrivateNode.signed;
import static dev.parley.node.http.membership.PrivateNode.succeed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.TestNode;
import dev.parley.node.http.TestStream;
import dev.parley.node.http.TestUser;
import dev.parley.node.http.TestUser.Reply;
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

/** A key leaves the network, and its successor comes in. */
@Tag("slow")
class SuccessorsTest {

  @TempDir private Path directory;
  private PrivateNode network;
  private TestUser dora;

  @BeforeEach
  void start() {
    PushOptions push = PushOptions.DEFAULT.withDirectory(directory);
    network = new PrivateNode(directory.resolve("db"), TestNode.options().withPush(push));
    dora = network.member();
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private Hash change(OpType type, TestUser target, Role role, Terms terms) {
    return PrivateNode.change(network.admin, network.roster, type, target.address(), role, terms);
  }

  private static int status(TestUser user) {
    return user.now().get("/conversations").status();
  }

  @Test
  void the_successor_comes_in_and_the_old_key_loses_everything() {
    dora.signed("POST", "/push", "{\"endpoint\":\"https://fcm.googleapis.com/x\"}");
    try (TestStream stream = TestStream.open(dora, null)) {
      assertThat(stream.next().kind()).isEqualTo("ready");

      TestUser next = network.changeKey(dora);

      assertThat(status(next)).isEqualTo(200);
      assertThat(dora.send(network.admin.address(), "hello").code()).isEqualTo("not_invited");
      assertThat(Stream.generate(stream::next).anyMatch(event -> event.kind().equals("end")))
          .isTrue();
      assertThat(succeed(next, dora).json().getString("role")).isEqualTo("member");
    }
    await().until(() -> network.node.meters.get("parley.push.subscriptions").gauge().value() == 0);
  }

  @Test
  void a_successor_whose_node_stopped_after_the_leave_comes_in_by_asking() {
    TestUser next = network.stranger();
    assertThat(succeed(next, dora).code()).isEqualTo("not_invited");
    network.receive(List.of(signed(dora, network.leave(dora, next))));
    assertThat(status(next)).isEqualTo(403);

    assertThat(succeed(network.stranger(), dora).code()).isEqualTo("not_invited");
    assertThat(succeed(next, dora).status()).isEqualTo(200);
    assertThat(succeed(next, dora).status()).isEqualTo(200);

    assertThat(status(next)).isEqualTo(200);
    assertThat(next.get("/groups/" + network.roster.id() + "/ops").json().getJsonArray("ops"))
        .as("founding, Dora's add, her leave, one invitation and one join")
        .hasSize(7);
    assertThat(next.signed("POST", "/network/successors", "{\"predecessor\":\"x\"}").status())
        .isEqualTo(400);
  }

  @Test
  void a_successor_names_no_successor_on_its_first_day_and_stays_in() {
    TestUser next = network.changeKey(dora);

    Reply again = network.send(next, network.leave(next, network.stranger()));

    assertThat(again.code()).isEqualTo("too_many_invitations");
    assertThat(status(next)).isEqualTo(200);
  }

  @Test
  void an_admin_hands_over_to_the_key_that_she_has_made_admin() {
    TestUser next = network.stranger();
    change(OpType.ADD, next, Role.ADMIN, Terms.NONE);

    assertThat(network.send(network.admin, network.leave(network.admin, next)).status())
        .isEqualTo(202);

    assertThat(succeed(next, network.admin).json().getString("role")).isEqualTo("admin");
    awaitRefusal(network.admin);
  }

  @Test
  void the_list_has_two_leaves_of_a_key_at_most_and_comes_in_pages() {
    TestUser ben = network.member();
    List<MemberOp> leaves =
        Stream.generate(() -> signed(dora, network.leave(dora, network.stranger())))
            .limit(3)
            .toList();
    network.receive(leaves);
    network.changeKey(ben);

    JsonObject first = network.admin.now().get("/network/successors?limit=1").json();
    JsonObject rest =
        network.admin.get("/network/successors?after=" + first.getString("next")).json();

    assertThat(List.of(first.getJsonArray("ops").size(), rest.getJsonArray("ops").size()))
        .containsExactlyInAnyOrder(1, 2);
    assertThat(rest.getString("next")).isNull();
  }

  @Test
  void only_a_key_that_is_out_can_be_replaced_and_an_admin_can_add_it_again() {
    Function<TestUser, Reply> replace =
        old ->
            network.send(
                network.admin,
                PrivateNode.op(
                    network.admin,
                    network.roster,
                    OpType.ADD,
                    network.stranger().address(),
                    Role.INVITATION,
                    Terms.NONE.with(Term.REPLACES, old.address()),
                    PrivateNode.heads(network.admin, network.roster)));
    assertThat(replace.apply(dora).code()).isEqualTo("exists");
    assertThat(replace.apply(network.stranger()).code()).isEqualTo("not_found");
    network.remove(dora);
    assertThat(replace.apply(dora).status()).isEqualTo(202);
    assertThat(join(dora, network.link(Terms.NONE)).json().getString("reason"))
        .isEqualTo("removed");

    change(OpType.ADD, dora, Role.MEMBER, Terms.NONE);

    assertThat(status(dora)).isEqualTo(200);
  }
}
