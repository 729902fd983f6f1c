package dev.parley.client.network;

import dev.parley.base.Malformed;
import dev.parley.client.ApiException;
import dev.parley.client.Change;
import dev.parley.client.GroupClient.History;
import dev.parley.client.OpSender;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Grant;
import dev.parley.protocol.GroupState;
import dev.parley.protocol.Hash;
import dev.parley.protocol.LimitedAdd;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.Membership;
import dev.parley.protocol.Role;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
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
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Removes a person, a node or a link from the roster, and what must go with it. */
final class Removal {
  private static final int ROUNDS = 3;

  /** More people than this are a flood. */
  private static final int FEW = 100;

  private final ParleyClient client;
  private final Network network;
  private final Address target;
  private final Lists lists;
  private final LinkRevoker revoker;
  private final OpSender sender;

  /** The ops of the roster that were read so far. A later step downloads only the new ones. */
  private volatile History read = History.NONE;

  Removal(ParleyClient client, Network network, Address target) {
    this.client = client;
    this.network = network;
    this.target = target;
    this.lists = new Lists(client);
    this.revoker = new LinkRevoker(client, lists);
    this.sender = client.groups().sender();
  }

  /** Removes only the target. A node's link ends too, since the node keeps its key. */
  Future<Receipt> alone() {
    return network.hasNode(target)
        ? revokeOwnLinks().compose(done -> removeNode(target))
        : successors().compose(this::removeInPlaceOfTarget);
  }

  Future<Receipt> withLink() {
    return revokeOwnLinks()
        .compose(done -> otherNodes())
        .compose(
            others ->
                alone().compose(receipt -> Lists.forEach(others, this::removeNode).map(receipt)));
  }

  Future<List<Address>> takenAlong() {
    return network.hasNode(target)
        ? otherNodes()
        : ownLinks().map(links -> links.stream().map(Link::address).toList());
  }

  private Future<Void> revokeOwnLinks() {
    return ownLinks().compose(links -> Lists.forEach(links, link -> revoker.revoke(link, false)));
  }

  /** The links that the target came by, and that it could use again. Who leaves ends none. */
  private Future<List<Link>> ownLinks() {
    if (network.hasNode(target)) {
      return orNoneIfFlooded(fromRoster((ops, roster) -> linksOfNode(roster)))
          .compose(
              used ->
                  links(
                      link ->
                          used.contains(link.address())
                              || link.forNodes() && link.joined().contains(target)));
    } else if (isSelf()) {
      return Future.succeededFuture(List.of());
    }
    Future<Optional<Address>> addedBy = lists.addedBy(network.id(), target);
    Future<KeyChanges> changes = keyChanges();
    // A link lists only some of its joins, and the list of members has only the present role.
    Predicate<Link> cameBy =
        link ->
            link.joined().contains(target)
                || changes.result().followers(link.joined()).contains(target)
                || addedBy.result().equals(Optional.of(link.address()));
    return Future.all(addedBy, changes)
        .compose(read -> links(cameBy.and(link -> link.state() == Link.State.LIVE)));
  }

  /** The nodes that are in only by a link of the target, which may have signed their joins. */
  private Future<List<Address>> otherNodes() {
    return network.hasNode(target)
        ? orNoneIfFlooded(fromRoster(this::otherNodes))
        : Future.succeededFuture(List.of());
  }

  private List<Address> linksOfNode(GroupState roster) {
    return roster.limited().values().stream()
        .filter(
            add ->
                add.key().equals(target)
                    && add.role() == Role.NODE
                    && roster.limitedOps().contains(add.id()))
        .map(LimitedAdd::author)
        .toList();
  }

  private List<Address> otherNodes(List<MemberOp> ops, GroupState roster) {
    Map<Address, Set<Address>> addedBy = new TreeMap<>();
    Set<Address> links = new HashSet<>(linksOfNode(roster));
    for (LimitedAdd add : roster.limited().values()) {
      if (add.role() == Role.NODE && add.isOpen()) {
        addedBy.computeIfAbsent(add.key(), key -> new HashSet<>()).add(add.author());
      }
    }
    return addedBy.keySet().stream()
        .filter(node -> !node.equals(target) && links.containsAll(addedBy.get(node)))
        .toList();
  }

