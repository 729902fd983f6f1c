package dev.parley.client.network;

import static dev.parley.client.Procedures.await;
import static dev.parley.client.RefusedException.Reason.NOT_ALLOWED;

import dev.parley.client.ParleyClientImpl;
import dev.parley.client.RefusedException;
import dev.parley.client.groups.Change;
import dev.parley.crypto.JoinLink;
import dev.parley.crypto.JoinLink.Form;
import dev.parley.crypto.JoinLinks;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.membership.LimitedAdd;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates invite links. Their secrets derive from the user's key, so they can be recovered later.
final class LinkCreator {

  /// Matches loopback and wildcard hosts, which are useless to other machines.
  private static final Pattern LOCAL =
      Pattern.compile("(?i)localhost|127(\\.\\d+){3}|0\\.0\\.0\\.0|\\[[0:]+1?]");

  private final ParleyClientImpl client;
  private final ListReader lists;

  LinkCreator(ParleyClientImpl client, ListReader lists) {
    this.client = client;
    this.lists = lists;
  }

  NewLink forPerson(LinkOptions options, Terms more) {
    return forPerson(asAdmin(lists.requireNetwork()), options, more);
  }

  /// Creates a personal link. The root key is not a person, so its link opens no dialog.
  NewLink forPerson(Network network, LinkOptions options, Terms more) {
    return network.root().equals(client.address())
        ? intoNetwork(network, Form.NETWORK, network.id(), options, more)
        : intoNetwork(network, Form.PERSON, client.address(), options, more);
  }

  NewLink forNetwork(LinkOptions options, Terms more) {
    Network network = asAdmin(lists.requireNetwork());
    return intoNetwork(network, Form.NETWORK, network.id(), options, more);
  }

  NewLink withApproval() {
    Network network = lists.requireNetwork();
    List<MemberOp> ops = await(client.groups().ops(network.id()));
    GroupState roster = GroupState.of(ops);
    List<LimitedAdd> adds = addsWithApproval(network, ops, roster);
    for (LimitedAdd add : adds) {
      if (add.isOpen() && roster.membership(add.author()).isAdmin()) {
        return withApproval(network, add.expires());
      }
    }
    // A link ends when its creator stops being an admin. Printed posters still carry it, so the
    // same link is added again.
    Set<Address> revoked =
        ops.stream()
            .filter(op ->
                op.type() == OpType.REMOVE
                    && op.role() == Role.INVITATION
                    && roster.authorized().contains(op.key()))
            .map(MemberOp::target)
            .collect(Collectors.toSet());
    long expires =
        adds.stream()
            .filter(add -> !revoked.contains(add.key()))
            .map(LimitedAdd::expires)
            .findFirst()
            .orElseGet(() -> client.requests().nextTs() + LinkOptions.LONGEST.toMillis());
    NewLink made = withApproval(asAdmin(network), expires);
    // The expiry is not enforced here. It only makes the derived link key unique.
    Terms terms = Terms.NONE.with(Term.EXPIRES, expires).with(Term.APPROVAL);
    await(client.groups().sender().send(network.id(), Change.invite(address(made), terms)));
    return made;
  }

  private NewLink withApproval(Network network, long expires) {
    JoinLink link = JoinLinks.withApproval(publicUrl(network), network.id(), expires);
    return new NewLink(link, Link.NO_LIMIT, Integer.MAX_VALUE, false, false, true);
  }

  /// Returns the adds of approval links, newest first. They come from the ops, since a node lists
  /// only a member's own links.
  private List<LimitedAdd> addsWithApproval(
      Network network, List<MemberOp> ops, GroupState roster) {
    return ops.stream()
        .filter(op -> op.terms().has(Term.APPROVAL))
        .flatMap(op -> Stream.ofNullable(roster.limited().get(op.key())))
        .filter(add -> address(withApproval(network, add.expires())).equals(add.key()))
        .sorted(Comparator.comparing(LimitedAdd::seniority).reversed())
        .toList();
  }

