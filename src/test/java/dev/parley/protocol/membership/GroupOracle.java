package dev.parley.protocol.membership;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The group rules word by word, slow and without any cleverness. Written from the documentation of
/// the protocol alone, to disagree with [GroupState] if either is wrong.
public final class GroupOracle {

  private record Question(String what, MemberOp one, MemberOp other) {}

  private final Map<Hash, MemberOp> all = new HashMap<>();
  private final Map<Question, Object> answers = new HashMap<>();
  private final List<MemberOp> ops = new ArrayList<>();
  private final MemberOp create;

  public GroupOracle(Collection<MemberOp> set) {
    set.forEach(op -> all.put(op.key(), op));
    create =
        set.stream()
            .filter(op -> op.type() == OpType.CREATE)
            .min(Comparator.comparing(MemberOp::key))
            .orElse(null);
    if (create != null) {
      ops.add(create);
      set.stream()
          .filter(op -> op.type() != OpType.CREATE && past(op) != null)
          .sorted((one, other) -> isOlder(one, other) ? -1 : 1)
          .forEach(ops::add);
    }
  }

  /// The title, the heads, and the Adds that count, each with its end and whether it has power.
  public String describe() {
    if (create == null) {
      return "nothing";
    }
    List<MemberOp> admins = ops.stream().filter(this::counts).toList();
    MemberOp titled = create;
    Set<String> heads = new TreeSet<>();
    for (MemberOp op : admins) {
      titled = op.type() == OpType.SET_TITLE ? op : titled;
      if (admins.stream().noneMatch(other -> isAfter(other, op))) {
        heads.add(op.key().toString());
      }
    }
    List<String> adds = new ArrayList<>();
    List<String> limited = new ArrayList<>();
    for (MemberOp op : ops.stream().filter(op -> counts(op) || isLimitedOp(op)).toList()) {
      if (isAdd(op)) {
        boolean hasAuthority = makesAdmin(op) && ends(op).isEmpty();
        adds.add(describe(op.target(), op.key(), op.hlc(), until(op), hasAuthority));
      } else if (isLimitedAdd(op)) {
        long used =
            ops.stream().filter(it -> isLimitedOp(it) && it.prev().contains(op.key())).count();
        limited.add(
            describe(op.target(), op.key(), op.hlc(), until(op), limitedEnds(op).isEmpty()) + used);
      }
    }
    return titled.title() + heads + adds + limited;
  }

  private long until(MemberOp add) {
    return all.values().stream()
        .filter(op -> revokes(op, add) || bans(op, add))
        .mapToLong(op -> Math.max(op.hlc(), add.hlc()))
        .min()
        .orElse(Grant.OPEN);
  }

  /// The same of a state.
  public static String describe(GroupState state) {
    if (state.group() == null) {
      return "nothing";
    }
    record Add(Address user, Grant grant) {}
    List<Add> adds = new ArrayList<>();
    state
        .users()
        .forEach((user, it) -> it.grants().forEach(grant -> adds.add(new Add(user, grant))));
    adds.sort(Comparator.comparing(add -> add.grant().seniority()));
    Set<String> heads = new TreeSet<>(state.heads().stream().map(Hash::toString).toList());
    return state.group().title()
        + heads
        + adds.stream()
            .map(add ->
                describe(
                    add.user(),
                    add.grant().seniority().op(),
                    add.grant().from(),
                    add.grant().until(),
                    add.grant().hasAuthority()))
            .toList()
        + state.limited().values().stream()
            .map(add ->
                describe(add.key(), add.id(), add.from(), add.until(), !add.ended()) + add.used())
            .toList();
  }

  private static String describe(
      Address user, Hash op, long from, long until, boolean hasAuthority) {
    return String.format(Locale.ROOT, "%s by %s %d-%d %s", user, op, from, until, hasAuthority);
  }

  @SuppressWarnings("unchecked")
  private <T> T once(String what, MemberOp one, MemberOp other, Supplier<T> answer) {
    Question question = new Question(what, one, other);
    if (!answers.containsKey(question)) {
      answers.put(question, answer.get());
    }
    return (T) answers.get(question);
  }

