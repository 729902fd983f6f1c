package dev.parley.cli;

import dev.parley.client.MessageFilter;
import dev.parley.client.history.LocalHistory;
import dev.parley.client.history.SearchPage;
import dev.parley.client.history.SearchPage.Found;
import dev.parley.protocol.Message;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat search}: searches what the user has read on this device. */
@Command(
    name = "search",
    description = {
      "Search what you have read on this device in all chats, newest first. It needs no node.",
      "A message must contain all words; case and accents don't count."
    })
final class SearchCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(paramLabel = "WORD", arity = "1..*")
  private List<String> words;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Number of messages, 1 to 500.")
  private int limit;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Continue after this cursor, which is printed when there is more.")
  private String after;

  @Override
  public void run() {
    if (limit < 1 || limit > 500) {
      throw new Failure("--limit must be 1 to 500");
    }
    LocalHistory history = chat.history();
    MessageFilter latest = MessageFilter.latest(limit);
    SearchPage page = history.search(String.join(" ", words), latest.next(after));
    for (Found found : page.found()) {
      boolean json = chat.json();
      chat.out().println(json ? ChatJson.message(found.read()).encode() : line(history, found));
    }
    if (page.next() != null) {
      chat.err().println("There are earlier ones: --after " + page.next());
    }
    chat.out().flush();
  }

  /** Formats a result: first the chat, as the recipient for a reply, then the message. */
  private static String line(LocalHistory history, Found found) {
    Message message = found.read().message();
    boolean isOwn = message.author().equals(history.user());
    return String.format(
        "%s %s %s> %s",
        found.chat(),
        ChatFormat.date(Instant.ofEpochMilli(message.signed().originTs())),
        isOwn ? "you" : message.author(),
        Printable.of(message.text()));
  }
}
