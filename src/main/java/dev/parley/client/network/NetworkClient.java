package dev.parley.client.network;

import dev.parley.base.Internal;
import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.client.Change;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.NodeList;
import dev.parley.client.ParleyClient;
import dev.parley.client.Receipt;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Identity;
import dev.parley.protocol.MemberOp;
import dev.parley.protocol.NetworkSettings;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import dev.parley.protocol.Term;
import dev.parley.protocol.Terms;
import io.vertx.core.Future;
import java.net.URI;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the private network that a node is in, and lets its admins change it. Thread-safe.
 *
 * <p>At a local or open node, all methods but {@link #find} and {@link #storage} fail with {@link
 * NotPrivateException}.
 */
@Stable
public final class NetworkClient {

  private final ParleyClient client;
  private final Lists lists;

  private NetworkClient(ParleyClient client) {
    this.client = client;
    this.lists = new Lists(client);
  }

  /** Uses the client's key and nodes. */
  public static NetworkClient of(ParleyClient client) {
    return new NetworkClient(client);
  }

  /** The network with its settings and nodes; empty if the node is local or open. */
  public Future<Optional<Network>> find() {
    return lists.network();
  }

  /** The same for a program that needs a private network. */
  public Future<Network> get() {
    return lists.requireNetwork();
  }

  /** The nodes at which the client can go on, with their peer ids. It works at any node. */
  @Internal
  public Future<Map<URI, NodeId>> fallbacks() {
    NodeList own = client.requests().nodes();
    return find()
        .compose(
            network ->
                network.isPresent()
                    ? Future.succeededFuture(network.get().nodes())
                    : client.status().map(NetworkAnswers::otherNodes))
        .map(
            nodes -> {
              Map<URI, NodeId> usable = new LinkedHashMap<>();
              nodes.stream()
                  .filter(node -> node.url() != null && node.peerId() != null)
                  .filter(node -> !node.isThis() || own.isAtLearnedNode())
                  .filter(node -> isHttps(node.url()) || !isHttps(own.given().get(0)))
                  .limit(NodeList.MAX_NODES)
                  .forEach(node -> usable.put(node.url(), node.peerId()));
              return usable;
            });
  }

  private static boolean isHttps(URI url) {
    return url.getScheme().equals("https");
  }

  /** All people of the network, with their names, ordered by address. */
  public Future<List<Colleague>> colleagues() {
    return get()
        .compose(
            network ->
                lists
                    .members(network.id(), member -> !member.address().equals(network.root()))
                    .compose(
                        members ->
                            client
                                .identities(members.stream().map(Member::address).toList())
                                .map(identities -> colleagues(network, members, identities))));
  }

  private static List<Colleague> colleagues(
      Network network, List<Member> members, Map<Address, Identity> identities) {
    return members.stream()
        .map(
            member ->
                new Colleague(
                    member.address(),
                    NetworkAnswers.name(identities.get(member.address())),
                    member.role(),
                    Hlc.physicalMs(member.since()),
                    member.invitedBy().equals(network.root()) ? null : member.invitedBy()))
        .toList();
  }

  /** The verified names of those users who have one. It works at a node of any kind. */
  @Internal
  public Future<Map<Address, String>> names(Collection<Address> users) {
    return client
        .identities(users)
        .map(
            identities -> {
              Map<Address, String> names = new TreeMap<>();
              identities.forEach((user, one) -> names.put(user, NetworkAnswers.name(one)));
              names.values().removeIf(String::isEmpty);
              return names;
            });
  }

  /** The names of the former members who store the most at the node. It is for admins. */
  @Internal
  public Future<Map<Address, String>> formerNames() {
    return client
        .requests()
        .get("/network/storage?limit=10000&standing=former", NetworkAnswers::storage)
        .compose(
            usage -> names(usage.authors().stream().map(StorageUsage.Author::address).toList()));
  }

  /** Whether a key is an admin or a member of the network. */
  @Internal
  public Future<Boolean> isPerson(Address address) {
    return get()
        .compose(network -> lists.membersAmong(network.id(), new TreeSet<>(Set.of(address))))
        .map(found -> !found.isEmpty());
  }

  /** Those of the keys who are people of the network; none at a local or open node. */
  @Internal
  public Future<Set<Address>> peopleAmong(Collection<Address> keys) {
    NavigableSet<Address> sorted = new TreeSet<>(keys);
    return find()
        .compose(
            network ->
                network.isEmpty()
                    ? Future.succeededFuture(Set.of())
                    : lists.membersAmong(network.get().id(), sorted));
  }

  /** Adds a person or a node without a link, or gives a person another role. */
  public Future<Receipt> add(Address address, Role role) {
    return send(network -> Change.add(address, role));
  }

  /**
   * Removes a person or a node, who then comes back only by {@link #add}. It ends the links that
   * they made or came by; people who came by these links stay. With a node go the other nodes that
   * came by its link. If the person has named a successor, that key is removed. It may fail with
   * {@link ManyJoinsException}.
   */
  public Future<Receipt> remove(Address address) {
    return removal(address).compose(Removal::withLink);
  }

  /** The same, but the link that a person came by stays, and so do all other nodes. */
  public Future<Receipt> removeAlone(Address address) {
    return removal(address).compose(Removal::alone);
  }

  /** What {@link #remove} would take along: the links of a person, or the other nodes of a node. */
  @Internal
  public Future<List<Address>> takenAlong(Address address) {
    return removal(address).compose(Removal::takenAlong);
  }

  private Future<Removal> removal(Address address) {
    return get().map(network -> new Removal(client, network, address));
  }

  /**
   * Helps somebody whose key is lost or stolen; it is for admins. It removes the old key and the
   * keys that have followed it, which a thief may have made. Whoever joins by the link is announced
   * as the same person, on the word of this user. For the key of an admin it is a link as that of
   * {@link LinkClient#forAdmin}. See {@link #letInBy} for whom a thief may have invited.
   */
  public Future<NewLink> replace(Address old) {
    return removal(old).compose(Removal::replace);
  }

  /** The people who are in as successors of a key, or of its successors. */
  @Internal
  public Future<Set<Address>> successorsOf(Address old) {
    return removal(old).compose(Removal::successors);
  }

  /** The verified leaves that name a successor. The list of the roster's ops may lack some. */
  @Internal
  public Future<List<MemberOp>> leavesWithSuccessor(Hash network) {
    return lists.successors(network);
  }

  /**
   * The people whom an admin, a node or a link has let in, under the keys that they have now. The
   * user is left out.
   */
  public Future<List<Address>> letInBy(Address address) {
    return removal(address).compose(Removal::letIn);
  }

  /** Removes a person, node or link, and the people of {@link #letInBy}, whom it returns. */
  public Future<List<Address>> throwOut(Address address) {
    return removal(address).compose(Removal::throwOut);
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
    return get()
        .compose(network -> client.groups().sender().send(network.id(), change.apply(network)));
  }

  /**
   * Who stores how much at the node. It is for admins, and for the node's operators.
   *
   * @param authors how many of the largest authors to list, at most 10 000
   */
  public Future<StorageUsage> storage(int authors) {
    return client.requests().get("/network/storage?limit=" + authors, NetworkAnswers::storage);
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
    return get()
        .compose(
            network ->
                lists
                    .unusedGroups(purge.authors())
                    .map(
                        unused ->
                            purge.withChats(unused).split().stream().map(Change::purge).toList())
                    .compose(ops -> client.groups().sender().sendAll(network.id(), ops)));
  }
}
