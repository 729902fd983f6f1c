package dev.parley.protocol;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a set of ops makes of their group: a pure function of the set, so all nodes that hold the
 * same ops have the same members, in whatever order the ops came.
 *
 * @param group null without a Create
 * @param titled the place of the op that set the title
 * @param heads the ops that count and that no other one which counts names, directly or not
 * @param counting the ops that count
 * @param leaves ops that do not count, by which somebody gave up what he was
 * @param users everybody who was ever a member
 */
public record GroupState(
    Group group,
    Seniority titled,
    List<Hash> heads,
    Set<Hash> counting,
    Set<Hash> leaves,
    Map<Address, Membership> users) {

  private static final GroupState NOTHING =
      new GroupState(null, null, List.of(), Set.of(), Set.of(), Map.of());

  public static GroupState of(Collection<MemberOp> ops) {
    return of(new GroupGraph(ops.stream().map(GroupOp::of).toList()));
  }

  public static GroupState of(GroupGraph graph) {
    boolean exists = graph.size() > 0 && graph.op(0).isCreate();
    return exists ? new GroupResolver(graph).resolve() : NOTHING;
  }

  /** What a user is and was in the group. */
  public Membership membership(Address user) {
    return users.getOrDefault(user, Membership.NONE);
  }
}
