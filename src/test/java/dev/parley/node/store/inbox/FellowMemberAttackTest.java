package dev.parley.node.store.inbox;

import static dev.parley.node.store.RecordFactory.user;
import static dev.parley.node.store.inbox.Inboxes.invitation;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.Notification;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.rows.GroupRows;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/// Strangers who want to pass as fellow members, to hide one, or to make the search expensive.
class FellowMemberAttackTest {

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Address mallory = user(3);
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
  void adding_the_victim_to_a_group_makes_nobody_a_co_member() {
    inboxes.group(alice, bob);
    Hash trap = inboxes.group(mallory, alice, bob);

    assertThat(
            inboxes.notifies(
                alice,
                invitation(trap),
                inboxes.writesIn(mallory, trap),
                inboxes.writesIn(bob, trap),
                inboxes.writes(mallory, alice)))
        .isFalse();
  }

  @Test
  void a_group_from_a_co_member_makes_no_further_co_members() {
    inboxes.group(alice, bob);
    inboxes.group(bob, alice, mallory);
    Hash trap = inboxes.group(mallory, alice);

    assertThat(inboxes.notifies(alice, inboxes.writes(mallory, alice), invitation(trap))).isFalse();
  }

  @Test
  void sharing_a_channel_is_not_enough() {
    inboxes.create(ChatKind.CHANNEL, alice, mallory);

    assertThat(inboxes.notifies(alice, inboxes.writes(mallory, alice))).isFalse();
  }

  @Test
  void a_removed_member_is_a_stranger_again() {
    Hash group = inboxes.group(alice, mallory);
    Notification notification = inboxes.writes(mallory, alice);
    assertThat(inboxes.notifies(alice, notification)).isTrue();

    inboxes.remove(alice, group, mallory);
    assertThat(inboxes.notifies(alice, notification)).isFalse();
  }

  @Test
  void a_user_who_is_added_again_has_to_accept_again() {
    Hash group = inboxes.group(mallory, alice);
    inboxes.reads(alice, group);
    inboxes.store.nowMs += 1_000;
    inboxes.remove(alice, group, alice);
    inboxes.store.nowMs += 1_000;
    inboxes.add(mallory, group, alice, Role.MEMBER);
    inboxes.add(mallory, group, bob, Role.MEMBER);
    Notification fromPuppet = inboxes.writes(bob, alice);

    assertThat(inboxes.notifies(alice, invitation(group), inboxes.writesIn(bob, group), fromPuppet))
        .isFalse();
    assertThat(inboxes.isAccepted(alice)).isFalse();

    inboxes.reads(alice, group);
    assertThat(inboxes.notifies(alice, fromPuppet)).isTrue();
    assertThat(inboxes.isAccepted(alice)).isTrue();
  }

  @Test
  void an_add_that_is_dated_before_the_leaving_has_to_be_accepted_too() {
    Hash group = inboxes.group(mallory, alice, bob);
    inboxes.reads(alice, group);
    Hash[] heads = new GroupRows(inboxes.store.database).row(group).heads().toArray(Hash[]::new);
    long beforeLeaving = inboxes.store.nowMs + 500;
    inboxes.store.nowMs += 1_000;
    inboxes.remove(alice, group, alice);
    MemberOp add =
        RecordFactory.op(
            mallory, group, OpType.ADD, alice, Role.MEMBER, ChatKind.GROUP, beforeLeaving, heads);
    inboxes.store.replica(add.withHlc(beforeLeaving << 16));

    assertThat(inboxes.isAccepted(alice)).isFalse();
    assertThat(inboxes.notifies(alice, inboxes.writes(bob, alice))).isFalse();
  }

  @Test
  void a_demotion_is_not_a_new_membership() {
    Hash group = inboxes.group(bob);
    inboxes.add(bob, group, alice, Role.ADMIN);
    inboxes.writesIn(alice, group);
    inboxes.store.nowMs += 1_000;
    inboxes.add(bob, group, alice, Role.MEMBER);

    assertThat(inboxes.isAccepted(alice)).isTrue();
  }

  @Test
  void a_new_role_from_a_co_member_does_not_change_who_added_the_user() {
    inboxes.group(alice, bob);
    Hash trap = inboxes.group(mallory, alice);
    inboxes.add(mallory, trap, bob, Role.ADMIN);
    inboxes.store.nowMs += 1_000;
    inboxes.add(bob, trap, alice, Role.ADMIN);

    assertThat(inboxes.notifies(alice, inboxes.writesIn(mallory, trap))).isFalse();
  }

  @Test
  void many_groups_and_messages_of_strangers_hide_no_co_member() {
    // Addresses are random, so those of strangers lie between those of the members.
    Address[] members =
        IntStream.range(0, 10).mapToObj(i -> user(100 + 7 * i)).toArray(Address[]::new);
    inboxes.group(alice, members);
    inboxes.store.nowMs += 600_000;
    for (int i = 0; i <= CoMembers.MAX_GROUPS; i++) {
      inboxes.group(mallory, alice);
    }
    List<Notification> flood =
        IntStream.range(0, 70)
            .filter(i -> i % 7 != 0)
            .mapToObj(i -> inboxes.writes(user(100 + i), alice))
            .toList();
    assertThat(inboxes.notifies(alice, flood.toArray(Notification[]::new))).isFalse();

    for (Address member : members) {
      List<Notification> notifications = new ArrayList<>(flood);
      notifications.add(inboxes.writes(member, alice));
      assertThat(inboxes.notifies(alice, notifications.toArray(Notification[]::new))).isTrue();
    }
  }

  @Test
  void a_flood_of_strangers_costs_little_more_than_one_stranger() {
    for (int i = 0; i < 100; i++) {
      inboxes.group(alice, bob);
    }
    Notification[] flood =
        IntStream.range(0, 64)
            .mapToObj(i -> inboxes.writes(user(100 + i), alice))
            .toArray(Notification[]::new);

    assertThat(comparedKeys(flood)).isLessThan(5 * comparedKeys(flood[0]));
  }

  /// The number of keys that RocksDB compares for a decision.
  private long comparedKeys(Notification... news) {
    RocksDB rocks = inboxes.store.database.rocks();
    try {
      rocks.setPerfLevel(PerfLevel.ENABLE_COUNT);
      rocks.getPerfContext().reset();
      inboxes.notifies(alice, news);
      return rocks.getPerfContext().getUserKeyComparisonCount();
    } finally {
      rocks.setPerfLevel(PerfLevel.DISABLE);
    }
  }
}