  /// What an op names, directly or not, and the Create; null if any of it is missing.
  Set<Hash> past(MemberOp op) {
    return once(
        "past",
        op,
        null,
        () -> {
          Set<Hash> past = new HashSet<>();
          past.add(create.key());
          for (Hash id : op.prev()) {
            MemberOp named = all.get(id);
            Set<Hash> its = named == null ? null : past(named);
            if (its == null) {
              return null;
            }
            past.add(id);
            past.addAll(its);
          }
          return past;
        });
  }

  boolean isAfter(MemberOp op, MemberOp other) {
    return op != other && op != create && past(op).contains(other.key());
  }

  private int depth(MemberOp op) {
    return once(
        "depth",
        op,
        null,
        () -> op.prev().stream().mapToInt(id -> depth(all.get(id)) + 1).max().orElse(0));
  }

  private boolean isOlder(MemberOp one, MemberOp other) {
    return depth(one) != depth(other)
        ? depth(one) < depth(other)
        : one.key().compareTo(other.key()) < 0;
  }

  private static boolean isAdd(MemberOp op) {
    return op.type() == OpType.CREATE || op.type() == OpType.ADD && !op.role().isLimited();
  }

  private static boolean makesAdmin(MemberOp op) {
    return op.type() == OpType.CREATE || op.type() == OpType.ADD && op.role() == Role.ADMIN;
  }

  private static boolean isRemovalOrAddAsMember(MemberOp op) {
    return op.type() == OpType.REMOVE && !op.role().isLimited()
        || op.type() == OpType.ADD && op.role() == Role.MEMBER;
  }

  private static boolean leavesOrStepsDown(MemberOp op) {
    return isRemovalOrAddAsMember(op) && op.author().equals(op.target());
  }

  /// The ops by which the admin of an Add, after it, left or stepped down.
  private List<MemberOp> givenUp(MemberOp add) {
    return once(
        "given up",
        add,
        null,
        () ->
            ops.stream()
                .filter(op ->
                    leavesOrStepsDown(op) && op.target().equals(add.target()) && isAfter(op, add))
                .toList());
  }

  private boolean authorizedBy(MemberOp op, MemberOp add) {
    return once(
        "counts by",
        op,
        add,
        () ->
            makesAdmin(add)
                && add.target().equals(op.author())
                && isAfter(op, add)
                && counts(add)
                && givenUp(add).stream().noneMatch(end -> isAfter(op, end))
                && ends(add).stream().allMatch(end -> isAfter(end, op)));
  }

  /// Whether it is an admin's op that counts.
  boolean counts(MemberOp op) {
    return op == create
        || once("counts", op, null, () -> ops.stream().anyMatch(add -> authorizedBy(op, add)));
  }

  private boolean countsByOlderThan(MemberOp op, MemberOp add) {
    return once(
        "older",
        op,
        add,
        () -> ops.stream().anyMatch(other -> isOlder(other, add) && authorizedBy(op, other)));
  }

  private List<MemberOp> ends(MemberOp add) {
    return once(
        "ends",
        add,
        null,
        () ->
            ops.stream()
                .filter(op -> isAfter(op, add) && countsByOlderThan(op, add))
                .filter(op ->
                    isRemovalOrAddAsMember(op) && op.target().equals(add.target())
                        || givenUp(add).stream().anyMatch(end -> isAfter(op, end)))
                .toList());
  }

  // Invitations and nodes.

  private boolean isRoster() {
    return create.kind() == ChatKind.NETWORK;
  }

  private boolean isLimitedAdd(MemberOp op) {
    return op.type() == OpType.ADD
        && (op.role() == Role.INVITATION || isRoster() && op.role() == Role.NODE);
  }

  private boolean isForNodes(MemberOp op) {
    return isRoster() && op.terms().has(Term.FOR_NODES);
  }

