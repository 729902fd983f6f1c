package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.CONFLICT;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.util.Objects.requireNonNull;

import dev.parley.client.ApiException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.groups.Change;
import dev.parley.client.groups.History;
import dev.parley.client.groups.OpSender;
import dev.parley.client.groups.Parents;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.Grant;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.membership.Membership;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Removes a person, a node or a link from the roster, and cascades to related links, nodes and
/// invitees.
final class Removal {
  private static final int ROUNDS = 3;

  /// Up to this many invitees are removed individually. More are treated as a flood, and their
  /// joins are invalidated.
  private static final int FEW = 100;

  private final ParleyClientImpl client;
  private final Network network;
  private final Address target;
  private final ListReader lists;
  private final LinkRevoker revoker;
  private final OpSender sender;

  /// The ops of the roster that were read so far. A later step downloads only the new ones.
  private History read = History.NONE;

  Removal(ParleyClientImpl client, Network network, Address target) {
    this.client = client;
    this.network = network;
    this.target = target;
    this.lists = new ListReader(client);
    this.revoker = new LinkRevoker(client, lists);
    this.sender = client.groups().sender();
  }

  /// Removes only the target and its successors. A node's link is revoked too, since the node still
  /// has the link's key.
  Receipt alone() {
    if (network.hasNode(target)) {
      revokeOwnLinks();
      return removeNode(target);
    }
    // A replaced key is usually out already, but an admin can keep a successor in reserve. The
    // user's own leave comes last, since it ends the authority to remove others.
    List<Address> members =
        lists
            .membersAmong(network.id(), keyChanges().withFollowers(List.of(target)).toList())
            .stream()
            .sorted(Comparator.comparing(client.address()::equals))
            .toList();
    List<Address> keys = members.isEmpty() ? List.of(target) : members;
    Receipt first = remove(keys.getFirst());
    keys.subList(1, keys.size()).forEach(this::remove);
    return first;
  }

  Receipt withLink() {
    revokeOwnLinks();
    List<Address> others = otherNodes();
    Receipt receipt = alone();
    others.forEach(this::removeNode);
    return receipt;
  }

  List<Address> alsoRemoved() {
    return network.hasNode(target) ? otherNodes() : ownLinks().stream().map(Link::address).toList();
  }

  private void revokeOwnLinks() {
    // The removal that follows needs a correct clock, so nothing is done without one.
    await(client.requests().requireOwnTime());
    ownLinks().forEach(link -> revoker.revoke(link, false));
  }

  /// Returns the links by which the target could rejoin without approval. Empty if the user is
  /// leaving.
  private List<Link> ownLinks() {
    if (network.hasNode(target)) {
      List<Address> used = orNoneIfFlooded(() -> linksOfNode(GroupState.of(rosterOps())));
      return links(link ->
          used.contains(link.address()) || link.forNodes() && link.joined().contains(target));
    } else if (isSelf()) {
      return List.of();
    }
    Optional<Address> addedBy = lists.addedBy(network.id(), target);
    Set<Address> known = keyChanges().linksKnownTo(target);
    // The node's lists also work if the roster is flooded. Both are needed: a link lists only some
    // of its joins, and the member list shows only the add of the current role.
    Predicate<Link> isKnown =
        link ->
            known.contains(link.address())
                || link.joined().contains(target)
                || addedBy.equals(Optional.of(link.address()));
    return links(isKnown.and(link -> link.state() == Link.State.LIVE && !link.needsApproval()));
  }

  /// Returns the nodes admitted only through the target node's links, whose joins the target may
  /// have signed.
  private List<Address> otherNodes() {
    return network.hasNode(target)
        ? orNoneIfFlooded(() -> otherNodes(GroupState.of(rosterOps())))
        : List.of();
  }

  private List<Address> linksOfNode(GroupState roster) {
    return roster.limited().values().stream()
        .filter(add ->
            add.key().equals(target)
                && add.role() == Role.NODE
                && roster.limitedOps().contains(add.id()))
        .map(LimitedAdd::author)
        .toList();
  }

  private List<Address> otherNodes(GroupState roster) {
    Map<Address, Set<Address>> addedBy = new TreeMap<>();
    Set<Address> links = new HashSet<>(linksOfNode(roster));
    for (LimitedAdd add : roster.limited().values()) {
      if (add.role() == Role.NODE && add.isOpen()) {
        addedBy.computeIfAbsent(add.key(), _ -> new HashSet<>()).add(add.author());
      }
    }
    return addedBy.keySet().stream()
        .filter(node -> !node.equals(target) && links.containsAll(addedBy.get(node)))
        .toList();
  }

