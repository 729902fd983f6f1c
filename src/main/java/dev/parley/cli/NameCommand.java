package dev.parley.cli;

import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat name}: shows and changes the names that users give themselves. */
@Command(
    name = "name",
    description = {
      "Give yourself a name that everybody can see, or show the one you have.",
      "A name proves nothing: anybody can take the same."
    })
final class NameCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description = "At most 64 bytes; an empty one removes yours.")
  private String name;

  @Option(names = "--of", paramLabel = "ADDRESS", description = "Show somebody else's name.")
  private Address other;

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      if (name != null) {
        link.await(link.encrypted().setName(name));
        return;
      }
      Address user = other == null ? link.client().address() : other;
      String found = link.names(List.of(user)).get(user);
      if (found == null) {
        throw new Failure(user + " has no name");
      }
      String printable = Printable.of(found);
      chat.out().println(chat.json() ? new JsonObject().put("name", found).encode() : printable);
      chat.out().flush();
    }
  }
}
