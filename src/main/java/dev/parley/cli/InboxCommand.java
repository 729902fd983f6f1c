package dev.parley.cli;

import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.history.Answer;
import dev.parley.client.history.HistoryClient;
import dev.parley.protocol.InboxFilter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat inbox}: lists conversations. */
@Command(
    name = "inbox",
    description = {
      "List your conversations, latest activity first.",
      "The newest ten requests come last: chats that you have not answered yet."
    })
final class InboxCommand implements Runnable {

  private static final int NEWEST_REQUESTS = 10;

  @ParentCommand private ChatCommand chat;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Number of conversations, 1 to 500.")
  private int limit;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description = "Continue after this cursor, which is printed when there is more.")
  private String after;

  @Option(
      names = "--requests",
      description = "Only requests: chats that you have not answered yet.")
  private boolean requests;

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      HistoryClient client = HistoryClient.of(link.encrypted(), chat.history());
      InboxFilter first = requests ? InboxFilter.REQUESTS : InboxFilter.ACCEPTED;
      Answer<ConversationPage> answer = link.await(client.conversations(first, limit, after));
      chat.explain(answer);
      List<Conversation> lines = new ArrayList<>(list(answer, first));
      if (!requests && after == null) {
        int newest = Math.min(limit, NEWEST_REQUESTS);
        InboxFilter others = InboxFilter.REQUESTS;
        lines.addAll(list(link.await(client.conversations(others, newest, null)), others));
      }
      if (chat.json()) {
        lines.forEach(line -> chat.out().println(ChatJson.conversation(line).encode()));
      } else {
        new ChatFormat(link).inbox(lines).forEach(chat.out()::println);
      }
      chat.out().flush();
    }
  }

  private List<Conversation> list(Answer<ConversationPage> answer, InboxFilter only) {
    ConversationPage page = answer.page();
    if (page.next() != null) {
      String more = only == InboxFilter.REQUESTS ? "more requests: --requests" : "more:";
      chat.err().println("There are " + more + " --after " + Printable.of(page.next()));
    }
    return page.conversations();
  }
}