  /// Returns the target's successors that are current members.
  Set<Address> successors() {
    return lists.membersAmong(network.id(), keyChanges().followers(List.of(target)));
  }

  private KeyChanges keyChanges() {
    return KeyChanges.of(orNoneIfFlooded(this::rosterOps));
  }

  /// Removes the target and all its successors, and creates a replacement link for its owner.
  NewLink replace() {
    if (target.equals(network.root()) || isSelf()) {
      throw new RefusedException(
          NOT_ALLOWED, "neither your own key nor the root key can be replaced by a link");
    }
    // Revokes the link by which the old key joined, since the lost device still has it.
    revokeOwnLinks();
    KeyChanges changes = lockOut();
    // Revokes earlier replacement links, which would admit whoever finds them, perhaps as an admin.
    links(link -> link.state() == Link.State.LIVE && changes.replaces(link.add(), target))
        .forEach(link -> revoker.revoke(link, false));
    Terms terms = Terms.NONE.with(Term.REPLACES, target);
    Terms all = changes.wasAdmin(target) ? terms.with(Term.ADMIN) : terms;
    return new LinkCreator(client, lists).forPerson(network, LinkOptions.PERSON, all);
  }

  /// Returns the records of all the target's keys, and the listed groups that these have created.
  Purge data() {
    KeyChanges changes = KeyChanges.of(rosterOps());
    if (target.equals(network.root()) || isSelf()) {
      throw new RefusedException(
          NOT_ALLOWED, "neither your own key nor the root key can be removed with its data");
    } else if (!changes.wasIn(target)) {
      throw new RefusedException(NOT_FOUND, target + " has never been in this network");
    }
    List<Address> keys =
        Stream.concat(
                withFollowers(List.of(target), changes), changes.predecessors(target).stream())
            .distinct()
            .toList();
    List<Hash> groups =
        lists.listedGroups().stream()
            .filter(group ->
                !group.forEveryone() && group.creator() != null && keys.contains(group.creator()))
            .map(GroupListing::chat)
            .toList();
    return new Purge(List.of(), groups, keys, false);
  }

  /// Removes the target and all its successors, unless they are out already.
  void withSuccessors() {
    revokeOwnLinks();
    lockOut();
  }

  /// Removes the target and its successors until none is left, since the thief of an admin's key
  /// can race the removal with another replacement.
  private KeyChanges lockOut() {
    for (int round = 0; ; round++) {
      List<MemberOp> ops = rosterOps();
      KeyChanges changes = KeyChanges.of(ops, GroupState.of(ops));
      List<Address> keys = listedKeys(changes);
      if (keys.isEmpty()) {
        return changes;
      } else if (round == ROUNDS) {
        throw new RefusedException(
            CONFLICT, keys.getFirst() + " is still in the network: try again");
      }
      keys.forEach(this::removeIfMember);
    }
  }

  private List<Address> listedKeys(KeyChanges changes) {
    if (!changes.wasIn(target)) {
      throw new RefusedException(NOT_FOUND, target + " has never been in this network");
    }
    return withFollowers(List.of(target), changes).filter(changes::isListed).toList();
  }

  /// Returns some keys and their successors, except the user's key and the root key.
  private Stream<Address> withFollowers(Collection<Address> keys, KeyChanges changes) {
    return changes
        .withFollowers(keys)
        .filter(key -> !key.equals(client.address()) && !key.equals(network.root()));
  }

  private List<MemberOp> rosterOps() {
    read = await(client.groups().history(network.id(), read));
    return read.with(lists.successors(network.id())).requireComplete().ops();
  }

  private void removeIfMember(Address key) {
    try {
      remove(key);
    } catch (ApiException e) {
      if (!e.code().equals("not_found")) {
        throw e;
      }
    }
  }

