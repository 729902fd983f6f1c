package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NODE_SYNCING;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ManyJoinsException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.Parents;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupGraph;
import dev.parley.protocol.membership.GroupOp;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.membership.Seniority;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Terminates the authority of expired links and departed admins in one group or roster. The group
/// rules ignore a link's expiry and use limit, and a former admin can sign ops that predate the
/// leave. So a malicious node can admit people through either, until an admin signs a terminator.
///
/// The due work is derived from verified ops alone, since such a node would not report it.
public final class Housekeeping {

  /// The grace period for the last joins to replicate, since a revocation invalidates those that it
  /// has not seen.
  private static final long GRACE_MS = Hlc.HOUR_MS;

  private static final int MAX_TASKS = 50;

  /// @param after the ops that the change must reference in addition to the heads
  private record Task(Change change, List<Hash> after) {}

  private final ParleyClientImpl client;
  private final Hash chat;
  private final Predicate<Address> isOut;
  private final GroupGraph graph;
  private final GroupState state;
  private final long nowMs;

  /// The authorized joins of each link, the earliest first.
  private final Map<Hash, List<MemberOp>> joins;

  private final Set<Hash> named;

  /// Fetches the chat's new ops. Call this constructor only in a procedure.
  ///
  /// @param isOut whether a key is excluded from the network
  public Housekeeping(ParleyClientImpl client, Hash chat, Predicate<Address> isOut) {
    List<MemberOp> ops = await(client.groups().ops(chat));
    this.client = client;
    this.chat = chat;
    this.isOut = isOut;
    graph = new GroupGraph(ops.stream().map(GroupOp::of).toList());
    state = GroupState.of(graph);
    nowMs = client.nowMs();
    joins =
        ops.stream()
            .filter(op -> state.limitedOps().contains(op.key()))
            .sorted(Comparator.comparingLong(MemberOp::hlc))
            .collect(Collectors.groupingBy(join -> join.prev().getFirst()));
    named =
        ops.stream()
            .filter(op -> state.authorized().contains(op.key()))
            .flatMap(op -> op.prev().stream())
            .collect(Collectors.toSet());
  }

  /// Whether a user is responsible for a chat's housekeeping. A listed group is left to its node.
  public static boolean isResponsible(Address user, GroupState state) {
    return state.membership(user).isAdmin() && !state.requireGroup().isListed();
  }

  /// Whether a former admin retains authority that no current admin is senior enough to terminate.
  /// Only a new group fixes that.
  public static boolean hasDepartedSenior(GroupState state) {
    return state.users().values().stream()
        .flatMap(membership -> membership.grants().stream())
        .filter(Grant::hasAuthority)
        .min(Comparator.comparing(Grant::seniority))
        .filter(senior -> !senior.isOpen())
        .isPresent();
  }

  public boolean isDue() {
    return !tasks().isEmpty();
  }

  /// Signs the terminators that are due. Throws if a decision must be left to the user.
  public void run() {
    List<Task> tasks = tasks();
    if (!tasks.isEmpty() && await(client.isCatchingUp())) {
      throw new RefusedException(NODE_SYNCING, "the node is still fetching records");
    }
    ManyJoinsException flood = null;
    for (Task task : tasks) {
      try {
        send(task);
      } catch (ManyJoinsException e) {
        flood = e;
      }
    }
    if (flood != null) {
      throw flood;
    }
  }

  private void send(Task task) {
    // Sends the removal of somebody who has left as an undo, the only form that a node accepts.
    boolean isUndo = task.change().type() == OpType.REMOVE && task.change().role() == Role.MEMBER;
    Parents parents = isUndo ? new Parents.HeadsOnly() : new Parents.Latest(task.after());
    await(client.groups().sender().send(chat, task.change(), parents));
  }

  private List<Task> tasks() {
    return isResponsible(client.address(), state)
        ? Stream.concat(linkTasks(), adminTasks()).limit(MAX_TASKS).toList()
        : List.of();
  }

