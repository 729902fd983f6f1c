package dev.parley.cli.chat;

import dev.parley.client.Attachment;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.ConversationPage.Preview;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.MessagePage.Rejected;
import dev.parley.client.Receipt;
import dev.parley.client.e2ee.KeyRequest;
import dev.parley.client.e2ee.Protection;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Message;
import dev.parley.protocol.ReadPosition;
import dev.parley.shell.BlockingClient;
import dev.parley.shell.Printable;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;

/** Formats chats for people. Text from others is made {@link Printable}. */
final class ChatFormat {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm");
  private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private final BlockingClient link;
  private final Address self;

  ChatFormat(BlockingClient link) {
    this.link = link;
    this.self = link.client().address();
  }

  String timed(ReadMessage read) {
    return line(TIME, read, link.names(List.of(read.message().author())));
  }

  /** The lines of a page with the time of day. */
  List<String> timed(ReadPage page) {
    return lines(TIME, page, page.page().peerRead());
  }

  /**
   * The lines of a page with dates.
   *
   * @param peerRead how far the peer has read, null for a page that does not say so
   */
  List<String> dated(ReadPage page, ReadPosition peerRead) {
    return lines(DATE, page, peerRead);
  }

  /** The oldest message first. A line below the user's last one says that the peer has read it. */
  private List<String> lines(DateTimeFormatter form, ReadPage page, ReadPosition peerRead) {
    List<String> lines = new ArrayList<>();
    Map<Address, String> names =
        link.names(page.messages().stream().map(read -> read.message().author()).toList());
    boolean isLastOwn = true;
    for (ReadMessage read : page.messages()) {
      Message message = read.record();
      if (isLastOwn && message.author().equals(self)) {
        isLastOwn = false;
        if (peerRead != null && peerRead.position() >= message.hlc()) {
          // The time of a position says only when the message at that position was read.
          boolean isTimeKnown = peerRead.position() == message.hlc();
          lines.add(isTimeKnown ? "Read " + time(form, peerRead.ts()) : "Read");
        }
      }
      if (!read.isSilent()) {
        lines.add(line(form, read, names));
      }
    }
    page.rejected().forEach(rejected -> lines.add(rejected(rejected)));
    Collections.reverse(lines);
    return lines;
  }

  static String date(Instant time) {
    return time(DATE, time.toEpochMilli());
  }

  private String line(DateTimeFormatter form, ReadMessage read, Map<Address, String> names) {
    Message message = read.message();
    boolean isReadable = !(read.protection() instanceof Protection.Unreadable);
    return time(form, message.signed().originTs())
        + ' '
        + name(message.author(), names)
        + "> "
        + (isReadable ? text(read) : "")
        + EncryptionFormat.remark(read);
  }

  private String text(ReadMessage read) {
    if (KeyRequest.of(read).isPresent()) {
      return keyRequest(read.message());
    }
    Message message = read.message();
    String text = Printable.of(message.text());
    Optional<Attachment> file = MessageFile.in(read);
    if (file.isPresent()) {
      return (text + ' ' + Printable.of(file.get().label()) + ' ' + MessageFile.id(message))
          .strip();
    } else if (message.type() == 0 && (message.control().isEmpty() || !text.isEmpty())) {
      return text;
    }
    String extra = "[type " + message.type() + ", " + message.control().length() + " bytes]";
    return text.isEmpty() ? extra : text + ' ' + extra;
  }

  /** Describes a request for keys, with the whole command that grants it. */
  private String keyRequest(Message request) {
    if (request.author().equals(self)) {
      return "[asked for the keys of earlier messages]";
    }
    String group = request.kind() == ChatKind.DM ? "" : request.chat() + " ";
    return "[asks for the keys of earlier messages: parley chat keys give "
        + group
        + request.author()
        + "]";
  }

  /**
   * Returns "you", or a shortened address and the name. The address comes first because users
   * choose their own names, and could otherwise impersonate somebody else.
   */
  private String name(Address address, Map<Address, String> names) {
    if (address.equals(self)) {
      return "you";
    }
    String text = address.toString();
    String part = text.substring(0, 8) + '…' + text.substring(text.length() - 4);
    String name = names.get(address);
    return name == null ? part : part + ' ' + Printable.of(name);
  }

