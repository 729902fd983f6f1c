package dev.parley.node.store.inbox;

import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.node.store.inbox.Inboxes.invitation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Notification;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.ReadMark;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotificationReadsTest {

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address carol = user(3);
  private Inboxes inboxes;

  @BeforeEach
  void open(@TempDir Path directory) {
    inboxes = new Inboxes(directory);
  }

  @AfterEach
  void close() {
    inboxes.close();
  }

  @Test
  void a_read_message_does_not_notify_because_a_later_one_is_unread() {
    Notification first = inboxes.writes(bob, alice);
    inboxes.store.nowMs++;
    Notification second = inboxes.writes(bob, alice);

    inboxes.store.local(
        ReadMark.of(first.chat(), first.hlc(), RecordFactory.signed(alice, RecordFactory.NOW)));

    assertThat(inboxes.notifies(alice, first)).isFalse();
    assertThat(inboxes.notifies(alice, second)).isTrue();
  }

  @Test
  void a_message_in_an_accepted_dialog_notifies_until_it_is_read() {
    Notification notification = inboxes.writes(bob, alice);
    assertThat(inboxes.notifies(alice, notification)).isFalse();

    inboxes.writes(alice, bob);
    assertThat(inboxes.notifies(alice, notification)).isTrue();

    long last = inboxes.store.inbox(alice).getFirst().last().hlc();
    inboxes.store.local(
        ReadMark.of(notification.chat(), last, RecordFactory.signed(alice, RecordFactory.NOW)));
    assertThat(inboxes.notifies(alice, notification)).isFalse();
  }

  @Test
  void a_co_member_notifies_once_the_group_is_accepted() {
    Hash group = inboxes.group(carol, alice, bob);
    Notification notification = inboxes.writes(bob, alice);
    assertThat(inboxes.notifies(alice, notification)).isFalse();

    inboxes.writesIn(alice, group);
    assertThat(inboxes.notifies(alice, notification)).isTrue();
  }

  @Test
  void people_of_the_private_network_notify_and_other_keys_do_not(@TempDir Path directory) {
    Address root = user(4);
    try (Inboxes club = new Inboxes(directory, root)) {
      club.create(ChatKind.NETWORK, root, alice, bob);
      Message fromOutside = RecordFactory.dialog(carol, alice, "hi", club.store.nowMs);
      club.store.replica(fromOutside);

      assertThat(club.notifies(alice, club.writes(bob, alice))).isTrue();
      assertThat(club.notifies(alice, Inboxes.notification(fromOutside, club.store.nowMs << 16)))
          .isFalse();
    }
  }

  @Test
  void a_group_still_notifies_after_the_person_who_added_the_user_has_left_the_network(
      @TempDir Path directory) {
    Address root = user(4);
    try (Inboxes club = new Inboxes(directory, root)) {
      Hash network = club.create(ChatKind.NETWORK, root, alice, bob, carol);
      Hash team = club.group(bob, alice, carol);

      club.remove(bob, network, bob);

      assertThat(club.notifies(alice, club.writesIn(carol, team))).isTrue();
    }
  }

  @Test
  void a_group_to_which_a_co_member_added_the_user_notifies() {
    inboxes.group(alice, bob);
    Hash group = inboxes.group(bob, alice, carol);

    assertThat(inboxes.notifies(alice, invitation(group))).isTrue();
    assertThat(inboxes.notifies(alice, inboxes.writesIn(carol, group))).isTrue();

    inboxes.remove(bob, group, alice);
    assertThat(inboxes.notifies(alice, invitation(group))).isFalse();
  }

  @Test
  void members_of_a_group_that_the_user_has_left_are_strangers_again() {
    Hash group = inboxes.group(bob, alice);
    inboxes.writesIn(alice, group);
    inboxes.remove(alice, group, alice);

    assertThat(inboxes.notifies(alice, inboxes.writes(bob, alice))).isFalse();
  }

  @Test
  void only_the_groups_that_were_joined_last_are_searched() {
    inboxes.group(alice, bob);
    inboxes.store.nowMs += 600_000;
    for (int i = 1; i < CoMembers.MAX_GROUPS; i++) {
      inboxes.group(alice);
    }
    Notification notification = inboxes.writes(bob, alice);
    assertThat(inboxes.notifies(alice, notification)).isTrue();

    inboxes.group(alice, carol);
    assertThat(inboxes.notifies(alice, notification)).isFalse();
    assertThat(inboxes.notifies(alice, inboxes.writes(carol, alice))).isTrue();
  }
}
