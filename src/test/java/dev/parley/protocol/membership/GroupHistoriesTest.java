package dev.parley.protocol.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.protocol.Address;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the group rules promise, in random histories with hostile users and nodes. More of them:
/// `mvn test -Dtest=GroupHistoriesTest -Dparley.histories=100000`.
@Tag("slow")
class GroupHistoriesTest {

  private static final int HISTORIES =
      Integer.getInteger("parley.histories", TestSize.of(500, 2_000));
  private static final long START = 1_767_225_600_000L;

  private static final Map<String, BiConsumer<GroupWorld, GroupState>> PROMISES =
      new LinkedHashMap<>();

  static {
    PROMISES.put("members are what the rules say word by word", GroupHistoriesTest::isLiteral);
    PROMISES.put("the order of arrival does not matter", GroupHistoriesTest::isOrderless);
    PROMISES.put(
        "an op that names all heads counts if its author is admin, and changes only its target",
        GroupHistoriesTest::isLocal);
    PROMISES.put(
        "whoever has no power left can do nothing but leave", GroupHistoriesTest::ignoresTheWeak);
    PROMISES.put("void ops are not needed", GroupHistoriesTest::needsOnlyTheListedOps);
    PROMISES.put("no junior admin removes a senior one", GroupHistoriesTest::protectsSeniors);
    PROMISES.put("an add that no removal has seen stands", GroupHistoriesTest::letsAddsWin);
    PROMISES.put("other stamps change no membership", GroupHistoriesTest::ignoresStamps);
  }

