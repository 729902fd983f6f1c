package dev.parley.cli;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.cli.InProcessCli.Result;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.GroupUpdates;
import dev.parley.client.groups.Change;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.TestNetwork;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.io.IOException;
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

/// Attempts to add a reader whom a user of the terminal does not notice.
@Tag("slow")
class HiddenReaderAttackTest {
  private static final String PASSPHRASE = "secret";
  private static final String NOTICE = " got access to this group";

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private SigningKey adaKey;
  private ChatClientImpl ada;
  private Address dora;
  private Address spy;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
    adaKey = club.network.addPerson(Role.ADMIN);
    ada = club.chat(adaKey, PrivateNetworkUsers.storage());
    spy = club.person("Spy", Role.MEMBER).address();
    dora = Address.parse(KeyFiles.create(directory.resolve("dora").toString(), PASSPHRASE));
    await(ada.network().add(dora, Role.MEMBER));
    notices("name Dora");
  }

  @AfterEach
  void stop() {
    club.close();
  }

  /// Runs a chat command as Dora, and returns its standard error.
  private String notices(String command) {
    List<String> words = new ArrayList<>(List.of(("chat " + command).split(" ")));
    words.addAll(
        List.of(
            "--key",
            directory.resolve("dora").toString(),
            "--node",
            TestNetwork.url(club.network.first()).toString()));
    Result result =
        new InProcessCli()
            .environment("PARLEY_PASSPHRASE", PASSPHRASE)
            .run(words.toArray(String[]::new));
    assertThat(result.code()).as(result.err()).isZero();
    return result.err();
  }

  private SigningKey nodeKey() throws IOException {
    return SigningKey.of(HostKeyFile.load(club.network.data("first").resolve("node.key")).secret());
  }

  private Hash withDora(Hash group) {
    await(ada.groups().add(group, dora, Role.MEMBER));
    assertThat(notices("send " + group + " hello")).doesNotContain(NOTICE);
    return group;
  }

  private Hash closedGroup(Map<Address, Role> members) {
    return withDora(await(ada.groups().create(ChatKind.GROUP, "Board", members)).chat());
  }

  private Hash listedGroup() {
    return withDora(
        await(ada.network().createListed(ChatKind.GROUP, "Juniors", true, false)).chat());
  }

  /// Stores an op that follows the heads and is dated 40 days ago.
  private Hash backdate(SigningKey author, Hash group, Change change) {
    return store(author, group, change, await(ada.encrypted().readGroup(group)).heads(), 40);
  }

  private Hash store(SigningKey author, Hash group, Change change, List<Hash> prev, int daysAgo) {
    ChatKind kind = await(ada.encrypted().readGroup(group)).group().kind();
    long ts = club.clock.millis() - Duration.ofDays(daysAgo).toMillis();
    MemberOp op =
        new RequestSigner(author, 1, club.network.first().peerId())
            .record(ts, signed -> change.toOp(group, kind, prev, signed));
    club.network.ask(
        Addresses.of(club.network.first().peerId()).writer(),
        new Submission(List.of(op.withHlc(Hlc.of(ts, 0))), Submission.Source.REPLICA, false));
    await()
        .until(
            () -> await(ada.encrypted().readGroup(group)),
            state -> state.authorized().contains(op.key()) || state.leaves().contains(op.key()));
    return op.key();
  }

  @Test
  void a_backdated_add_is_reported_once() {
    Hash group = closedGroup(Map.of());

    backdate(adaKey, group, Change.add(spy, Role.MEMBER));

    assertThat(notices("send " + group + " secret")).contains(spy + NOTICE);
    assertThat(notices("read " + group)).doesNotContain(NOTICE);
  }

  @Test
  void a_join_whose_leave_is_backdated_is_reported() {
    Hash group = closedGroup(Map.of());
    SigningKey link = SigningKey.random();
    SigningKey visitor = club.network.addPerson(Role.MEMBER);
    Hash invitation = backdate(adaKey, group, Change.add(link.address(), Role.INVITATION));

    Hash join =
        store(link, group, Change.add(visitor.address(), Role.MEMBER), List.of(invitation), 1);
    store(visitor, group, Change.remove(visitor.address(), Role.MEMBER), List.of(join), 2);

    assertThat(notices("read " + group)).contains(visitor.address() + NOTICE, "no longer");
  }

  @Test
  void a_member_whose_removal_is_invalidated_is_reported() {
    ChatClientImpl ben = club.person("Ben", Role.MEMBER);
    Hash group = closedGroup(Map.of(ben.address(), Role.ADMIN, spy, Role.MEMBER));
    await(ben.groups().remove(group, spy));
    notices("send " + group + " alone");

    await(ada.groups().send(await(ada.groups().prepareUndo(group, ben.address()))));

    assertThat(notices("read " + group)).contains(spy + NOTICE);
  }

  @Test
  void a_member_who_returns_through_the_roster_is_reported() {
    Hash group = closedGroup(Map.of(spy, Role.MEMBER));
    await(ada.network().removeAlone(spy));
    notices("send " + group + " alone");

    await(ada.network().add(spy, Role.MEMBER));

    assertThat(notices("send " + group + " secret")).contains(spy + NOTICE);
  }

  @Test
  void a_reader_whom_the_node_adds_and_removes_is_reported() throws IOException {
    Hash group = listedGroup();

    backdate(nodeKey(), group, Change.add(spy, Role.MEMBER));
    backdate(nodeKey(), group, Change.remove(spy, Role.MEMBER));

    assertThat(notices("read " + group)).contains(spy + NOTICE, "no longer");
    assertThat(GroupUpdates.seenBy(ada, group))
        .map(update -> update.describe(Address::toString))
        .contains(spy + " was removed by the server.");
  }

  @Test
  void the_node_cannot_change_the_title_timer_or_history_of_a_listed_group() throws IOException {
    Hash group = listedGroup();
    GroupDetails before = await(ada.group(group));
    Terms terms = Terms.NONE.with(Term.TIMER, 60).with(Term.HISTORY, before.hasHistory() ? 0 : 1);

    backdate(nodeKey(), group, Change.title("Mine").withTerms(terms));

    assertThat(await(ada.group(group))).isEqualTo(before);
  }

  @Test
  void an_accomplice_who_changes_his_own_role_is_still_listed_as_an_invitee() {
    SigningKey thief = club.network.addPerson(Role.ADMIN);
    SigningKey accomplice = SigningKey.random();

    backdate(thief, club.network.id(), Change.add(accomplice.address(), Role.ADMIN));
    backdate(accomplice, club.network.id(), Change.add(accomplice.address(), Role.MEMBER));

    assertThat(await(ada.network().invitedBy(thief.address())))
        .containsExactly(accomplice.address());
  }

  @Test
  void an_undo_reverts_a_backdated_add() {
    SigningKey ben = club.network.addPerson(Role.MEMBER);
    Hash group = closedGroup(Map.of(ben.address(), Role.ADMIN));

    backdate(ben, group, Change.add(spy, Role.MEMBER));

    assertThat(await(ada.groups().prepareUndo(group, ben.address())).after().users())
        .doesNotContainKey(spy);
  }
}
