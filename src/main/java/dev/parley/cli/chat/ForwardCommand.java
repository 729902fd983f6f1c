package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import io.vertx.core.Future;

/** {@code parley chat forward}: sends a copy of a message to another chat. */
final class ForwardCommand extends MessageCommand {

  private final Argument<String> id = parameter("ID", String.class, ID_HELP);
  private final Argument<Recipient> to =
      parameter("TO", Recipient.class, "The user or group that gets the copy.");

  ForwardCommand(ChatCommand chat) {
    super(
        chat,
        "Send a copy of a message to another chat.",
        "It is marked as forwarded, and does not name its first author.");
  }

  @Override
  Future<Sent> send(BlockingClient link) {
    return link.chat().forward(in.get(), wholeId(link, id.get()), to.get());
  }
}
