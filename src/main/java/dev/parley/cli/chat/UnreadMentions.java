package dev.parley.cli.chat;

import dev.parley.cli.shell.BlockingClient;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the groups in which an unread message mentions the user. A node can't know that, so each
/// group costs a request.
final class UnreadMentions {

  private static final int GROUPS = 20;
  private static final int MESSAGES = 100;

  private UnreadMentions() {}

  /// Looks at the latest messages of the first groups that have unread ones.
  static Set<Recipient> in(BlockingClient link, List<Conversation> lines) {
    return lines.stream()
        .filter(line -> line.peer() == null && line.unread() > 0)
        .limit(GROUPS)
        .filter(line -> hasMention(link, line))
        .map(Conversation::recipient)
        .collect(Collectors.toSet());
  }

  /// Whether a group has an unread mention. Failures are ignored, so that one unreadable group does
  /// not break the inbox.
  private static boolean hasMention(BlockingClient link, Conversation line) {
    MessageFilter unread = MessageFilter.latest(Math.min(line.unread(), MESSAGES));
    return link.await(
        link.chat()
            .messages(line.recipient(), unread)
            .map(answer ->
                answer.page().messages().stream()
                    .anyMatch(one -> one.mentionsUser() && one.hlc() > line.readPosition()))
            .otherwise(false));
  }
}
