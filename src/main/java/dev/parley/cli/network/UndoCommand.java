package dev.parley.cli.network;

import dev.parley.cli.network.NetworkCommand.Session;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.network.Purge;
import dev.parley.client.network.SignedPurge;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// `parley network undo`: lists or cancels purges and account deletions.
final class UndoCommand extends Command implements Runnable {

  private final NetworkCommand parent;
  private final Argument<List<Hash>> ids =
      parameters("ID", Hash.class, "An id from the list. One purge can have several.").optional();

  UndoCommand(NetworkCommand parent) {
    super(
        "List purges and account deletions, or undo some of them.",
        "Nodes restore what they have deleted in the last 7 days. Nobody becomes a member again.");
    this.parent = parent;
  }

  @Override
  public void run() {
    parent.run(this, ids.get().isEmpty() ? this::list : this::undo);
  }

  private void list(Session session) {
    List<SignedPurge> purges = session.link().await(session.admin().purges());
    purges.forEach(purge -> session.print(line(purge), json(purge)));
    if (purges.isEmpty()) {
      err().println("There is nothing to undo.");
    }
  }

  private static String line(SignedPurge purge) {
    Purge scope = purge.scope();
    List<String> parts = new ArrayList<>();
    scope.authors().forEach(author -> parts.add("author " + author));
    scope.chats().forEach(chat -> parts.add("chat " + chat));
    scope.messages().forEach(id -> parts.add("record " + id));
    if (scope.strangers()) {
      parts.add("strangers");
    }
    return String.format(
        Locale.ROOT,
        "%s  %s  %s by %s: %s",
        purge.id(),
        TimeText.date(purge.ts()),
        purge.isAccountDeletion() ? "account deletion" : "purge",
        purge.by(),
        String.join(", ", parts));
  }

  private static JsonObject json(SignedPurge purge) {
    Purge scope = purge.scope();
    return new JsonObject()
        .put("op_id", purge.id().toHex())
        .put("by", purge.by().toString())
        .put("ts", purge.ts())
        .put("account_deletion", purge.isAccountDeletion())
        .put("records", scope.messages().stream().map(Hash::toHex).toList())
        .put("chats", scope.chats().stream().map(Hash::toHex).toList())
        .put("authors", scope.authors().stream().map(Address::toString).toList())
        .put("strangers", scope.strangers());
  }

  private void undo(Session session) {
    session.link().await(session.admin().undo(ids.get()));
    ids.get()
        .forEach(id -> session.print("cancelled " + id, JsonObject.of("cancelled", id.toHex())));
  }
}
