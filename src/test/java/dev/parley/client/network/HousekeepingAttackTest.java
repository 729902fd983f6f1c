package dev.parley.client.network;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.groups.Change;
import dev.parley.crypto.JoinLink;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Dead links and departed admins sign ops that only a hostile node would accept.
@Tag("slow")
class HousekeepingAttackTest {

  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private Hash group;

  @BeforeEach
  void found(@TempDir Path directory) {
    club = new PrivateNetworkUsers(directory);
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    group =
        await(ada.groups().create(ChatKind.GROUP, "Committee", Map.of(ben.address(), Role.ADMIN)))
            .chat();
    await(ada.send(new Recipient.Group(group), "hello"));
  }

  @AfterEach
  void close() {
    club.close();
  }

  private void runAnHourLater() {
    club.clock.advance(Duration.ofMinutes(61));
    await(ada.runHousekeepingIfDue());
  }

  private Hash addOf(Address key) {
    return await(ada.groups().ops(group)).stream()
        .filter(op -> op.type() == OpType.ADD && op.target().equals(key))
        .findFirst()
        .orElseThrow()
        .key();
  }

  private boolean canAdmit(Address key) {
    Address spy = RecordFactory.user(1);
    List<MemberOp> ops = new ArrayList<>(await(ada.groups().ops(group)));
    ops.add(
        RecordFactory.op(
            key,
            group,
            OpType.ADD,
            spy,
            Role.MEMBER,
            ChatKind.GROUP,
            RecordFactory.NOW,
            addOf(key)));
    return GroupState.of(ops).membership(spy).isMember();
  }

  @Test
  void a_program_without_events_revokes_a_used_up_link_and_keeps_its_joins() {
    JoinLink link = await(ada.links().forGroup(group, LinkOptions.GROUP.withUses(20))).link();
    List<Address> joined = club.join(link, 20);
    assertThat(canAdmit(link.key().address())).isTrue();

    runAnHourLater();

    assertThat(canAdmit(link.key().address())).isFalse();
    assertThat(joined)
        .allMatch(user -> ada.encrypted().knownGroupState(group).membership(user).isMember());
  }

  @Test
  void a_poster_outlives_its_limits_unless_it_admits_nodes() {
    Hash roster = club.network.id();
    Terms ended =
        Terms.NONE.with(Term.EXPIRES, club.clock.millis()).with(Term.USES, 0).with(Term.APPROVAL);
    Address poster = RecordFactory.user(2);
    Address forNodes = RecordFactory.user(3);
    var sender = ada.encrypted().plain().groups().sender();
    await(sender.send(roster, Change.invite(poster, ended)));
    await(sender.send(roster, Change.invite(forNodes, ended.with(Term.FOR_NODES))));
    await(ada.send(new Recipient.Group(group), "This fetches the roster"));

    runAnHourLater();

    assertThat(await(ada.links().list(roster)))
        .extracting(Link::address)
        .contains(poster)
        .doesNotContain(forNodes);
  }

  @Test
  void a_junior_who_has_left_admits_nobody() {
    await(ben.groups().leave(group));
    assertThat(canAdmit(ben.address())).isTrue();

    runAnHourLater();

    assertThat(canAdmit(ben.address())).isFalse();
  }

  @Test
  void a_leave_with_a_missing_ancestor_preserves_no_authority() {
    List<Hash> prev = List.of(addOf(ben.address()), RecordFactory.fileId(1));
    long nowMs = club.clock.millis();
    MemberOp leave =
        await(
                ben.encrypted()
                    .plain()
                    .requests()
                    .sign(signed ->
                        Change.remove(ben.address(), Role.MEMBER)
                            .toOp(group, ChatKind.GROUP, prev, signed)))
            .withHlc(Hlc.of(nowMs, 0));
    club.network.ask(
        Addresses.of(club.network.first().peerId()).writer(),
        new Submission(List.of(leave), Submission.Source.REPLICA, false));
    await().until(() -> await(ada.groups().members(group, 10, null)).members().size() == 1);
    assertThat(canAdmit(ben.address())).isTrue();

    runAnHourLater();

    assertThat(canAdmit(ben.address())).isFalse();
  }

  @Test
  void a_junior_learns_that_the_senior_who_has_left_cannot_be_shut_out() {
    assertThat(Housekeeping.hasDepartedSenior(GroupState.of(await(ben.groups().ops(group)))))
        .isFalse();
    await(ada.groups().leave(group));
    assertThat(Housekeeping.hasDepartedSenior(GroupState.of(await(ben.groups().ops(group)))))
        .isTrue();
  }
}
