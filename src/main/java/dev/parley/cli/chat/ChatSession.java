package dev.parley.cli.chat;

import dev.parley.cli.chat.screen.ChatSetting;
import dev.parley.cli.chat.screen.DeviceLines;
import dev.parley.cli.chat.screen.EmojiNames;
import dev.parley.cli.chat.screen.GroupChanges;
import dev.parley.cli.chat.screen.HistorySetting;
import dev.parley.cli.chat.screen.LinkCommands;
import dev.parley.cli.chat.screen.LocalFile;
import dev.parley.cli.chat.screen.NewKeyCommands;
import dev.parley.cli.chat.screen.Notices;
import dev.parley.cli.chat.screen.TimerText;
import dev.parley.cli.chat.screen.TypedLine;
import dev.parley.cli.link.LinkFormat;
import dev.parley.client.Content;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.EncryptedClient.Sent;
import dev.parley.client.e2ee.KeyStatus;
import dev.parley.client.e2ee.MissingKeysException;
import dev.parley.client.e2ee.NoEncryptionException;
import dev.parley.client.files.FileUpload;
import dev.parley.client.history.Answer;
import dev.parley.client.network.LinkPreview;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.InboxFilter;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.BlockingEvents;
import dev.parley.shell.Failure;
import dev.parley.shell.LineConsole;
import dev.parley.shell.Printable;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** The interactive chat: sends typed lines and shows new messages. */
final class ChatSession implements Callable<Integer> {

  static final List<String> NAMES =
      List.of(
          "/to",
          "/inbox",
          "/reply",
          "/react",
          "/edit",
          "/delete",
          "/timer",
          "/mute",
          "/unmute",
          "/pin",
          "/unpin",
          "/archive",
          "/unarchive",
          "/devices",
          "/literal",
          "/group",
          "/link",
          "/join",
          "/file",
          "/save",
          "/block",
          "/blocked",
          "/unblock",
          "/newkey",
          "/unencrypted",
          "/help",
          "/quit");

  private static final int PAGE = 50;
  private static final int REQUESTS = 10;
  private static final int RECALLED = 10;
  private static final long JOIN_TIMEOUT_MILLIS = 5_000;
  private static final String HELP =
      """
      /to ADDRESS_OR_CHAT_ID   write to a user or a group
      /inbox                   your conversations
      /reply TEXT              answer the latest message of the others here, and quote it
      /react EMOJI             react to that message; without an emoji, take the reaction back
      /edit TEXT               replace the text of your last message here; /delete deletes it
      /timer [TIME]            let new messages disappear after a time such as 5m or 1d, or: off
      /mute [TIME], /pin, /archive   on all your devices; /unmute, /unpin and /unarchive undo it
      /devices                 list your devices
      /literal TEXT            write without Markdown and mentions
      /group create TITLE      create a group and write to it (/group channel TITLE: a channel)
      /group add|admin|remove ADDRESS, /group title TITLE, /group history on|off, /group members, /group leave
      /link                    make a link to this group; outside of a group, one to you
      /join LINK               join a group by a link
      /file PATH [TEXT]        send a file; /save [ID] saves the latest one, or the one with this id
      /block [ADDRESS]         hide what somebody writes; /unblock ADDRESS undoes it, /blocked lists them
      /newkey ADDRESS          accept the new key of somebody who had this address; in a group, put it in
      /unencrypted TEXT        write so that every node can read it
      /help                    show this help
      /quit                    leave\
      """;

  private final BlockingClient link;
  private final LineConsole screen;
  private final boolean marksRead;
  private final ChatFormat format;

  private volatile Recipient current;

  /** The latest text or file of others that was shown; a reply answers it if its chat is open. */
  private volatile ChatMessage latest;

  /** The last remarks that were shown about the encryption of the open chat. */
  private List<String> remarks = List.of();

  /**
   * @param marksRead whether messages that are shown in the open chat count as read
   */
  ChatSession(BlockingClient link, LineConsole screen, boolean marksRead) {
    this.link = link;
    this.screen = screen;
    this.marksRead = marksRead;
    this.format = new ChatFormat(link);
  }

  /** Runs until the user quits; returns the exit code. */
  @Override
  public Integer call() throws InterruptedException {
    try (BlockingEvents events = link.events(null)) {
      // Wait until the stream is ready before reading the inbox, so that no message is missed.
      events.next();
      greet();
      ChatArrivals arrivals =
          new ChatArrivals(
              link, format, () -> marksRead() ? current : null, this::say, this::shown);
      Thread listener = new Thread(() -> arrivals.show(events), "arrivals");
      listener.setDaemon(true);
      listener.start();
      try {
        return screen.processLines(this::tryToExecute);
      } finally {
        listener.interrupt();
        listener.join(JOIN_TIMEOUT_MILLIS);
      }
    }
  }

