package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.client.ApiException;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.client.Receipt;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.client.http.NodeList;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.NetworkSettings;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.net.URI;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/// Reads the private network that a node is in, and lets its admins change it. Thread-safe.
///
/// At a local or open node, there are no listed groups, and most other methods fail with
/// [NotPrivateException].
public final class NetworkClient {

  private final ParleyClientImpl client;
  private final Procedures procedures;
  private final ListReader lists;
  private final ListedGroupCalls listed;

  private NetworkClient(ParleyClientImpl client) {
    this.client = client;
    this.procedures = client.procedures();
    this.lists = new ListReader(client);
    this.listed = new ListedGroupCalls(client, lists);
  }

  public static NetworkClient of(ParleyClientImpl client) {
    return new NetworkClient(client);
  }

  /// The network with its settings and nodes; empty if the node is local or open.
  public Future<Optional<Network>> find() {
    return procedures.call(lists::network);
  }

  /// Like [#find], but fails with [NotPrivateException] at a local or open node.
  public Future<Network> get() {
    return procedures.call(lists::requireNetwork);
  }

  /// Returns the nodes to which the client can fail over, with their peer ids. Works in any access
  /// mode.
  public Future<Map<URI, NodeId>> fallbacks() {
    return procedures.call(this::findFallbacks);
  }

  private Map<URI, NodeId> findFallbacks() {
    List<NetworkNode> nodes =
        lists
            .network()
            .map(Network::nodes)
            .orElseGet(() -> NetworkResponses.otherNodes(await(client.status())));
    NodeList own = client.requests().nodes();
    Map<URI, NodeId> usable = new LinkedHashMap<>();
    nodes.stream()
        .filter(node -> node.url() != null && node.peerId() != null)
        .filter(node ->
            !node.isThis() || own.isAtLearnedNode() || isOtherName(requireNonNull(node.url()), own))
        .filter(node -> isHttps(requireNonNull(node.url())) || !isHttps(own.given().getFirst()))
        .limit(NodeList.MAX_NODES)
        .forEach(node -> usable.put(node.url(), node.peerId()));
    return usable;
  }

  /// Whether the client was given another public name of the node, such as its former domain.
  private static boolean isOtherName(URI url, NodeList own) {
    return isHttps(own.given().getFirst())
        && own.given().stream().noneMatch(given -> url.getHost().equalsIgnoreCase(given.getHost()));
  }

  private static boolean isHttps(URI url) {
    return url.getScheme().equals("https");
  }

  /// All people of the network, with their names, ordered by address.
  public Future<List<NetworkMember>> colleagues() {
    return procedures.call(() -> colleagues(lists.requireNetwork()));
  }

  private List<NetworkMember> colleagues(Network network) {
    List<Member> members = peopleOf(network);
    Map<Address, Identity> identities =
        await(client.identities(members.stream().map(Member::address).toList()));
    return members.stream()
        .map(member ->
            new NetworkMember(
                member.address(),
                NetworkResponses.name(identities.get(member.address())),
                member.role(),
                Hlc.physicalMs(member.since()),
                member.invitedBy().equals(network.root()) ? null : member.invitedBy()))
        .toList();
  }

  /// The addresses of all people of the network; empty at a local or open node.
  public Future<List<Address>> people() {
    return procedures.call(() ->
        lists.network().stream()
            .flatMap(network -> peopleOf(network).stream())
            .map(Member::address)
            .toList());
  }

  private List<Member> peopleOf(Network network) {
    return lists.members(network.id(), member -> !member.address().equals(network.root()));
  }

