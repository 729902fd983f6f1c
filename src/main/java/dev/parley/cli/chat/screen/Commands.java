package dev.parley.cli.chat.screen;

import dev.parley.base.Malformed;
import dev.parley.cli.link.LinkFormat;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Handles a typed line: sends it as a message, or runs it as a command. */
final class Commands {

  static final List<String> NAMES =
      List.of(
          "/to",
          "/reply",
          "/react",
          "/edit",
          "/delete",
          "/forward",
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
          "/members",
          "/link",
          "/join",
          "/people",
          "/block",
          "/blocked",
          "/unblock",
          "/newkey",
          "/name",
          "/file",
          "/cancel",
          "/save",
          "/unencrypted",
          "/help",
          "/quit");

  private static final List<String> HELP =
      """
      Alt+A               next conversation with unread messages
      Alt+1 … Alt+9       a conversation by its number; Alt+↑ Alt+↓ the one above, below
      Ctrl+K              go to a conversation or a person by name
      Ctrl+F              search; from:NAME, from:me, in:NAME and in:here narrow it
      Ctrl+P              choose a message: react, reply, edit, delete, forward, go to its quote
      PgUp PgDn           read back and forth
      Tab                 complete a name, an @mention, a :reaction: or a command
      Alt+Enter           begin a new line in the message
      ↑                   bring back what you sent last
      Ctrl+L              draw the screen again
      Ctrl+C              clear the line; on an empty one, leave

      **bold** *italic* ~~strike~~ `code`, and at the beginning of a line: > quote, - list, ```
      @name mentions somebody; admins can write @all

      /to WHO             write to somebody: a name, an address or the id of a group
      /reply TEXT         answer the latest message of the others, and quote it
      /react EMOJI        react to it, also by a name such as :+1:; again takes it back
      /edit [TEXT]        change your last message; /delete deletes it for everybody
      /forward WHO        send a copy of the message that you have chosen
      /timer [TIME]       let new messages disappear after a time such as 5m or 1d, or: off
      /mute [TIME]        ring the bell here only if somebody mentions you; /unmute undoes it
      /pin, /archive      list it first, or last; /unpin and /unarchive undo it
      /devices            list your devices
      /literal TEXT       send it without formatting and mentions
      /group create TITLE [ADDRESS…], /group channel TITLE
      /group add WHO, /group admin WHO, /group remove WHO, /group title TITLE, /group leave
      /group history on|off   whether new members see earlier messages
      /members            who is in this group
      /link               make a link to this group; outside of a group, one to you
      /join LINK          join a group by a link
      /people [TEXT]      who is in your private network
      /block [WHO]        hide what somebody writes; /unblock WHO undoes it, /blocked lists them
      /newkey [ADDRESS]   who has a new key here; with the old address, accept it
      /name NAME          what others see as your name
      /file PATH [TEXT]   send a picture or another file
      /save [NUMBER]      save the latest file here, or the one with this number
      /cancel             stop sending and saving files, and drop what waits for a key
      /unencrypted TEXT   send it so that every node can read it
      /quit               leave"""
          .lines()
          .toList();

  /** An address or a chat id. No colleague can take its place by using it as a name. */
  private static final Pattern ID = Pattern.compile("(?i)0x.*|\\p{XDigit}{64}");

  /** A name may be that of a colleague, but the list of colleagues has to be loaded first. */
  private static final class UnknownName extends RuntimeException {

    private static final long serialVersionUID = 1;
  }

  private final EncryptedClient client;
  private final ScreenModel model;
  private final FileCommands files;
  private final MessageCommands messages;

  Commands(EncryptedClient client, ScreenModel model, Path downloads) {
    this.client = client;
    this.model = model;
    this.files = new FileCommands(client, model, downloads);
    this.messages = new MessageCommands(model);
  }

