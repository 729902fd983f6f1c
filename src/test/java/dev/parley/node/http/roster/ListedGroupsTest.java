package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.join;
import static dev.parley.node.http.roster.PrivateHttpNode.op;
import static dev.parley.node.http.roster.PrivateHttpNode.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.crypto.ListedGroupOps;
import dev.parley.crypto.SigningKey;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.Submission;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.roster.PrivateHttpNode.Chat;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.roster.LocalNode;
import dev.parley.node.roster.Upkeep;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Listed groups at the node that maintains them, with the attacks on them.
@Tag("slow")
class ListedGroupsTest {

  @TempDir private static Path directory;
  private static PrivateHttpNode network;
  private static String upkeep;

  @BeforeAll
  static void start() {
    network = new PrivateHttpNode(directory);
    startUpkeep();
  }

  private static void startUpkeep() {
    HttpTestNode node = network.node;

    upkeep =
        await(
            node.vertx()
                .deployVerticle(
                    new Upkeep(
                        new LocalNode(node.vertx(), node.id, directory, InstantSource.system()),
                        network.roster.id(),
                        node.key)));
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private final HttpTestUser ada = network.admin;
  private final HttpTestUser ben = network.member();
  private final HttpTestUser mara = network.member();
  private final Chat juniors = created(ben, "Juniors");

  private static Reply create(HttpTestUser founder, String kind, String title, String nonce) {
    JsonObject body = new JsonObject().put("kind", kind).put("title", title).put("nonce", nonce);
    return founder.now().signed("POST", "/network/groups", body.encode());
  }

  private static String nonce() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  private static Chat created(HttpTestUser founder, String title) {
    Reply reply = create(founder, "group", title, nonce());
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return new Chat(Hash.parse(reply.json().getString("chat_id")), ChatKind.GROUP);
  }

  private static List<JsonObject> listed(HttpTestUser reader, int limit) {
    List<JsonObject> all = new ArrayList<>();
    for (String after = ""; after != null; ) {
      JsonObject page = reader.now().get("/network/groups?limit=" + limit + after).json();
      page.getJsonArray("groups").forEach(group -> all.add((JsonObject) group));
      after = page.getString("next") == null ? null : "&after=" + page.getString("next");
    }
    return all;
  }

  private JsonObject entry(HttpTestUser reader) {
    return listed(reader, 500).stream()
        .filter(one -> one.getString("chat_id").equals(juniors.id().toHex()))
        .findAny()
        .orElse(null);
  }

  private String state(HttpTestUser reader) {
    return entry(reader).getString("state");
  }

  private Reply tryToEnter(HttpTestUser user) {
    return user.now().signed("POST", "/network/groups/" + juniors.id() + "/join", "{}");
  }

  private void enter(HttpTestUser user) {
    Reply reply = tryToEnter(user);
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
  }

  private void remove(HttpTestUser author, HttpTestUser user) {
    change(author, juniors, OpType.REMOVE, user.address(), Role.MEMBER, Terms.NONE);
  }

  private <T> T ask(Function<ReaderClient, Future<T>> query) {
    return await(
        query.apply(new ReaderClient(network.node.vertx(), Addresses.of(network.node.id), 1)));
  }

  private MembersPage members() {
    return ask(reader ->
        reader.ask(new Query.Members(network.node.key.address(), juniors.id(), 500, null)));
  }

  /// Null for a non-member.
  private Role roleOf(HttpTestUser user) {
    return members().members().stream()
        .filter(one -> one.address().equals(user.address()))
        .map(MembersPage.Member::role)
        .findAny()
        .orElse(null);
  }

  private void awaitRole(HttpTestUser user, Role role) {
    await().until(() -> roleOf(user) == role);
  }

  private Link openLink() {
    Hash add =
        ask(reader -> reader.listedGroup(new Query.ListedGroupOf(ada.address(), juniors.id())))
            .link();
    return new Link(
        new HttpTestUser(network.node, ListedGroupOps.linkKey(juniors.id())), juniors, add);
  }

  /// A join that no node has checked.
  private void smuggle(HttpTestUser user) {
    Link link = openLink();
    network.receive(
        List.of(
            signed(
                link.key(),
                op(
                    link.key(),
                    juniors,
                    OpType.ADD,
                    user.address(),
                    Role.MEMBER,
                    Terms.NONE,
                    List.of(link.add())))));
  }

  private void undo(HttpTestUser author, Address target, Role role, List<Hash> prev) {
    MemberOp op = op(author, juniors, OpType.REMOVE, target, role, Terms.NONE, prev);
    String body = new JsonObject().put("ops", List.of(author.json(op))).put("undo", true).encode();
    Reply reply = author.now().signed("POST", "/groups/" + juniors.id() + "/ops", body);
    assertThat(reply.status()).as(reply.body()).isEqualTo(202);
  }

  private List<Hash> ownAdds(HttpTestUser admin) {
    return PrivateHttpNode.hashes(
        admin
            .now()
            .get("/groups/" + juniors.id() + "/invitations")
            .json()
            .getJsonArray("own_adds"));
  }

  private void endLinkWithUndo(HttpTestUser admin) {
    Link link = openLink();
    undo(
        admin,
        link.key().address(),
        Role.INVITATION,
        Stream.concat(ownAdds(admin).stream(), Stream.of(link.add())).toList());
  }

  /// An admin removes a key, and its owner comes back with a new one.
  private HttpTestUser replace(HttpTestUser old) {
    network.remove(old);
    HttpTestUser next = network.stranger();
    network.replace(old, next);
    return next;
  }

  @Test
  void a_member_finds_a_group_joins_it_and_writes() {
    assertThat(entry(mara).getMap())
        .containsAllEntriesOf(
            Map.of(
                "title",
                "Juniors",
                "kind",
                "group",
                "members",
                1,
                "admins",
                1,
                "everyone",
                false,
                "state",
                "open",
                "node",
                network.node.key.address().toString()));

    enter(mara);

    assertThat(mara.sendTo(juniors.id(), ChatKind.GROUP, "hello").status()).isEqualTo(202);
    assertThat(state(mara)).isEqualTo("member");
    assertThat(tryToEnter(mara).status()).isEqualTo(200);
    assertThat(roleOf(ben)).isEqualTo(Role.ADMIN);
  }

  @Test
  void the_list_has_pages_and_no_closed_group() {
    Chat closed = PrivateHttpNode.group(ben);
    change(ben, closed, OpType.ADD, network.node.key.address(), Role.ADMIN, Terms.NONE);
    created(ben, "Seniors");

    assertThat(listed(mara, 1))
        .isEqualTo(listed(mara, 500))
        .hasSizeGreaterThan(1)
        .noneMatch(one -> one.getString("chat_id").equals(closed.id().toHex()));
    assertThat(mara.signed("POST", "/network/groups/" + closed.id() + "/join", "{}").status())
        .isEqualTo(404);
  }

  @Test
  void a_repeated_request_creates_one_group_and_another_member_cannot_take_it() {
    String nonce = nonce();
    JsonObject first = create(mara, "channel", "News", nonce).json();

    assertThat(create(mara, "channel", "News", nonce).json()).isEqualTo(first);
    assertThat(create(ben, "channel", "News", nonce).json().getString("chat_id"))
        .isNotEqualTo(first.getString("chat_id"));
  }

  @Test
  void only_admins_create_more_than_three_a_day() {
    for (int i = 0; i < 3; i++) {
      created(mara, "Crew " + i);
      created(ada, "Boat " + i);
    }

    assertThat(create(mara, "group", "Crew 4", nonce()).json().getString("reason"))
        .isEqualTo("daily_limit");
    created(ada, "Boat 4");
  }

  @Test
  void a_wrong_request_creates_nothing() {
    assertThat(create(mara, "network", "Coup", nonce()).code()).isEqualTo("validation");
    assertThat(create(mara, "group", "x".repeat(Limits.TITLE_BYTES + 1), nonce()).code())
        .isEqualTo("validation");
    assertThat(create(network.stranger(), "group", "Spam", nonce()).code())
        .isEqualTo("not_invited");
  }

  @Test
  void a_person_signs_neither_a_listed_group_nor_a_link_into_one() {
    Bytes nonce = Bytes.of(new byte[Limits.NONCE_BYTES]);
    MemberOp create =
        MemberOp.of(
            Ids.groupChat(ben.address(), ChatKind.GROUP, nonce),
            ben.address(),
            OpType.CREATE,
            Role.ADMIN,
            ChatKind.GROUP,
            nonce,
            "Mine",
            List.of(),
            Terms.NONE.with(Term.LISTED),
            ben.unsigned(++ben.now().ts));
    MemberOp link =
        op(
            ben,
            juniors,
            OpType.ADD,
            network.stranger().address(),
            Role.INVITATION,
            Terms.NONE,
            members().heads());

    assertThat(network.send(ben, create).code()).isEqualTo("validation");
    assertThat(network.send(ben, link).code()).isEqualTo("validation");
  }

  @Test
  void a_group_for_everyone_is_due_until_the_user_leaves_it() {
    change(
        ada,
        network.roster,
        OpType.CONFIGURE,
        ada.address(),
        Role.MEMBER,
        Terms.NONE.with(Term.EVERYONE, juniors.id()));
    assertThat(state(mara)).isEqualTo("due");

    enter(mara);
    remove(mara, mara);
    assertThat(state(mara)).isEqualTo("open");

    change(
        ada,
        network.roster,
        OpType.CONFIGURE,
        ada.address(),
        Role.MEMBER,
        Terms.NONE.with(Term.EVERYONE, List.of()));
    assertThat(state(ada)).isEqualTo("open");
  }

  private Reply joinFor(HttpTestUser caller, Object user) {
    return caller
        .now()
        .signed(
            "POST",
            "/network/groups/" + juniors.id() + "/join",
            JsonObject.of("user", user.toString()).encode());
  }

  @Test
  void only_an_admin_of_the_network_joins_another_user_and_only_one_who_is_due() {
    assertThat(joinFor(ada, mara.address()).status()).isEqualTo(400);
    change(
        ada,
        network.roster,
        OpType.CONFIGURE,
        ada.address(),
        Role.MEMBER,
        Terms.NONE.with(Term.EVERYONE, juniors.id()));
    assertThat(joinFor(ben, mara.address()).json().getString("code")).isEqualTo("not_admin");
    assertThat(joinFor(ada, "Mara").status()).isEqualTo(400);
    assertThat(joinFor(ada, network.stranger().address()).status()).isEqualTo(403);

    assertThat(joinFor(ada, mara.address()).status()).isEqualTo(202);
    assertThat(joinFor(ada, mara.address()).status()).isEqualTo(200);
    assertThat(state(mara)).isEqualTo("member");

    remove(mara, mara);
    assertThat(joinFor(ada, mara.address()).status()).isEqualTo(400);
    enter(mara);
    remove(ben, mara);
    assertThat(joinFor(ada, mara.address()).status()).isEqualTo(400);
    assertThat(state(mara)).isEqualTo("banned");
  }

  @Test
  void an_admin_of_the_network_outranks_the_founder_while_she_is_one() {
    enter(mara);
    change(ada, network.roster, OpType.ADD, mara.address(), Role.ADMIN, Terms.NONE);
    awaitRole(mara, Role.ADMIN);

    MemberOp coup =
        op(ben, juniors, OpType.REMOVE, mara.address(), Role.MEMBER, Terms.NONE, members().heads());
    assertThat(network.send(ben, coup).code()).isEqualTo("not_admin");
    remove(mara, ben);

    change(ada, network.roster, OpType.ADD, mara.address(), Role.MEMBER, Terms.NONE);
    awaitRole(mara, Role.MEMBER);
  }

  @Test
  void who_is_removed_from_the_network_leaves_the_group_and_is_due_when_he_is_back() {
    enter(mara);
    network.remove(mara);
    awaitRole(mara, null);

    change(ada, network.roster, OpType.ADD, mara.address(), Role.MEMBER, Terms.NONE);

    assertThat(state(mara)).isEqualTo("due");
    enter(mara);
  }

  @Test
  void a_replaced_founder_manages_her_group_again() {
    HttpTestUser next = replace(ben);
    awaitRole(ben, null);
    assertThat(state(next)).isEqualTo("due");

    enter(next);

    awaitRole(next, Role.ADMIN);
  }

  @Test
  void a_successor_is_due_where_the_old_key_was_and_had_not_left() {
    enter(mara);
    HttpTestUser next = network.changeKey(mara);
    assertThat(state(next)).isEqualTo("due");
    awaitRole(mara, null);
    enter(next);
    remove(next, next);

    assertThat(state(replace(next))).isEqualTo("open");
  }

  @Test
  void a_ban_lasts_until_an_admin_adds_the_person() {
    enter(mara);
    remove(ben, mara);
    assertThat(state(mara)).isEqualTo("banned");
    assertThat(tryToEnter(mara).json().getString("reason")).isEqualTo("removed");

    change(ben, juniors, OpType.ADD, mara.address(), Role.MEMBER, Terms.NONE);
    remove(mara, mara);

    enter(mara);
  }

  @Test
  void a_banned_member_returns_neither_by_a_hostile_node_nor_with_a_new_key() {
    enter(mara);
    remove(ben, mara);
    smuggle(mara);
    awaitRole(mara, null);
    assertThat(state(mara)).isEqualTo("banned");

    HttpTestUser next = network.changeKey(mara);
    assertThat(tryToEnter(next).json().getString("reason")).isEqualTo("removed");
    smuggle(next);
    awaitRole(next, null);
  }

  @Test
  void nobody_joins_without_end() {
    for (int i = 0; i < 3; i++) {
      enter(mara);
      remove(mara, mara);
    }

    assertThat(tryToEnter(mara).json().getString("reason")).isEqualTo("daily_limit");
  }

  @Test
  void the_key_of_the_open_link_is_of_no_use_to_clients() {
    Link link = openLink();
    HttpTestUser key = link.key();
    assertThat(key.now().get("/invitation?group=" + juniors.id()).code()).isEqualTo("not_invited");
    assertThat(join(mara, link).code()).isEqualTo("not_invited");

    // Somebody has brought that very key into the network.
    change(ada, network.roster, OpType.ADD, key.address(), Role.MEMBER, Terms.NONE);
    MemberOp end =
        op(
            key,
            juniors,
            OpType.REMOVE,
            key.address(),
            Role.INVITATION,
            Terms.NONE,
            List.of(link.add()));
    MemberOp add =
        op(
            key,
            juniors,
            OpType.ADD,
            network.stranger().address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(link.add()));
    assertThat(network.send(key, end).code()).isEqualTo("not_invited");
    assertThat(network.send(key, add).code()).isEqualTo("not_invited");
    WriterClient device =
        new WriterClient(
            network.node.vertx(), Addresses.of(network.node.id), Submission.Source.DEVICE, 1);
    MemberOp stamped = signed(key, end).withHlc(Hlc.of(System.currentTimeMillis() - 1_000, 0));
    assertThat(await(device.reupload(mara.address(), List.of(stamped))).getFirst().refusal())
        .isEqualTo(Refusal.NOT_MEMBER);

    network.receive(List.of(signed(key, end)));
    enter(mara);
  }

  @Test
  void the_node_opens_a_group_again_that_its_admin_has_emptied_and_an_undo_restores_it() {
    enter(mara);
    List<Hash> before = ownAdds(ben);
    endLinkWithUndo(ben);
    assertThat(roleOf(mara)).isNull();

    await().until(() -> tryToEnter(ada).status() == 202);
    awaitRole(ada, Role.ADMIN);
    undo(
        ada,
        ben.address(),
        Role.MEMBER,
        Stream.concat(before.stream(), ownAdds(ada).stream()).toList());

    awaitRole(mara, Role.MEMBER);
    assertThat(roleOf(ben)).isNull();
  }

  @Test
  void an_undo_ends_a_flood_of_strangers() {
    Stream.generate(network::stranger).limit(20).forEach(this::smuggle);
    assertThat(entry(ben).getInteger("members")).isEqualTo(21);

    endLinkWithUndo(ben);

    assertThat(entry(ben).getInteger("members")).isEqualTo(1);
    await().until(() -> tryToEnter(mara).status() == 202);
  }

  @Test
  void a_member_stays_whose_join_of_the_network_is_missing_after_a_restore() {
    long ago = System.currentTimeMillis() - 300_000;
    ListedGroupOps signer = new ListedGroupOps(network.node.id);
    ListedGroupOps.Draft draft =
        new ListedGroupOps.Draft(
            ChatKind.GROUP, Bytes.of(new byte[Limits.NONCE_BYTES]), "Restored", Terms.NONE);
    List<MemberOp> ops =
        new ArrayList<>(signer.create(network.node.key, draft, ben.address(), ago));
    Hash chat = ops.get(0).chat();
    ops.add(signer.join(chat, ChatKind.GROUP, ops.get(1).key(), network.stranger().address(), ago));
    network.node.store(
        ops.stream().<SignedRecord>map(op -> op.withHlc(Hlc.of(ago, 0))).toList(),
        Submission.Source.REPLICA);

    Query.MaintenanceOf upkeep = new Query.MaintenanceOf(network.node.key.address(), List.of(chat));
    await()
        .until(() ->
            ask(reader -> reader.ask(upkeep))
                .equals(new ListedGroup.Maintenance(List.of(), List.of())));

    assertThat(
            ask(reader -> reader.listedGroup(new Query.ListedGroupOf(ada.address(), chat)))
                .members())
        .isEqualTo(2);
  }

  @Test
  void the_node_lifts_the_ban_of_an_admin_of_the_network_only_when_she_joins() {
    enter(mara);
    remove(ben, mara);
    change(ada, network.roster, OpType.ADD, mara.address(), Role.ADMIN, Terms.NONE);
    awaitUpkeep();
    assertThat(roleOf(mara)).isNull();

    enter(mara);
    assertThat(roleOf(mara)).isNotNull();
    awaitRole(mara, Role.ADMIN);

    remove(mara, mara);
    awaitUpkeep();
    assertThat(roleOf(mara)).isNull();
  }

  @Test
  void what_a_thief_signs_with_the_founders_key_after_its_removal_is_unauthorized() {
    enter(mara);
    List<Hash> seen = new ArrayList<>(members().heads());
    network.remove(ben);
    awaitRole(ben, null);

    HttpTestUser accomplice = network.member();
    network.receive(
        List.of(
            signed(
                ben,
                op(ben, juniors, OpType.ADD, accomplice.address(), Role.ADMIN, Terms.NONE, seen))));

    assertThat(state(accomplice)).isEqualTo("open");
    assertThat(roleOf(mara)).isEqualTo(Role.MEMBER);
  }

  @Test
  void without_its_node_joins_and_admins_go_on_and_the_rest_waits() {
    await(network.node.vertx().undeploy(upkeep));
    try {
      enter(mara);
      enter(ada);
      remove(ben, mara);
      assertThat(roleOf(ada)).isEqualTo(Role.MEMBER);
    } finally {
      startUpkeep();
    }

    awaitRole(ada, Role.ADMIN);
  }

  /// A join by the open link, whose key anybody can compute.
  private MemberOp forgedJoin(Link link, HttpTestUser user) {
    return signed(
        link.key(),
        op(
            link.key(),
            juniors,
            OpType.ADD,
            user.address(),
            Role.MEMBER,
            Terms.NONE,
            List.of(link.add())));
  }

  private static MemberOp dated(MemberOp op, long agoMs) {
    return op.withHlc(Hlc.of(System.currentTimeMillis() - agoMs, 0));
  }

  private static void reupload(HttpTestUser caller, List<MemberOp> ops) {
    await(
        new WriterClient(
                network.node.vertx(), Addresses.of(network.node.id), Submission.Source.DEVICE, 1)
            .reupload(
                caller.address(), ops.stream().<SignedRecord>map(op -> dated(op, 1_000)).toList()));
  }

  /// Waits until the node has nothing left to sign in the group.
  private void awaitUpkeep() {
    Query.MaintenanceOf query =
        new Query.MaintenanceOf(network.node.key.address(), List.of(juniors.id()));
    await()
        .until(() ->
            ask(reader -> reader.ask(query))
                .equals(new ListedGroup.Maintenance(List.of(), List.of())));
  }

  @Test
  void an_admin_cannot_close_the_group_by_making_the_key_of_the_open_link_an_admin() {
    HttpTestUser key = openLink().key();
    change(ben, juniors, OpType.ADD, key.address(), Role.ADMIN, Terms.NONE);

    enter(ada);
  }

  @Test
  void an_admin_cannot_use_up_the_joins_of_an_admin_of_the_network() {
    Link link = openLink();
    List<MemberOp> ops = new ArrayList<>();
    Stream.generate(() -> forgedJoin(link, ada)).limit(3).forEach(ops::add);
    List<Hash> prev =
        Stream.concat(members().heads().stream(), ops.stream().map(MemberOp::key)).toList();
    ops.add(
        signed(ben, op(ben, juniors, OpType.REMOVE, ada.address(), Role.MEMBER, Terms.NONE, prev)));

    reupload(ben, ops);
    awaitUpkeep();

    Reply reply = tryToEnter(ada);

    assertThat(reply.status()).as(reply.body()).isIn(200, 202);
  }

  @Test
  void a_link_into_a_listed_group_is_not_taken_as_a_reupload_either() {
    Address key = network.stranger().address();
    reupload(
        ben,
        List.of(
            signed(
                ben,
                op(
                    ben,
                    juniors,
                    OpType.ADD,
                    key,
                    Role.INVITATION,
                    Terms.NONE,
                    members().heads()))));

    assertThat(ben.now().get("/groups/" + juniors.id() + "/invitations").body())
        .doesNotContain(key.toString());
  }

  @Test
  void a_member_cannot_put_others_into_a_group_with_the_key_of_the_open_link() {
    Link link = openLink();
    network.send(mara, network.leave(mara, link.key()));
    HttpTestUser victim = network.member();

    network.send(link.key(), forgedJoin(link, victim));

    assertThat(roleOf(victim)).isNull();
  }

  @Test
  void the_node_removes_only_so_many_strangers_a_day_and_goes_on_with_the_rest_of_its_work() {
    long ago = System.currentTimeMillis() - 300_000;
    ListedGroupOps signer = new ListedGroupOps(network.node.id);
    ListedGroupOps.Draft draft =
        new ListedGroupOps.Draft(
            ChatKind.GROUP, Bytes.of(new byte[Limits.NONCE_BYTES]), "Flooded", Terms.NONE);
    List<MemberOp> ops =
        new ArrayList<>(signer.create(network.node.key, draft, ben.address(), ago));
    Hash chat = ops.get(0).chat();
    List<MemberOp> unauthorized = new ArrayList<>();
    List<Hash> rosterHeads =
        ask(reader -> reader.ask(new Query.Members(ada.address(), network.roster.id(), 1, null)))
            .heads();
    for (int i = 0; i < 230; i++) {
      Address stranger = SigningKey.random().address();
      unauthorized.add(
          signed(
              ben,
              op(ben, network.roster, OpType.ADD, stranger, Role.MEMBER, Terms.NONE, rosterHeads)));
      ops.add(signer.join(chat, ChatKind.GROUP, ops.get(1).key(), stranger, ago));
    }
    network.receive(unauthorized);
    Supplier<ListedGroup> group =
        () -> ask(reader -> reader.listedGroup(new Query.ListedGroupOf(ada.address(), chat)));

    network.node.store(
        ops.stream().<SignedRecord>map(op -> op.withHlc(Hlc.of(ago, 0))).toList(),
        Submission.Source.REPLICA);
    await().until(() -> group.get().members() <= 31);
    assertThat(ada.now().signed("POST", "/network/groups/" + chat + "/join", "{}").status())
        .isEqualTo(202);
    await().until(() -> group.get().admins() == 2);

    assertThat(group.get().members()).isEqualTo(32);
  }

  @Test
  void a_new_key_does_not_bring_back_a_role_that_an_admin_has_taken() {
    enter(ada);
    awaitRole(ada, Role.ADMIN);
    network.remove(ben);
    awaitRole(ben, null);
    change(ada, network.roster, OpType.ADD, ben.address(), Role.MEMBER, Terms.NONE);
    change(ada, juniors, OpType.ADD, ben.address(), Role.ADMIN, Terms.NONE);
    change(ada, juniors, OpType.ADD, ben.address(), Role.MEMBER, Terms.NONE);
    await().until(() -> ben.now().get("/conversations").status() == 200);

    HttpTestUser next = network.changeKey(ben);
    enter(next);
    awaitUpkeep();

    assertThat(roleOf(next)).isEqualTo(Role.MEMBER);
  }

  @Test
  void a_successor_is_an_admin_only_while_it_is_the_next_key() {
    HttpTestUser next = network.changeKey(ben);
    enter(next);
    awaitRole(next, Role.ADMIN);

    network.replace(ben, network.stranger());

    awaitRole(next, Role.MEMBER);
  }

  @Test
  void an_undo_takes_the_role_from_an_accomplice_who_has_changed_her_key() {
    enter(ada);
    awaitRole(ada, Role.ADMIN);
    List<Hash> before = members().heads();
    change(ben, juniors, OpType.ADD, mara.address(), Role.ADMIN, Terms.NONE);
    HttpTestUser next = network.changeKey(mara);
    enter(next);
    awaitRole(next, Role.ADMIN);

    undo(ada, ben.address(), Role.MEMBER, before);
    awaitUpkeep();

    assertThat(roleOf(next)).isNotEqualTo(Role.ADMIN);
  }

  @Test
  void a_thief_keeps_no_power_by_leaving_the_group_before_the_key_is_removed() {
    enter(mara);
    List<Hash> seen = members().heads();
    remove(ben, ben);
    network.remove(ben);
    awaitUpkeep();

    network.receive(
        List.of(
            signed(
                ben, op(ben, juniors, OpType.ADD, mara.address(), Role.ADMIN, Terms.NONE, seen))));
    awaitUpkeep();

    assertThat(roleOf(mara)).isEqualTo(Role.MEMBER);
  }
}