  /// The verified names of those users who have one. Works at a node of any kind.
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return procedures.call(() -> namesOf(users));
  }

  private Map<Address, String> namesOf(Collection<Address> users) {
    Map<Address, String> names = new TreeMap<>();
    await(client.identities(users))
        .forEach((user, one) -> names.put(user, NetworkResponses.name(one)));
    names.values().removeIf(String::isEmpty);
    return names;
  }

  /// Returns the names of the former members who use the most storage at the node, without the keys
  /// that have a successor. Admins only.
  public Future<Map<Address, String>> formerNames() {
    return procedures.call(() -> {
      String path = "/network/storage?limit=10000&standing=former";
      StorageUsage usage = await(client.requests().get(path, NetworkResponses::storage));
      KeyChanges changes =
          KeyChanges.of(
              Removal.orNoneIfFlooded(() -> lists.rosterOps(lists.requireNetwork().id())));
      return namesOf(
          usage.authors().stream()
              .map(StorageUsage.Author::address)
              .filter(key -> changes.nextKey(key).isEmpty())
              .toList());
    });
  }

  /// Whether a key is an admin or a member of the network.
  public Future<Boolean> isPerson(Address address) {
    return procedures.call(
        () -> !lists.membersAmong(lists.requireNetwork().id(), Set.of(address)).isEmpty());
  }

  /// Returns the keys that belong to people in the network; none at a local or open node.
  public Future<Set<Address>> peopleAmong(Collection<Address> keys) {
    List<Address> copy = List.copyOf(keys);
    return procedures.call(
        () -> lists.network().map(it -> lists.membersAmong(it.id(), copy)).orElse(Set.of()));
  }

  /// Adds a person or a node without a link, or gives a person another role.
  public Future<Receipt> add(Address address, Role role) {
    // Whoever gets the member role may have been an admin.
    return send(_ -> role == Role.MEMBER ? Change.demote(address) : Change.add(address, role));
  }

  /// Whether the user has joined through an approval link, and still awaits an admin's decision.
  public Future<Boolean> isWaiting() {
    return find()
        .map(false)
        .recover(failure ->
            ApiException.isWaiting(failure)
                ? Future.succeededFuture(true)
                : Future.failedFuture(failure));
  }

  /// Approves one of the [Network#waiting] users. Admins only; use [#remove] to decline.
  ///
  /// A user who is not a bot also joins the groups for everyone, best-effort. No chat keys are
  /// granted.
  public Future<Receipt> approve(Address address) {
    return send(
            network -> {
              if (!network.waiting().contains(address)) {
                throw new RefusedException(NOT_FOUND, address + " does not wait for approval");
              }
              return Change.add(address, Role.MEMBER);
            })
        .compose(receipt ->
            procedures
                .call(() -> {
                  listed.joinNewcomer(address);
                  return receipt;
                })
                // The approval is stored, and the newcomer's own client makes up for a missing
                // join.
                .otherwise(receipt));
  }

  /// The groups that everybody in the network may join, ordered by id.
  public Future<List<GroupListing>> listedGroups() {
    return procedures.call(lists::listedGroups);
  }

  /// Creates a listed group, with the user as an admin.
  ///
  /// @param kind [ChatKind#CHANNEL] for an announcement group
  /// @param history whether new members see earlier messages
  /// @param forEveryone see [#setForEveryone]. If that is not allowed, no group is created
  public Future<GroupListing> createListed(
      ChatKind kind, String title, boolean history, boolean forEveryone) {
    return procedures.call(() -> listed.create(kind, title, history, forEveryone));
  }

  /// Joins a listed group, and accepts it.
  ///
  /// @return fails with [RefusedException] if the user is banned, or the group is full
  public Future<Void> joinListed(Hash group) {
    return procedures.run(() -> listed.join(group));
  }

  /// Like [#joinListed], but returns false if the node refuses the user.
  public Future<Boolean> tryToJoinListed(Hash group) {
    return procedures.call(() -> listed.tryToJoin(group));
  }

  /// Joins and returns the listed groups that are marked for everyone, or that the user's earlier
  /// key was in. The application must call this; the client never does.
  public Future<List<GroupListing>> autoJoin() {
    return procedures.call(listed::autoJoin);
  }

  /// Sets whether new members join a listed group automatically. Admins only, and for at most 16
  /// groups.
  public Future<Receipt> setForEveryone(Hash group, boolean isOn) {
    return procedures.call(() -> listed.setForEveryone(group, isOn));
  }

  /// Removes a person or a node, who can then return only by [#add]. Ends the links that replace
  /// their key, and those that they created or joined by, except an approval link that they joined
  /// by; people invited by those links stay. Removing a node also removes the other nodes that
  /// joined by its link. If the key has been replaced, its successors are removed too. May fail
  /// with [ManyJoinsException].
  public Future<Receipt> remove(Address address) {
    return procedures.call(() -> removal(address).withLink());
  }

  /// Like [#remove], but keeps the links by which a person could return, and all other nodes.
  public Future<Receipt> removeAlone(Address address) {
    return procedures.call(() -> removal(address).alone());
  }

  /// Returns what [#remove] would also remove: the links by which a person could return, or the
  /// nodes that share a node's link.
  public Future<List<Address>> alsoRemoved(Address address) {
    return procedures.call(() -> removal(address).alsoRemoved());
  }

  private Removal removal(Address address) {
    return new Removal(client, lists.requireNetwork(), address);
  }

  /// Replaces a lost or stolen key. Admins only. Removes the old key and its successors, which a
  /// thief may have created, and returns a link. This user vouches that whoever joins by it is the
  /// same person. For an admin's key, the link is like that of [LinkClient#forAdmin]. Use
  /// [#invitedBy] to find whom a thief may have invited.
  public Future<NewLink> replace(Address old) {
    return procedures.call(() -> removal(old).replace());
  }

  /// Returns the current members who are direct or indirect successors of a key.
  public Future<Set<Address>> successorsOf(Address old) {
    return procedures.call(() -> removal(old).successors());
  }

  /// Fetches the verified leaves that name a successor, some of which the roster's op list may
  /// omit.
  public Future<List<MemberOp>> leavesWithSuccessor(Hash network) {
    return procedures.call(() -> lists.successors(network));
  }

  /// Returns the current keys of the people whom an admin, a node or a link has admitted, except
  /// the user.
  public Future<List<Address>> invitedBy(Address address) {
    return procedures.call(() -> removal(address).invitees());
  }

  /// Removes a person, node or link, and the people of [#invitedBy], whom it returns. Like
  /// [#remove], it revokes a link that replaces the person's key, so call [#replace] afterwards.
  public Future<List<Address>> removeInvitees(Address address) {
    return procedures.call(() -> removal(address).removeInvitees());
  }

  public Future<Receipt> rename(String name) {
    return send(_ -> Change.title(name));
  }

  /// Changes the settings. The op has only those that differ from [Network#settings], so it does
  /// not undo what another admin changes at the same time.
  public Future<Receipt> configure(NetworkSettings settings) {
    return send(network -> Change.configure(difference(network.settings(), settings)));
  }

  private static Terms difference(NetworkSettings now, NetworkSettings wanted) {
    long[] before = values(now);
    long[] after = values(wanted);
    Terms terms = Terms.NONE;
    for (int i = 0; i < after.length; i++) {
      Term term = NetworkSettings.TERMS.get(i);
      terms = before[i] == after[i] ? terms : terms.with(term, after[i]);
    }
    return terms;
  }

  /// Returns the values of the settings in the order of [NetworkSettings#TERMS].
  private static long[] values(NetworkSettings it) {
    return new long[] {it.messageDays(), it.fileDays(), it.quota(), it.largestFile()};
  }

  private Future<Receipt> send(Function<Network, Change> change) {
    return procedures.call(() -> {
      Network network = lists.requireNetwork();
      return await(client.groups().sender().send(network.id(), change.apply(network)));
    });
  }

  /// Returns the node's storage usage by author. Admins and the node's operators only.
  ///
  /// @param authors how many of the largest authors to list, at most 10 000
  public Future<StorageUsage> storage(int authors) {
    return client.requests().get("/network/storage?limit=" + authors, NetworkResponses::storage);
  }

  /// Makes all nodes delete and reject records. Devices hide and then erase their copies in groups,
  /// and keep those in dialogs. A large purge needs several ops, and returns the receipt of the
  /// first. Purging an author also covers up to 9 000 groups that the author has created and no
  /// other member has used.
  public Future<Receipt> purge(Purge purge) {
    if (purge.isEmpty()) {
      return Future.failedFuture(new MalformedException("a purge must name something"));
    }
    return procedures.call(() -> {
      Network network = lists.requireNetwork();
      Purge whole = purge.withChats(lists.unusedGroups(purge.authors()));
      List<Change> ops = whole.split().stream().map(Change::purge).toList();
      return await(client.groups().chains().append(network.id(), ops));
    });
  }

  /// Returns what [#removeWithData] should purge: the records of a person's later and earlier keys,
  /// and the listed groups that these keys have created. Show it to the admin first, since only the
  /// node vouches for a group's creator, and a successor may be a thief.
  public Future<Purge> dataOf(Address person) {
    return procedures.call(() -> removal(person).data());
  }

  /// Removes a person and all successors, and purges the result of [#dataOf]. It also works for a
  /// former member, so it can be repeated after a failure.
  public Future<Receipt> removeWithData(Address person, Purge data) {
    return procedures.call(() -> {
      removal(person).withSuccessors();
      return await(purge(data));
    });
  }

  /// Leaves the network, and makes all nodes delete the user's messages, files and identity, also
  /// under earlier keys. An admin can [#undo] the deletion for seven days.
  public Future<Receipt> deleteAccount() {
    return send(network -> {
      if (client.address().equals(network.root())) {
        throw new RefusedException(NOT_ALLOWED, "the root key is not an account");
      }
      return Change.remove(client.address(), Role.MEMBER).withTerms(Terms.NONE.with(Term.ERASE));
    });
  }

  /// Returns the purges and account deletions that are in force, oldest first.
  public Future<List<SignedPurge>> purges() {
    return procedures.call(() -> {
      List<MemberOp> ops = lists.rosterOps(lists.requireNetwork().id());
      GroupState state = GroupState.of(ops);
      return SignedPurge.inForce(ops, state, KeyChanges.of(ops, state));
    });
  }

  /// Cancels some of the [#purges]. Admins only. Nodes restore what they have deleted in the last
  /// seven days. Nobody becomes a member again.
  public Future<Receipt> undo(List<Hash> ids) {
    List<Hash> copy = List.copyOf(ids);
    return procedures.call(() -> {
      if (copy.isEmpty()
          || !await(purges()).stream().map(SignedPurge::id).toList().containsAll(copy)) {
        throw new RefusedException(NOT_FOUND, "no such purge or account deletion is in force");
      }
      List<Change> ops = Purge.cancelling(copy).stream().map(Change::purge).toList();
      return await(client.groups().chains().append(lists.requireNetwork().id(), ops));
    });
  }
}
