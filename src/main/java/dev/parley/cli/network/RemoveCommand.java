package dev.parley.cli.network;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NetworkNode;
import dev.parley.client.network.Purge;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// `parley network remove`: removes a person or a node, or revokes a link.
final class RemoveCommand extends Command implements Runnable {

  /// The maximum number of invitees that are listed by name.
  private static final int SHOWN = 50;

  private final NetworkCommand parent;
  private final Argument<String> who =
      parameter(
          "WHO",
          String.class,
          "The name or address of a person or node, or the address of a link.",
          "A peer id or a whole link works too.");
  private final Argument<Boolean> removeInvitees =
      flag("--throw-out", "Also remove everybody whom this admin, node or link has invited.");
  private final Argument<Boolean> alone =
      flag(
          "--alone",
          "Keep the link that a person joined with, or the other nodes of a node's link.");
  private final Argument<Boolean> withData =
      flag(
          "--with-data",
          "Also purge what this person has written under any key, and their listed groups.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  RemoveCommand(NetworkCommand parent) {
    super(
        "Remove a person or a node, decline somebody who waits, or revoke a link.",
        "The link that they joined with stops working, unless it needs approval. Other nodes that joined with it are removed too.",
        "People leave all listed groups, and with --key the closed groups in which you are an admin.",
        "What they have written stays, unless you give --with-data.");
    this.parent = parent;
  }

  @Override
  public void run() {
    if (removeInvitees.get() && alone.get()) {
      throw wrongUsage("give either --throw-out or --alone");
    }
    if (withData.get() && (removeInvitees.get() || alone.get())) {
      throw wrongUsage("--with-data cannot be combined with --throw-out or --alone");
    }
    parent.run(this, session -> run(session, new People(session).resolve(who.get())));
  }

  private void run(Session session, Address target) {
    Network network = session.network();
    if (target.equals(network.root())) {
      throw new Failure("this is the root key, which can't be removed");
    }
    if (withData.get()) {
      removeWithData(session, target);
      return;
    }
    boolean isPerson =
        network.waiting().contains(target)
            || session.link().await(session.admin().isPerson(target));
    Set<Address> successors =
        removeInvitees.get()
            ? Set.of()
            : session.link().await(session.admin().successorsOf(target));
    if (!isPerson && !successors.isEmpty()) {
      err().println(target + " has changed keys.");
      successors.forEach(key -> run(session, key));
      return;
    }
    Set<Address> removed = new HashSet<>(successors);
    if (isPerson || network.hasNode(target)) {
      List<Address> alsoRemoved =
          alone.get() ? List.of() : session.link().await(session.admin().alsoRemoved(target));
      if (!isPerson && !yes.get()) {
        confirmNodes(network, target, alsoRemoved);
      }
      removed.addAll(remove(session, target, alsoRemoved));
      successors.forEach(key -> print(session, "removed", key));
    } else {
      removed.addAll(revoke(session, target));
    }
    if (isPerson) {
      removed.add(target);
    }
    network.waiting().forEach(removed::remove);
    if (!removed.isEmpty() && !isSelf(session, target)) {
      removeFromGroups(session, removed);
    }
  }

  private void removeWithData(Session session, Address person) {
    Purge data = session.link().await(session.admin().dataOf(person));
    if (!yes.get()) {
      show(session, data.authors());
      session.link().await(session.admin().listedGroups()).stream()
          .filter(group -> data.chats().contains(group.chat()))
          .forEach(group -> err().println("the group " + Printable.quoted(group.title())));
      confirm("Remove this person, and delete all data of these keys and groups?");
    }
    session
        .links(yes.get())
        .confirmingJoins(client -> NetworkClient.of(client).removeWithData(person, data));
    print(session, "removed", person);
    err().println("To restore the data within 7 days: parley network undo");
    removeFromGroups(session, Set.copyOf(data.authors()));
  }

  private static boolean isSelf(Session session, Address key) {
    return key.equals(session.link().client().address());
  }

  private void confirmNodes(Network network, Address target, List<Address> alsoRemoved) {
    for (NetworkNode node : network.nodes()) {
      if (alsoRemoved.contains(node.address())) {
        err()
            .println(
                "came by the same link: "
                    + LinkFormat.user(requireNonNull(node.address()), node.name()));
      }
    }
    if (!alsoRemoved.isEmpty()) {
      confirm("The node could have let these nodes in. Remove them too? --alone keeps them.");
    }
    boolean isAsked =
        network.nodes().stream()
            .filter(NetworkNode::isThis)
            .anyMatch(one ->
                requireNonNull(one.address()).equals(target)
                    || alsoRemoved.contains(one.address()));
    if (isAsked) {
      confirm(
          "This is the node that you are connected to. It will stop serving the network. Remove it?");
    }
  }

