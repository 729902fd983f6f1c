package dev.parley.cli.chat;

import static dev.parley.cli.shell.Await.await;

import dev.parley.cli.chat.text.TypedText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.content.Markup;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Finds the formatting and the mentions in a text, unless the user passes `--literal`.
final class MarkupOption {

  /// How many members of a large channel can be mentioned by name. All can be mentioned by address.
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

  Markup of(BlockingClient link, Recipient chat, String text) {
    if (literal.get()) {
      return Markup.NONE;
    }
    return parse(link.chat(), chat, text, warning -> command.err().println(Printable.of(warning)));
  }

  /// Asks the node for the members and their names only if the text may mention somebody.
  static Markup parse(ChatClient client, Recipient chat, String text, Consumer<String> warn) {
    Map<Address, Role> members = TypedText.mayMention(text) ? members(client, chat) : Map.of();
    Map<Address, String> names =
        members.isEmpty()
            ? Map.of()
            : await(client.names(members.keySet().stream().limit(NAMED_MEMBERS).toList()));
    TypedText typed = TypedText.of(text, client.address(), members, names::get);
    typed.warnings().forEach(warn);
    return typed.markup();
  }

  /// Falls back to the last known members, so that a text can be queued offline.
  private static Map<Address, Role> members(ChatClient client, Recipient chat) {
    if (chat instanceof Recipient.Peer peer) {
      return Map.of(peer.address(), Role.MEMBER);
    }
    Hash group = chat.chat(client.address());
    return await(client.group(group).map(Optional::of).recover(_ -> client.knownGroup(group)))
        .map(GroupDetails::members)
        .orElse(Map.of());
  }
}
