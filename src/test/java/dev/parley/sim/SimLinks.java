package dev.parley.sim;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.sim.SimRoster.Draft;
import dev.parley.sim.SimRoster.Holder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/// Links into a private network and into its groups: who makes, uses and revokes them.
final class SimLinks {

  /// A group, with its creator and the create.
  private record Group(Hash chat, Holder admin) {}

  /// @param add its add in the roster
  /// @param group null if it leads into the network alone
  /// @param groupAdd its add in that group
  private record Link(SimUser key, Hash add, boolean isOfNode, Group group, Hash groupAdd) {}

  private final World world;
  private final Random random;
  private final SimRoster roster;
  private final SimUsers users;
  private final List<Link> links = new ArrayList<>();
  private final List<Group> groups = new ArrayList<>();

  SimLinks(World world, SimRoster roster, SimUsers users) {
    this.world = world;
    this.random = world.random;
    this.roster = roster;
    this.users = users;
  }

  boolean isEmpty() {
    return links.isEmpty();
  }

  private Terms anyTerms() {
    return Terms.NONE
        .with(Term.EXPIRES, world.wallClock() + 10_000 + random.nextInt(120_000))
        .with(Term.USES, 1 + random.nextInt(4));
  }

  void makeAsAdmin(SimMachine machine, Holder admin) {
    SimUser key = roster.newKey();
    addByAdmin(
        machine,
        admin,
        key,
        anyTerms(),
        add -> links.add(new Link(key, add.key(), false, null, null)));
  }

  /// Such a link and its joins are unauthorized, so they come as from a hostile node.
  void makeAsNode(SimMachine machine) {
    SimUser key = roster.newKey();
    SimUser node = machine.signer();
    Terms terms = anyTerms().with(Term.INVITER, users.anybody().address());
    Draft add = Draft.add(node, key.address(), Role.INVITATION).with(terms);
    machine.store().answer(new Query.CurrentRoster()).nodes().stream()
        .filter(one -> one.address().equals(node.address()))
        .map(own -> roster.push(machine, add, List.of(own.add())))
        .forEach(op -> links.add(new Link(key, op.key(), true, null, null)));
  }

  /// The group's creator adds the link there, and an admin adds it to the roster.
  void makeForGroup(SimMachine machine, Holder admin) {
    withGroup(machine, group -> makeForGroup(machine, admin, group));
  }

  private void makeForGroup(SimMachine machine, Holder admin, Group group) {
    SimUser key = roster.newKey();
    SimUser maker = group.admin().user();
    Terms terms = anyTerms();
    roster.sendAfterAll(
        machine,
        Draft.add(maker, key.address(), Role.INVITATION).with(terms).in(group.chat()),
        inGroup -> {
          Terms leading = terms.with(Term.GROUP, group.chat());
          Consumer<MemberOp> made =
              add -> links.add(new Link(key, add.key(), false, group, inGroup.key()));
          if (machine.isUp()) {
            addByAdmin(machine, admin, key, leading, made);
          }
        });
  }

  /// An earlier group, or a new one in which all users then write and sign ops.
  private void withGroup(SimMachine machine, Consumer<Group> then) {
    if (!groups.isEmpty() && random.nextInt(3) > 0) {
      then.accept(world.oneOf(groups));
      return;
    }
    SimUser creator = users.anybody();
    byte[] nonce = new byte[Limits.NONCE_BYTES];
    random.nextBytes(nonce);
    MemberOp create =
        world.authorship.note(
            creator.sign(
                machine.name(),
                machine.clock(),
                by -> MemberOp.create(ChatKind.GROUP, Bytes.of(nonce), "linked", by)));
    machine
        .request(create)
        .onSuccess(outcome -> {
          if (outcome.status() == Outcome.Status.STORED && machine.isUp()) {
            Group group = new Group(create.chat(), new Holder(creator, create.key()));
            groups.add(group);
            users.know(create);
            then.accept(group);
          }
        });
  }

  private void addByAdmin(
      SimMachine machine, Holder admin, SimUser key, Terms terms, Consumer<MemberOp> stored) {
    roster.sendAfterAll(
        machine, Draft.add(admin.user(), key.address(), Role.INVITATION).with(terms), stored);
  }

  /// At several nodes at once, which may be on both sides of a partition.
  void join() {
    Link link = world.oneOf(links);
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      SimUser newcomer = random.nextBoolean() ? users.anybody() : users.add(roster.newKey());
      join(world.oneOf(world.honestUp()), link, newcomer.address());
    }
  }

  /// The op for the group follows only if the newcomer is then in the network.
  private void join(SimMachine machine, Link link, Address newcomer) {
    Draft join = Draft.add(link.key(), newcomer, Role.MEMBER);
    if (link.isOfNode()) {
      roster.push(machine, join, List.of(link.add()));
      return;
    }
    roster
        .send(machine, join, List.of(link.add()), Source.LOCAL, op -> roster.count("join", op))
        .onSuccess(outcome -> {
          if (link.group() != null && outcome.status() != Outcome.Status.REFUSED) {
            roster.send(
                machine,
                join.in(link.group().chat()),
                List.of(link.groupAdd()),
                Source.LOCAL,
                op -> roster.count("group join", op));
          }
        });
  }

  /// In the roster, or only in its group; then its key goes on signing there.
  void revoke(SimMachine machine, Holder admin) {
    Link link = links.remove(random.nextInt(links.size()));
    boolean inGroup = link.group() != null && random.nextBoolean();
    Hash chat = inGroup ? link.group().chat() : null;
    Hash add = inGroup ? link.groupAdd() : link.add();
    Holder by = inGroup ? link.group().admin() : admin;
    boolean isByItself = link.isOfNode() && !inGroup && random.nextBoolean();
    Draft removal =
        Draft.remove(isByItself ? link.key() : by.user(), link.key().address(), Role.INVITATION)
            .in(chat);
    if (isByItself) {
      roster.send(
          machine, removal, List.of(add), Source.LOCAL, op -> roster.count("revocation", op));
    } else if (random.nextBoolean()) {
      roster.sendAfterAll(machine, removal, op -> roster.count("revocation", op));
    } else {
      roster.send(
          machine, removal, List.of(add, by.add()), Source.UNDO, op -> roster.count("undo", op));
    }
    Draft join = Draft.add(link.key(), users.anybody().address(), Role.MEMBER).in(chat);
    roster.push(world.oneOf(world.honestUp()), join, List.of(add));
  }
}
