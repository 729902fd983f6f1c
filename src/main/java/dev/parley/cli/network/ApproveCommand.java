package dev.parley.cli.network;

import dev.parley.cli.link.LinkFormat;
import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/// `parley network approve`: lists or approves the users who await approval.
final class ApproveCommand extends Command implements Runnable {

  private final NetworkCommand parent;

  private final Argument<List<String>> who =
      parameters("WHO", String.class, "The name or address of somebody who waits.").optional();

  private final Argument<Boolean> all = flag("--all", "Approve everybody who waits.");

  ApproveCommand(NetworkCommand parent) {
    super(
        "List who waits for approval, or let them in.",
        "Anybody can take any name. To decline somebody: `parley network remove WHO`.");
    this.parent = parent;
  }

  @Override
  public void run() {
    if (all.get() && !who.get().isEmpty()) {
      throw wrongUsage("give either names or --all");
    }
    parent.run(this, this::run);
  }

  private void run(Session session) {
    List<Address> waiting = session.network().waiting();
    if (!who.get().isEmpty()) {
      approve(
          session, who.get().stream().map(People.waiting(session)::resolve).distinct().toList());
    } else if (waiting.isEmpty()) {
      err().println("Nobody waits for approval.");
    } else if (all.get()) {
      approve(session, waiting);
    } else {
      Map<Address, String> names = session.link().await(session.admin().names(waiting));
      waiting.forEach(one ->
          session.print(
              LinkFormat.user(one, names.get(one)),
              JsonObject.of("address", one.toString(), "name", names.getOrDefault(one, ""))));
    }
  }

  private static void approve(Session session, List<Address> people) {
    for (Address person : people) {
      session.links(false).confirmingJoins(client -> NetworkClient.of(client).approve(person));
      session.print("approved " + person, JsonObject.of("approved", person.toString()));
    }
  }
}