  /** Runs a line; returns false if it ends the program. */
  boolean run(String line) {
    TypedLine typed = TypedLine.of(line);
    String rest = typed.rest();
    Chat open = model.chats.open();
    try {
      switch (typed.command()) {
        case "" -> {}
        case "/quit" -> {
          return false;
        }
        case "/to" -> model.open(model.chats.with(recipient(rest)));
        case "/reply" -> messages.reply(open(), rest);
        case "/react" -> messages.react(open(), rest);
        case "/edit" -> messages.edit(open(), rest);
        case "/delete" -> messages.delete(open(), rest);
        case "/forward" -> messages.forward(open(), model.chats.with(recipient(rest)));
        case "/timer" -> messages.timer(open(), rest);
        case "/mute", "/unmute", "/pin", "/unpin", "/archive", "/unarchive" ->
            model.core.use(
                ChatSetting.of(typed.command())
                    .apply(model.core.client(), open().recipient(), rest),
                done -> model.notice = done);
        case "/devices" -> showDevices();
        case "/literal" -> messages.sendLiteral(open(), Outgoing.of(rest));
        case "/group" -> group(TypedLine.of(rest));
        case "/members" -> showMembers();
        case "/link" -> link();
        case "/join" -> join(JoinLink.parse(rest));
        case "/people" -> model.colleagues.load(() -> showPeople(rest));
        case "/block" -> block(rest);
        case "/blocked" -> showBlocked();
        case "/newkey" -> newKey(open(), rest);
        case "/unblock" -> unblock(rest);
        case "/name" ->
            model.core.use(
                client.setName(rest), done -> model.notice = "Others see it from now on.");
        case "/file" -> files.send(open(), LocalFile.parse(rest));
        case "/cancel" -> files.cancel(open());
        case "/save" -> files.save(open(), rest);
        case "/unencrypted" -> messages.send(open(), Outgoing.of(rest).unencrypted());
        case "/help" -> model.page = HELP;
        default -> {
          Outgoing message = Outgoing.of(TypedLine.message(line));
          messages.send(open(), message);
        }
      }
      // A command that waits for a confirmation has filled the line again.
      if (open != null && model.pane(open).input.isEmpty()) {
        model.pane(open).release();
      }
    } catch (UnknownName e) {
      model.colleagues.load(() -> runAgain(line, open));
    } catch (Malformed e) {
      model.notice = e.getMessage();
      model.input().replace(line);
    }
    return true;
  }

  /** Runs a line that has waited for the list of people, unless the user has gone elsewhere. */
  private void runAgain(String line, Chat open) {
    if (model.chats.open() == open) {
      run(line);
    }
  }

  private void link() {
    Chat open = model.chats.open();
    model.core.use(
        LinkCommands.link(client, open == null ? null : open.recipient()),
        lines -> model.page = lines);
  }

  private void join(JoinLink link) {
    model.core.use(
        LinkCommands.join(client, link),
        joined -> {
          model.core.admitted();
          LinkFormat.chat(link, joined).ifPresent(chat -> model.open(model.core.joined(chat)));
          model.notice = "You joined " + LinkFormat.destination(joined) + '.';
        });
  }

  private void showPeople(String text) {
    List<String> lines =
        model
            .colleagues
            .containing(text)
            .map(one -> one.address() + "  " + Cells.visible(one.name()))
            .toList();
    model.page = lines.isEmpty() ? List.of("Nobody found.") : lines;
  }

  private void showDevices() {
    model.core.use(
        DeviceLines.read(model.core.client().devices()),
        all -> model.page = all.stream().map(DeviceLines::of).toList());
  }

  private Chat open() {
    if (model.chats.open() == null) {
      throw new Malformed("choose a conversation first: Alt+1, Ctrl+K, or /to and an address");
    }
    return model.chats.open();
  }

  private Hash openGroup() {
    if (open().recipient() instanceof Recipient.Group group) {
      return group.chat();
    }
    throw new Malformed("this is not a group");
  }

  private void group(TypedLine order) {
    switch (order.command()) {
      case "create" -> create(ChatKind.GROUP, order.rest());
      case "channel" -> create(ChatKind.CHANNEL, order.rest());
      default ->
          change(GroupChanges.run(client.plain().groups(), order, this::openGroup, this::person));
    }
  }

  private void change(Future<Receipt> change) {
    Chat group = open();
    model.core.use(change, done -> model.core.loadGroup(group));
  }