  private boolean marksRead() {
    return marksRead && link.settings().readReceipts();
  }

  private void shown(ChatMessage message) {
    if (!message.own()
        && message.content() instanceof Content.Text
        && message.deletedBy() == null
        && message.chat().equals(current)) {
      latest = message;
    }
  }

  private void greet() {
    long unread = inbox().stream().filter(line -> line.unread() > 0).count();
    say("You are " + link.client().address() + ". /help shows what you can type.");
    say(
        unread == 0
            ? "Nothing unread."
            : "Unread messages in "
                + unread
                + (unread == 1 ? " conversation" : " conversations")
                + ": /inbox");
    DeviceLines.notice(link.settings(), "/devices").ifPresent(notice -> say("-- " + notice));
    KeyStatus status = link.await(link.encrypted().keys().check());
    if (!(status instanceof KeyStatus.Ready)) {
      say("-- " + EncryptionFormat.of(status));
    }
  }

  /** The newest conversations, then requests. Two queries, so that requests can't hide the rest. */
  private List<Conversation> inbox() {
    List<Conversation> inbox = new ArrayList<>(newest(InboxFilter.ACCEPTED, PAGE));
    inbox.addAll(newest(InboxFilter.REQUESTS, REQUESTS));
    return inbox;
  }

  private List<Conversation> newest(InboxFilter only, int limit) {
    return page(link.chat().conversations(only, limit, null)).conversations();
  }

  private <T> T page(Future<Answer<T>> asked) {
    Answer<T> answer = link.await(asked);
    ChatFormat.warning(answer).ifPresent(warning -> say("-- " + warning));
    return answer.page();
  }

  /** Runs a line. The chat continues after a failure. */
  private void tryToExecute(String line) {
    try {
      execute(line);
    } catch (RuntimeException e) {
      showError(e);
    }
  }

  private void execute(String line) {
    TypedLine typed = TypedLine.of(line);
    String rest = typed.rest();
    switch (typed.command()) {
      case "" -> {}
      case "/to" -> switchTo(Recipient.parse(rest));
      case "/inbox" -> format.inbox(inbox()).forEach(this::say);
      case "/group" -> group(TypedLine.of(rest));
      case "/link" -> link.await(LinkCommands.link(link.encrypted(), current)).forEach(this::say);
      case "/join" -> join(JoinLink.parse(rest));
      case "/reply" -> send(typed(rest).withReplyTo(latest("reply to")));
      case "/react" -> react(rest.isEmpty() ? "" : EmojiNames.parse(rest));
      case "/edit" -> edit(rest);
      case "/delete" -> delete(rest);
      case "/timer" -> timer(rest);
      case "/mute", "/unmute", "/pin", "/unpin", "/archive", "/unarchive" ->
          say(link.await(ChatSetting.of(typed.command()).apply(link.chat(), partner(), rest)));
      case "/devices" ->
          link.await(DeviceLines.read(link.chat().devices()))
              .forEach(device -> say(DeviceLines.of(device)));
      case "/literal" -> send(Outgoing.of(rest));
      case "/unencrypted" -> send(typed(rest).unencrypted());
      case "/file" -> send(LocalFile.parse(rest));
      case "/save" -> save(rest);
      case "/block" -> block(Address.parse(rest.isEmpty() ? peer() : rest));
      case "/blocked" -> showBlocked();
      case "/newkey" ->
          switchTo(link.await(NewKeyCommands.accept(link.chat(), partner(), Address.parse(rest))));
      case "/unblock" -> unblock(rest);
      case "/help" -> say(HELP);
      default -> send(typed(TypedLine.message(line)));
    }
  }

  private void join(JoinLink by) {
    LinkPreview joined = link.await(LinkCommands.join(link.encrypted(), by));
    say("You joined " + LinkFormat.destination(joined) + '.');
    LinkFormat.chat(by, joined).ifPresent(this::switchTo);
  }

  private Outgoing typed(String text) {
    return Outgoing.of(text)
        .withMarkup(MarkupOption.find(link, partner(), text, warning -> say("-- " + warning)));
  }

  private Hash latest(String verb) {
    ChatMessage original = latest;
    if (original == null || !original.chat().equals(partner())) {
      throw new Failure("there is no message to " + verb);
    }
    return original.id();
  }

