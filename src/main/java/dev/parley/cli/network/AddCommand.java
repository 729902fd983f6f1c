package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Role;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// `parley network add`: adds people and nodes without a link.
final class AddCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<List<String>> who =
      parameters("WHO", String.class, "A person's name or address, or the peer id of a node.");
  private final Argument<Boolean> admin =
      flag("--admin", "As an admin. Without it, an admin becomes an ordinary member.");

  AddCommand(NetworkCommand parent) {
    super(
        "Add a person or a node without a link, or change a person's role.",
        "Somebody who was removed comes back only in this way.");
    this.parent = parent;
  }

  @Override
  public void run() {
    if (who.get().stream().anyMatch(text -> text.contains("#"))) {
      throw wrongUsage("a link can't be added: `parley chat join` joins by it");
    }
    if (admin.get() && who.get().stream().anyMatch(Target::isPeerId)) {
      throw wrongUsage("a node can't be an admin");
    }
    parent.run(
        this,
        session -> {
          List<Target> targets = who.get().stream().map(new People(session)::target).toList();
          targets.forEach(target -> add(session, target));
        });
  }

  private void add(Session session, Target target) {
    if (target.address().equals(session.network().root())) {
      throw new Failure("this is the root key, whose role can't be changed");
    }
    // Refuses to promote an unapproved user, who may be a stranger using a member's name.
    if (admin.get() && session.network().waiting().contains(target.address())) {
      throw new Failure(target.address() + " is no member yet, and waits for approval");
    }
    Role role = target.isNode() ? Role.NODE : admin.get() ? Role.ADMIN : Role.MEMBER;
    session
        .links(false)
        .confirmingJoins(client -> NetworkClient.of(client).add(target.address(), role));
    session.print(
        "added " + target.address() + " as " + role,
        new JsonObject().put("added", target.address().toString()).put("role", role.toString()));
  }
}
