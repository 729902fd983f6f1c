package dev.parley.cli.chat;

import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.ChatStorage;
import dev.parley.protocol.Address;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import dev.parley.shell.Failure;
import dev.parley.shell.Printable;
import java.util.List;

/** {@code parley chat search}: searches what the user has read on this device. */
final class SearchCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<List<String>> words = parameters("WORD", String.class).optional();
  private final Argument<String> from =
      option("--from", "ADDRESS", String.class, "Only what this user wrote; `me` is you.");
  private final Argument<Recipient> in =
      option("--in", ChatCommand.RECIPIENT, Recipient.class, "Only in this chat.");
  private final PageOptions paging = new PageOptions(this, "messages");

  SearchCommand(ChatCommand chat) {
    super(
        "Search what you have read on this device in all chats, newest first. It needs no node.",
        "A message must contain all words; case and accents don't count.",
        "With --from or --in, the words are optional.");
    this.chat = chat;
  }

  @Override
  public void run() {
    if (paging.limit() < 1 || paging.limit() > 500) {
      throw new Failure("--limit must be 1 to 500");
    }
    if (words.get().isEmpty() && from.get() == null && in.get() == null) {
      throw wrongUsage("Missing required parameter: 'WORD'");
    }
    ChatStorage storage = chat.storageWithHistory();
    ChatPage page =
        storage.search(String.join(" ", words.get()), in.get(), author(storage), paging.messages());
    for (ChatMessage found : page.messages()) {
      out().println(chat.json() ? Printable.json(ChatJson.message(found)) : line(found));
    }
    if (page.next() != null) {
      err().println("There are earlier ones: --after " + page.next());
    }
    out().flush();
  }

  private Address author(ChatStorage storage) {
    if (from.get() == null) {
      return null;
    }
    return from.get().equals("me") ? storage.history().user() : Address.parse(from.get());
  }

  /** Formats a result: first the chat, as the recipient for a reply, then the message. */
  private static String line(ChatMessage found) {
    return String.format(
        "%s %s %s> %s",
        found.chat(),
        ChatFormat.date(found.time()),
        found.own() ? "you" : found.author(),
        Printable.of(found.content().summary()));
  }
}
