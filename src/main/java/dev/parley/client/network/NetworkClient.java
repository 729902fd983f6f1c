package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_FOUND;
import static java.util.Objects.requireNonNull;

import dev.parley.base.Malformed;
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

/**
 * Reads the private network that a node is in, and lets its admins change it. Thread-safe.
 *
 * <p>At a local or open node, there are no listed groups, and most other methods fail with {@link
 * NotPrivateException}.
 */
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

  /** Uses the client's key and nodes. */
  public static NetworkClient of(ParleyClientImpl client) {
    return new NetworkClient(client);
  }

  /** The network with its settings and nodes; empty if the node is local or open. */
  public Future<Optional<Network>> find() {
    return procedures.call(lists::network);
  }

  /** The same for a program that needs a private network. */
  public Future<Network> get() {
    return procedures.call(lists::requireNetwork);
  }

  /** The nodes at which the client can go on, with their peer ids. It works at any node. */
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
        .filter(
            node ->
                !node.isThis()
                    || own.isAtLearnedNode()
                    || isOtherName(requireNonNull(node.url()), own))
        .filter(node -> isHttps(requireNonNull(node.url())) || !isHttps(own.given().get(0)))
        .limit(NodeList.MAX_NODES)
        .forEach(node -> usable.put(node.url(), node.peerId()));
    return usable;
  }

  /** Whether the client was given another public name of the node, such as its former domain. */
  private static boolean isOtherName(URI url, NodeList own) {
    return isHttps(own.given().get(0))
        && own.given().stream().noneMatch(given -> url.getHost().equalsIgnoreCase(given.getHost()));
  }

  private static boolean isHttps(URI url) {
    return url.getScheme().equals("https");
  }

  /** All people of the network, with their names, ordered by address. */
  public Future<List<NetworkMember>> colleagues() {
    return procedures.call(() -> colleagues(lists.requireNetwork()));
  }

  private List<NetworkMember> colleagues(Network network) {
    List<Member> members = peopleOf(network);
    Map<Address, Identity> identities =
        await(client.identities(members.stream().map(Member::address).toList()));
    return members.stream()
        .map(
            member ->
                new NetworkMember(
                    member.address(),
                    NetworkResponses.name(identities.get(member.address())),
                    member.role(),
                    Hlc.physicalMs(member.since()),
                    member.invitedBy().equals(network.root()) ? null : member.invitedBy()))
        .toList();
  }

  /** The addresses of all people of the network; empty at a local or open node. */
  public Future<List<Address>> people() {
    return procedures.call(
        () ->
            lists.network().stream()
                .flatMap(network -> peopleOf(network).stream())
                .map(Member::address)
                .toList());
  }

  private List<Member> peopleOf(Network network) {
    return lists.members(network.id(), member -> !member.address().equals(network.root()));
  }

  /** The verified names of those users who have one. It works at a node of any kind. */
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

  /** The names of the former members who store the most at the node. It is for admins. */
  public Future<Map<Address, String>> formerNames() {
    return procedures.call(
        () -> {
          String path = "/network/storage?limit=10000&standing=former";
          StorageUsage usage = await(client.requests().get(path, NetworkResponses::storage));
          return namesOf(usage.authors().stream().map(StorageUsage.Author::address).toList());
        });
  }

  /** Whether a key is an admin or a member of the network. */
  public Future<Boolean> isPerson(Address address) {
    return procedures.call(
        () -> !lists.membersAmong(lists.requireNetwork().id(), Set.of(address)).isEmpty());
  }

  /** Those of the keys who are people of the network; none at a local or open node. */
  public Future<Set<Address>> peopleAmong(Collection<Address> keys) {
    List<Address> copy = List.copyOf(keys);
    return procedures.call(
        () -> lists.network().map(it -> lists.membersAmong(it.id(), copy)).orElse(Set.of()));
  }

  /** Adds a person or a node without a link, or gives a person another role. */
  public Future<Receipt> add(Address address, Role role) {
    return send(network -> Change.add(address, role));
  }

  /** Whether the user has come by a link with approval, and still waits for an admin. */
  public Future<Boolean> isWaiting() {
    return find()
        .map(false)
        .recover(
            failure ->
                ApiException.isWaiting(failure)
                    ? Future.succeededFuture(true)
                    : Future.failedFuture(failure));
  }

  /** Lets in one of {@link Network#waiting}; it is for admins. {@link #remove} declines. */
  public Future<Receipt> approve(Address address) {
    return send(
        network -> {
          if (!network.waiting().contains(address)) {
            throw new RefusedException(NOT_FOUND, address + " does not wait for approval");
          }
          return Change.add(address, Role.MEMBER);
        });
  }

  /** The groups that everybody in the network may join, ordered by id. */
  public Future<List<GroupListing>> listedGroups() {
    return procedures.call(lists::listedGroups);
  }

  /**
   * Creates a listed group, with the user as an admin.
   *
   * @param kind {@link ChatKind#CHANNEL} for an announcement group
   * @param history whether new members see earlier messages
   * @param forEveryone see {@link #setForEveryone}. If that is not allowed, no group is created
   */
  public Future<GroupListing> createListed(
      ChatKind kind, String title, boolean history, boolean forEveryone) {
    return procedures.call(() -> listed.create(kind, title, history, forEveryone));
  }

  /**
   * Joins a listed group, and accepts it.
   *
   * @return fails with {@link RefusedException} if the user is banned, or the group is full
   */
  public Future<Void> joinListed(Hash group) {
    return procedures.run(() -> listed.join(group));
  }

  /** The same, but the result is false if the node refuses the user. */
  public Future<Boolean> tryToJoinListed(Hash group) {
    return procedures.call(() -> listed.tryToJoin(group));
  }

  /**
   * Joins the listed groups that the user belongs in, and returns them: those for everyone, and
   * those that an earlier key was in. The client never calls it by itself.
   */
  public Future<List<GroupListing>> autoJoin() {
    return procedures.call(listed::autoJoin);
  }

  /** Sets whether all people join a listed group on arrival; it is for admins. Up to 16 can be. */
  public Future<Receipt> setForEveryone(Hash group, boolean isOn) {
    return procedures.call(() -> listed.setForEveryone(group, isOn));
  }

  /**
   * Removes a person or a node, who then comes back only by {@link #add}. It ends the links that
   * they made or came by, but not one with approval that they came by; people who came by these
   * links stay. With a node go the other nodes that came by its link. If the person has named a
   * successor, that key is removed. It may fail with {@link ManyJoinsException}.
   */
  public Future<Receipt> remove(Address address) {
    return procedures.call(() -> removal(address).withLink());
  }

  /** The same, but the link that a person came by stays, and so do all other nodes. */
  public Future<Receipt> removeAlone(Address address) {
    return procedures.call(() -> removal(address).alone());
  }

  /** What {@link #remove} would take along: the links of a person, or the other nodes of a node. */
  public Future<List<Address>> alsoRemoved(Address address) {
    return procedures.call(() -> removal(address).alsoRemoved());
  }

  private Removal removal(Address address) {
    return new Removal(client, lists.requireNetwork(), address);
  }

  /**
   * Helps somebody whose key is lost or stolen; it is for admins. It removes the old key and the
   * keys that have followed it, which a thief may have made. Whoever joins by the link is announced
   * as the same person, on the word of this user. For the key of an admin it is a link as that of
   * {@link LinkClient#forAdmin}. See {@link #invitedBy} for whom a thief may have invited.
   */
  public Future<NewLink> replace(Address old) {
    return procedures.call(() -> removal(old).replace());
  }

  /** The people who are in as successors of a key, or of its successors. */
  public Future<Set<Address>> successorsOf(Address old) {
    return procedures.call(() -> removal(old).successors());
  }

  /** The verified leaves that name a successor. The list of the roster's ops may lack some. */
  public Future<List<MemberOp>> leavesWithSuccessor(Hash network) {
    return procedures.call(() -> lists.successors(network));
  }

  /**
   * The people whom an admin, a node or a link has let in, under the keys that they have now. The
   * user is left out.
   */
  public Future<List<Address>> invitedBy(Address address) {
    return procedures.call(() -> removal(address).invitees());
  }

  /** Removes a person, node or link, and the people of {@link #invitedBy}, whom it returns. */
  public Future<List<Address>> removeInvitees(Address address) {
    return procedures.call(() -> removal(address).removeInvitees());
  }

  /** Gives the network another name. */
  public Future<Receipt> rename(String name) {
    return send(network -> Change.title(name));
  }

  /**
   * Changes the settings. The op has only those that differ from {@link Network#settings}, so it
   * does not undo what another admin changes at the same time.
   */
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

  /** In the order of {@link NetworkSettings#TERMS}. */
  private static long[] values(NetworkSettings it) {
    return new long[] {it.messageDays(), it.fileDays(), it.quota(), it.largestFile()};
  }

  private Future<Receipt> send(Function<Network, Change> change) {
    return procedures.call(
        () -> {
          Network network = lists.requireNetwork();
          return await(client.groups().sender().send(network.id(), change.apply(network)));
        });
  }

  /**
   * Who stores how much at the node. It is for admins, and for the node's operators.
   *
   * @param authors how many of the largest authors to list, at most 10 000
   */
  public Future<StorageUsage> storage(int authors) {
    return client.requests().get("/network/storage?limit=" + authors, NetworkResponses::storage);
  }

  /**
   * Makes all nodes delete and refuse records. Devices keep what they have. A long purge takes
   * several ops; the receipt is that of the first. With an author it takes up to 9 000 groups that
   * the author has created and that no other person of the network has used.
   */
  public Future<Receipt> purge(Purge purge) {
    if (purge.isEmpty()) {
      return Future.failedFuture(new Malformed("a purge must name something"));
    }
    return procedures.call(
        () -> {
          Network network = lists.requireNetwork();
          Purge whole = purge.withChats(lists.unusedGroups(purge.authors()));
          List<Change> ops = whole.split().stream().map(Change::purge).toList();
          return await(client.groups().sender().sendAll(network.id(), ops));
        });
  }
}