  private static Network asAdmin(Network network) {
    if (!network.isAdmin()) {
      throw new RefusedException(
          NOT_ALLOWED, "only an admin of the network can invite people into it");
    }
    return network;
  }

  private NewLink intoNetwork(
      Network network, Form form, Bytes to, LinkOptions options, Terms more) {
    NewLink made = derive(network, form, to, options, more);
    add(network.id(), made, more);
    return made;
  }

  NewLink forGroup(Hash group, LinkOptions options) {
    Network network = lists.network().orElse(null);
    if (network != null && network.id().equals(group)) {
      throw new RefusedException(
          NOT_ALLOWED,
          "this is the id of the network, not of a group. An admin's link to a group also admits"
              + " newcomers to the network");
    }
    if (network != null && lists.listedIds().contains(group)) {
      throw new RefusedException(
          NOT_ALLOWED, "a listed group has no links: everybody in the network can join it");
    }
    NewLink made = derive(network, Form.GROUP, group, options, Terms.NONE);
    add(group, made, Terms.NONE);
    if (network != null && network.isAdmin()) {
      openToNewcomers(network, group, made);
    }
    return made;
  }

  private void openToNewcomers(Network network, Hash group, NewLink made) {
    try {
      add(network.id(), made, Terms.NONE.with(Term.GROUP, group));
    } catch (RuntimeException e) {
      // Rolls back the group's part of the link, since the link is never returned to the user.
      Change revocation = Change.turnOff(address(made));
      await(client.groups().sender().send(group, revocation).otherwiseEmpty());
      throw e;
    }
  }

  private void add(Hash chat, NewLink made, Terms more) {
    Terms terms = more.with(Term.EXPIRES, made.expires()).with(Term.USES, made.uses());
    await(client.groups().sender().send(chat, Change.invite(address(made), terms)));
  }

  private static Address address(NewLink made) {
    return made.link().key().address();
  }

  /// Derives a new link. Each gets a unique expiry millisecond, since equal inputs would derive the
  /// same key.
  private NewLink derive(
      @Nullable Network network, Form form, Bytes to, LinkOptions options, Terms more) {
    long expires = client.requests().nextTs() + options.lifetime().toMillis();
    JoinLink link = derive(network, form, to, expires);
    boolean membersOnly = network != null && !network.isAdmin();
    return new NewLink(link, expires, options.uses(), membersOnly, more.has(Term.ADMIN), false);
  }

  private JoinLink derive(@Nullable Network network, Form form, Bytes to, long expires) {
    return JoinLinks.derive(publicUrl(network), form, to, client.requests().key(), expires);
  }

  /// Derives a link's secret again; empty unless it is an approval link, or was derived from this
  /// user's key.
  Optional<JoinLink> recover(@Nullable Network network, Link link) {
    if (link.needsApproval()) {
      return Optional.of(JoinLinks.withApproval(publicUrl(network), link.chat(), link.expires()))
          .filter(candidate -> candidate.key().address().equals(link.address()));
    } else if (!link.maker().equals(client.address())) {
      return Optional.empty();
    }
    Hash group = link.group() == null ? link.chat() : link.group();
    return Stream.of(
            derive(network, Form.GROUP, group, link.expires()),
            derive(network, Form.PERSON, client.address(), link.expires()),
            derive(network, Form.NETWORK, link.chat(), link.expires()))
        .filter(candidate -> candidate.key().address().equals(link.address()))
        .findFirst();
  }

  /// Chooses the node URL for a link. Prefers the client's own, since the web client served there
  /// can read the secret. Only a local URL is replaced by a public one that the node reports.
  private URI publicUrl(@Nullable Network network) {
    Stream<URI> published =
        Stream.ofNullable(network)
            .flatMap(known -> known.nodes().stream())
            .sorted(Comparator.comparing(node -> !node.isThis()))
            .map(NetworkNode::url)
            .filter(Objects::nonNull);
    return Stream.concat(client.urls().stream(), published)
        .filter(url -> !LOCAL.matcher(url.getHost()).matches())
        .findFirst()
        .orElse(client.urls().getFirst());
  }
}
