package dev.parley.cli.chat;

import dev.parley.cli.chat.text.TypedText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.content.Markup;
import dev.parley.protocol.Address;
import dev.parley.protocol.Role;
import java.util.Map;

/** Finds the formatting and the mentions in a text, unless the user passes {@code --literal}. */
final class MarkupOption {

  /** In a larger channel, only so many members are found by name. All are found by address. */
  private static final int NAMED_MEMBERS = 500;

  private final Command command;
  private final Argument<Boolean> literal;

  MarkupOption(Command command) {
    this.command = command;
    literal =
        command.flag(
            "--literal",
            "Readers see the text as it is, without Markdown and mentions.",
            "Use it for logs, and for what somebody else wrote.");
  }

  /** Asks the node for the members and their names only if the text may mention somebody. */
  Markup of(BlockingClient link, Recipient chat, String text) {
    if (literal.get()) {
      return Markup.NONE;
    }
    Map<Address, Role> members = TypedText.mayMention(text) ? members(link, chat) : Map.of();
    Map<Address, String> names =
        members.isEmpty()
            ? Map.of()
            : link.await(
                link.chat().names(members.keySet().stream().limit(NAMED_MEMBERS).toList()));
    TypedText typed = TypedText.of(text, link.chat().address(), members, names::get);
    typed.warnings().forEach(warning -> command.err().println(Printable.of(warning)));
    return typed.markup();
  }

  private static Map<Address, Role> members(BlockingClient link, Recipient chat) {
    return chat instanceof Recipient.Peer peer
        ? Map.of(peer.address(), Role.MEMBER)
        : link.await(link.chat().group(((Recipient.Group) chat).chat())).members();
  }
}