  private Stream<LimitedAdd> unrevokedLinks() {
    return state.limited().values().stream()
        .filter(add -> add.role() == Role.INVITATION && !add.ended());
  }

  /// Plans the revocation of ended links. A revocation covers all adds of a key, so all of them
  /// must have ended.
  private Stream<Task> linkTasks() {
    return unrevokedLinks()
        .collect(Collectors.groupingBy(LimitedAdd::key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(adds -> adds.stream().allMatch(add -> endedMs(add) <= nowMs - GRACE_MS))
        .map(adds ->
            new Task(
                Change.remove(adds.getFirst().key(), Role.INVITATION),
                adds.stream()
                    .flatMap(add -> joinsOf(add).stream())
                    .map(MemberOp::key)
                    .filter(id -> !named.contains(id))
                    .toList()));
  }

  private List<MemberOp> joinsOf(LimitedAdd link) {
    return joins.getOrDefault(link.id(), List.of());
  }

  /// When a link has ended, or will expire.
  private long endedMs(LimitedAdd link) {
    LongStream.Builder ends = LongStream.builder();
    if (!link.isOpen()) {
      ends.add(link.until());
    }
    boolean isPoster = isPoster(link);
    if (!isPoster && link.used() >= link.uses()) {
      ends.add(link.uses() == 0 ? link.from() : joinsOf(link).get((int) link.uses() - 1).hlc());
    }
    Membership author = state.membership(link.author());

    if (!isPoster && (!author.isAdmin() || isOut.test(link.author()))) {
      ends.add(
          author.grants().stream()
              .filter(grant -> !grant.isOpen())
              .mapToLong(Grant::until)
              .max()
              .orElse(link.from()));
    }
    // Treats a timestamp in the future as 0, so that it cannot postpone the revocation.
    return ends.build()
        .map(Hlc::physicalMs)
        .map(ms -> ms > nowMs + GRACE_MS ? 0 : ms)
        .reduce(isPoster ? LimitedAdd.NO_LIMIT : link.expires(), Math::min);
  }

  /// Whether a link requires approval. It admits nobody by itself, so it is not revoked when it
  /// exceeds its limits or its author leaves.
  private boolean isPoster(LimitedAdd link) {
    return state.requireGroup().kind() == ChatKind.NETWORK
        && !link.forNodes()
        && !state.limitedOps().contains(link.id())
        && graph.op(graph.indexOf(link.id())).terms().has(Term.APPROVAL);
  }

  private Stream<Task> adminTasks() {
    Seniority own = requireNonNull(state.membership(client.address()).seniorGrant()).seniority();
    return state.users().keySet().stream()
        .flatMap(user ->
            state.membership(user).grants().stream()
                .filter(grant ->
                    grant.hasAuthority() && !grant.isOpen() && own.isSeniorTo(grant.seniority()))
                .flatMap(grant ->
                    terminateAuthority(user, state.revokers().get(grant.seniority().op()))))
        .distinct();
  }

  private Stream<Task> terminateAuthority(Address admin, @Nullable Hash leave) {
    if (graph.indexOf(leave) >= 0) {
      return Stream.of(new Task(Change.configure(Terms.NONE), List.of(leave)));
    }
    // No op can descend from a leave with missing ancestors. A removal or demotion also terminates
    // the admin's links, so it waits until their revocation has preserved their joins.
    Role role = state.membership(admin).role();
    if (role == Role.ADMIN
        || unrevokedLinks()
            .anyMatch(link ->
                link.author().equals(admin)
                    && joinsOf(link).stream().anyMatch(join -> !named.contains(join.key())))) {
      return Stream.empty();
    }
    return Stream.of(
        new Task(
            role == null ? Change.remove(admin, Role.MEMBER) : Change.demote(admin), List.of()));
  }
}