  @Test
  void all_invariants_hold_in_random_histories() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      GroupWorld world = new GroupWorld(seed, START, 10 + seed % 60);
      GroupState state = GroupState.of(world.ops());
      for (Map.Entry<String, BiConsumer<GroupWorld, GroupState>> promise : PROMISES.entrySet()) {
        try {
          promise.getValue().accept(world, state);
        } catch (AssertionError | RuntimeException e) {
          throw new AssertionError(
              String.format(Locale.ROOT, "history %d: %s", seed, promise.getKey()), e);
        }
      }
    }
  }

  @Test
  void links_and_nodes_follow_the_rules_in_random_histories() {
    for (int seed = 0; seed < HISTORIES; seed++) {
      GroupWorld world = GroupWorld.withLinks(seed, START, 10 + seed % 90);
      GroupState state = GroupState.of(world.ops());
      try {
        isLiteral(world, state);
        isOrderless(world, state);
        needsOnlyTheListedOps(world, state);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("history " + seed, e);
      }
    }
  }

  private static void needsOnlyTheListedOps(GroupWorld world, GroupState state) {
    GroupOracle oracle = new GroupOracle(world.ops());
    List<MemberOp> listed =
        world.ops().stream()
            .filter(op -> oracle.trunk().contains(op.key()) || state.leaves().contains(op.key()))
            .toList();
    assertThat(GroupState.of(listed)).isEqualTo(state);
  }

  private static void isLiteral(GroupWorld world, GroupState state) {
    assertThat(GroupOracle.describe(state)).isEqualTo(new GroupOracle(world.ops()).describe());
  }

  private static void isOrderless(GroupWorld world, GroupState state) {
    assertThat(GroupState.of(world.shuffled())).isEqualTo(state);
  }

  private static void isLocal(GroupWorld world, GroupState state) {
    if (state.heads().size() > Limits.PREV_OPS) {
      return;
    }
    Address author = world.pick(world.users());
    Address target = world.pick(world.users());
    OpType type = world.pick(List.of(OpType.ADD, OpType.REMOVE, OpType.SET_TITLE));
    Role role = world.pick(List.of(Role.MEMBER, Role.ADMIN));
    MemberOp op = world.sign(author, type, target, role, "", new HashSet<>(state.heads()));
    GroupState next = GroupState.of(with(world.ops(), List.of(op)));
    // No head is after a leave whose past is missing, so its author can still act as an admin.
    boolean hasLeftUnseen =
        world.ops().stream()
            .filter(leave -> leave.author().equals(author) && state.leaves().contains(leave.key()))
            .anyMatch(leave -> !state.authorized().contains(leave.key()));
    if (hasLeftUnseen && hasPower(state.membership(author))) {
      return;
    }
    assertThat(next.authorized().contains(op.key())).isEqualTo(state.membership(author).isAdmin());
    for (Address user : world.users()) {
      if (!user.equals(target)) {
        assertThat(next.membership(user).role()).isEqualTo(state.membership(user).role());
      }
    }
  }

  private static void ignoresTheWeak(GroupWorld world, GroupState state) {
    List<Address> weak =
        world.users().stream().filter(user -> !hasPower(state.membership(user))).toList();
    if (!weak.isEmpty()) {
      List<MemberOp> barrage = world.barrage(weak);
      GroupState next = GroupState.of(with(world.ops(), barrage));
      assertThat(withoutWhoGaveUp(next, barrage)).isEqualTo(withoutWhoGaveUp(state, barrage));
      assertThat(next.heads()).isEqualTo(state.heads());
      assertThat(next.group()).isEqualTo(state.group());
    }
  }

  private static void protectsSeniors(GroupWorld world, GroupState state) {
    Address senior =
        world.users().stream()
            .filter(user -> state.membership(user).isAdmin())
            .min(Comparator.comparing(user -> rank(state, user)))
            .orElse(null);
    if (senior == null) {
      return;
    }
    List<Address> juniors =
        world.users().stream()
            .filter(user -> !user.equals(senior))
            .filter(user -> !hasPowerBefore(state, user, rank(state, senior)))
            .toList();
    if (!juniors.isEmpty()) {
      GroupState next = GroupState.of(with(world.ops(), world.barrage(juniors)));
      assertThat(next.membership(senior).isAdmin()).isTrue();
    }
  }

  private static void letsAddsWin(GroupWorld world, GroupState state) {
    GroupOracle oracle = new GroupOracle(world.ops());
    List<MemberOp> taking = world.ops().stream().filter(op -> GroupOp.of(op).isRevoking()).toList();
    for (MemberOp add : world.ops()) {
      if (GroupOp.of(add).isAdd()
          && state.authorized().contains(add.key())
          && taking.stream()
              .noneMatch(op -> op.target().equals(add.target()) && oracle.sees(op, add))) {
        assertThat(state.membership(add.target()).isMember()).isTrue();
      }
    }
  }

  private static void ignoresStamps(GroupWorld world, GroupState state) {
    List<MemberOp> earlier = new ArrayList<>();
    for (MemberOp op : world.ops()) {
      earlier.add(op.withHlc(op.hlc() - (world.pick(List.of(0L, 1L, 20L, 40L)) << 16)));
    }
    GroupState moved = GroupState.of(earlier);
    assertThat(moved.heads()).isEqualTo(state.heads());
    for (Address user : world.users()) {
      assertThat(moved.membership(user).role()).isEqualTo(state.membership(user).role());
    }
  }

  private static List<MemberOp> with(List<MemberOp> ops, List<MemberOp> more) {
    List<MemberOp> all = new ArrayList<>(ops);
    all.addAll(more);
    return all;
  }

  private static boolean hasPower(Membership membership) {
    return membership.grants().stream().anyMatch(Grant::hasAuthority);
  }

  private static boolean hasPowerBefore(GroupState state, Address user, Seniority rank) {
    return state.membership(user).grants().stream()
        .anyMatch(grant -> grant.hasAuthority() && grant.seniority().isSeniorTo(rank));
  }

  private static Seniority rank(GroupState state, Address admin) {
    return state.membership(admin).seniorGrant().seniority();
  }

  private static TreeMap<Address, Membership> withoutWhoGaveUp(
      GroupState state, List<MemberOp> ops) {
    TreeMap<Address, Membership> users = new TreeMap<>(state.users());
    ops.stream()
        .filter(op -> GroupOp.of(op).isSteppingDown())
        .forEach(op -> users.remove(op.author()));
    return users;
  }
}
