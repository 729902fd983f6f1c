package dev.parley.protocol;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state of a group, computed from its ops. It is a pure function of the set of ops, so all
 * nodes with the same ops have the same members, in whatever order the ops arrived.
 *
 * @param group null without a Create
 * @param titled the place of the op that set the title
 * @param heads the ops that count and are not an ancestor of another op that counts
 * @param counting the ops that count
 * @param leaves ops that do not count, but by which their author left or stepped down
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

  /** A user's current and past roles in the group. */
  public Membership membership(Address user) {
    return users.getOrDefault(user, Membership.NONE);
  }
}
