package dev.parley.cli;

import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.client.history.Answer;
import dev.parley.client.history.HistoryClient;
import dev.parley.protocol.ReadPosition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat read}: prints a page of messages. */
@Command(
    name = "read",
    description = {
      "Show the latest messages of a chat, oldest first.",
      "Messages that you have read before are available offline, and for longer than nodes keep"
          + " them."
    })
final class ReadCommand implements Runnable {

  @ParentCommand private ChatCommand chat;

  @Parameters(paramLabel = ChatCommand.RECIPIENT)
  private Recipient with;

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
    try (BlockingClient link = chat.open()) {
      MessageFilter latest = MessageFilter.latest(limit);
      MessageFilter filter = after == null ? latest : latest.next(after);
      HistoryClient client = HistoryClient.of(link.encrypted(), chat.history());
      Answer<ReadPage> answer = link.await(client.messages(with, filter));
      chat.explain(answer);
      ReadPage page = answer.page();
      if (chat.json()) {
        ChatJson.page(page).forEach(line -> chat.out().println(line.encode()));
      } else {
        // The peer's read time is known only for the last read message, not for earlier pages.
        ReadPosition peerRead = after == null ? page.page().peerRead() : null;
        new ChatFormat(link).dated(page, peerRead).forEach(chat.out()::println);
      }
      if (page.next() != null) {
        chat.err().println("There are earlier ones: --after " + Printable.of(page.next()));
      }
      chat.out().flush();
    }
  }
}