  /// Returns the people whom the target has admitted, including their successor keys.
  List<Address> invitees() {
    List<MemberOp> ops = rosterOps();
    GroupState roster = GroupState.of(ops);
    KeyChanges changes = KeyChanges.of(ops, roster);
    Set<Address> inviters = new HashSet<>(Set.of(target));
    withFollowers(List.of(target), changes).forEach(inviters::add);
    Map<Hash, MemberOp> byId = new HashMap<>();
    ops.forEach(op -> byId.put(op.key(), op));
    Predicate<Grant> isByInviter =
        grant -> {
          MemberOp add = requireNonNull(byId.get(grant.seniority().op()));
          return inviters.contains(add.author())
              || roster.limitedOps().contains(add.key())
                  && !Collections.disjoint(
                      requireNonNull(roster.limited().get(add.prev().getFirst())).makers(),
                      inviters);
        };
    List<Address> guests =
        roster.users().keySet().stream()
            .filter(key -> entries(roster.membership(key)).stream().anyMatch(isByInviter))
            .toList();
    return withFollowers(guests, changes)
        .filter(key -> !key.equals(target) && (changes.isIn(key) || changes.isWaiting(key)))
        // Sorts admins last, since the removal of one may be refused.
        .sorted(Comparator.comparing(key -> roster.membership(key).isAdmin()))
        .toList();
  }

  /// Returns the grants that admitted a user, ignoring redundant adds of an existing member.
  /// Includes the first add, since a role change replaces a member's origin.
  private static List<Grant> entries(Membership user) {
    return user.isMember() ? List.of(user.grants().getFirst(), user.origin()) : user.grants();
  }

  /// Removes the target and its invitees. A few are removed individually, since only that stops
  /// them from rejoining. A flood of joins is invalidated instead, at a cost independent of its
  /// size. The roster is read first, since unauthorized joins no longer show who invited whom.
  ///
  /// @return the people who were removed with the target
  List<Address> removeInvitees() {
    Optional<List<Address>> found = unlessFlooded(this::invitees);
    Set<Address> people = new LinkedHashSet<>(found.orElse(List.of()));
    boolean areFew = found.isPresent() && found.get().size() <= FEW;
    if (areFew) {
      people.forEach(this::removeIfMember);
    }
    revokeLinks(!areFew);
    if (!isSelf()) {
      removeIfMember(target);
    }
    people.addAll(invitees());
    Set<Address> stillMembers = lists.membersAmong(network.id(), people);
    people.stream().filter(stillMembers::contains).forEach(this::remove);
    // The user's own leave comes last, since it ends the authority to remove others.
    if (isSelf()) {
      remove(target);
    }
    return List.copyOf(people);
  }

  /// Removes the invitees of the target link from the network, and invalidates all its joins in its
  /// group.
  void removeInvitees(Link link) {
    revoker.revokeIn(link.chat().equals(network.id()) ? link.group() : link.chat(), link, true);
    removeInvitees();
  }

  private void revokeLinks(boolean unauthorizedJoins) {
    revokeOwnLinks();
    if (network.hasNode(target)) {
      List<Address> others = otherNodes();
      invalidateNode(target);
      others.forEach(this::invalidateNode);
    }
    links(this::isOfTarget)
        .forEach(link -> revoker.revoke(link, unauthorizedJoins || link.forNodes()));
  }

  private boolean isSelf() {
    return target.equals(client.address());
  }

  private boolean isOfTarget(Link link) {
    return List.of(link.address(), link.maker(), link.author()).contains(target);
  }

  /// Removes a node by an op that references only the heads. Revoke the node's link first, so that
  /// the heads descend from its join.
  private void invalidateNode(Address node) {
    await(sender.send(network.id(), Change.remove(node, Role.NODE), new Parents.HeadsOnly()));
    if (lists.requireNetwork().hasNode(node)) {
      // Removes the node again, since it has another add that was not an ancestor of the heads.
      removeNode(node);
    }
  }

  private Receipt removeNode(Address node) {
    return await(sender.send(network.id(), Change.remove(node, Role.NODE)));
  }

  private List<Link> links(Predicate<Link> wanted) {
    return orNoneIfFlooded(() -> lists.links(network.id(), wanted));
  }

  static <T> List<T> orNoneIfFlooded(Supplier<List<T>> read) {
    return unlessFlooded(read).orElse(List.of());
  }

  /// Runs a read, and returns empty if the roster is too flooded to read, so that the flooding node
  /// can still be removed.
  private static <T> Optional<T> unlessFlooded(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (UntrustedResponseException _) {
      return Optional.empty();
    } catch (ApiException e) {
      if (e.code().equals("group_frozen")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Receipt remove(Address person) {
    return await(sender.send(network.id(), Change.remove(person, Role.MEMBER)));
  }
}