  /** Quotes untrusted text, so that it cannot imitate the columns next to it. */
  private static String quoted(String text) {
    return '"' + Printable.of(text).replace('"', '\'') + '"';
  }

  static String rejected(Rejected rejected) {
    return "!! the node sent something whose signature is wrong: "
        + Printable.of(rejected.id() + " " + rejected.reason());
  }

  /** The lines of an inbox. Requests come last, under a heading. */
  List<String> inbox(List<Conversation> conversations) {
    List<String> lines = new ArrayList<>();
    List<Conversation> accepted = conversations.stream().filter(Conversation::accepted).toList();
    Map<Address, String> names = link.names(accepted.stream().flatMap(ChatFormat::users).toList());
    accepted.forEach(line -> lines.add(inbox(line, names)));
    if (lines.size() < conversations.size()) {
      lines.add("Not answered yet:");
      // No names are shown: a stranger could use the name of a friend.
      conversations.stream()
          .filter(line -> !line.accepted())
          .forEach(line -> lines.add(inbox(line, Map.of())));
    }
    return lines;
  }

  private static Stream<Address> users(Conversation line) {
    return line.peer() != null
        ? Stream.of(line.peer())
        : Stream.ofNullable(line.last()).map(Preview::author);
  }

  private String inbox(Conversation line, Map<Address, String> names) {
    StringBuilder text = new StringBuilder();
    long ms = line.last() == null ? Hlc.physicalMs(line.lastHlc()) : line.last().ts();
    text.append(ms == 0 ? " ".repeat(16) : time(DATE, ms)).append("  ");
    String unread = line.unread() + (line.unreadCapped() ? "+" : "");
    text.append(line.unread() == 0 ? " ".repeat(12) : String.format("%5s unread", unread));
    text.append("  ").append(line.recipient());
    String title = line.peer() == null ? line.title() : names.getOrDefault(line.peer(), "");
    if (!title.isEmpty()) {
      text.append(' ').append(quoted(title));
    }
    if (line.last() != null) {
      // The name of a dialog's peer is the title.
      Map<Address, String> shown = line.peer() == null ? names : Map.of();
      text.append("  ").append(name(line.last().author(), shown)).append("> ");
      String said = line.last().content().summary();
      String instead = line.last().type() == 0 ? "[encrypted]" : "[no text]";
      text.append(said.isEmpty() ? instead : Printable.of(said));
    }
    return text.toString();
  }

  List<String> members(List<Member> members) {
    Map<Address, String> names = link.names(members.stream().map(Member::address).toList());
    return members.stream()
        .map(member -> member(member) + name(names.get(member.address())))
        .toList();
  }

  private static String name(String name) {
    return name == null ? "" : "  " + quoted(name);
  }

  private static String member(Member member) {
    String role = member.rank() > 0 ? "admin " + member.rank() : member.role().toString();
    String since = time(DATE, Hlc.physicalMs(member.since()));
    String by = member.addedBy().equals(member.address()) ? "" : " by " + member.addedBy();
    String read = member.read() == null ? "" : ", last read " + time(DATE, member.read().ts());
    return "%s  %-9s since %s%s%s".formatted(member.address(), role, since, by, read);
  }

  static String receipt(Receipt receipt) {
    return Printable.of(receipt.status()) + ' ' + receipt.key();
  }

  private static String time(DateTimeFormatter form, long ms) {
    // ZoneId.systemDefault() would read Java's time zone database a second time.
    return form.format(localTime(ms, TimeZone.getDefault()));
  }

  /** Converts a signed time, which may be out of range. */
  static OffsetDateTime localTime(long ms, TimeZone zone) {
    long time = Math.min(ms, 253_402_300_799_999L);
    ZoneOffset offset = ZoneOffset.ofTotalSeconds(zone.getOffset(time) / 1000);
    return Instant.ofEpochMilli(time).atOffset(offset);
  }
}