  private boolean permits(MemberOp add, MemberOp op) {
    if (op.type() != OpType.ADD || op.target().equals(op.author())) {
      return false;
    }
    if (add.role() == Role.NODE) {
      return false;
    }
    return op.role() == (isForNodes(add) ? Role.NODE : Role.MEMBER);
  }

  private static boolean removesInItsRole(MemberOp op, MemberOp add) {
    return op.type() == OpType.REMOVE
        && op.role() == add.role()
        && op.target().equals(add.target());
  }

  private List<MemberOp> limitedEnds(MemberOp add) {
    Address inviter = isRoster() ? add.terms().address(Term.INVITER) : null;
    Predicate<MemberOp> endsMaker =
        op ->
            op.type() == OpType.REMOVE
                ? op.role() != Role.INVITATION
                    && (op.target().equals(add.author()) || op.target().equals(inviter))
                : op.type() == OpType.ADD
                    && op.role() == Role.MEMBER
                    && op.target().equals(add.author());
    return once(
        "limited ends",
        add,
        null,
        () ->
            ops.stream()
                .filter(op -> counts(op) && isAfter(op, add))
                .filter(op ->
                    removesInItsRole(op, add)
                        || add.role() == Role.INVITATION && endsMaker.test(op))
                .toList());
  }

  private boolean isLimitedOp(MemberOp op) {
    if (counts(op) || op.prev().size() != 1) {
      return false;
    }
    MemberOp add = all.get(op.prev().getFirst());
    return isLimitedAdd(add)
        && add.target().equals(op.author())
        && (counts(add) || isLimitedOp(add))
        && permits(add, op)
        && limitedEnds(add).stream().allMatch(end -> isAfter(end, op));
  }

  // Who is in.

  /// The ops that count, and their past.
  Set<Hash> trunk() {
    return once(
        "trunk",
        null,
        null,
        () -> {
          Set<Hash> trunk = new HashSet<>();
          ops.stream()
              .filter(op -> counts(op) || isLimitedOp(op))
              .forEach(op -> {
                trunk.add(op.key());
                trunk.addAll(past(op));
              });
          return trunk;
        });
  }

  private List<MemberOp> namedOfTrunk(MemberOp op) {
    return op.prev().stream().filter(trunk()::contains).map(all::get).toList();
  }

  /// Whether an op is after an Add, if it names only what it names of the trunk.
  boolean sees(MemberOp op, MemberOp add) {
    return namedOfTrunk(op).stream().anyMatch(named -> named == add || isAfter(named, add));
  }

  /// The table "takes back".
  private boolean revokes(MemberOp op, MemberOp add) {
    if (!sees(op, add)) {
      return false;
    }
    if (isLimitedAdd(add)) {
      return limitedEnds(add).contains(op)
          || removesInItsRole(op, add) && op.author().equals(op.target());
    }
    if (!op.target().equals(add.target()) || !isRemovalOrAddAsMember(op)) {
      return false;
    }
    boolean isInTrunk = trunk().contains(op.key());
    if (!makesAdmin(add)) {
      return op.type() == OpType.REMOVE && (leavesOrStepsDown(op) || isInTrunk && counts(op));
    }
    return leavesOrStepsDown(op) || isInTrunk && countsByOlderThan(op, add);
  }

  private boolean bans(MemberOp removal, MemberOp join) {
    if (isRoster()
        || !isLimitedOp(join)
        || removal.type() != OpType.REMOVE
        || removal.role().isLimited()
        || !removal.target().equals(join.target())
        || leavesOrStepsDown(removal)
        || !ops.contains(removal)
        || !counts(removal)) {
      return false;
    }
    if (!create.terms().has(Term.LISTED)) {
      return !isAfter(all.get(join.prev().getFirst()), removal);
    }
    return !removal.author().equals(create.author())
        && ops.stream()
            .noneMatch(op ->
                isAdd(op)
                    && op.target().equals(join.target())
                    && counts(op)
                    && isAfter(op, removal));
  }
}
