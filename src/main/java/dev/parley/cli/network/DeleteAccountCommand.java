package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.client.Receipt;
import dev.parley.client.network.NetworkClient;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;

/// `parley network delete-account`: leaves the network, and has the user's data deleted.
final class DeleteAccountCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<Boolean> yes = flag("--yes", "Don't ask.");

  DeleteAccountCommand(NetworkCommand parent) {
    super(
        "Leave the network, and delete your messages, files, name and picture from all nodes.",
        "That includes your earlier keys, if an admin has confirmed them. An admin can undo it for 7 days.",
        "Your memberships stay on record, others keep their dialogs with you, and no backup changes.");
    this.parent = parent;
  }

  @Override
  public void run() {
    parent.runWithoutHousekeeping(this, this::delete);
  }

  private void delete(Session session) {
    Address self = session.link().client().address();
    if (self.equals(session.network().root())) {
      throw wrongUsage("name your own key file with --key");
    }
    if (!yes.get()) {
      confirm("Leave the network as " + self + ", and delete your data?");
    }
    Receipt receipt =
        session
            .links(yes.get())
            .confirmingJoins(client -> NetworkClient.of(client).deleteAccount());
    session.print(
        "deleted " + self,
        JsonObject.of("deleted", self.toString(), "op_id", receipt.key().toHex()));
  }
}
