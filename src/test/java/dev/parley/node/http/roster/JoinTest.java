package dev.parley.node.http.roster;

import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.group;
import static dev.parley.node.http.roster.PrivateHttpNode.heads;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.joinBody;
import static dev.parley.node.http.roster.PrivateHttpNode.link;
import static dev.parley.node.http.roster.PrivateHttpNode.members;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.roster.PrivateHttpNode.Chat;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Looking at a link, and joining by it.
@Tag("slow")
class JoinTest {

  @TempDir private static Path directory;
  private static PrivateHttpNode network;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private static final Terms ONCE = Terms.NONE.with(Term.USES, 1);

  private final HttpTestUser admin = network.admin;
  private final HttpTestUser mara = network.stranger();

  /// The adds of one link in the roster and in a group.
  private Link[] groupLink(Chat chat, Terms terms) {
    Link inGroup = link(admin, chat, network.stranger(), terms);
    return new Link[] {
      link(admin, network.roster, inGroup.key(), terms.with(Term.GROUP, chat.id())), inGroup
    };
  }

  private static Reply look(Link link) {
    boolean isGroup = link.chat().kind() == ChatKind.GROUP;
    return link.key()
        .now()
        .get(
            "/invitation" + (isGroup ? "?group=" + link.chat().id().toHex().substring(0, 32) : ""));
  }

  private void assertEnded(Reply reply, String reason) {
    assertThat(reply.code()).as(reply.body()).isEqualTo("invitation_ended");
    assertThat(reply.json().getString("reason")).isEqualTo(reason);
    assertThat(reply.json().getJsonObject("inviter").getString("address"))
        .isEqualTo(admin.address().toString());
  }

  @Test
  void one_link_brings_a_newcomer_into_the_network_and_the_group() {
    admin.now().publish(new byte[] {1});
    Chat chat = group(admin);
    Link[] link = groupLink(chat, Terms.NONE);

    JsonObject offer = look(link[1]).json();
    assertThat(offer.getJsonObject("network").getString("title")).isEqualTo(PrivateHttpNode.NAME);
    assertThat(offer.getJsonObject("group").getString("op_id")).isEqualTo(link[1].add().toHex());
    assertThat(offer.getJsonObject("inviter").getJsonObject("identity").getString("blob"))
        .isEqualTo("AQ==");
    assertThat(join(mara, link[1], link[0]).status()).isEqualTo(202);

    assertThat(mara.sendTo(chat.id(), chat.kind(), "hello").status()).isEqualTo(202);
    assertThat(
            mara.get("/groups/" + chat.id() + "/members").json().getJsonArray("members").stream()
                .map(one -> ((JsonObject) one).getString("inviter")))
        .containsExactlyInAnyOrder(null, admin.address().toString());
    JsonObject listed =
        admin
            .get("/groups/" + chat.id() + "/invitations")
            .json()
            .getJsonArray("invitations")
            .getJsonObject(0);
    assertThat(listed.getJsonArray("joined")).containsExactly(mara.address().toString());
    assertThat(listed.getString("state")).isEqualTo("live");
  }

  @Test
  void a_repeated_join_succeeds_although_the_link_is_used_up() {
    Link[] link = groupLink(group(admin), ONCE);
    String body = joinBody(mara, link);
    assertThat(mara.signed("POST", "/join", body).status()).isEqualTo(202);

    assertThat(mara.signed("POST", "/join", body).status()).isEqualTo(200);
    assertThat(join(mara, link).status()).isEqualTo(200);

    network.node.later.set(Duration.ofMinutes(5));
    mara.ts += Duration.ofMinutes(5).toMillis();
    try {
      assertThat(mara.signed("POST", "/join", body).status()).isEqualTo(200);
    } finally {
      network.node.later.set(Duration.ZERO);
    }
  }

  @Test
  void a_wrong_link_is_not_known() {
    Link wrong = new Link(network.stranger(), network.roster, network.link(ONCE).add());

    assertThat(look(wrong).code()).isEqualTo("not_invited");
    assertThat(join(mara, wrong).code()).isEqualTo("not_invited");
  }

  @Test
  void an_ended_link_says_why_and_whom_to_ask() {
    Link old = network.link(Terms.NONE.with(Term.EXPIRES, 1));
    Link used = network.link(ONCE);
    join(network.stranger(), used);
    Link revoked = network.link(ONCE);
    change(
        admin, network.roster, OpType.REMOVE, revoked.key().address(), Role.INVITATION, Terms.NONE);

    Map.of("expired", old, "used_up", used, "revoked", revoked)
        .forEach((reason, link) -> {
          assertEnded(look(link), reason);
          assertEnded(join(mara, link), reason);
        });
    assertThat(mara.get("/conversations").code()).isEqualTo("not_invited");
  }

  @Test
  void a_removed_member_gets_back_neither_by_the_link_nor_by_his_old_join() {
    Chat chat = group(admin);
    Link[] link = groupLink(chat, Terms.NONE);
    JsonObject body = new JsonObject(joinBody(mara, link[0]));
    mara.signed("POST", "/join", body.encode());
    network.remove(mara);

    assertEnded(join(mara, link), "removed");
    body.getJsonArray("ops").add(link[1].join(mara, Role.MEMBER));
    assertThat(mara.signed("POST", "/join", body.encode()).status()).isEqualTo(403);
    assertThat(members(admin, chat)).hasSize(1);
  }

  @Test
  void a_link_that_is_only_in_a_group_is_for_members() {
    Chat chat = group(admin);
    Link link = link(admin, chat, network.stranger(), Terms.NONE);

    assertEnded(join(mara, link), "members_only");
    assertThat(network.storedBy(link.key())).isZero();
    assertThat(join(network.member(), link).status()).isEqualTo(202);
  }