  private void react(String emoji) {
    link.await(link.chat().react(partner(), latest("react to"), emoji));
  }

  private void edit(String text) {
    Hash id = new MessageLookup(link, partner()).lastOwn().id();
    link.await(link.chat().edit(partner(), id, text, typed(text).markup()));
    say("Edited.");
  }

  private void delete(String rest) {
    if (!rest.isEmpty()) {
      throw new Failure("/delete takes no text: it deletes your last message");
    }
    ChatMessage last = new MessageLookup(link, partner()).lastOwn();
    link.await(link.chat().delete(partner(), List.of(last.id())));
    say("Deleted your message of " + ChatFormat.date(last.time()) + '.');
  }

  private void timer(String time) {
    if (!time.isEmpty()) {
      link.await(link.chat().setTimer(partner(), TimerText.parse(time)));
    }
    say(TimerText.state(link.await(link.chat().timer(partner()))));
  }

  private void save(String id) {
    MessageLookup lookup = new MessageLookup(link, partner());
    lookup.save(
        lookup.file(id),
        Path.of(""),
        new ProgressLines(this::say),
        (file, saved) -> say("Saved as " + saved));
  }

  private void block(Address user) {
    link.await(link.chat().block(user));
    say(Notices.blocked(user));
  }

  private void unblock(String who) {
    if (who.isEmpty()) {
      showBlocked();
      return;
    }
    link.await(link.chat().unblock(Address.parse(who)));
    say("Unblocked.");
  }

  private void showBlocked() {
    Set<Address> users = link.await(link.chat().blocked());
    say(users.isEmpty() ? Notices.NOBODY_BLOCKED : "You have blocked:");
    users.forEach(user -> say(user.toString()));
  }

  private void send(LocalFile file) {
    try {
      FileUpload upload = file.read();
      upload.onProgress(new ProgressLines(this::say).of(upload.file()));
      send(typed(file.text()).withFile(upload));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void send(Outgoing message) {
    try {
      Sent sent = link.await(link.chat().send(partner(), message));
      List<String> now = EncryptionFormat.remarks(sent);
      if (!now.equals(remarks)) {
        now.forEach(remark -> say("-- " + remark));
        remarks = now;
      }
    } catch (MissingKeysException | NoEncryptionException e) {
      throw EncryptionFormat.advise(e, "/unencrypted TEXT");
    }
  }

  private void switchTo(Recipient recipient) {
    ChatPage page = page(link.chat().messages(recipient, MessageFilter.latest(RECALLED)));
    current = recipient;
    remarks = List.of();
    format.timed(page).forEach(this::say);
    format.blocked(recipient, "/unblock").ifPresent(this::say);
    link.await(NewKeyCommands.notices(link.chat(), recipient)).forEach(line -> say("-- " + line));
    List<ChatMessage> newestFirst = page.messages();
    for (int i = newestFirst.size() - 1; i >= 0; i--) {
      shown(newestFirst.get(i));
    }
    if (marksRead() && page.readPosition() > 0) {
      link.await(link.chat().markRead(recipient, page.readPosition()));
    }
  }

  private void group(TypedLine order) {
    switch (order.command()) {
      case "create" -> create(ChatKind.GROUP, order.rest());
      case "channel" -> create(ChatKind.CHANNEL, order.rest());
      case "members" -> showMembers();
      default ->
          link.await(GroupChanges.run(link.chat().groups(), order, this::group, Address::parse));
    }
  }

  private void showMembers() {
    format.members(link.await(link.encrypted().members(group())).members()).forEach(this::say);
    say(HistorySetting.state(link.await(link.chat().group(group())).hasHistory()));
  }

  private void create(ChatKind kind, String title) {
    Hash chat = link.await(link.chat().groups().create(kind, title)).chat();
    current = new Recipient.Group(chat);
    say("This is " + kind + " " + chat);
  }

  private Recipient partner() {
    if (current == null) {
      throw new Failure("choose a recipient first: /to ADDRESS_OR_CHAT_ID");
    }
    return current;
  }

  private String peer() {
    if (partner() instanceof Recipient.Peer peer) {
      return peer.toString();
    }
    throw new Failure("write an address after it");
  }

  private Hash group() {
    if (partner() instanceof Recipient.Group group) {
      return group.chat();
    }
    throw new Failure("this is not a group; choose one with /to CHAT_ID");
  }

  private void showError(RuntimeException failure) {
    say("!! " + Printable.of(String.valueOf(failure.getMessage())));
  }

  private void say(String text) {
    screen.show(text);
  }
}