  /** Creates a group. Addresses after the title are its first members. */
  private void create(ChatKind kind, String text) {
    Deque<String> words = new ArrayDeque<>(List.of(text.split(" ")));
    Map<Address, Role> members = new HashMap<>();
    while (!words.isEmpty() && words.getLast().startsWith("0x")) {
      members.put(Address.parse(words.removeLast()), Role.MEMBER);
    }
    String title = String.join(" ", words);
    if (title.isBlank()) {
      throw new Malformed("give it a title");
    }
    model.core.use(
        client.plain().groups().create(kind, title, members),
        made -> model.open(model.core.created(made, kind, title)));
  }

  private void showMembers() {
    openGroup();
    List<String> lines = new ArrayList<>();
    for (Map.Entry<Address, Role> member : open().members().entrySet()) {
      String role = member.getValue() == Role.ADMIN ? "admin   " : "        ";
      lines.add(role + member.getKey() + "  " + model.names.of(member.getKey()));
    }
    lines.sort(null);
    lines.add(HistorySetting.state(open().hasHistory()));
    model.page = lines;
  }

  private void block(String who) {
    Address user = person(who.isEmpty() ? open().recipient().toString() : who);
    model.core.use(model.core.block(user), done -> model.notice = Notices.blocked(user));
  }

  /** Unblocks a user, or lists the blocked users if none is named. */
  private void unblock(String who) {
    if (who.isEmpty()) {
      showBlocked();
    } else {
      model.core.use(model.core.unblock(person(who)), done -> {});
    }
  }

  private void newKey(Chat chat, String old) {
    ChatClient chats = model.core.client();
    if (old.isEmpty()) {
      model.core.use(
          NewKeyCommands.notices(chats, chat.recipient()),
          lines ->
              model.page =
                  lines.isEmpty()
                      ? List.of("Nobody has a new key here.")
                      : lines.stream()
                          .flatMap(line -> Stream.of(line.split("(?<=\\.) ")))
                          .toList());
      return;
    }
    Address earlier = Address.parse(old);
    model.core.use(
        NewKeyCommands.accept(chats, chat.recipient(), earlier),
        next -> {
          model.open(next instanceof Recipient.Peer ? model.core.continued(earlier, next) : chat);
          model.notice = "It goes on with the new key.";
        });
  }

  private void showBlocked() {
    List<String> lines =
        model.chats.blocked().stream()
            .map(user -> user + "  " + model.names.evenIfBlocked(user))
            .toList();
    model.page = lines.isEmpty() ? List.of(Notices.NOBODY_BLOCKED) : lines;
  }

  private Address person(String who) {
    if (recipient(who) instanceof Recipient.Peer peer) {
      return peer.address();
    }
    throw new Malformed("this is a group, not a person");
  }

  /** Finds somebody by name, address or id. */
  private Recipient recipient(String who) {
    if (who.isEmpty()) {
      throw new Malformed("write a name or an address after it");
    }
    if (who.equalsIgnoreCase(Names.NOTES)) {
      return new Recipient.Peer(model.self);
    }
    List<Recipient> named =
        model.chats.sorted().stream()
            .filter(chat -> model.names.of(chat).equalsIgnoreCase(who))
            .map(chat -> chat.recipient())
            .collect(Collectors.toCollection(ArrayList::new));
    Chat open = model.chats.open();
    if (open != null) {
      open.members().keySet().stream()
          .filter(member -> model.names.evenIfBlocked(member).equalsIgnoreCase(who))
          .map(Recipient.Peer::new)
          .filter(member -> !named.contains(member))
          .forEach(named::add);
    }
    if (named.isEmpty() && !ID.matcher(who).matches()) {
      if (!model.colleagues.isFresh()) {
        throw new UnknownName();
      }
      model.colleagues.named(who).forEach(person -> named.add(new Recipient.Peer(person)));
    }
    if (named.size() > 1) {
      throw new Malformed(named.size() + " have this name; use the address");
    }
    return named.isEmpty() ? Recipient.parse(who) : named.get(0);
  }
}
