package dev.parley.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The group rules word by word, slow and without any cleverness. Written from the documentation of
 * the protocol alone, to disagree with {@link GroupState} if either is wrong.
 */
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

  /** The title, the heads, and the Adds that count, each with its end and whether it has power. */
  public String describe() {
    if (create == null) {
      return "nothing";
    }
    List<MemberOp> counting = ops.stream().filter(this::counts).toList();
    MemberOp titled = create;
    Set<String> heads = new TreeSet<>();
    List<String> adds = new ArrayList<>();
    for (MemberOp op : counting) {
      titled = op.type() == OpType.SET_TITLE ? op : titled;
      if (counting.stream().noneMatch(other -> isAfter(other, op))) {
        heads.add(op.key().toString());
      }
      if (isAdd(op)) {
        long until =
            ops.stream()
                .filter(end -> takesBack(end, op))
                .mapToLong(this::time)
                .min()
                .orElse(Grant.OPEN);
        boolean power = makesAdmin(op) && ends(op).isEmpty();
        adds.add(describe(op.target(), op.key(), time(op), until, power));
      }
    }
    return titled.title() + heads + adds;
  }

  /** The same of a state. */
  public static String describe(GroupState state) {
    if (state.group() == null) {
      return "nothing";
    }
    record Add(Address user, Grant grant) {}
    List<Add> adds = new ArrayList<>();
    state
        .users()
        .forEach((user, it) -> it.grants().forEach(grant -> adds.add(new Add(user, grant))));
    adds.sort(Comparator.comparing(add -> add.grant().place()));
    Set<String> heads = new TreeSet<>(state.heads().stream().map(Hash::toString).toList());
    return state.group().title()
        + heads
        + adds.stream()
            .map(
                add ->
                    describe(
                        add.user(),
                        add.grant().place().op(),
                        add.grant().from(),
                        add.grant().until(),
                        add.grant().power()))
            .toList();
  }

  private static String describe(Address user, Hash op, long from, long until, boolean power) {
    return "%s by %s %d-%d %s".formatted(user, op, from, until, power);
  }

  @SuppressWarnings("unchecked")
  private <T> T once(String what, MemberOp one, MemberOp other, Supplier<T> answer) {
    Question question = new Question(what, one, other);
    if (!answers.containsKey(question)) {
      answers.put(question, answer.get());
    }
    return (T) answers.get(question);
  }

  /** What an op names, directly or not, and the Create; null if any of it is missing. */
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

  private long time(MemberOp op) {
    return once(
        "time",
        op,
        null,
        () ->
            Math.max(
                op.hlc(), op.prev().stream().mapToLong(id -> time(all.get(id))).max().orElse(0)));
  }

  private static boolean isAdd(MemberOp op) {
    return op.type() == OpType.CREATE || op.type() == OpType.ADD;
  }

  private static boolean makesAdmin(MemberOp op) {
    return op.type() == OpType.CREATE || op.type() == OpType.ADD && op.role() == Role.ADMIN;
  }

  private static boolean isRemovalOrAddAsMember(MemberOp op) {
    return op.type() == OpType.REMOVE || op.type() == OpType.ADD && op.role() == Role.MEMBER;
  }

  private static boolean leavesOrStepsDown(MemberOp op) {
    return isRemovalOrAddAsMember(op) && op.author().equals(op.target());
  }

  /** The ops by which the admin of an Add, after it, left or stepped down. */
  private List<MemberOp> givenUp(MemberOp add) {
    return once(
        "given up",
        add,
        null,
        () ->
            ops.stream()
                .filter(
                    op ->
                        leavesOrStepsDown(op)
                            && op.target().equals(add.target())
                            && isAfter(op, add))
                .toList());
  }

  private boolean countsBy(MemberOp op, MemberOp add) {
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

  boolean counts(MemberOp op) {
    return op == create
        || once("counts", op, null, () -> ops.stream().anyMatch(add -> countsBy(op, add)));
  }

  private boolean countsByOlderThan(MemberOp op, MemberOp add) {
    return once(
        "older",
        op,
        add,
        () -> ops.stream().anyMatch(other -> isOlder(other, add) && countsBy(op, other)));
  }

  private List<MemberOp> ends(MemberOp add) {
    return once(
        "ends",
        add,
        null,
        () ->
            ops.stream()
                .filter(op -> isAfter(op, add) && countsByOlderThan(op, add))
                .filter(
                    op ->
                        isRemovalOrAddAsMember(op) && op.target().equals(add.target())
                            || givenUp(add).stream().anyMatch(end -> isAfter(op, end)))
                .toList());
  }

  /** The table "takes back". */
  private boolean takesBack(MemberOp op, MemberOp add) {
    if (!op.target().equals(add.target()) || !isAfter(op, add) || !isRemovalOrAddAsMember(op)) {
      return false;
    }
    if (!makesAdmin(add)) {
      return op.type() == OpType.REMOVE && (leavesOrStepsDown(op) || counts(op));
    }
    return leavesOrStepsDown(op) || countsByOlderThan(op, add);
  }
}
