package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.client.network.Link;
import dev.parley.client.network.LinkClient;
import dev.parley.client.network.Network;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.network.NetworkNode;
import dev.parley.protocol.Address;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import dev.parley.shell.Failure;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/** {@code parley network remove}: removes a person or a node, or revokes a link. */
final class RemoveCommand extends Command implements Runnable {

  /** How many of the people whom somebody has let in are named. */
  private static final int SHOWN = 50;

  private final NetworkCommand parent;
  private final Argument<String> who =
      parameter(
          "ADDRESS",
          String.class,
          "The address of a person, node or link. A peer id or a whole link works too.");
  private final Argument<Boolean> throwOut =
      flag("--throw-out", "Also remove everybody whom this person, node or link has let in.");
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  RemoveCommand(NetworkCommand parent) {
    super(
        "Remove a person or a node, or revoke a link.",
        "What they have written stays; `parley network purge` deletes it.");
    this.parent = parent;
  }

  @Override
  public void run() {
    Address target = Target.parse(who.get()).address();
    parent.run(this, session -> run(session, target));
  }

  private void run(Session session, Address target) {
    Network network = session.network();
    if (target.equals(network.root())) {
      throw new Failure("this is the root key, which can't be removed");
    }
    if (network.hasNode(target)) {
      confirmIfAsked(network, target);
      remove(session, target);
    } else if (session.link().await(session.admin().isPerson(target))) {
      remove(session, target);
    } else {
      Optional<Link> link = session.links(yes.get()).find(network.id(), target);
      if (link.isPresent()) {
        session.links(yes.get()).revoke(link.get(), throwOut.get());
      } else if (!throwOut.get() || !removeLetIn(session, target)) {
        throw new Failure(target + " is no person, node or link of this network");
      }
    }
  }

  private void confirmIfAsked(Network network, Address node) {
    boolean isAsked =
        network.nodes().stream()
            .filter(NetworkNode::isThis)
            .anyMatch(one -> one.address().equals(node));
    if (isAsked && !yes.get()) {
      confirm(
          "This is the node that you are connected to. It will stop serving the network. Remove it?");
    }
  }

  private void remove(Session session, Address target) {
    if (throwOut.get()) {
      if (!yes.get()) {
        confirm(session.link().await(session.admin().letInBy(target)));
      }
      session.link().await(session.admin().throwOut(target));
      printRemoved(session, target);
      return;
    }
    boolean isSelf = target.equals(session.link().client().address());
    List<Address> letIn =
        isSelf ? List.of() : session.link().await(session.admin().letInBy(target));
    session.links(yes.get()).confirmingJoins(client -> NetworkClient.of(client).remove(target));
    printRemoved(session, target);
    if (!isSelf) {
      offerMore(session, target, letIn);
    }
  }

  /** Removes those whom somebody has let in who is gone already; false if there are none. */
  private boolean removeLetIn(Session session, Address gone) {
    List<Address> letIn = session.link().await(session.admin().letInBy(gone));
    if (!yes.get()) {
      confirm(letIn);
    }
    for (Address person : letIn) {
      session.links(yes.get()).confirmingJoins(client -> NetworkClient.of(client).remove(person));
      printRemoved(session, person);
    }
    return !letIn.isEmpty();
  }

  private void confirm(List<Address> letIn) {
    if (!letIn.isEmpty()) {
      show(letIn);
      confirm("Remove these people too?");
    }
  }

  private void offerMore(Session session, Address removed, List<Address> letIn) {
    if (!letIn.isEmpty()) {
      err().println("Still in the network, let in by " + removed + ":");
      show(letIn);
      err().println("To remove them too: parley network remove --throw-out " + removed);
    }
    long shared =
        session
            .link()
            .await(LinkClient.of(session.link().client()).list(session.network().id()))
            .stream()
            .filter(link -> link.state() == Link.State.LIVE && link.uses() > 1)
            .count();
    if (shared > 0) {
      err()
          .println(
              "Links for several people still work, and may be known to them: parley network links");
    }
  }

  private void show(List<Address> people) {
    people.stream().limit(SHOWN).forEach(err()::println);
    if (people.size() > SHOWN) {
      err().println("and " + (people.size() - SHOWN) + " more");
    }
  }

  private static void printRemoved(Session session, Address target) {
    session.print("removed " + target, new JsonObject().put("removed", target.toString()));
  }
}
