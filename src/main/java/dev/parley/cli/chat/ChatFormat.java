package dev.parley.cli.chat;

import static java.util.Objects.requireNonNull;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.GroupInfoText;
import dev.parley.cli.chat.text.MessageLines;
import dev.parley.cli.chat.text.Notices;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Printable;
import dev.parley.cli.shell.TimeText;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.LiveEvent;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatEvent;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.ChatPage;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.ReadReceipt;
import dev.parley.client.chat.ReadResult;
import dev.parley.client.content.Content;
import dev.parley.client.content.Mention;
import dev.parley.client.devices.SharedSettings;
import dev.parley.client.e2ee.NewReader;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.OpType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Formats chats for people. Text from others is made [Printable].
final class ChatFormat {

  private final BlockingClient link;
  private final Address self;

  ChatFormat(BlockingClient link) {
    this.link = link;
    this.self = link.client().address();
  }

  /// The lines of a page with dates, the oldest message first.
  ///
  /// @param peerRead how far the peer has read
  List<String> dated(
      ChatPage page, @Nullable ReadPosition peerRead, boolean withIds, List<Hash> pins) {
    List<String> lines = new ArrayList<>();
    page.rejected().forEach(rejected -> lines.addFirst(rejected(rejected)));
    MessageLines format = linesFor(page.messages());
    lines.addAll(
        format.page(
            page.messages().stream().sorted().toList(),
            page.next() != null,
            one ->
                (withIds ? MessageLookup.id(one.id()) + ' ' : "")
                    + (one.isPinnedBy(pins) ? GroupInfoText.PINNED : ""),
            own ->
                peerRead == null ? Optional.empty() : ReadReceipt.of(peerRead, own.hlc(), kept())));
    return lines;
  }

  /// The lines of a page, in which each message begins with its id.
  List<String> withIds(ChatPage page) {
    return dated(page, null, true, List.of());
  }

  /// The lines of one message, which begins with its id.
  List<String> withId(ChatMessage message) {
    return linesFor(List.of(message)).of(MessageLookup.id(message.id()) + ' ', message);
  }

  private MessageLines linesFor(List<ChatMessage> messages) {
    Map<Address, String> names =
        link.names(messages.stream().flatMap(message -> message.users().stream()).toList());
    return new MessageLines(
        self,
        user -> name(user, names),
        one -> ' ' + MessageLookup.id(one.id()),
        link.chat().skipped());
  }

  /// Describes a reaction, a vote, an edit, a delete or a new timer, after the ids of its targets.
  String change(ChatMessage change) {
    Map<Address, String> names = link.names(change.users());
    String targets =
        change.content().targets().stream()
            .map(id -> MessageLookup.id(id) + ": ")
            .collect(Collectors.joining());
    return targets + ContentText.change(change, user -> name(user, names));
  }

  /// Describes an event if it changes the members or settings of the given group.
  Optional<String> groupChange(LiveEvent event, @Nullable Recipient group) {
    if (!(event instanceof GroupChangeImpl change
        && new Recipient.Group(change.op().chat()).equals(group))) {
      return Optional.empty();
    } else if (change.standing() == null) {
      return Optional.of(Notices.NOT_MEMBER);
    }
    return link.await(link.chat().update(change).otherwise(Optional.empty()))
        .map(update -> {
          Map<Address, String> names = link.names(update.users());
          return update.describe(user -> name(user, names));
        });
  }

  /// The name of a chat and a part of its id. A stranger's chat gets its whole id and no name.
  String title(Recipient chat) {
    if (!link.await(link.chat().isAccepted(chat).otherwise(link.settings().isAccepted(chat, 0)))) {
      return chat.toString();
    }
    String name =
        chat instanceof Recipient.Peer peer
            ? link.names(List.of(peer.address())).getOrDefault(peer.address(), "")
            : link.await(link.chat().knownGroup(chat.chat(self)))
                .map(GroupDetails::title)
                .orElse("");
    return title(chat, name);
  }

  private static String title(Recipient chat, String name) {
    return name.isEmpty()
        ? chat.toString()
        : Printable.quoted(name) + " (" + Names.shortened(chat.toString()) + ')';
  }

  /// Returns the warnings to show before the user writes in a chat: about a block, and about
  /// changed keys.
  List<String> warnings(Recipient chat) {
    return Stream.concat(blocked(chat).stream(), NewKeysCommand.notices(link, chat).stream())
        .toList();
  }

  /// A line for each new reader of a group about whom the user has not been told yet.
  List<String> newReaders(@Nullable Recipient chat) {
    if (!(chat instanceof Recipient.Group group)) {
      return List.of();
    }
    List<NewReader> readers =
        link.await(link.encrypted().takeNewReaders(group.chat(), user -> !user.equals(self)));
    if (readers.isEmpty()) {
      return List.of();
    }
    Map<Address, String> names = link.names(readers.stream().map(NewReader::user).toList());
    return readers.stream().map(one -> describe(one, names.getOrDefault(one.user(), ""))).toList();
  }