  /** A key that has named a successor is out already. */
  private Future<Receipt> removeInPlaceOfTarget(Set<Address> successors) {
    List<Address> keys = successors.isEmpty() ? List.of(target) : List.copyOf(successors);
    return remove(keys.get(0))
        .compose(first -> Lists.forEach(keys.subList(1, keys.size()), this::remove).map(first));
  }

  /**
   * The target's successors who are in now. It needs only their leaves, and not the whole roster.
   */
  Future<Set<Address>> successors() {
    return keyChanges()
        .map(changes -> new TreeSet<>(changes.followers(List.of(target))))
        .compose(keys -> lists.membersAmong(network.id(), keys));
  }

  private Future<KeyChanges> keyChanges() {
    return orNoneIfFlooded(lists.successors(network.id()))
        .compose(leaves -> client.compute(() -> KeyChanges.of(leaves)));
  }

  /** Removes the target and all keys that have followed it, and makes a link for its owner. */
  Future<NewLink> replace() {
    if (target.equals(network.root()) || isSelf()) {
      return Future.failedFuture(
          new Malformed("neither your own key nor the root key can be replaced by a link"));
    }
    Terms terms = Terms.NONE.with(Term.REPLACES, target);
    return lockOut(ROUNDS)
        .map(changes -> changes.wasAdmin(target) ? terms.with(Term.ADMIN) : terms)
        .compose(all -> new LinkMaker(client, lists).forPerson(network, LinkOptions.PERSON, all));
  }

  /** A thief can name a successor between the reading and the removal, so it reads again. */
  private Future<KeyChanges> lockOut(int rounds) {
    return fromRoster(KeyChanges::of)
        .compose(
            changes -> {
              List<Address> keys = listedKeys(changes);
              if (keys.isEmpty()) {
                return Future.succeededFuture(changes);
              } else if (rounds == 0) {
                throw new Malformed(keys.get(0) + " is still in the network: try again");
              }
              return Lists.forEach(keys, this::removeIfIn).compose(done -> lockOut(rounds - 1));
            });
  }

  private List<Address> listedKeys(KeyChanges changes) {
    if (!changes.wasIn(target)) {
      throw new Malformed(target + " has never been in this network");
    }
    return withFollowers(List.of(target), changes).filter(changes::isListed).toList();
  }

  /** These keys and those that have followed them, without the user and the root key. */
  private Stream<Address> withFollowers(Collection<Address> keys, KeyChanges changes) {
    return Stream.concat(keys.stream(), changes.followers(keys).stream())
        .filter(key -> !key.equals(client.address()) && !key.equals(network.root()));
  }

  /** Computes something from the verified ops of the roster. */
  private <T> Future<T> fromRoster(BiFunction<List<MemberOp>, GroupState, T> compute) {
    return client
        .groups()
        .history(network.id(), read)
        .map(history -> read = history)
        .compose(history -> lists.successors(network.id()).map(history::with))
        .map(history -> history.requireComplete().ops())
        .compose(ops -> client.compute(() -> compute.apply(ops, GroupState.of(ops))));
  }

