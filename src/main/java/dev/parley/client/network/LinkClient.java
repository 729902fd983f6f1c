package dev.parley.client.network;

import static dev.parley.client.Procedures.await;

import dev.parley.client.ApiException;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Procedures;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Joins groups and private networks by links, and makes, lists and revokes links. It needs none of
 * a group's ops, so it also works in a group that somebody has flooded. Thread-safe.
 */
public final class LinkClient {

  private final ParleyClientImpl client;
  private final Procedures procedures;
  private final ListReader lists;
  private final LinkCreator maker;
  private final LinkRevoker revoker;

  private final BiConsumer<LinkPreview.Destination, JoinLink> onJoin;

  private LinkClient(
      ParleyClientImpl client, BiConsumer<LinkPreview.Destination, JoinLink> onJoin) {
    this.onJoin = onJoin;
    this.client = client;
    this.procedures = client.procedures();
    this.lists = new ListReader(client);
    this.maker = new LinkCreator(client, lists);
    this.revoker = new LinkRevoker(client, lists);
  }

  /** Uses the client's key and nodes. A newcomer creates the client for {@link JoinLink#node}. */
  public static LinkClient of(ParleyClientImpl client) {
    return new LinkClient(client, (chat, link) -> {});
  }

  /**
   * A client that tells a listener of each group or network that the user joins. The listener may
   * block.
   */
  public LinkClient reportingJoins(BiConsumer<LinkPreview.Destination, JoinLink> listener) {
    return new LinkClient(client, listener);
  }

  /**
   * Asks where a link leads. The node does not learn the user's address. Fails with {@link
   * LinkRefusedException} if the link is unknown or has ended.
   */
  public Future<LinkPreview> look(JoinLink link) {
    return procedures.call(() -> new Joining(client, link).look());
  }

  /**
   * Joins the network and the group that a link leads to, and accepts that group. Fails with {@link
   * LinkRefusedException} if the link does not let the user in.
   */
  public Future<LinkPreview> join(JoinLink link) {
    return procedures.call(
        () -> {
          LinkPreview joined = new Joining(client, link).join(Role.MEMBER, group -> true);
          Stream.of(joined.network(), joined.group())
              .filter(Objects::nonNull)
              .forEach(to -> onJoin.accept(to, link));
          if (joined.group() != null) {
            verifyJoin(joined.group().chat());
          }
          return joined;
        });
  }

  private void verifyJoin(Hash group) {
    try {
      await(client.groups().verifyJoin(group));
    } catch (ApiException e) {
      // A user who waits for approval cannot read the group yet.
      if (!ApiException.isWaiting(e)) {
        throw e;
      }
    }
  }

  /** Repeats a join that a node has lost. It leaves the link's group out unless that is wanted. */
  public Future<LinkPreview> joinAgain(JoinLink link, Predicate<Hash> wantsGroup) {
    return procedures.call(() -> new Joining(client, link).join(Role.MEMBER, wantsGroup));
  }

  /** Joins a network as a node. The client's key must be the key in the node's peer id. */
  public Future<LinkPreview> joinAsNode(JoinLink link) {
    return procedures.call(() -> new Joining(client, link).join(Role.NODE, group -> true));
  }

  /**
   * Makes a link into the private network, which leads to a dialog with the user. That of the root
   * key leads to the network alone. It is for admins. Fails with {@link NotPrivateException} at
   * other nodes.
   */
  public Future<NewLink> forPerson(LinkOptions options) {
    return procedures.call(() -> maker.forPerson(options, Terms.NONE));
  }

  /**
   * Makes a link for one person who is to become an admin. The node that has the root key appoints
   * those whom that key has invited, and the web page those whom its user has. Otherwise call
   * {@link NetworkClient#add} after the join.
   */
  public Future<NewLink> forAdmin(Duration lifetime) {
    LinkOptions options = new LinkOptions(1, lifetime);
    return procedures.call(() -> maker.forPerson(options, Terms.NONE.with(Term.ADMIN)));
  }

  /**
   * Makes a link into a group or channel of which the user is an admin. If the user is an admin of
   * the private network, it leads into that too.
   */
  public Future<NewLink> forGroup(Hash group, LinkOptions options) {
    return procedures.call(() -> maker.forGroup(group, options));
  }

  /** Makes a link into the private network alone. It is for admins. */
  public Future<NewLink> forNetwork(LinkOptions options) {
    return procedures.call(() -> maker.forNetwork(options, Terms.NONE));
  }

  /**
   * The live link with approval: whoever joins by it waits for an admin. Every member can compute
   * it. If there is none, it makes one, which only an admin can.
   */
  public Future<NewLink> withApproval() {
    return procedures.call(maker::withApproval);
  }

  /** Makes a link by which another node joins the private network. It is for admins. */
  public Future<NewLink> forNode(LinkOptions options) {
    return procedures.call(() -> maker.forNetwork(options, Terms.NONE.with(Term.FOR_NODES)));
  }

  /**
   * The links that no admin has revoked, newest first: all of them for an admin, and for another
   * member the member's own.
   *
   * @param chat a group, or {@link Network#id}
   */
  public Future<List<Link>> list(Hash chat) {
    Comparator<Link> newestFirst = Comparator.comparingLong(Link::created).reversed();
    return procedures.call(
        () -> lists.links(chat, link -> true).stream().sorted(newestFirst).toList());
  }

  /**
   * The secrets of the links with approval, and of those that the user has made on any device, by
   * {@link Link#address}.
   */
  public Future<Map<Address, JoinLink>> recover(List<Link> links) {
    return procedures.call(() -> recover(lists.network().orElse(null), links));
  }

  private Map<Address, JoinLink> recover(@Nullable Network network, List<Link> links) {
    Map<Address, JoinLink> own = new HashMap<>();
    for (Link link : links) {
      maker.recover(network, link).ifPresent(secret -> own.put(link.address(), secret));
    }
    return own;
  }

  /**
   * Turns a link off, in its group and in the network as far as the user may. Those who came by it
   * stay. It may fail with {@link ManyJoinsException}.
   */
  public Future<Void> revoke(Link link) {
    return procedures.run(() -> revoker.revoke(link, false));
  }

  /**
   * Turns a link off, and removes all who came by it wherever the user is an admin. For an admin of
   * the network it reads the roster, and may fail with {@link ManyJoinsException}.
   */
  public Future<Void> removeInvitees(Link link) {
    return procedures.run(
        () -> {
          Network network = lists.network().orElse(null);
          if (network != null && network.isAdmin()) {
            new Removal(client, network, link.address()).removeInvitees(link);
          } else {
            revoker.revoke(link, true);
          }
        });
  }

  /**
   * Runs the {@link Housekeeping} of a chat, for a client that stores no ops.
   *
   * @param chat a group, or {@link Network#id}
   */
  public Future<Void> runHousekeeping(Hash chat) {
    return procedures.run(() -> new Housekeeping(client, chat, key -> false).run());
  }
}
