package dev.parley.node.http.roster;

import static dev.parley.Wait.await;
import static dev.parley.node.http.roster.PrivateHttpNode.change;
import static dev.parley.node.http.roster.PrivateHttpNode.heads;
import static dev.parley.node.http.roster.PrivateHttpNode.members;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Wait;
import dev.parley.crypto.Consent;
import dev.parley.node.http.HandedBack;
import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.node.http.roster.PrivateHttpNode.Chat;
import dev.parley.node.http.roster.PrivateHttpNode.Link;
import dev.parley.node.http.server.RateLimit;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Directive;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Handing back gives Mallory, a member of Ada's group, nothing but a late message of her own.
class ReuploadAttackTest {

  private static PrivateHttpNode network;

  private final HttpTestUser ada = network.member();
  private final HttpTestUser mallory = network.member();
  private final Chat group = PrivateHttpNode.group(ada);
  private final Hash malloryAdded =
      change(ada, group, OpType.ADD, mallory.address(), Role.MEMBER, Terms.NONE);

  /// When the next record is signed: an hour ago, and for another node.
  private long ts = System.currentTimeMillis() - Hlc.HOUR_MS;

  @BeforeAll
  static void start(@TempDir Path directory) {
    network = new PrivateHttpNode(directory);
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  private <R extends SignedRecord> R sign(HttpTestUser author, Function<Signed, R> make) {
    long hlc = Hlc.of(++ts, 0);
    R unsigned = make.apply(new Signed(author.address(), ts, RecordFactory.node(1), 1, null, hlc));
    return make.apply(
        new Signed(
            author.address(),
            ts,
            RecordFactory.node(1),
            1,
            author.key.sign(1, SigningString.ofRecord(unsigned)),
            hlc));
  }

  private MemberOp op(
      HttpTestUser author,
      Chat chat,
      OpType type,
      HttpTestUser target,
      Role role,
      Terms terms,
      List<Hash> prev) {
    List<Hash> sorted = prev.stream().sorted().distinct().toList();
    return sign(
        author,
        signed ->
            MemberOp.of(
                chat.id(),
                target.address(),
                type,
                role,
                chat.kind(),
                Bytes.EMPTY,
                "",
                sorted,
                terms,
                signed));
  }

  private MemberOp add(HttpTestUser author, Chat chat, HttpTestUser target, Hash... prev) {
    return op(author, chat, OpType.ADD, target, Role.MEMBER, Terms.NONE, List.of(prev));
  }

  private MemberOp remove(HttpTestUser author, HttpTestUser target, Hash... prev) {
    return op(author, group, OpType.REMOVE, target, Role.MEMBER, Terms.NONE, List.of(prev));
  }

  private MemberOp lockOutOf(HttpTestUser member) {
    return lockOutOf(member, network.leave(member, Terms.NONE).prev());
  }

  private MemberOp lockOutOf(HttpTestUser old, List<Hash> prev) {
    Terms terms = Consent.leaveTerms(network.roster.id(), old.address(), network.stranger().key);
    return op(old, network.roster, OpType.REMOVE, old, Role.MEMBER, terms, prev);
  }

  private MemberOp join(Link link, HttpTestUser newcomer) {
    return add(link.key(), link.chat(), newcomer, link.add());
  }

  private Message text(HttpTestUser author, String text, Directive directive) {
    return sign(
        author,
        signed -> Message.group(group.id(), group.kind(), 0, text, Bytes.EMPTY, directive, signed));
  }

  private Message text(HttpTestUser author) {
    return text(author, "late", Directive.NONE);
  }

  private static Reply post(HttpTestUser caller, JsonObject body) {
    return caller.now().signed("POST", "/records", body.encode());
  }

  private static List<String> reupload(HttpTestUser caller, SignedRecord... records) {
    return reupload(caller, List.of(records));
  }

  private static List<String> reupload(HttpTestUser caller, List<? extends SignedRecord> records) {
    Reply reply = post(caller, HandedBack.request(records));
    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
    return HandedBack.results(reply.json());
  }

  private Hash makeAdmin(HttpTestUser user) {
    return change(ada, group, OpType.ADD, user.address(), Role.ADMIN, Terms.NONE);
  }

  private Link link(Terms terms) {
    return PrivateHttpNode.link(ada, group, network.stranger(), terms);
  }

  private static void purge(Term term, Bytes what) {
    HttpTestUser admin = network.admin;
    change(
        admin,
        network.roster,
        OpType.PURGE,
        admin.address(),
        Role.MEMBER,
        Terms.NONE.with(term, List.of(what)));
  }

  @Test
  void her_own_message_keeps_its_first_timestamp() {
    Message late = text(mallory);
    assertThat(reupload(mallory, late)).containsExactly("accepted");
    assertThat(reupload(mallory, late.withHlc(late.hlc() - 1))).containsExactly("known");
    MemberOp add = add(ada, group, network.member(), malloryAdded);
    assertThat(reupload(mallory, add)).containsExactly("accepted");
    assertThat(reupload(mallory, add.withHlc(add.hlc() - 1))).containsExactly("known");

    assertThat(mallory.get("/records/" + late.key()).json().getString("hlc"))
        .isEqualTo("" + late.hlc());
    assertThat(ada.now().get("/records/" + add.key()).json().getString("hlc"))
        .isEqualTo("" + add.hlc());
  }

  @Test
  void no_message_of_another_and_none_that_is_forged_too_old_or_in_the_future() {
    Message own = text(mallory);
    List<Message> messages = new ArrayList<>();
    messages.add(text(ada));
    messages.add(text(network.stranger().claiming(mallory.address())));
    messages.add(own.withHlc(own.hlc() + Hlc.of(60_000, 0)));
    messages.add(text(mallory));
    messages.add(text(mallory));
    messages.add(text(mallory, "gone", Directive.until(ts - Hlc.HOUR_MS)));
    ts -= 30 * Hlc.DAY_MS;
    messages.add(text(mallory));
    ts = System.currentTimeMillis() + Hlc.HOUR_MS;
    messages.add(text(mallory));
    JsonObject body = HandedBack.request(messages);
    body.getJsonArray("messages").getJsonObject(3).put("text", "changed");
    body.getJsonArray("messages").getJsonObject(4).put("ts", JsonObject.of());

    assertThat(HandedBack.results(post(mallory, body).json()))
        .containsExactly(
            "user_mismatch",
            "malformed",
            "malformed",
            "malformed",
            "malformed",
            "expired",
            "expired",
            "stale_timestamp");
    assertThat(ada.now().listed("/groups/" + group.id() + "/messages")).isEmpty();
  }

  @Test
  void no_erasure_of_another_which_only_an_admin_may_reupload() {
    HttpTestUser ben = network.member();
    change(ada, group, OpType.ADD, ben.address(), Role.MEMBER, Terms.NONE);
    Directive erases = Directive.erases(List.of(malloryAdded));
    Message ofBen = text(ben, "", erases);
    JsonObject asked = JsonObject.of("messages", List.of(ofBen.key().toHex()));
    Function<HttpTestUser, List<?>> missingFor =
        user ->
            user.now()
                .signed("POST", "/records/missing", asked.encode())
                .json()
                .getJsonArray("messages")
                .getList();

    assertThat(reupload(mallory, ofBen)).containsExactly("not_admin");
    assertThat(missingFor.apply(ada)).hasSize(1);
    assertThat(reupload(ada, ofBen, text(ben), text(network.member(), "", erases)))
        .containsExactly("accepted", "user_mismatch", "not_member");
    assertThat(missingFor.apply(ada)).isEmpty();
    assertThat(missingFor.apply(mallory)).hasSize(1);
  }

  @Test
  void no_step_down_or_leave_that_would_let_her_delete_for_another_year() {
    Hash promotion = makeAdmin(mallory);
    ts = System.currentTimeMillis() + 365 * Hlc.DAY_MS;
    MemberOp stepDown = add(mallory, group, mallory, promotion);

    assertThat(reupload(mallory, stepDown, remove(mallory, mallory, promotion)))
        .containsExactly("stale_timestamp", "stale_timestamp");
    assertThat(reupload(ada, stepDown)).containsExactly("accepted");
  }

  @Test
  void no_lock_out_that_would_postpone_her_retirement() {
    ts = System.currentTimeMillis() + 365 * Hlc.DAY_MS;

    assertThat(reupload(mallory, lockOutOf(mallory))).containsExactly("stale_timestamp");
  }

  @Test
  void no_backdated_leave_of_a_replaced_key_which_only_an_admin_or_its_successor_may_reupload() {
    HttpTestUser dora = network.member();
    MemberOp leave = remove(dora, dora, makeAdmin(dora));
    HttpTestUser successor = network.changeKey(dora);

    assertThat(reupload(mallory, leave)).containsExactly("not_admin");
    assertThat(reupload(successor, leave)).containsExactly("accepted");
  }

  @Test
  void no_lock_out_of_a_former_member_which_only_an_admin_may_reupload() {
    HttpTestUser dora = network.member();
    MemberOp lockOut = lockOutOf(dora);
    network.send(dora, network.leave(dora, Terms.NONE.with(Term.ERASE)));
    PrivateHttpNode.awaitRefusal(dora);

    assertThat(reupload(mallory, lockOut)).containsExactly("not_admin");
    assertThat(reupload(network.admin, lockOut)).containsExactly("accepted");
    assertThat(dora.now().get("/conversations").json().getString("reason")).isEqualTo("replaced");
  }

  @Test
  void no_lock_out_of_a_key_that_has_never_been_a_member() {
    HttpTestUser stranger = network.stranger();
    MemberOp lockOut = lockOutOf(stranger, heads(mallory, network.roster));

    assertThat(reupload(network.admin, lockOut)).containsExactly("not_member");
  }

  @Test
  void no_message_after_her_removal_even_if_it_is_dated_before() {
    Message late = text(mallory);
    assertThat(reupload(mallory, late, remove(ada, mallory, malloryAdded)))
        .containsExactly("accepted", "not_member");
    assertThat(mallory.get("/groups/" + group.id() + "/messages").json().getString("reason"))
        .isEqualTo("removed");
    assertThat(mallory.sendTo(group.id(), group.kind(), "hi").json().getString("reason"))
        .isEqualTo("removed");
    assertThat(network.member().sendTo(group.id(), group.kind(), "hi").json().getString("reason"))
        .isNull();
  }

  @Test
  void no_announcement_after_her_demotion() {
    Hash id = ada.now().found(ChatKind.CHANNEL, Terms.NONE.with(Term.RESPONSES));
    Chat channel = new Chat(id, ChatKind.CHANNEL);
    change(ada, channel, OpType.ADD, mallory.address(), Role.ADMIN, Terms.NONE);
    Supplier<Message> post =
        () -> {
          ts = System.currentTimeMillis();
          Message message =
              sign(
                  mallory,
                  signed -> Message.group(id, channel.kind(), 0, "hi", Bytes.EMPTY, signed));
          Wait.await().until(() -> System.currentTimeMillis() > ts);
          return message;
        };
    Message announcement = post.get();
    change(ada, channel, OpType.ADD, mallory.address(), Role.MEMBER, Terms.NONE);

    assertThat(reupload(mallory, announcement, post.get()))
        .containsExactly("not_admin", "accepted");
  }

  @Test
  void nothing_that_was_erased_or_purged() {
    Message erased = text(mallory);
    Message purged = text(mallory);
    assertThat(reupload(mallory, text(mallory, "", Directive.erases(List.of(erased.key())))))
        .containsExactly("accepted");
    purge(Term.RECORDS, purged.key());
    assertThat(reupload(mallory, erased, purged)).containsExactly("erased", "purged");

    MemberOp add = add(ada, group, network.member(), malloryAdded);
    purge(Term.CHATS, group.id());
    assertThat(reupload(mallory, add, text(mallory))).containsOnly("purged");
    await().until(() -> mallory.now().get("/groups/" + group.id() + "/ops").status() == 403);
    assertThat(mallory.get("/groups/" + group.id() + "/ops").json().getString("reason"))
        .isEqualTo("removed");
  }

  @Test
  void no_join_by_an_old_link_whatever_she_sends_with_it() {
    Link expired = link(Terms.NONE.with(Term.EXPIRES, ts));
    Link usedUp = link(Terms.NONE.with(Term.USES, 1));
    assertThat(PrivateHttpNode.join(network.member(), usedUp).status()).isEqualTo(202);
    Link revoked = link(Terms.NONE);
    change(ada, group, OpType.REMOVE, revoked.key().address(), Role.INVITATION, Terms.NONE);
    Link toNetwork = network.link(Terms.NONE.with(Term.EXPIRES, ts));
    Chat hers = PrivateHttpNode.group(mallory);
    HttpTestUser friend = network.stranger();

    for (Link link : List.of(expired, usedUp, revoked, toNetwork)) {
      MemberOp join = join(link, friend);
      HttpTestUser admin = link == toNetwork ? network.admin : ada;
      Hash head = heads(admin, link.chat()).getFirst();
      List<MemberOp> covers =
          List.of(
              add(mallory, link.chat(), friend, head, join.key()),
              add(mallory.claiming(admin.address()), link.chat(), friend, head, join.key()),
              add(admin, link.chat(), friend, join.key(), RecordFactory.fileId(1)),
              add(mallory, hers, friend, heads(mallory, hers).getFirst(), join.key()));
      assertThat(reupload(mallory, join)).doesNotContain("accepted");
      for (MemberOp cover : covers) {
        assertThat(reupload(mallory, join, cover)).doesNotContain("accepted", "known");
      }
    }
    MemberOp join = join(expired, friend);
    assertThat(reupload(mallory, join, remove(mallory, mallory, malloryAdded, join.key())))
        .containsExactly("not_admin", "accepted");
    assertThat(reupload(ada, join(revoked, friend))).as("void").doesNotContain("accepted");

    assertThat(members(ada, group)).doesNotContain(friend.address().toString());
    assertThat(friend.now().get("/conversations").code()).isEqualTo("not_invited");
  }

  @Test
  void a_join_is_taken_from_an_admin_of_its_group_or_in_the_past_of_an_admins_op() {
    Link expired = link(Terms.NONE.with(Term.EXPIRES, ts));
    List<MemberOp> joins =
        Stream.generate(() -> join(expired, network.stranger())).limit(4).toList();
    MemberOp removal = remove(ada, mallory, expired.add(), joins.get(1).key());

    assertThat(reupload(mallory, joins.get(0), joins.get(1), removal))
        .containsExactly("not_admin", "accepted", "accepted");
    assertThat(reupload(ada, joins.get(2))).containsExactly("accepted");
    assertThat(reupload(network.admin, joins.get(3))).containsExactly("not_admin");
    assertThat(members(ada, group)).hasSize(3);
  }

  @Test
  void a_join_that_a_later_revocation_has_invalidated_is_accepted_as_an_ancestor_of_an_admins_op() {
    Link link = link(Terms.NONE);
    MemberOp join = join(link, network.stranger());
    MemberOp removal = remove(ada, mallory, link.add(), join.key());
    change(ada, group, OpType.REMOVE, link.key().address(), Role.INVITATION, Terms.NONE);

    assertThat(reupload(ada, join, removal)).containsExactly("accepted", "accepted");
    assertThat(members(ada, group)).containsExactly(ada.address().toString());
  }

  @Test
  void no_op_of_an_admin_who_was_removed_or_has_left_and_none_from_before_a_promotion() {
    HttpTestUser friend = network.stranger();
    HttpTestUser removed = network.member();
    HttpTestUser gone = network.member();
    HttpTestUser outside = network.member();
    List<MemberOp> ops = new ArrayList<>();
    Stream.of(removed, gone, outside)
        .forEach(admin -> ops.add(add(admin, group, friend, makeAdmin(admin))));
    change(ada, group, OpType.REMOVE, removed.address(), Role.MEMBER, Terms.NONE);
    // The node replays the group for this op, and answers when that is done.
    assertThat(reupload(mallory, remove(gone, gone, ops.get(1).prev().getFirst())))
        .containsExactly("accepted");
    network.remove(outside);
    HttpTestUser promoted = network.member();
    makeAdmin(promoted);
    ops.add(add(promoted, group, friend, malloryAdded));
    ops.add(remove(removed, removed, ops.get(0).prev().getFirst()));

    assertThat(reupload(mallory, ops))
        .containsExactly("not_admin", "not_admin", "not_admin", "stale_prev", "not_member");
    assertThat(members(ada, group)).doesNotContain(friend.address().toString());
    assertThat(outside.get("/conversations").json().getString("reason")).isEqualTo("removed");
    assertThat(friend.now().get("/conversations").json().getString("reason")).isNull();
    // An admin may bring what somebody did before leaving the network, but no more than that.
    assertThat(reupload(ada, ops.subList(0, 3)))
        .containsExactly("not_admin", "not_admin", "accepted");
  }

  @Test
  void no_second_create_and_no_successor_who_has_not_agreed() {
    JsonObject first =
        mallory
            .now()
            .get("/groups/" + group.id() + "/ops")
            .json()
            .getJsonArray("ops")
            .getJsonObject(0);
    Bytes nonce = Bytes.of(HexFormat.of().parseHex(first.getString("nonce")));
    MemberOp again = sign(ada, signed -> MemberOp.create(ChatKind.GROUP, nonce, "Again", signed));
    Terms claim = Terms.NONE.with(Term.SUCCESSOR, network.stranger().address());
    MemberOp leave =
        op(
            mallory,
            network.roster,
            OpType.REMOVE,
            mallory,
            Role.MEMBER,
            claim,
            heads(mallory, network.roster));

    assertThat(reupload(mallory, again)).containsExactly("exists");
    assertThat(reupload(ada, leave)).containsExactly("validation");
  }

  @Test
  void the_ops_of_another_use_up_her_own_allowance() {
    Terms picture = Terms.NONE.with(Term.PICTURE, Bytes.of(new byte[4_000]));
    // These pass the first checks, and so cost what an accepted op costs.
    HttpTestUser admin = network.member();
    makeAdmin(admin);
    List<MemberOp> ops =
        Stream.generate(() ->
                op(
                    admin,
                    group,
                    OpType.SET_TITLE,
                    admin,
                    Role.MEMBER,
                    picture,
                    List.of(malloryAdded)))
            .limit(80)
            .toList();

    assertThat(
            IntStream.range(0, 30).anyMatch(_ -> reupload(mallory, ops).contains("rate_limited")))
        .isTrue();

    assertThat(reupload(admin, ops)).containsOnly("stale_prev");
    assertThat(network.storedBy(admin)).isZero();
  }

  @Test
  void a_request_is_bounded_and_each_record_counts_in_her_own_rate_limit(@TempDir Path directory) {
    Message message = text(mallory);
    assertThat(post(mallory, HandedBack.request(Collections.nCopies(101, message))).status())
        .isEqualTo(400);
    Message longest = text(mallory, "\u0001".repeat(65_536), Directive.NONE);
    assertThat(reupload(mallory, longest)).containsExactly("accepted");

    try (HttpTestNode node =
        HttpTestNode.withStore(
            directory, HttpTestNode.options().withRates(new RateLimit(1, 299), RateLimit.OFF))) {
      HttpTestUser caller = new HttpTestUser(node, mallory.key);
      JsonObject full =
          HandedBack.request(Collections.nCopies(100, add(ada, group, mallory, malloryAdded)));
      assertThat(Stream.generate(() -> post(caller, full).status()).limit(4).toList())
          .startsWith(200, 200)
          .endsWith(429);
      assertThat(new HttpTestUser(node, ada.key).get("/conversations").header("ratelimit"))
          .contains("r=298");
    }
  }
}
