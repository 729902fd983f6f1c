package dev.parley.sim;

import dev.parley.node.bus.ListedGroup;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.sim.SimRoster.Draft;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Listed groups: people create, join and leave them, admins ban people, and hostile nodes let in
/// anybody. Each node maintains its own groups by what its store says.
final class SimListedGroups {

  private static final long UPKEEP_MILLIS = 2_000;

  private record Listed(Hash chat, SimMachine node, SimUser linkKey, Hash link, SimUser founder) {}

  private final World world;
  private final SimRoster roster;
  private final SimUsers users;
  private final List<Listed> groups = new ArrayList<>();

  SimListedGroups(World world, SimRoster roster, SimUsers users) {
    this.world = world;
    this.roster = roster;
    this.users = users;
    world.loop.every(UPKEEP_MILLIS, () -> world.honestUp().forEach(this::maintain));
  }

  /// @param admin of the network, or a former one
  void act(SimMachine machine, SimUser admin) {
    if (groups.isEmpty() || world.random.nextInt(10) == 0) {
      create(machine);
      return;
    }
    Listed group = world.oneOf(groups);
    SimUser user = world.random.nextInt(3) == 0 ? admin : users.anybody();
    Draft join = Draft.add(group.linkKey(), user.address(), Role.MEMBER).in(group.chat());
    switch (world.random.nextInt(8)) {
      case 0 -> roster.push(machine, join, List.of(group.link()));
      case 1 -> remove(machine, group, user, user, "listed leave");
      case 2 -> remove(machine, group, group.founder(), user, "ban");
      default ->
          roster.send(
              machine,
              join,
              List.of(group.link()),
              Source.LOCAL,
              op -> roster.count("listed join", op));
    }
  }

  private void remove(SimMachine machine, Listed group, SimUser author, SimUser user, String kind) {
    roster.sendAfterAll(
        machine,
        Draft.remove(author, user.address(), Role.MEMBER).in(group.chat()),
        op -> roster.count(kind, op));
  }

  private void create(SimMachine machine) {
    SimUser node = machine.signer();
    byte[] random = new byte[Limits.NONCE_BYTES];
    world.random.nextBytes(random);
    Bytes nonce = Bytes.of(random);
    Hash chat = Ids.groupChat(node.address(), ChatKind.GROUP, nonce);
    MemberOp create =
        world.authorship.note(
            node.sign(
                machine.name(),
                machine.clock(),
                by ->
                    MemberOp.of(
                        chat,
                        node.address(),
                        OpType.CREATE,
                        Role.ADMIN,
                        ChatKind.GROUP,
                        nonce,
                        "listed",
                        List.of(),
                        Terms.NONE.with(Term.LISTED),
                        by)));
    SimUser key = roster.newKey();
    SimUser founder = users.anybody();
    MemberOp link =
        roster.sign(
            Draft.add(node, key.address(), Role.INVITATION).in(chat),
            List.of(create.key()),
            machine.name(),
            machine.clock());
    MemberOp admin =
        roster.sign(
            Draft.add(node, founder.address(), Role.ADMIN).in(chat),
            List.of(link.key()),
            machine.name(),
            machine.clock());
    Stream.of(create, link, admin).forEach(machine::request);
    groups.add(new Listed(chat, machine, key, link.key(), founder));
    users.know(create);
  }

  private static ListedGroup.Maintenance upkeepOf(SimMachine machine) {
    return machine.store().answer(new Query.MaintenanceOf(machine.signer().address(), null));
  }

  /// One task at a time, so that other ops and crashes come in between.
  private void maintain(SimMachine machine) {
    upkeepOf(machine).tasks().stream().findFirst().ifPresent(task -> carryOut(machine, task));
  }

  private void carryOut(SimMachine machine, ListedGroup.Task task) {
    SimUser node = machine.signer();
    Draft draft =
        (switch (task.action()) {
              case ADD_LINK -> Draft.add(node, roster.newKey().address(), Role.INVITATION);
              case APPOINT_SENIOR, APPOINT -> Draft.add(node, task.person(), Role.ADMIN);
              case DEMOTE, UNBAN -> Draft.add(node, task.person(), Role.MEMBER);
              case CONFIRM ->
                  new Draft(node, OpType.CONFIGURE, node.address(), Role.MEMBER, Terms.NONE, null);
              case REMOVE, REMOVE_STRANGER -> Draft.remove(node, task.person(), Role.MEMBER);
            })
            .in(task.chat());
    Consumer<MemberOp> count = op -> roster.count("upkeep", op);
    if (task.action() == ListedGroup.Action.APPOINT_SENIOR) {
      roster.send(machine, draft, List.of(task.create()), Source.UNDO, count);
    } else {
      roster.sendAfterAll(machine, draft, count);
    }
  }

  /// Whether no node has anything left to do.
  boolean areSettled() {
    return world.honestUp().stream()
        .map(SimListedGroups::upkeepOf)
        .allMatch(left -> left.tasks().isEmpty() && left.later().isEmpty());
  }

  /// By the ops alone: only people of the network are in, and its admins are the senior ones.
  void check(SimMachine machine) {
    Map<Hash, List<MemberOp>> ops =
        StoreSnapshot.records(machine.store(), Domain.MEMBERS, 0).stream()
            .map(MemberOp.class::cast)
            .collect(Collectors.groupingBy(MemberOp::chat));
    Map<Address, Membership> people = Memberships.members(ops.get(roster.id()));
    for (Listed group : groups) {
      if (group.node().isHostile()) {
        continue;
      }
      Map<Address, Membership> members =
          Memberships.members(ops.getOrDefault(group.chat(), List.of()));
      members.remove(group.node().signer().address());
      // The node leaves a key alone that no op of the roster adds.
      members
          .keySet()
          .retainAll(
              ops.get(roster.id()).stream()
                  .filter(op -> GroupOp.of(op).isAdd())
                  .map(MemberOp::target)
                  .toList());
      members.forEach((user, its) -> {
        boolean isSenior = its.isAdmin() && its.seniorGrant().seniority().depth() == 1;
        if (!people.containsKey(user) || people.get(user).isAdmin() != isSenior) {
          world.chronicle.broken(
              String.format(
                  Locale.ROOT,
                  "%s is %s in the listed group %s, against the roster",
                  user,
                  its.role(),
                  group.chat().toHex().substring(0, 8)));
        }
      });
    }
  }
}
