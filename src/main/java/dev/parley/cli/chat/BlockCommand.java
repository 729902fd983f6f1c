package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.client.chat.NameResolver;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// `parley chat block`: blocks a user, or lists the blocked ones.
final class BlockCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<@Nullable String> user =
      parameter("PERSON", String.class, "Leave it out to list the blocked users.").optional();

  BlockCommand(ChatCommand chat) {
    super(
        "Hide what somebody writes, and new groups to which they add you.",
        "This applies to all your devices. The person is not notified.");
    this.chat = chat;
  }

  @Override
  public void run() {

    if (user.get() != null) {
      chat.share(client -> client.block(new NameResolver(client).user(user.get())));
      return;
    }
    try (BlockingClient link = chat.open()) {
      link.sync();
      for (Address one : link.settings().blocked()) {
        chat.print(new JsonObject().put("address", one.toString()), one);
      }
    }
  }
}
