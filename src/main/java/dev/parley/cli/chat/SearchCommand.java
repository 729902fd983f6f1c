package dev.parley.cli.chat;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.chat.text.FetchText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.protocol.Address;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `parley chat search`: searches the message history stored on this device.
final class SearchCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<List<String>> words = parameters("WORD", String.class).optional();
  private final Argument<@Nullable String> from =
      option(
          "--from",
          "PERSON",
          String.class,
          "Only what this user wrote: an address, a name, or `me`.");
  private final Argument<@Nullable String> in =
      option("--in", ChatCommand.RECIPIENT, String.class, "Only in this chat.");
  private final PageOptions paging = new PageOptions(this, "messages");

  SearchCommand(ChatCommand chat) {
    super(
        "Search what this device has read or fetched in all chats, newest first.",
        "If the node answers, what was deleted since is erased first.",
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
    try (BlockingClient link = chat.open()) {
      CheckedSearch search = new CheckedSearch(link.chat());
      ChatPage page =
          link.await(
              search.search(
                  String.join(" ", words.get()),
                  in.get() == null ? null : link.resolve().chat(in.get()),
                  author(link),
                  paging.messages()));
      if (search.outage() != null) {
        err()
            .println(
                Printable.of(FailureText.of(search.outage()))
                    + " Some results may have been deleted since.");
      }
      Map<Address, String> names =
          chat.json() || search.outage() != null ? Map.of() : mentioned(link, page);
      ChatFormat format = new ChatFormat(link);
      for (ChatMessage found : page.messages()) {
        out()
            .println(
                chat.json() ? Printable.json(ChatJson.message(found)) : format.found(found, names));
      }
      FetchText.notSearched(link.await(link.chat().fetched()), Instant.now())
          .forEach(err()::println);
      if (page.next() != null) {
        err().println("There are earlier ones: --after " + page.next());
      }
      out().flush();
    }
  }

  private static Map<Address, String> mentioned(BlockingClient link, ChatPage page) {
    List<Address> users =
        page.messages().stream().flatMap(found -> ChatFormat.mentioned(found.content())).toList();
    return users.isEmpty() ? Map.of() : link.await(link.chat().names(users).otherwise(Map.of()));
  }

  private @Nullable Address author(BlockingClient link) {
    String who = from.get();
    if (who == null) {
      return null;
    } else if (who.equals("me")) {
      return link.chat().address();
    }
    return link.resolve().user(who);
  }
}