  private static String describe(NewReader reader, String name) {
    return (name.isEmpty() ? "" : Printable.quoted(name) + ' ')
        + reader.user()
        + " got access to this group (noticed "
        + TimeText.date(reader.learned())
        + (reader.isReader() ? ")." : "), and no longer has it.");
  }

  private Duration kept() {
    return link.await(
        link.client().status().map(ReadReceipt::retentionOf).otherwise(Limits.RETENTION));
  }

  /// Explains that a dialog is hidden, if its peer is blocked.
  Optional<String> blocked(Recipient with) {
    return with instanceof Recipient.Peer peer
            && link.await(link.chat().blocked()).contains(peer.address())
        ? Optional.of(Notices.hidden(with))
        : Optional.empty();
  }

  /// Returns a warning if a read has fallen back to local data.
  static Optional<String> warning(ReadResult<?> answer) {
    if (answer.failure() == null) {
      return Optional.empty();
    }
    String reason = Printable.of(FailureText.of(answer.failure()));
    return Optional.of(
        reason + (reason.endsWith("?") ? "" : ".") + " This is what you have read before.");
  }

  /// Returns "you", or a shortened address and the name. The address comes first because users
  /// choose their own names, and could otherwise impersonate somebody else.
  private String name(Address address, Map<Address, String> names) {
    if (address.equals(self)) {
      return "you";
    }
    String part = Names.shortened(address.toString());
    String name = names.get(address);
    return name == null ? part : part + ' ' + Printable.of(name);
  }

  private static String rejected(Rejected rejected) {
    return "!! not shown: " + Printable.of(rejected.id() + " " + rejected.reason());
  }

  /// The lines of an inbox. The chats of strangers come last, under a heading.
  List<String> inbox(List<Conversation> conversations) {
    Map<Boolean, List<Conversation>> byRequest = partitionByRequest(conversations);
    List<Conversation> chats = requireNonNull(byRequest.get(false));
    List<Conversation> requests = byRequest.get(true);
    Map<Address, String> names = link.names(chats.stream().flatMap(ChatFormat::users).toList());
    Set<Recipient> mentioned = UnreadMentions.in(link, chats);
    List<String> lines = new ArrayList<>();
    SharedSettings settings = link.settings();
    Instant now = Instant.ofEpochMilli(link.client().nowMs());
    chats.stream()
        .sorted(
            Comparator.comparingLong(line -> settings.rank(line.recipient(), line.lastHlc(), now)))
        .forEach(line ->
            lines.add(
                inbox(
                    line,
                    names,
                    mentioned.contains(line.recipient()),
                    marks(line, settings, now))));
    if (!requireNonNull(requests).isEmpty()) {
      lines.add("Message requests:");
      // Message requests show no names, since a stranger could impersonate a friend.
      requests.forEach(line -> lines.add(inbox(line, Map.of(), false, marks(line, settings, now))));
    }
    return lines;
  }

  /// A short line for each chat, with the name by which it can be opened.
  List<String> chats(List<Conversation> conversations) {
    Map<Boolean, List<Conversation>> byRequest = partitionByRequest(conversations);
    Map<Address, String> names =
        link.names(
            requireNonNull(byRequest.get(false)).stream()
                .map(Conversation::peer)
                .filter(Objects::nonNull)
                .toList());
    List<String> lines = new ArrayList<>();
    for (Conversation chat : requireNonNull(byRequest.get(false))) {
      String name = chat.peer() == null ? chat.title() : names.getOrDefault(chat.peer(), "");
      lines.add(unread(chat) + "  " + title(chat.recipient(), name));
    }
    requireNonNull(byRequest.get(true))
        .forEach(chat -> lines.add(unread(chat) + "  " + chat.recipient() + " (message request)"));
    return lines;
  }

  private Map<Boolean, List<Conversation>> partitionByRequest(List<Conversation> conversations) {
    List<Recipient> unanswered =
        conversations.stream()
            .filter(line -> !line.accepted())
            .map(Conversation::recipient)
            .toList();
    // If no node is reachable, all unaccepted chats are shown as message requests.
    Set<Recipient> known = link.await(link.chat().fromCoMembers(unanswered).otherwise(Set.of()));
    return conversations.stream()
        .collect(
            Collectors.partitioningBy(
                line -> !line.accepted() && !known.contains(line.recipient())));
  }

