package dev.parley.sim;

import dev.parley.crypto.Consent;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.OptionalReply;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import dev.parley.sim.SimRoster.Draft;
import dev.parley.sim.SimRoster.Holder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// What admins and former admins do to the roster of a private network.
final class SimAdmins {

  private static final int MOST_PAUSE_MILLIS = 2_500;

  final SimListedGroups listed;

  private final World world;
  private final Random random;
  private final SimRoster roster;
  private final SimUsers users;
  private final SimStrangers strangers;
  private final List<Holder> juniors = new ArrayList<>();
  private final List<Holder> formerAdmins = new ArrayList<>();
  private final SimLinks links;
  private final List<Hash> purges = new ArrayList<>();
  private boolean stopped;

  SimAdmins(World world, SimRoster roster, SimUsers users) {
    this.world = world;
    this.random = world.random;
    this.roster = roster;
    this.users = users;
    this.strangers = new SimStrangers(world);
    this.listed = new SimListedGroups(world, roster, users);
    this.links = new SimLinks(world, roster, users);
  }

  void start() {
    world.loop.schedule(random.nextInt(MOST_PAUSE_MILLIS), this::next);
  }

  /// At the end, the root key adds all nodes again, at one of them.
  void stop() {
    stopped = true;
    SimMachine at = world.oneOf(world.honest());
    for (SimMachine machine : world.machines) {
      Draft add = Draft.add(roster.root, Signatures.addressOf(machine.name()), Role.NODE);
      MemberOp op = roster.sign(add, at.store().heads(roster.id()), at.name(), world.wallClock());
      at.store().apply(List.of(SimRoster.stamped(op)), Source.REPLICA);
    }
  }

  private void next() {
    if (stopped) {
      return;
    }
    if (!world.honestUp().isEmpty()) {
      act(world.oneOf(world.honestUp()));
    }
    start();
  }

  private void act(SimMachine machine) {
    if (juniors.isEmpty()) {
      appoint(machine);
      return;
    }
    listed.act(machine, anyAdmin().user());
    switch (random.nextInt(links.isEmpty() ? 14 : 21)) {
      case 0 -> links.makeAsAdmin(machine, anyAdmin());
      case 1 -> links.makeAsNode(machine);
      case 2 -> changeMember(machine);
      case 3, 4, 5 -> purgeOrCancel(machine);
      case 6 -> dismiss(machine);
      case 7, 8 -> strangers.flood(machine);
      case 13 -> deleteAccount(machine);
      case 9 -> comeBack(machine);
      case 10 -> changeNode(machine);
      case 11, 12 -> links.makeForGroup(machine, anyAdmin());
      case 14, 15, 16, 17, 18 -> links.join();
      default -> links.revoke(machine, anyAdmin());
    }
  }

  private Holder anyAdmin() {
    return random.nextInt(4) == 0 ? roster.senior : world.oneOf(juniors);
  }

  private void appoint(SimMachine machine) {
    SimUser key = roster.newKey();
    roster.sendAfterAll(
        machine,
        Draft.add(roster.senior.user(), key.address(), Role.ADMIN),
        add -> juniors.add(new Holder(key, add.key())));
  }

  /// With an undo, all that the junior did becomes void: links, removals and purges.
  private void dismiss(SimMachine machine) {
    Holder junior = juniors.remove(random.nextInt(juniors.size()));
    formerAdmins.add(junior);
    Draft removal = Draft.remove(roster.senior.user(), junior.user().address(), Role.MEMBER);
    if (random.nextInt(4) == 0) {
      roster.sendAfterAll(machine, removal, op -> roster.count("dismissal", op));
    } else {
      roster.send(
          machine, removal, List.of(junior.add()), Source.UNDO, op -> roster.count("undo", op));
    }
  }

  private void changeMember(SimMachine machine) {
    SimUser admin = anyAdmin().user();
    Address user = users.anybody().address();
    if (random.nextBoolean()) {
      roster.sendAfterAll(machine, Draft.add(admin, user, Role.MEMBER), _ -> {});
    } else {
      roster.sendAfterAll(
          machine, Draft.remove(admin, user, Role.MEMBER), op -> roster.count("removal", op));
    }
  }

