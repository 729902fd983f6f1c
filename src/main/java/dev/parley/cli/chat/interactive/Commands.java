package dev.parley.cli.chat.interactive;

import dev.parley.base.Malformed;
import dev.parley.cli.chat.text.ChatSetting;
import dev.parley.cli.chat.text.ContentText;
import dev.parley.cli.chat.text.DeviceLines;
import dev.parley.cli.chat.text.GroupInfoText;
import dev.parley.cli.chat.text.HistorySetting;
import dev.parley.cli.chat.text.ListedGroupText;
import dev.parley.cli.chat.text.NewKeyCommands;
import dev.parley.cli.shell.Printable;
import dev.parley.client.Receipt;
import dev.parley.client.Recipient;
import dev.parley.client.chat.Chat;
import dev.parley.client.chat.ChatClient;
import dev.parley.client.chat.ChatMessage;
import dev.parley.client.chat.Names;
import dev.parley.client.chat.Outgoing;
import dev.parley.client.network.NetworkClient;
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
public final class Commands {

  /** An address or a chat id. No colleague can take its place by using it as a name. */
  private static final Pattern ID = Pattern.compile("(?i)0x.*|\\p{XDigit}{64}");

  /** A name may be that of a colleague, but the list of colleagues has to be loaded first. */
  private static final class UnknownName extends RuntimeException {

    private static final long serialVersionUID = 1;
  }

  final MessageCommands messages;
  final FileCommands files;
  final LinkCommands links;

  private final InteractiveModel model;
  private final ChatClient client;

  /**
   * @param downloads the directory for files that the user saves
   */
  public Commands(InteractiveModel model, Path downloads) {
    this.model = model;
    this.client = model.core.client();
    this.messages = new MessageCommands(model);
    this.files = new FileCommands(model, downloads);
    this.links = new LinkCommands(model);
  }

  /** Runs a line; returns false if it ends the program. */
  public boolean run(String line) {
    Chat open = model.chats.open();
    String stripped = line.strip();
    try {
      if (line.startsWith("/") || SlashCommand.NAMES.contains(stripped.split("\\s", 2)[0])) {
        SlashCommand command = SlashCommand.of(stripped);
        command.run(this, stripped);
        if (command == SlashCommand.QUIT) {
          return false;
        }
      } else if (!stripped.isEmpty()) {
        messages.send(Outgoing.of(line));
      }
      if (open != null) {
        model.accepted(open);
      }
    } catch (UnknownName e) {
      model.colleagues.load(() -> runAgain(line, open));
    } catch (Malformed e) {
      model.rejected(line, e.getMessage());
    }
    return true;
  }

  /** Runs a line that has waited for the list of people, unless the user has gone elsewhere. */
  private void runAgain(String line, Chat open) {
    if (model.chats.open() == open) {
      run(line);
    }
  }

  void to(String who) {
    try {
      model.open(model.chats.with(recipient(who)));
    } catch (Malformed unknown) {
      model.leaving();
      throw unknown;
    }
  }

  void forward(String who) {
    messages.forward(model.chats.with(recipient(who)));
  }

  void set(ChatSetting setting, String time) {
    model.core.use(setting.apply(client, model.requireOpen().recipient(), time), model::tell);
  }

  void setName(String name) {
    model.core.use(
        client.encrypted().setName(name), done -> model.tell("Others see it from now on."));
  }

  void showHelp() {
    List<String> lines = new ArrayList<>(model.help());
    for (SlashCommand command : SlashCommand.values()) {
      lines.add("%-18s  %s".formatted(command.usage(), command.help()));
    }
    model.show(lines);
  }

  void showInbox() {
    show(model.chats.sorted().stream().map(this::inboxLine).toList(), "Nobody here yet.");
  }

  private String inboxLine(Chat chat) {
    String count = chat.unread() + (chat.isUnreadCapped() ? "+" : "");
    return Printable.quoted(model.names.of(chat))
        + (chat.isRequest() ? ", message request" : "")
        + (chat.unread() > 0 ? ", " + count + " unread" : "")
        + (chat.hasUnreadMention() ? ", mentions you" : "")
        + ", "
        + chat.recipient();
  }

  void showPeople(String text) {
    model.colleagues.load(
        () ->
            show(
                model
                    .colleagues
                    .containing(text)
                    .map(one -> one.address() + "  " + one.name())
                    .toList(),
                "Nobody found."));
  }

  void showListed() {
    model.core.use(
        client.network().listedGroups(),
        all ->
            show(
                ListedGroupText.byTitle(all).stream().map(ListedGroupText::line).toList(),
                ListedGroupText.NONE));
  }

  void join(String typed) {
    if (ListedGroupText.isLink(typed)) {
      links.join(typed);
      return;
    }
    model.leaving();
    NetworkClient network = client.network();
    model.core.use(
        network
            .listedGroups()
            .map(all -> ListedGroupText.find(all, typed))
            .compose(group -> network.joinListed(group.chat()).map(group)),
        group -> model.open(model.joined(group)));
  }

  void showDevices() {
    model.core.use(
        DeviceLines.read(client.devices()),
        all -> model.show(all.stream().map(DeviceLines::of).toList()));
  }

  private void show(List<String> lines, String ifEmpty) {
    model.show(lines.isEmpty() ? List.of(ifEmpty) : lines);
  }

