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
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Removes a person, a node or a link from the roster, alone or with all who are in through it. For
 * one use only.
 */
final class Removal {
  private static final int ROUNDS = 3;

  private final ParleyClient client;
  private final Network network;
  private final Address target;
  private final Lists lists;
  private final LinkRevoker revoker;
  private final OpSender sender;

  /** The target and all who came through it, also those who are gone. */
  private final Set<Address> branch = new LinkedHashSet<>();

  /** The people of the branch who were in the network at one of the readings. */
  private final Set<Address> people = new LinkedHashSet<>();

  Removal(ParleyClient client, Network network, Address target) {
    this.client = client;
    this.network = network;
    this.target = target;
    this.lists = new Lists(client);
    this.revoker = new LinkRevoker(client, lists);
    this.sender = client.groups().sender();
    branch.add(target);
  }

  /** Removes only the target, a person or a node. */
  Future<Receipt> alone() {
    return network.hasNode(target)
        ? revokeLinksOfNode()
            .compose(done -> sender.send(network.id(), Change.remove(target, Role.NODE)))
        : successors().compose(this::removeInPlaceOfTarget);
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
    return orNoneIfFlooded(lists.successors(network.id()))
        .compose(leaves -> client.compute(() -> KeyChanges.of(leaves).followers(List.of(target))))
        .compose(keys -> lists.membersAmong(network.id(), new TreeSet<>(keys)));
  }

  /** Removes the target, if it is still listed, and all keys that have followed it. */
  Future<Void> withFollowers() {
    if (target.equals(network.root()) || target.equals(client.address())) {
      return Future.failedFuture(
          new Malformed("neither your own key nor the root key can be replaced by a link"));
    }
    return withFollowers(ROUNDS);
  }

  /** A thief can name a successor between the reading and the removal, so it reads again. */
  private Future<Void> withFollowers(int rounds) {
    return client
        .groups()
        .history(network.id(), History.NONE)
        .compose(history -> lists.successors(network.id()).map(history::with))
        .compose(history -> client.compute(() -> listedKeys(history)))
        .compose(
            keys -> {
              if (keys.isEmpty()) {
                return Future.succeededFuture();
              } else if (rounds == 0) {
                return Future.failedFuture(
                    new Malformed(keys.get(0) + " is still in the network: try again"));
              }
              return Lists.forEach(keys, this::removeIfIn)
                  .compose(done -> withFollowers(rounds - 1));
            });
  }

  private List<Address> listedKeys(History roster) {
    KeyChanges changes = KeyChanges.of(roster.requireComplete().ops());
    if (!changes.wasIn(target)) {
      throw new Malformed(target + " has never been in this network");
    }
    return Stream.concat(Stream.of(target), changes.followers(List.of(target)).stream())
        .filter(key -> changes.isListed(key) && !key.equals(client.address()))
        .toList();
  }

  private Future<?> removeIfIn(Address key) {
    return remove(key)
        .recover(
            failure ->
                failure instanceof ApiException refusal && refusal.code().equals("not_found")
                    ? Future.succeededFuture()
                    : Future.failedFuture(failure));
  }

  /** A node keeps the key of the link that it came by, and could sign in another node with it. */
  private Future<Void> revokeLinksOfNode() {
    return links(link -> link.forNodes() && link.joined().contains(target))
        .compose(links -> Lists.forEach(links, link -> revoker.asAdmin(link, false)));
  }

  /** Reads the roster, and returns the people of the branch who are in now, without the target. */
  Future<List<Address>> letIn() {
    return client
        .groups()
        .history(network.id(), History.NONE)
        .compose(history -> client.compute(() -> extendBranch(history)));
  }

  private List<Address> extendBranch(History roster) {
    List<Address> spared = List.of(network.root(), client.address());
    InviteTree tree = new InviteTree(roster.requireComplete().ops(), spared);
    branch.addAll(tree.from(branch));
    List<Address> present = tree.present(branch).stream().filter(this::isNotTarget).toList();
    people.addAll(present);
    return present;
  }

  private boolean isNotTarget(Address key) {
    return !key.equals(target);
  }

  /**
   * First voids the joins that no admin's op has named, at no cost however many they are. Only the
   * people who are still in after that need an op each. The roster is read before too, since a void
   * join no longer tells who invited whom.
   *
   * @return the people who were removed with the target
   */
  Future<List<Address>> throwOut() {
    return orNoneIfFlooded(letIn())
        .compose(before -> network.hasNode(target) ? removeNode() : Future.succeededFuture())
        .compose(done -> links(this::isOfBranch))
        .compose(links -> Lists.forEach(links, this::voidJoins))
        .compose(done -> removePeople())
        .map(done -> List.copyOf(people));
  }

  private boolean isOfBranch(Link link) {
    return link.address().equals(target)
        || branch.contains(link.maker())
        || branch.contains(link.author());
  }

  /** Nodes that the target's guests have let in stay: other people depend on them. */
  private Future<Void> voidJoins(Link link) {
    if (link.address().equals(target)) {
      return revoker.revoke(link, true);
    }
    return revoker.asAdmin(link, !link.forNodes() || link.maker().equals(target));
  }

  /** The target goes first, so that it lets nobody else in. A user who leaves can only go last. */
  private Future<?> removePeople() {
    return target.equals(client.address())
        ? removeRest().compose(done -> remove(target))
        : lists
            .members(network.id(), member -> member.address().equals(target))
            .compose(found -> Lists.forEach(found, member -> remove(target)))
            .compose(done -> removeRest());
  }

  private Future<Void> removeRest() {
    return letIn().compose(rest -> Lists.forEach(rest, this::remove));
  }

  /** The removal must be after the node's own join. Revoking its link makes the heads so. */
  private Future<?> removeNode() {
    return revokeLinksOfNode()
        .compose(done -> sender.sendVoiding(network.id(), Change.remove(target, Role.NODE)))
        .compose(done -> lists.requireNetwork())
        // It has a further add that the heads were not after.
        .compose(
            after ->
                after.hasNode(target)
                    ? sender.send(network.id(), Change.remove(target, Role.NODE))
                    : Future.succeededFuture());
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