  private static String unread(Conversation chat) {
    String count = chat.unread() + (chat.unreadCapped() ? "+" : "");
    return chat.unread() == 0 ? " ".repeat(12) : String.format(Locale.ROOT, "%5s unread", count);
  }

  /// Returns labels for the user's settings of a chat, such as muted or pinned.
  static List<String> marks(Conversation line, SharedSettings settings, Instant now) {
    List<String> marks = new ArrayList<>();
    if (settings.pinnedAt(line.recipient()).isPresent()) {
      marks.add("pinned");
    }
    if (settings.isMuted(line.recipient(), now)) {
      marks.add("muted");
    }
    if (settings.isArchived(line.recipient(), line.lastHlc(), now)) {
      marks.add("archived");
    }
    return marks;
  }

  private static Stream<Address> users(Conversation line) {
    return line.peer() != null
        ? Stream.of(line.peer())
        : Stream.ofNullable(line.last())
            .flatMap(last -> Stream.concat(Stream.of(last.author()), mentioned(last.content())));
  }

  static Stream<Address> mentioned(Content content) {
    return content.markup().mentions().stream().filter(one -> !one.isAll()).map(Mention::user);
  }

  /// A result of a search: first the chat, as the recipient for a reply, then the message.
  String found(ChatMessage found, Map<Address, String> names) {
    return String.format(
        Locale.ROOT,
        "%s %s %s> %s",
        found.chat(),
        TimeText.date(found.time()),
        found.own() ? "you" : found.author(),
        Printable.of(summary(found.chat(), found.id(), () -> summary(found.content(), names))));
  }

  private String inbox(
      Conversation line, Map<Address, String> names, boolean isMentioned, List<String> marks) {
    StringBuilder text = new StringBuilder();
    long ms = line.activityMs();
    text.append(ms == 0 ? " ".repeat(16) : TimeText.date(ms)).append("  ");
    text.append(unread(line));
    text.append(isMentioned ? " @ " : "   ").append(line.recipient());
    String title = line.peer() == null ? line.title() : names.getOrDefault(line.peer(), "");
    if (self.equals(line.peer())) {
      text.append(' ').append(Names.NOTES);
    } else if (!title.isEmpty()) {
      text.append(' ').append(Printable.quoted(title));
    }
    if (!marks.isEmpty()) {
      text.append(" (").append(String.join(", ", marks)).append(')');
    }
    if (line.last() != null) {
      // Omits the author's name in a dialog, where the title already shows it.
      Map<Address, String> shown = line.peer() == null ? names : Map.of();
      text.append("  ").append(name(line.last().author(), shown)).append("> ");
      Preview last = line.last();
      String said = summary(line.recipient(), last.id(), () -> summary(last.content(), names));
      String instead =
          line.last().type() == Content.Type.TEXT.number() ? "[encrypted]" : "[no text]";
      text.append(said.isEmpty() ? instead : Printable.of(said));
    }
    return text.toString();
  }

  private String summary(Recipient chat, Hash id, Supplier<String> render) {
    return link.chat().skipped().attempt(chat.chat(self), id, render).orElse("[not shown]");
  }

  private String summary(Content last, Map<Address, String> names) {
    return switch (last.type()) {
      case DELETE -> "[deleted]";
      case TIMER -> ContentText.of(last, "");
      default -> ContentText.summary(last, user -> name(user, names));
    };
  }

  List<String> members(List<Member> members) {
    Map<Address, String> names = link.names(members.stream().map(Member::address).toList());
    return members.stream()
        .map(member -> member(member) + name(names.get(member.address())))
        .toList();
  }

  private static String name(@Nullable String name) {
    return name == null ? "" : "  " + Printable.quoted(name);
  }

  private static String member(Member member) {
    String role = member.rank() > 0 ? "admin " + member.rank() : member.role().toString();
    String since = TimeText.date(Hlc.physicalMs(member.since()));
    String by =
        member.addedBy().equals(member.address())
            ? ""
            : " by " + (member.inviter() == null ? "" : "a link of ") + member.invitedBy();
    String read = member.read() == null ? "" : ", last read " + TimeText.date(member.read().ts());
    return String.format(
        Locale.ROOT, "%s  %-9s since %s%s%s", member.address(), role, since, by, read);
  }

  static String receipt(Receipt receipt) {
    return Printable.of(receipt.status()) + ' ' + receipt.key();
  }

  static boolean changesNetworkSettings(ChatEvent event) {
    return event instanceof ChatEvent.Other it
        && it.event() instanceof GroupChangeImpl change
        && change.isOfNetwork()
        && change.op().type() == OpType.CONFIGURE;
  }

  static boolean isAdd(ChatEvent event) {
    return event instanceof ChatEvent.Other it
        && it.event() instanceof GroupChangeImpl change
        && change.op().type() == OpType.ADD;
  }
}
