package dev.parley.client.network;

import dev.parley.client.Change;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.OpSender;
import dev.parley.client.ParleyClient;
import dev.parley.client.UntrustedAnswerException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes one person or node from the roster, together with the people whom it has let in. */
final class Removal {

  private final ParleyClient client;
  private final Network network;
  private final Address target;
  private final Lists lists;
  private final OpSender sender;

  Removal(ParleyClient client, Network network, Address target) {
    this.client = client;
    this.network = network;
    this.target = target;
    this.lists = new Lists(client);
    this.sender = client.groups().sender();
  }

  Future<List<Address>> letIn() {
    return links().compose(this::letIn);
  }

  /** The links that the target has made, or has signed for members. */
  private Future<List<Link>> links() {
    return lists.links(
        network.id(), link -> link.maker().equals(target) || link.author().equals(target));
  }

  private Future<List<Address>> letIn(List<Link> links) {
    Set<Address> keys = links.stream().map(Link::address).collect(Collectors.toSet());
    return lists
        .members(
            network.id(),
            member -> member.invitedBy().equals(target) || keys.contains(member.addedBy()))
        .map(
            members ->
                members.stream()
                    .map(Member::address)
                    .filter(user -> !user.equals(target) && !user.equals(client.address()))
                    .toList());
  }

  /**
   * First voids the joins that no admin's op has named, at no cost however many they are. Only the
   * people who are still in after that need an op each.
   */
  Future<Void> throwOut() {
    return orNone(links())
        .compose(
            links ->
                (network.hasNode(target) ? removeNode() : removePerson(links))
                    .compose(removed -> letIn(links)))
        .compose(rest -> Lists.forEach(rest, this::remove));
  }

  private Future<?> removePerson(List<Link> links) {
    LinkRevoker revoker = new LinkRevoker(client, lists);
    return Lists.forEach(links, link -> revoker.asAdmin(link, true))
        .compose(done -> remove(target));
  }

  /** The removal must be after the node's own join. Revoking its link makes the heads so. */
  private Future<?> removeNode() {
    LinkRevoker revoker = new LinkRevoker(client, lists);
    return orNone(
            lists.links(network.id(), link -> link.forNodes() && link.joined().contains(target)))
        .compose(links -> Lists.forEach(links, link -> revoker.asAdmin(link, false)))
        .compose(done -> sender.sendVoiding(network.id(), Change.remove(target, Role.NODE)))
        .compose(done -> lists.requireNetwork())
        // It has a further add that the heads were not after.
        .compose(
            after ->
                after.hasNode(target)
                    ? sender.send(network.id(), Change.remove(target, Role.NODE))
                    : Future.succeededFuture());
  }

  /** A node that has made more links than a client lists must still be removable. */
  private static Future<List<Link>> orNone(Future<List<Link>> links) {
    return links.recover(
        failure ->
            failure instanceof UntrustedAnswerException
                ? Future.succeededFuture(List.of())
                : Future.failedFuture(failure));
  }

  private Future<?> remove(Address person) {
    return sender.send(network.id(), Change.remove(person, Role.MEMBER));
  }
}