  @Test
  void the_ops_must_be_signed_by_the_link_for_the_signer_of_the_request() {
    Link link = network.link(ONCE);
    String forMara = joinBody(mara, link);

    assertThat(network.stranger().signed("POST", "/join", forMara).code())
        .isEqualTo("bad_signature");
    assertThat(mara.signed("POST", "/join", forMara.replace("member", "admin")).field())
        .isEqualTo("ops[0].role");
    assertThat(mara.signed("POST", "/join", joinBody(mara, link, link)).field()).isEqualTo("ops");
  }

  @Test
  void only_a_link_for_nodes_lists_nodes_and_lets_one_in() {
    Link forPeople = network.link(ONCE);
    Link forNodes = network.link(ONCE.with(Term.FOR_NODES));
    Function<Link, Reply> asNode =
        link -> {
          JsonObject body = new JsonObject(joinBody(mara, link));
          return mara.signed(
              "POST", "/join", body.put("ops", JsonArray.of(link.join(mara, Role.NODE))).encode());
        };

    assertThat(look(forPeople).json().containsKey("nodes")).isFalse();
    assertThat(look(forNodes).json().getJsonArray("nodes")).isNotEmpty();
    assertThat(asNode.apply(forPeople).status()).isEqualTo(403);
    assertThat(join(mara, forNodes).status()).isEqualTo(403);
    assertThat(asNode.apply(forNodes).status()).isEqualTo(202);
    assertThat(mara.get("/conversations").code()).isEqualTo("not_invited");
  }

  @Test
  void a_join_waits_for_a_second_node_if_asked() {
    mara.wait = "replicated";
    ConfirmRequest.Answer confirmed = new ConfirmRequest.Answer(List.of(ConfirmResult.REPLICATED));
    Link link = link(network.root, network.roster, network.stranger(), ONCE);
    assertThat(look(link).json().getJsonObject("inviter")).isNull();
    MessageConsumer<ConfirmRequest> sibling =
        network
            .node
            .vertx()
            .eventBus()
            .consumer(Addresses.of(network.node.id).confirm(), asked -> asked.reply(confirmed));
    try {
      assertThat(join(mara, link).body()).contains("\"replicated\"");
    } finally {
      sibling.unregister();
    }
  }

  @Test
  void a_revocation_is_told_which_joins_it_lacks() {
    Link link = network.link(Terms.NONE);
    String joined =
        join(mara, link).json().getJsonArray("results").getJsonObject(0).getString("op_id");
    List<Hash> heads = heads(admin, network.roster);
    MemberOp revocation =
        op(
            admin,
            network.roster,
            OpType.REMOVE,
            link.key().address(),
            Role.INVITATION,
            Terms.NONE,
            heads);
    MemberOp leave =
        op(mara, network.roster, OpType.REMOVE, mara.address(), Role.MEMBER, Terms.NONE, heads);

    JsonObject refused = admin.ops(network.roster.id(), admin.json(revocation)).json();

    assertThat(refused.getString("code")).isEqualTo("stale_prev");
    assertThat(refused.getJsonArray("unseen")).containsExactly(joined);
    assertThat(refused.getJsonArray("results").getJsonObject(0).getJsonArray("unseen"))
        .containsExactly(joined);
    assertThat(mara.leave(leave).json().getJsonArray("unseen")).containsExactly(joined);
  }

  @Test
  void a_hundred_join_at_once_and_no_more_than_the_link_allows() {
    Chat chat = group(admin);
    Link[] link = groupLink(chat, Terms.NONE.with(Term.USES, 100));
    List<Runnable> joins = new ArrayList<>();
    List<Integer> statuses = new CopyOnWriteArrayList<>();
    for (int i = 0; i < 110; i++) {
      HttpTestUser newcomer = network.stranger();
      String body = joinBody(newcomer, link);
      joins.add(() -> statuses.add(newcomer.signed("POST", "/join", body).status()));
    }

    joins.stream()
        .map(one -> CompletableFuture.runAsync(one, task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);

    assertThat(statuses).containsOnly(202, 403).filteredOn(status -> status == 202).hasSize(100);
    assertThat(members(admin, chat)).hasSize(101);
  }

  @Test
  void a_node_that_is_not_private_has_links_to_groups_and_no_network(@TempDir Path other) {
    try (HttpTestNode local = HttpTestNode.withStore(other)) {
      HttpTestUser ada = new HttpTestUser(local);
      Link link = link(ada, group(ada), new HttpTestUser(local), ONCE);

      assertThat(look(link).json().getJsonObject("network")).isNull();
      assertThat(join(new HttpTestUser(local), link).status()).isEqualTo(202);
      assertThat(join(new HttpTestUser(local), link).json().getString("reason"))
          .isEqualTo("used_up");
      assertThat(ada.get("/network").status()).isEqualTo(404);
    }
  }

  @Test
  void a_live_link_tells_whether_the_identity_of_a_member_has_a_suffix() {
    HttpTestUser ben = network.member();
    Link link = network.link(ONCE);
    String path = "/invitation?identity_suffix=";
    String suffix = "ab".repeat(32);
    ben.publish(HexFormat.of().parseHex("01" + suffix));
    network.member().publish(new byte[1]);

    assertThat(link.key().now().get(path + suffix).json().getBoolean("suffix_found")).isTrue();
    assertThat(link.key().get(path + "cd".repeat(32)).json().getBoolean("suffix_found")).isFalse();
    assertThat(link.key().get(path + "ab").field()).isEqualTo("identity_suffix");
    network.remove(ben);
    assertThat(link.key().get(path + suffix).json().getBoolean("suffix_found")).isFalse();
    PrivateHttpNode.join(mara, link);
    assertThat(link.key().get(path + suffix).code()).isEqualTo("invitation_ended");
  }
}