  /// Removes a person or a node; returns the people who were removed as well.
  private List<Address> remove(Session session, Address target, List<Address> alsoRemoved) {
    List<Address> invitees = removeInvitees.get() ? removeInvitees(session, target) : List.of();
    if (!removeInvitees.get()) {
      session
          .links(yes.get())
          .confirmingJoins(client ->
              alone.get()
                  ? NetworkClient.of(client).removeAlone(target)
                  : NetworkClient.of(client).remove(target));
    }
    print(session, "removed", target);
    alsoRemoved.forEach(
        key -> print(session, session.network().hasNode(target) ? "removed" : "revoked", key));
    if (!removeInvitees.get() && !isSelf(session, target)) {
      showWhoStays(session, target);
      warnOfSharedLinks(session);
    }
    return invitees;
  }

  /// Revokes a link, or handles a target that is already removed. Returns the people removed as
  /// well.
  private List<Address> revoke(Session session, Address target) {
    Optional<Link> link = session.links(yes.get()).find(session.network().id(), target);
    List<Address> invitees = removeInvitees.get() ? removeInvitees(session, target) : List.of();
    if (link.isEmpty()) {
      List<Address> links =
          alone.get() ? List.of() : session.link().await(session.admin().alsoRemoved(target));
      if (invitees.isEmpty() && links.isEmpty()) {
        throw new Failure(target + " is no person, node or link of this network");
      }
      links.forEach(key -> revoke(session, key));
    } else if (removeInvitees.get()) {
      session.links(yes.get()).printRevoked(link.get());
    } else {
      session.links(yes.get()).revoke(link.get(), false);
    }
    return invitees;
  }

  private List<Address> removeInvitees(Session session, Address target) {
    if (!yes.get()) {
      List<Address> invitees = session.link().await(session.admin().invitedBy(target));
      if (!invitees.isEmpty()) {
        show(session, invitees);
        confirm("Remove " + count(invitees) + " too?");
      }
    }
    List<Address> removed =
        session
            .links(yes.get())
            .confirmingJoins(client -> NetworkClient.of(client).removeInvitees(target));
    removed.forEach(person -> print(session, "removed", person));
    return removed;
  }

  private void showWhoStays(Session session, Address removed) {
    List<Address> invitees =
        session
            .orWarn(session.admin().invitedBy(removed), "Cannot list their invitees")
            .orElse(List.of());
    if (!invitees.isEmpty()) {
      err().println("Still in the network: " + count(invitees) + " who came through " + removed);
      show(session, invitees);
      err().println("To remove them too: parley network remove --throw-out " + removed);
    }
  }

  private void warnOfSharedLinks(Session session) {
    List<Link> links =
        session.link().await(LinkClient.of(session.link().client()).list(session.network().id()));
    if (links.stream()
        .anyMatch(
            link -> link.state() == Link.State.LIVE && link.uses() > 1 && !link.needsApproval())) {
      err()
          .println(
              "Links for several people still work, and may be known to them: parley network links");
    }
  }

  private void removeFromGroups(Session session, Set<Address> people) {
    if (isSelf(session, session.network().root())) {
      err().println("They stay in closed groups until the admins of these groups remove them.");
      return;
    }
    boolean isDone = new GroupRemoval(session).remove(people);
    err()
        .println(
            "Closed groups in which you are no admin keep them until their admins remove them.");
    if (!isDone) {
      throw new Failure(
          "they are out of the network, but may still be in a group of yours:"
              + " see `parley chat group remove`");
    }
  }

  private static String count(List<Address> people) {
    return people.size() == 1 ? "1 person" : people.size() + " people";
  }

  private void show(Session session, List<Address> people) {
    List<Address> shown = people.stream().limit(SHOWN).toList();
    Map<Address, String> names = session.link().await(session.admin().names(shown));
    shown.forEach(person -> err().println(LinkFormat.user(person, names.get(person))));
    if (people.size() > SHOWN) {
      err().println("and " + (people.size() - SHOWN) + " more");
    }
  }

  private static void print(Session session, String what, Address key) {
    session.print(what + " " + key, new JsonObject().put(what, key.toString()));
  }
}
