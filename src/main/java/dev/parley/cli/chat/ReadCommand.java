package dev.parley.cli.chat;

import dev.parley.cli.chat.text.GroupInfoText;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessages;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.ChatPageImpl;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.chat.ReadResultImpl;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.network.Housekeeping;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.membership.GroupState;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// `parley chat read`: prints a page of messages.
final class ReadCommand extends Command implements Runnable {

  private final ChatCommand chat;
  private final Argument<String> with = parameter(ChatCommand.RECIPIENT, String.class);
  private final PageOptions paging = new PageOptions(this, "messages");
  private final Argument<Boolean> ids =
      flag(
          "--ids",
          "Begin each line with the message's id, for commands such as `react` and `edit`.");

  private final Argument<Boolean> pinned =
      flag("--pinned", "Show only the pinned messages of a group, however old they are.");

  ReadCommand(ChatCommand chat) {
    super(
        "Show the latest messages of a chat, oldest first.",
        "Messages that you have read before are available offline, and for longer than nodes keep"
            + " them.");
    this.chat = chat;
  }

  @Override
  public void run() {
    try (BlockingClient link = chat.open()) {
      link.sync();
      Recipient recipient = link.resolve().chat(with.get());
      ReadResult<ChatPage> answer =
          link.await(
              pinned.get()
                  ? pinnedPage(link, recipient)
                  : link.chat().messages(recipient, paging.messages()));
      chat.explain(answer);
      ChatPage page = answer.page();
      ChatFormat format = new ChatFormat(link);
      if (page.all().isEmpty()) {
        format.blocked(recipient).ifPresent(err()::println);
      }
      Optional<GroupDetails> group =
          recipient instanceof Recipient.Group it
              ? link.await(link.chat().knownGroup(it.chat()))
              : Optional.empty();
      List<Hash> pins = group.map(GroupDetails::pins).orElse(List.of());
      if (chat.json()) {
        ChatJson.page(page, pins, link.chat().skipped())
            .forEach(line -> out().println(Printable.json(line)));
      } else {
        // Only the user's last message shows a read receipt, so earlier pages have none.
        ReadPosition peerRead = paging.after() == null ? page.peerRead() : null;
        group
            .filter(_ -> paging.after() == null)
            .ifPresent(it -> GroupInfoText.description(it.description()).forEach(out()::println));
        format.dated(page, peerRead, ids.get(), pins).forEach(out()::println);
      }
      format.newReaders(recipient).forEach(err()::println);
      if (!answer.isLocal()) {
        NewKeysCommand.notices(link, recipient).forEach(err()::println);
        explainOwnKeys(link, page);
        offerNewGroup(link, recipient);
      }
      if (page.next() != null) {
        err().println("There are earlier ones: --after " + Printable.of(page.next()));
      }
    }
  }

  private Future<ReadResult<ChatPage>> pinnedPage(BlockingClient link, Recipient recipient) {
    if (!(recipient instanceof Recipient.Group group)) {
      throw wrongUsage("only a group has pinned messages");
    }
    return link.chat()
        .pinned(group.chat())
        .map(all -> all.stream().sorted(Comparator.reverseOrder()).toList())
        .map(all ->
            new ReadResultImpl<>(new ChatPageImpl(all, List.of(), null, null, 0, true), null));
  }

  /// Explains undecryptable messages if the device is missing the user's own secret, which no other
  /// member can supply.
  private void explainOwnKeys(BlockingClient link, ChatPage page) {
    if (page.all().stream()
            .anyMatch(one -> ChatMessages.protection(one) instanceof Protection.Unreadable)
        && link.await(link.encrypted().keys().status()) instanceof KeyStatus.Elsewhere status) {
      err().println(Notices.of(status));
    }
  }

  private void offerNewGroup(BlockingClient link, Recipient recipient) {
    GroupState state =
        recipient instanceof Recipient.Group group
            ? link.encrypted().knownGroupState(group.chat())
            : null;
    if (state != null
        && Housekeeping.isResponsible(link.client().address(), state)
        && Housekeeping.hasDepartedSenior(state)) {
      err()
          .println(
              "A former admin could still add people with a server's help. To prevent that: parley chat group renew "
                  + recipient);
    }
  }
}
