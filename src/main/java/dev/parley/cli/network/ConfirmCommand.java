package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;

/** {@code parley network confirm}: lists or confirms the successors that lost keys have named. */
final class ConfirmCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<List<Address>> keys =
      parameters("ADDRESS", Address.class, "The old key, and then the new one.").optional();

  ConfirmCommand(NetworkCommand parent) {
    super(
        "List unconfirmed new keys, or confirm that two keys are one person.",
        "The new key gets the old one's votes, and can delete its data. Ask the owner first: a thief can name a successor too.",
        "Your own new key needs another admin, or the root key.");
    this.parent = parent;
  }

  @Override
  public void run() {
    if (!keys.get().isEmpty() && keys.get().size() != 2) {
      throw wrongUsage("give the old address and the new one");
    }
    parent.run(this, keys.get().isEmpty() ? this::list : this::confirmSuccessor);
  }

  private void list(Session session) {
    List<NewKey> claims = session.link().await(session.admin().unconfirmedSuccessors());
    Map<Address, String> names =
        session.link().await(session.admin().names(claims.stream().map(NewKey::old).toList()));
    for (NewKey claim : claims) {
      String name = names.getOrDefault(claim.old(), "");
      session.print(
          claim.old() + " " + claim.key() + "  " + Printable.quoted(name),
          JsonObject.of(
              "old", claim.old().toString(), "new", claim.key().toString(), "name", name));
    }
    if (claims.isEmpty()) {
      err().println("No new key awaits confirmation.");
    }
  }

  private void confirmSuccessor(Session session) {
    Address successor = keys.get().get(1);
    session.link().await(session.admin().confirmSuccessor(keys.get().get(0), successor));
    session.print("confirmed " + successor, JsonObject.of("confirmed", successor.toString()));
  }
}