  private Future<?> removeIfIn(Address key) {
    return remove(key)
        .recover(
            failure ->
                failure instanceof ApiException refusal && refusal.code().equals("not_found")
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure));
  }

  /** The people whom the target has let in, and their new keys. */
  Future<List<Address>> letIn() {
    return fromRoster(this::letIn);
  }

  private List<Address> letIn(List<MemberOp> ops, GroupState roster) {
    KeyChanges changes = KeyChanges.of(ops, roster);
    Set<Address> inviters = new HashSet<>(Set.of(target));
    withFollowers(List.of(target), changes).forEach(inviters::add);
    Map<Hash, MemberOp> byId = new HashMap<>();
    ops.forEach(op -> byId.put(op.key(), op));
    Predicate<Grant> isByInviter =
        grant -> {
          MemberOp add = byId.get(grant.place().op());
          return inviters.contains(add.author())
              || roster.limitedOps().contains(add.key())
                  && !Collections.disjoint(
                      roster.limited().get(add.prev().get(0)).makers(), inviters);
        };
    List<Address> guests =
        roster.users().keySet().stream()
            .filter(key -> entries(roster.membership(key)).stream().anyMatch(isByInviter))
            .toList();
    return withFollowers(guests, changes)
        .filter(key -> !key.equals(target) && changes.isIn(key))
        // Admins are last: removing one may be refused.
        .sorted(Comparator.comparing(key -> roster.membership(key).isAdmin()))
        .toList();
  }

  /** Adding somebody who is in already is no invitation, so only a member's origin counts. */
  private static List<Grant> entries(Membership user) {
    return user.isMember() ? List.of(user.origin()) : user.grants();
  }

  /**
   * A few people are removed one by one, since only that keeps them from joining again. The joins
   * of a flood are made void, at no cost however many they are. The roster is read before that,
   * since a void join no longer tells who invited whom.
   *
   * @return the people who were removed with the target
   */
  Future<List<Address>> throwOut() {
    Set<Address> people = new LinkedHashSet<>();
    Future<List<Address>> letIn = letIn();
    return orNoneIfFlooded(letIn)
        .compose(
            found -> {
              people.addAll(found);
              boolean areFew = letIn.succeeded() && found.size() <= FEW;
              return Lists.forEach(areFew ? found : List.of(), this::removeIfIn)
                  .compose(done -> endLinks(!areFew));
            })
        .compose(done -> isSelf() ? Future.succeededFuture() : removeIfIn(target))
        .compose(done -> letIn().map(people::addAll))
        .compose(read -> lists.membersAmong(network.id(), new TreeSet<>(people)))
        .compose(in -> Lists.forEach(people.stream().filter(in::contains).toList(), this::remove))
        // A user who leaves can only go last.
        .compose(done -> isSelf() ? remove(target) : Future.succeededFuture())
        .map(done -> List.copyOf(people));
  }

  /** The target is this link. In its group all joins become void. */
  Future<Void> throwOut(Link link) {
    Hash group = link.chat().equals(network.id()) ? link.group() : link.chat();
    return revoker.revokeIn(group, link, true).compose(done -> throwOut().mapEmpty());
  }

  private Future<Void> endLinks(boolean voidJoins) {
    return revokeOwnLinks()
        .compose(done -> network.hasNode(target) ? voidNodes() : Future.succeededFuture())
        .compose(done -> links(this::isOfTarget))
        .compose(
            links ->
                Lists.forEach(links, link -> revoker.revoke(link, voidJoins || link.forNodes())));
  }

  private boolean isSelf() {
    return target.equals(client.address());
  }

  private boolean isOfTarget(Link link) {
    return List.of(link.address(), link.maker(), link.author()).contains(target);
  }

  private Future<Void> voidNodes() {
    return otherNodes()
        .compose(others -> voidNode(target).compose(done -> Lists.forEach(others, this::voidNode)));
  }

  /**
   * The removal must be after the node's own join. The revocation of its link makes the heads so.
   */
  private Future<?> voidNode(Address node) {
    return sender
        .sendVoiding(network.id(), Change.remove(node, Role.NODE))
        .compose(done -> lists.requireNetwork())
        // It has a further add that the heads were not after.
        .compose(after -> after.hasNode(node) ? removeNode(node) : Future.succeededFuture());
  }

  private Future<Receipt> removeNode(Address node) {
    return sender.send(network.id(), Change.remove(node, Role.NODE));
  }

  private Future<List<Link>> links(Predicate<Link> wanted) {
    return orNoneIfFlooded(lists.links(network.id(), wanted));
  }

  /** A node that has signed more than a client can read must still be removable. */
  private static <T> Future<List<T>> orNoneIfFlooded(Future<List<T>> list) {
    return list.recover(
        failure ->
            failure instanceof UntrustedAnswerException
                    || failure instanceof ApiException refusal
                        && refusal.code().equals("group_frozen")
                ? Future.succeededFuture(List.of())
                : Future.failedFuture(failure));
  }

  private Future<Receipt> remove(Address person) {
    return sender.send(network.id(), Change.remove(person, Role.MEMBER));
  }
}
