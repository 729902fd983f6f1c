package dev.parley.cli.chat;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.ConversationPage;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatClientImpl;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.devices.SharedSettings;
import dev.parley.protocol.Address;
import dev.parley.protocol.InboxFilter;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// `parley chat inbox`: lists conversations.
final class InboxCommand extends Command implements Runnable {

  private static final int NEWEST_REQUESTS = 10;

  private final ChatCommand chat;
  private final PageOptions paging = new PageOptions(this, "conversations");
  private final Argument<Boolean> requests =
      flag("--requests", "Only the chats that you have not answered yet.");

  InboxCommand(ChatCommand chat) {
    super(
        "List your conversations, latest activity first.",
        "An @ marks a group in which an unread message mentions you.",
        "The newest ten chats that you have not answered yet come last. Those of strangers are under \"Message requests\".");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      link.sync();
      chat.autoJoin(link);
      ChatClientImpl client = link.chat();
      InboxFilter first = requests.get() ? InboxFilter.REQUESTS : InboxFilter.ACCEPTED;
      ReadResult<ConversationPage> answer =
          link.await(client.conversations(first, paging.limit(), paging.after()));
      chat.explain(answer);
      List<Conversation> lines = new ArrayList<>(list(answer, first));
      if (!requests.get() && paging.after() == null) {
        int newest = Math.min(paging.limit(), NEWEST_REQUESTS);
        InboxFilter others = InboxFilter.REQUESTS;
        lines.addAll(list(link.await(client.conversations(others, newest, null)), others));
      }
      if (chat.json()) {
        SharedSettings settings = link.settings();
        Instant now = Instant.ofEpochMilli(link.client().nowMs());
        Set<Recipient> mentioned = UnreadMentions.in(link, lines);
        for (Conversation line : lines) {
          JsonObject json = ChatJson.conversation(line);
          ChatFormat.marks(line, settings, now).forEach(mark -> json.put(mark, true));
          out()
              .println(Printable.json(json.put("mentioned", mentioned.contains(line.recipient()))));
        }
      } else {
        new ChatFormat(link).inbox(lines).forEach(out()::println);
      }
      if (!answer.isLocal()) {
        Set<Address> peers = lines.stream().map(Conversation::peer).collect(Collectors.toSet());
        NewKeysCommand.notices(link, peers).forEach(err()::println);
        // Syncs the shared settings, since listing the inbox may have discovered new contacts.
        link.syncIfDue();
      }
    }
  }

  private List<Conversation> list(ReadResult<ConversationPage> answer, InboxFilter only) {
    ConversationPage page = answer.page();
    if (page.next() != null) {
      String more = only == InboxFilter.REQUESTS ? "more requests: --requests" : "more:";
      err().println("There are " + more + " --after " + Printable.of(page.next()));
    }
    return page.conversations();
  }
}
