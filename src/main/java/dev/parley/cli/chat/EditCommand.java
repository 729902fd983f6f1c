package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import io.vertx.core.Future;

/// `parley chat edit`: replaces the text of one of the user's messages.
final class EditCommand extends MessageCommand {

  private final Argument<String> id = parameter("ID", String.class, ID_HELP);
  private final Argument<String> text = parameter("TEXT", String.class, TEXT_HELP);
  private final MarkupOption markup = new MarkupOption(this);

  EditCommand(ChatCommand chat) {
    super(chat, "Replace the text of one of your messages.", "Readers see that it was edited.");
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    String words = textOrInput(text.get());
    return link.chat()
        .edit(
            recipient,
            wholeId(link, recipient, id.get()),
            words,
            markup.of(link, recipient, words));
  }
}
