package dev.parley.sim;

import dev.parley.client.network.KeyChanges;
import dev.parley.client.network.SignedPurge;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.RosterStatus;
import dev.parley.node.bus.RosterSummary;
import dev.parley.node.store.InlineStore;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.ReadMark;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.Term;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What the ops of one store say of its roster and its purges, computed slowly and literally.
final class RosterOracle {

  private final Hash network;
  private final List<MemberOp> ops;
  private final List<MemberOp> purges;

  /// The account deletions as a client computes them, with which the stores must agree.
  private final List<SignedPurge> deletions;

  private final Set<Address> known = new HashSet<>();

  RosterOracle(InlineStore store, Hash network) {
    this.network = network;
    ops =
        StoreSnapshot.records(store, Domain.MEMBERS, 0).stream().map(MemberOp.class::cast).toList();
    List<MemberOp> roster = ops.stream().filter(op -> op.chat().equals(network)).toList();
    Set<Hash> ids = new HashSet<>(GroupState.of(roster).authorized());
    List<MemberOp> counting = roster.stream().filter(op -> ids.contains(op.key())).toList();
    List<MemberOp> all = counting.stream().filter(op -> op.type() == OpType.PURGE).toList();
    purges =
        all.stream()
            .filter(op ->
                all.stream().noneMatch(other -> other.terms().ids(Term.CANCELS).contains(op.key())))
            .toList();
    deletions =
        SignedPurge.inForce(roster, GroupState.of(roster), KeyChanges.of(roster)).stream()
            .filter(SignedPurge::isAccountDeletion)
            .toList();
    counting.stream()
        .filter(op -> op.type() == OpType.ADD || op.type() == OpType.CREATE)
        .forEach(op -> known.add(op.target()));
  }

  /// Whether a node need not keep a record, though it has acknowledged it.
  boolean mayLose(SignedRecord record) {
    if (record instanceof ReadMark mark) {
      // A higher position may have replaced it, and be taken for its earlier signed time.
      return purges.stream().anyMatch(purge -> names(purge, mark.author()) || takes(purge, mark))
          || deletionsOf(mark).findAny().isPresent();
    }
    return isTaken(record);
  }

  private boolean isTaken(SignedRecord record) {
    return purges.stream().anyMatch(purge -> takes(purge, record))
        || !isSparedByAccountDeletion(record)
            && deletionsOf(record)
                .anyMatch(deletion -> record.signed().originTs() <= deletion.until());
  }

  /// Ops stay, and so do key grants and erasures, which other people's devices need.
  private static boolean isSparedByAccountDeletion(SignedRecord record) {
    return record instanceof MemberOp
        || record instanceof Message message && !message.directive().isErasable();
  }

  private Stream<SignedPurge> deletionsOf(SignedRecord record) {
    return deletions.stream()
        .filter(deletion -> deletion.scope().authors().contains(record.author()));
  }

  private boolean takes(MemberOp purge, SignedRecord record) {
    Hash chat = chatOf(record);
    if (chat != null && !chat.equals(network) && purge.terms().ids(Term.CHATS).contains(chat)) {
      return true;
    }
    if (record instanceof Message && purge.terms().ids(Term.RECORDS).contains(record.key())) {
      return true;
    }
    if (record instanceof FileRecord file
        && purge.terms().ids(Term.RECORDS).contains(file.ref().purgeId())) {
      return true;
    }
    long laterMs = record.signed().originTs() - purge.signed().originTs();
    if (laterMs > (namesAsStranger(purge, record.author()) ? 60_000 : 0)) {
      return false;
    }
    if (record instanceof MemberOp op) {
      return namesAsStranger(purge, op.author()) && (op.type() == OpType.CREATE || !exists(chat));
    }
    return names(purge, record.author());
  }

  private boolean names(MemberOp purge, Address key) {
    return purge.terms().addresses(Term.AUTHORS).contains(key) || namesAsStranger(purge, key);
  }

  private boolean namesAsStranger(MemberOp purge, Address key) {
    return purge.terms().has(Term.STRANGERS) && !known.contains(key);
  }

  private boolean exists(Hash chat) {
    return ops.stream().anyMatch(op -> op.chat().equals(chat) && op.type() == OpType.CREATE);
  }

  private static Hash chatOf(SignedRecord record) {
    return switch (record.domain()) {
      case MESSAGES -> ((Message) record).chat();
      case MEMBERS -> ((MemberOp) record).chat();
      case READS -> ((ReadMark) record).chat();
      case FILES -> ((FileRecord) record).chat();
      case IDENTITY -> null;
    };
  }

  /// Checks that a machine holds nothing that is purged, and shows the same roster as another.
  void check(SimMachine machine, SimMachine other, SimulationLog chronicle) {
    for (Domain domain : Domain.values()) {
      for (SignedRecord record : StoreSnapshot.records(machine.store(), domain, 0)) {
        if (isTaken(record)) {
          chronicle.broken(machine + " holds the purged " + domain.kind() + " " + record.key());
        }
      }
    }
    List<Address> keys = ops.stream().map(MemberOp::target).distinct().toList();
    List<RosterStatus> rosterStatuses = rosterStatuses(machine, keys);
    for (int i = 0; i < keys.size(); i++) {
      if (known.contains(keys.get(i)) == (rosterStatuses.get(i) == RosterStatus.STRANGER)) {
        chronicle.broken(machine + " takes " + keys.get(i) + " for a " + rosterStatuses.get(i));
      }
    }
    if (!rosterStatuses.equals(rosterStatuses(other, keys))
        || !shown(machine).equals(shown(other))) {
      chronicle.broken(machine + " shows another roster than " + other);
    }
  }

  private static List<RosterStatus> rosterStatuses(SimMachine machine, List<Address> keys) {
    return machine.store().answer(new Query.RosterStatusesOf(keys)).rosterStatuses();
  }

  /// Without the versions, which each node counts for itself.
  private static List<Object> shown(SimMachine machine) {
    RosterSummary roster = machine.store().answer(new Query.CurrentRoster());
    return List.of(
        roster.name(),
        roster.root(),
        roster.people(),
        roster.settings(),
        Set.copyOf(roster.nodes()));
  }
}
