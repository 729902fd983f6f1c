package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `parley chat name`: shows and changes the names that users give themselves.
final class NameCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<@Nullable String> name =
      parameter("NAME", String.class, "At most 64 bytes; an empty one removes yours.").optional();
  private final Argument<@Nullable String> other =
      option("--of", "PERSON", String.class, "Show somebody else's name.");

  NameCommand(ChatCommand chat) {
    super(
        "Give yourself a name that everybody can see, or show the one you have.",
        "In a private network, a taken name is refused. Even so, a name proves nothing.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      if (name.get() != null) {
        if (TakenNames.isTaken(link, name.get())) {
          throw new Failure(TakenNames.MESSAGE);
        }
        link.await(link.encrypted().setName(name.get()));
        return;
      }
      Address user =
          other.get() == null ? link.client().address() : link.resolve().user(other.get());
      String found = link.await(link.encrypted().names(List.of(user))).get(user);
      if (found == null) {
        throw new Failure(user + " has no name");
      }
      String printable = Printable.of(found);
      chat.print(new JsonObject().put("name", found), printable);
    }
  }
}
