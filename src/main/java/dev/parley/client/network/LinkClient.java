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
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Joins groups and private networks by links, and makes, lists and revokes links. It needs none of
/// a group's ops, so it also works in a group that somebody has flooded. Thread-safe.
public final class LinkClient {

  private final ParleyClientImpl client;
  private final Procedures procedures;
  private final ListReader lists;
  private final LinkCreator maker;
  private final LinkRevoker revoker;

  private final BiConsumer<LinkPreview, JoinLink> onJoin;

  private LinkClient(ParleyClientImpl client, BiConsumer<LinkPreview, JoinLink> onJoin) {
    this.onJoin = onJoin;
    this.client = client;
    this.procedures = client.procedures();
    this.lists = new ListReader(client);
    this.maker = new LinkCreator(client, lists);
    this.revoker = new LinkRevoker(client, lists);
  }

  /// Uses the client's key and nodes. A newcomer creates the client for [JoinLink#node].
  public static LinkClient of(ParleyClientImpl client) {
    return new LinkClient(client, (_, _) -> {});
  }

  /// Returns a client that notifies a listener of each link by which the user joins. The listener
  /// may block.
  public LinkClient reportingJoins(BiConsumer<LinkPreview, JoinLink> listener) {
    return new LinkClient(client, listener);
  }

  /// Previews a link without revealing the user's address to the node. Fails with
  /// [LinkRefusedException] if the link is unknown or no longer valid.
  public Future<LinkPreview> look(JoinLink link) {
    return procedures.call(() -> new Joining(client, link).look());
  }

  /// Whether, according to the node, a member of the link's network has this name or a lookalike.
  public Future<Boolean> isNameTaken(JoinLink link, String name) {
    return procedures.call(() -> new Joining(client, link).isNameTaken(name));
  }

  /// Joins the network and the group that a link leads to, and accepts that group. Fails with
  /// [LinkRefusedException] if the link does not admit the user.
  public Future<LinkPreview> join(JoinLink link) {
    return join(link, _ -> false);
  }

  /// Like [#join], but also accepts a link that replaces a lost key. The user's key consents to
  /// succeed that key, and others then show its messages as the user's. Use a new key.
  public Future<LinkPreview> joinAsSuccessor(JoinLink link) {
    return join(link, _ -> true);
  }

  private Future<LinkPreview> join(JoinLink link, Predicate<Address> succeeds) {
    return procedures.call(() -> {
      LinkPreview joined = new Joining(client, link).join(Role.MEMBER, _ -> true, succeeds);
      onJoin.accept(joined, link);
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
      // Skips the verification for a user who awaits approval, and so cannot read the group yet.
      if (!ApiException.isWaiting(e)) {
        throw e;
      }
    }
  }

  /// Repeats a join that a node has lost. Rejoins the link's group only if `wantsGroup` accepts it.
  ///
  /// @param replaced the key that the user has consented to succeed in the first join
  public Future<LinkPreview> joinAgain(
      JoinLink link, Predicate<Hash> wantsGroup, @Nullable Address replaced) {
    return procedures.call(
        () -> new Joining(client, link).join(Role.MEMBER, wantsGroup, old -> old.equals(replaced)));
  }

  /// Joins a network as a node. The client's key must be the key in the node's peer id.
  public Future<LinkPreview> joinAsNode(JoinLink link) {
    return procedures.call(() -> new Joining(client, link).join(Role.NODE, _ -> true, _ -> false));
  }

  /// Creates a personal invite link into the private network, which opens a dialog with the user
  /// unless that is the root key. Admins only. Fails with [NotPrivateException] at other nodes.
  public Future<NewLink> forPerson(LinkOptions options) {
    return procedures.call(() -> maker.forPerson(options, Terms.NONE));
  }

  /// Creates a single-use link for a future admin. Invitees of the root key are promoted by the
  /// node that holds it, and those of a web client's user by that client. Otherwise call
  /// [NetworkClient#add] after the join.
  public Future<NewLink> forAdmin(Duration lifetime) {
    LinkOptions options = new LinkOptions(1, lifetime);
    return procedures.call(() -> maker.forPerson(options, Terms.NONE.with(Term.ADMIN)));
  }

  /// Creates an invite link for a group or channel that the user administers. If the user is a
  /// network admin, the link also admits to the private network.
  public Future<NewLink> forGroup(Hash group, LinkOptions options) {
    return procedures.call(() -> maker.forGroup(group, options));
  }

  /// Creates an invite link for the private network only. Admins only.
  public Future<NewLink> forNetwork(LinkOptions options) {
    return procedures.call(() -> maker.forNetwork(options, Terms.NONE));
  }

  /// Returns the live link whose invitees wait for an admin's approval. Any member can derive it,
  /// but only an admin can create it if none exists.
  public Future<NewLink> withApproval() {
    return procedures.call(maker::withApproval);
  }

  /// Creates a link by which another node joins the private network. Admins only.
  public Future<NewLink> forNode(LinkOptions options) {
    return procedures.call(() -> maker.forNetwork(options, Terms.NONE.with(Term.FOR_NODES)));
  }

  /// The links that no admin has revoked, newest first: all of them for an admin, and for another
  /// member the member's own.
  ///
  /// @param chat a group, or [Network#id]
  public Future<List<Link>> list(Hash chat) {
    Comparator<Link> newestFirst = Comparator.comparingLong(Link::created).reversed();
    return procedures.call(
        () -> lists.links(chat, _ -> true).stream().sorted(newestFirst).toList());
  }

  /// Derives the secrets of approval links and of the user's own links again, keyed by
  /// [Link#address].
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

  /// Revokes a link in its group and in the network, where the user is authorized. Its invitees
  /// stay. May fail with [ManyJoinsException].
  public Future<Void> revoke(Link link) {
    return procedures.run(() -> revoker.revoke(link, false));
  }

  /// Revokes a link, and removes its invitees wherever the user is an admin. For a network admin it
  /// reads the roster, and may fail with [ManyJoinsException].
  public Future<Void> removeInvitees(Link link) {
    return procedures.run(() -> {
      Network network = lists.network().orElse(null);
      if (network != null && network.isAdmin()) {
        new Removal(client, network, link.address()).removeInvitees(link);
      } else {
        revoker.revoke(link, true);
      }
    });
  }

  /// Runs the [Housekeeping] of a chat, for a client that stores no ops.
  ///
  /// @param chat a group, or [Network#id]
  public Future<Void> runHousekeeping(Hash chat) {
    return procedures.run(() -> new Housekeeping(client, chat, _ -> false).run());
  }
}
