package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.http.RequestSigner;
import dev.parley.client.network.NewKey;
import dev.parley.client.network.PrivateNetworkUsers;
import dev.parley.crypto.Consent;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Submission;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.SigningString;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Dora's phone is stolen, and she goes on with a new key.
@Tag("slow")
class KeyChangeClientTest {

  @TempDir private Path directory;
  private PrivateNetworkUsers club;
  private ChatClientImpl ada;
  private ChatClientImpl ben;
  private ChatClientImpl dora;
  private SigningKey doraKey;

  private final SigningKey nextKey = SigningKey.random();
  private ChatClientImpl next;

  @BeforeEach
  void start() {
    club = new PrivateNetworkUsers(directory.resolve("nodes"));
    ada = club.person("Ada", Role.ADMIN);
    ben = club.person("Ben", Role.MEMBER);
    doraKey = club.network.addPerson(Role.MEMBER);
    dora = club.chat(doraKey, PrivateNetworkUsers.storage());
    await(dora.encrypted().setName("Dora"));
    next = club.chat(nextKey, PrivateNetworkUsers.storage());
  }

  @AfterEach
  void stop() {
    club.close();
  }

  private void lockOut() {
    club.succeed(dora, nextKey);
    await(next.publishKey());
  }

  private MemberOp signLockOut() {
    Hash roster = club.network.id();
    long nowMs = club.clock.millis();
    return new RequestSigner(doraKey, SigningString.PLAIN, club.network.first().peerId())
        .record(
            nowMs,
            signed ->
                MemberOp.of(
                    roster,
                    dora.address(),
                    OpType.REMOVE,
                    Role.MEMBER,
                    ChatKind.NETWORK,
                    Bytes.EMPTY,
                    "",
                    club.network.roster(club.network.first()).heads(),
                    Consent.leaveTerms(roster, dora.address(), nextKey),
                    signed))
        .withHlc(Hlc.of(nowMs, 0));
  }

  private static Recipient peer(ChatClientImpl user) {
    return new Recipient.Peer(user.address());
  }

  private static Hash group(ChatClientImpl admin, String title, ChatClientImpl... members) {
    Map<Address, Role> roles = new HashMap<>();
    Stream.of(members).forEach(member -> roles.put(member.address(), Role.MEMBER));
    return await(admin.groups().create(ChatKind.GROUP, title, roles)).chat();
  }

  private static List<NewKey> newKeys(ChatClientImpl user) {
    await(user.encrypted().readKeyChanges());
    return await(user.keyChanges().list());
  }

  private static List<String> texts(ChatClientImpl reader, Recipient chat, int pageSize) {
    List<String> texts = new ArrayList<>();
    MessageFilter filter = MessageFilter.latest(pageSize);
    while (true) {
      ChatPage page = await(reader.messages(chat, filter)).page();
      page.messages().forEach(message -> texts.addFirst(message.text()));
      if (page.next() == null) {
        return texts;
      }
      filter = filter.next(page.next());
    }
  }

  private static List<Recipient> rows(ChatClientImpl user) {
    return await(user.conversations(InboxFilter.ALL, 50, null)).page().conversations().stream()
        .map(Conversation::recipient)
        .toList();
  }

  @Test
  void a_dialog_goes_on_in_one_row_with_its_timer_once_the_other_side_accepts() {
    await(ben.send(peer(dora), "one"));
    await(dora.send(peer(ben), "two"));
    lockOut();
    NewKey change = new NewKey(dora.address(), next.address(), club.root().address());
    assertThat(newKeys(ben)).containsExactly(change);
    assertThatThrownBy(() -> await(ben.send(peer(dora), "secret")))
        .hasMessageContaining("has the new key " + next.address());
    assertThat(rows(ben)).containsExactly(peer(dora));

    await(ben.keyChanges().accept(change));

    assertThat(rows(ben)).containsExactly(peer(next));
    await(ben.send(peer(next), "three"));
    assertThat(rows(ben)).containsExactly(peer(next));
    for (int pageSize : List.of(1, 2, 10)) {
      assertThat(texts(ben, peer(next), pageSize)).containsExactly("one", "two", "three");
    }
    assertThat(await(ben.keyChanges().unaccepted())).isEmpty();
  }