  private Hash openGroup() {
    if (model.requireOpen().recipient() instanceof Recipient.Group group) {
      return group.chat();
    }
    throw new Malformed("this is not a group");
  }

  void add(String who, Role role) {
    change(client.groups().add(openGroup(), person(who), role));
  }

  void remove(String who) {
    change(client.groups().remove(openGroup(), person(who)));
  }

  void setTitle(String title) {
    change(client.groups().setTitle(openGroup(), title));
  }

  void setHistory(String onOrOff) {
    change(client.groups().setHistory(openGroup(), HistorySetting.parse(onOrOff)));
  }

  void setDescription(String text) {
    change(client.groups().setDescription(openGroup(), text));
  }

  void pin() {
    change(client.pin(openGroup(), messages.toPin(true)));
  }

  void unpin() {
    change(client.unpin(openGroup(), messages.toPin(false)));
  }

  void showAbout() {
    Chat group = model.requireOpen();
    model.core.use(
        client.pinned(openGroup()),
        pinned -> {
          List<String> lines = new ArrayList<>(GroupInfoText.description(group.description()));
          for (ChatMessage one : pinned) {
            String words = ContentText.summary(one.content(), model.names::of);
            lines.add(
                GroupInfoText.PINNED + model.names.of(one.author()) + "> " + Printable.of(words));
          }
          show(lines, "This group has no description and no pinned message.");
        });
  }

  void leave() {
    change(client.groups().leave(openGroup()));
  }

  private void change(Future<Receipt> change) {
    Chat group = model.requireOpen();
    model.core.use(change, done -> model.core.loadGroup(group));
  }

  /** Creates a group. Addresses after the title are its first members. */
  void create(ChatKind kind, String text) {
    Deque<String> words = new ArrayDeque<>(List.of(text.split(" ")));
    Map<Address, Role> members = new HashMap<>();
    while (!words.isEmpty() && words.getLast().startsWith("0x")) {
      members.put(Address.parse(words.removeLast()), Role.MEMBER);
    }
    model.leaving();
    String title = String.join(" ", words);
    if (title.isBlank()) {
      throw new Malformed("give it a title");
    }
    model.core.use(
        client.groups().create(kind, title, members),
        made -> model.open(model.core.created(made, kind, title)));
  }

  void showMembers() {
    openGroup();
    List<String> lines = new ArrayList<>();
    for (Map.Entry<Address, Role> member : model.requireOpen().members().entrySet()) {
      String role = member.getValue() == Role.ADMIN ? "admin   " : "        ";
      lines.add(role + member.getKey() + "  " + model.names.of(member.getKey()));
    }
    lines.sort(null);
    lines.add(HistorySetting.state(model.requireOpen().hasHistory()));
    model.show(lines);
  }

  void block(String who) {
    Address user = person(who.isEmpty() ? model.requireOpen().recipient().toString() : who);
    model.core.use(
        model.core.block(user),
        done -> model.tell("Blocked. They don't learn of it. To undo it: /unblock " + user));
  }

  /** Unblocks a user, or lists the blocked users if none is named. */
  void unblock(String who) {
    if (who.isEmpty()) {
      showBlocked();
    } else {
      model.core.use(model.core.unblock(person(who)), done -> model.tell("Unblocked."));
    }
  }

  void newKey(String old) {
    Chat chat = model.requireOpen();
    if (old.isEmpty()) {
      model.core.use(
          NewKeyCommands.notices(client, chat.recipient(), one -> "/newkey " + one.old()),
          lines ->
              show(
                  lines.stream().flatMap(line -> Stream.of(line.split("(?<=\\.) "))).toList(),
                  "Nobody has a new key here."));
      return;
    }
    Address earlier = Address.parse(old);
    model.core.use(
        NewKeyCommands.accept(client, chat.recipient(), earlier),
        next -> {
          model.open(next instanceof Recipient.Peer ? model.core.continued(earlier, next) : chat);
          model.tell("It goes on with the new key.");
        });
  }

  void showBlocked() {
    List<String> lines =
        model.chats.blocked().stream()
            .map(user -> user + "  " + model.names.evenIfBlocked(user))
            .toList();
    show(lines, "You have blocked nobody.");
  }

  private Address person(String who) {
    if (recipient(who) instanceof Recipient.Peer peer) {
      return peer.address();
    }
    throw new Malformed("this is a group, not a person");
  }

  /** Finds somebody by name, address or id. */
  private Recipient recipient(String who) {
    if (who.equalsIgnoreCase(Names.NOTES)) {
      return new Recipient.Peer(model.self);
    }
    List<Recipient> named =
        model.chats.sorted().stream()
            .filter(chat -> Names.matches(model.names.of(chat), who))
            .map(chat -> chat.recipient())
            .collect(Collectors.toCollection(ArrayList::new));
    Chat open = model.chats.open();
    if (open != null) {
      open.members().keySet().stream()
          .filter(member -> Names.matches(model.names.evenIfBlocked(member), who))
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
    if (named.isEmpty() && !ID.matcher(who).matches()) {
      throw new Malformed("no person and no group is called " + who);
    }
    return named.isEmpty() ? Recipient.parse(who) : named.get(0);
  }
}
