package dev.parley.cli.chat;

import dev.parley.cli.chat.text.EmojiNames;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.Recipient;
import dev.parley.client.Sent;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/// `parley chat react`: adds or removes a reaction to a message.
final class ReactCommand extends MessageCommand {

  private final Argument<String> id = parameter("ID", String.class, ID_HELP);
  private final Argument<@Nullable String> emoji =
      parameter("EMOJI", String.class, "One emoji, or a name such as :+1:, :heart: or :tada:.")
          .optional();
  private final Argument<Boolean> remove = flag("--remove", "Remove your reaction.");

  ReactCommand(ChatCommand chat) {
    super(chat, "React to a message.", "It replaces your earlier reaction to that message.");
  }

  @Override
  public void run() {
    if (remove.get() == (emoji.get() != null)) {
      throw wrongUsage("Give either EMOJI or --remove");
    }
    super.run();
  }

  @Override
  Future<Sent> send(BlockingClient link, Recipient recipient) {
    String reaction = remove.get() || emoji.get().isEmpty() ? "" : EmojiNames.parse(emoji.get());
    return link.chat().react(recipient, wholeId(link, recipient, id.get()), reaction);
  }
}