  @Test
  void a_text_that_the_old_key_has_dated_after_its_retirement_is_hidden() {
    Hash rowing = group(ben, "Rowing", dora);
    Recipient chat = new Recipient.Group(rowing);
    await(dora.send(chat, "before"));
    club.clock.advance(Duration.ofSeconds(1));
    MemberOp lockOut = signLockOut();
    club.clock.advance(Duration.ofSeconds(1));
    await(dora.send(chat, "after"));

    // A partition has delayed the lock-out.
    club.network.ask(
        Addresses.of(club.network.first().peerId()).writer(),
        new Submission(List.of(lockOut), Submission.Source.REPLICA, false));
    newKeys(ben);

    assertThat(texts(ben, chat, 10)).contains("before").doesNotContain("after");
  }

  @Test
  void messages_keep_disappearing_in_a_dialog_that_goes_on() {
    await(dora.setTimer(peer(ben), Duration.ofDays(1)));

    lockOut();

    await(ben.keyChanges().accept(newKeys(ben).getFirst()));
    assertThat(await(ben.timer(peer(next)))).isEqualTo(Duration.ofDays(1));
  }

  @Test
  void an_admin_of_a_group_puts_the_new_key_in_and_nothing_does_so_by_itself() {
    Hash rowing = group(ben, "Rowing", dora, ada);
    Hash left = group(ben, "Left long ago", dora);
    Hash removed = group(ben, "Removed", dora);
    await(dora.groups().leave(left));
    club.clock.advance(Duration.ofDays(8));
    await(ben.groups().remove(removed, dora.address()));
    await(dora.send(new Recipient.Group(rowing), "hello"));

    lockOut();

    NewKey change = newKeys(ben).getFirst();
    club.clock.advance(Duration.ofMinutes(2));
    assertThat(await(ben.keyChanges().groupsToUpdate(change))).containsExactly(rowing);
    assertThat(await(ada.keyChanges().groupsToUpdate(change))).isEmpty();
    assertThat(rows(next)).isEmpty();
    await(ben.keyChanges().replaceInGroup(rowing, change));
    await(ben.send(new Recipient.Group(rowing), "welcome back"));
    assertThat(texts(next, new Recipient.Group(rowing), 10)).endsWith("welcome back");
    assertThatThrownBy(() -> await(ben.keyChanges().replaceInGroup(removed, change)))
        .hasMessageContaining("cannot put");
  }

  @Test
  void the_groups_that_the_old_key_began_do_not_become_requests() {
    Recipient eight = new Recipient.Group(group(dora, "Eight", ben));

    lockOut();

    assertThat(await(ben.fromCoMembers(List.of(eight)))).containsExactly(eight);
  }

  @Test
  void a_chain_of_successions_leads_to_the_latest_key() {
    lockOut();
    SigningKey third = SigningKey.random();

    club.succeed(next, third);

    assertThat(newKeys(ben))
        .contains(new NewKey(dora.address(), third.address(), club.root().address()));
  }

  @Test
  void the_old_key_of_an_admin_loses_its_authority_by_an_op_of_the_root_key_and_of_a_senior() {
    Hash rowing = group(ben, "Rowing");
    await(ben.groups().add(rowing, ada.address(), Role.ADMIN));

    club.succeed(ada, nextKey);

    assertThat(await(next.network().get()).isAdmin()).isTrue();
    await().until(() -> !hasPower(club.network.id(), ada));
    assertThat(hasPower(rowing, ada)).isTrue();
    await(ben.keyChanges().replaceInGroup(rowing, newKeys(ben).getFirst()));
    assertThat(hasPower(rowing, ada)).isFalse();
  }

  private boolean hasPower(Hash chat, ChatClientImpl user) {
    return GroupState.of(await(ben.groups().ops(chat))).membership(user.address()).grants().stream()
        .anyMatch(Grant::hasAuthority);
  }

  @Test
  void another_node_locks_the_old_key_out_and_serves_the_new_one() {
    Parley second = club.network.addNode("second");
    BiPredicate<Parley, SigningKey> serves =
        (node, key) -> await(club.at(node, key).conversations(1, null).map(true).otherwise(false));
    await().until(() -> serves.test(second, doraKey));

    lockOut();

    await().until(() -> !serves.test(second, doraKey) && serves.test(second, nextKey));
  }

  @Test
  void an_application_that_removes_the_old_key_removes_the_new_one() {
    lockOut();
    assertThat(club.network.roster(club.network.first()).members())
        .anyMatch(member -> member.address().equals(nextKey.address()));

    await(club.network.first().remove(dora.address()));

    assertThat(club.network.roster(club.network.first()).members())
        .noneMatch(member -> member.address().equals(nextKey.address()));
  }
}