  /// Removes a node, or takes it in again. One that has not published its addresses stays: nobody
  /// could dial it, and it would come back only after an hour.
  private void changeNode(SimMachine machine) {
    Address node = Signatures.addressOf(world.oneOf(world.machines).name());
    SimUser admin = anyAdmin().user();
    Object identity = machine.store().answer(new Query.IdentityOf(node));
    Draft op =
        random.nextBoolean() || ((OptionalReply.Profile) identity).identity() == null
            ? Draft.add(admin, node, Role.NODE)
            : Draft.remove(admin, node, Role.NODE);
    roster.sendAfterAll(machine, op, stored -> roster.count("node", stored));
  }

  private void purgeOrCancel(SimMachine machine) {
    Terms terms =
        !purges.isEmpty() && random.nextInt(3) == 0
            ? Terms.NONE.with(Term.CANCELS, world.oneOf(purges))
            : anyPurge(machine);
    roster.sendAfterAll(
        machine,
        Draft.purge(anyAdmin().user(), terms),
        op -> {
          purges.add(op.key());
          roster.count(terms.has(Term.CANCELS) ? "cancellation" : "purge", op);
        });
  }

  /// A user deletes her account, often as the successor of another key.
  private void deleteAccount(SimMachine machine) {
    SimUser user = users.anybody();
    SimUser old = users.anybody();
    if (!old.equals(user) && random.nextBoolean()) {
      leave(
          world.oneOf(world.honestUp()),
          old,
          Consent.leaveTerms(roster.id(), old.address(), user.key()));
      replace(machine, old, user);
    }
    MemberOp deletion = leave(machine, user, Terms.NONE.with(Term.ERASE));
    purges.add(deletion.key());
    roster.count("account deletion", deletion);
  }

  private void replace(SimMachine machine, SimUser old, SimUser successor) {
    SimUser link = roster.newKey();
    MemberOp add =
        roster.push(
            machine,
            Draft.add(anyAdmin().user(), link.address(), Role.INVITATION)
                .with(Terms.NONE.with(Term.REPLACES, old.address())),
            machine.store().heads(roster.id()));
    Draft join =
        Draft.add(link, successor.address(), Role.MEMBER)
            .with(Consent.joinTerms(roster.id(), old.address(), successor.key()));
    roster.count("replacement", roster.push(machine, join, List.of(add.key())));
  }

  private MemberOp leave(SimMachine machine, SimUser user, Terms terms) {
    return roster.push(
        machine,
        Draft.remove(user, user.address(), Role.MEMBER).with(terms),
        machine.store().heads(roster.id()));
  }

  private Terms anyPurge(SimMachine machine) {
    List<SignedRecord> held = StoreSnapshot.records(machine.store(), Domain.MESSAGES, 0);
    int choice = random.nextInt(5);
    if (held.isEmpty() || choice > 2) {
      return Terms.NONE.with(Term.STRANGERS);
    }
    List<Message> some = Stream.generate(() -> (Message) world.oneOf(held)).limit(5).toList();
    return switch (choice) {
      case 0 -> Terms.NONE.with(Term.RECORDS, withOneFile(machine, some));
      case 1 -> Terms.NONE.with(Term.CHATS, List.of(some.getFirst().chat(), roster.id()));
      default -> Terms.NONE.with(Term.AUTHORS, some.getFirst().author());
    };
  }

  private List<Hash> withOneFile(SimMachine machine, List<Message> messages) {
    List<Hash> ids = new ArrayList<>(messages.stream().map(Message::key).toList());
    List<SignedRecord> files = StoreSnapshot.records(machine.store(), Domain.FILES, 0);
    if (!files.isEmpty()) {
      ids.add(((FileRecord) world.oneOf(files)).ref().purgeId());
    }
    return ids;
  }

  /// A former admin signs as if he had not heard of his removal.
  private void comeBack(SimMachine machine) {
    if (formerAdmins.isEmpty()) {
      return;
    }
    Holder former = world.oneOf(formerAdmins);
    Draft op =
        switch (random.nextInt(3)) {
          case 0 -> Draft.remove(former.user(), roster.senior.user().address(), Role.MEMBER);
          case 1 -> Draft.add(former.user(), users.anybody().address(), Role.ADMIN);
          default -> Draft.purge(former.user(), anyPurge(machine));
        };
    roster.push(machine, op, List.of(former.add()));
  }
}
