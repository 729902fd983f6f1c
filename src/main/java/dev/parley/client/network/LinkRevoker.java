package dev.parley.client.network;

import dev.parley.client.ApiException;
import dev.parley.client.Change;
import dev.parley.client.ManyJoinsException;
import dev.parley.client.OpSender;
import dev.parley.client.ParleyClient;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Revokes links, in their group and in the roster. */
final class LinkRevoker {

  /** Time for the last joins to arrive from other nodes, since a revocation voids late ones. */
  private static final long GRACE_MS = Duration.ofHours(1).toMillis();

  /** How many ended links of one chat are revoked in one go. */
  private static final int ENDED_AT_ONCE = 50;

  private static final Set<String> NOT_IN_GROUP = Set.of("not_member", "not_found");

  private final ParleyClient client;
  private final Lists lists;

  LinkRevoker(ParleyClient client, Lists lists) {
    this.client = client;
    this.lists = lists;
  }

  /**
   * @param throwOut whether all who came by the link are removed too
   */
  Future<Void> revoke(Link link, boolean throwOut) {
    return asAdmin(link, throwOut)
        .compose(done -> lists.network())
        .compose(network -> revokeIn(otherChat(network.orElse(null), link), link, throwOut));
  }

  /** The link's group or its network, whichever does not list this entry; null for none. */
  private static Hash otherChat(Network network, Link link) {
    if (network == null || !network.isAdmin()) {
      return null;
    }
    return link.chat().equals(network.id()) ? link.group() : network.id();
  }

  /** Revokes the entries of a link in a chat, if that is not null. */
  Future<Void> revokeIn(Hash chat, Link link, boolean throwOut) {
    return chat == null
        ? Future.succeededFuture()
        : twins(chat, link).compose(twins -> Lists.forEach(twins, twin -> asAdmin(twin, throwOut)));
  }

  /** The entries of the same link in another chat, as far as the user may see them. */
  private Future<List<Link>> twins(Hash chat, Link link) {
    return lists
        .links(chat, other -> other.address().equals(link.address()))
        .recover(
            failure ->
                failure instanceof ApiException refusal && NOT_IN_GROUP.contains(refusal.code())
                    ? Future.succeededFuture(List.of())
                    : Future.failedFuture(failure));
  }

  /** Revokes a link in the chat of its list only. */
  Future<Void> asAdmin(Link link, boolean throwOut) {
    OpSender sender = client.groups().sender();
    Hash chat = link.chat();
    if (!throwOut) {
      return sender.send(chat, removal(link)).mapEmpty();
    }
    return client
        .groups()
        .members(chat, 1, null)
        .compose(
            group ->
                lists
                    .ownAdds(chat)
                    .compose(
                        own ->
                            sender.sendAfter(
                                chat, group.kind(), prev(link, own), removal(link), true)))
        .mapEmpty();
  }

  private static List<Hash> prev(Link link, List<Hash> ownAdds) {
    return Stream.concat(Stream.of(link.add()), ownAdds.stream()).limit(Limits.PREV_OPS).toList();
  }

  private static Change removal(Link link) {
    return Change.remove(link.address(), Role.INVITATION);
  }

  /**
   * Revokes the links that have not been live for an hour, in a chat of which the user is admin.
   */
  Future<Void> revokeEnded(Hash chat) {
    long before = client.nowMs() - GRACE_MS;
    return lists
        .links(chat, link -> link.endedBefore(before))
        .compose(
            ended ->
                ended.isEmpty()
                    ? Future.succeededFuture(ended)
                    : client.isCatchingUp().map(behind -> behind ? List.<Link>of() : ended))
        .compose(
            ended ->
                Lists.forEach(
                    ended.subList(0, Math.min(ended.size(), ENDED_AT_ONCE)),
                    link -> asAdmin(link, false).recover(LinkRevoker::leaveToUser)));
  }

  private static Future<Void> leaveToUser(Throwable failure) {
    return failure instanceof ManyJoinsException
        ? Future.succeededFuture()
        : Future.failedFuture(failure);
  }
}
