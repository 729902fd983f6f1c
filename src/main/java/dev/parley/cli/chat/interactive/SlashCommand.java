package dev.parley.cli.chat.interactive;

import dev.parley.base.Malformed;
import dev.parley.cli.chat.text.ChatSetting;
import dev.parley.client.chat.Outgoing;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The commands of the interactive chat. Parsing, help and completion read this table, and a test
 * compares the documentation with it. {@code GROUP_ADD} is typed as {@code /group add}.
 */
public enum SlashCommand {
  TO("WHO", "write to somebody: a name, an address or the id of a group", Commands::to),
  INBOX("", "list your conversations", (commands, none) -> commands.showInbox()),
  REPLY(
      "TEXT",
      "answer the latest message of the others, and quote it",
      (commands, text) -> commands.messages.reply(text)),
  REACT(
      "[EMOJI]",
      "react to it, also by a name such as :+1:; again takes it back",
      (commands, emoji) -> commands.messages.react(emoji)),
  FORWARD("WHO", "send somebody a copy of it", Commands::forward),
  EDIT("[TEXT]", "change your last message", (commands, text) -> commands.messages.edit(text)),
  DELETE("", "delete it for everybody", (commands, none) -> commands.messages.delete()),
  POLL(
      "QUESTION | OPTION | OPTION…",
      "send a poll",
      (commands, text) -> commands.messages.poll(text)),
  VOTE(
      "NUMBER…",
      "vote in the latest poll; 0 takes it back",
      (commands, numbers) -> commands.messages.vote(numbers)),
  LITERAL(
      "TEXT",
      "send a text without formatting and mentions",
      (commands, text) -> commands.messages.sendLiteral(Outgoing.of(text))),
  UNENCRYPTED(
      "TEXT",
      "send a text so that every node can read it",
      (commands, text) -> commands.messages.send(Outgoing.of(text).unencrypted())),
  FILE(
      "PATH [TEXT]",
      "send a picture or another file",
      (commands, path) -> commands.files.send(path)),
  SAVE(
      "[NUMBER]",
      "save the latest file here, or the one with this number",
      (commands, number) -> commands.files.save(number)),
  CANCEL(
      "",
      "stop sending and saving files, and drop what waits for a key",
      (commands, none) -> commands.files.cancel()),
  TIMER(
      "[TIME]",
      "let new messages disappear after a time such as 5m or 1d, or: off",
      (commands, time) -> commands.messages.timer(time)),
  MUTE(
      "[TIME]",
      "let only mentions ring here, for ever or for a time such as 8h",
      setting(ChatSetting.MUTE)),
  UNMUTE("", "let all messages ring again", setting(ChatSetting.UNMUTE)),
  PIN("", "list this conversation first", setting(ChatSetting.PIN)),
  UNPIN("", "list it by its latest activity again", setting(ChatSetting.UNPIN)),
  ARCHIVE("", "list it last, until somebody writes there", setting(ChatSetting.ARCHIVE)),
  UNARCHIVE("", "list it with the others again", setting(ChatSetting.UNARCHIVE)),
  GROUP_CREATE(
      "TITLE [ADDRESS…]",
      "make a group, with its first members",
      (commands, title) -> commands.create(ChatKind.GROUP, title)),
  GROUP_ANNOUNCE(
      "TITLE",
      "make an announcement group, in which only admins write",
      (commands, title) -> commands.create(ChatKind.CHANNEL, title)),
  GROUP_ADD("WHO", "add a member", (commands, who) -> commands.add(who, Role.MEMBER)),
  GROUP_ADMIN("WHO", "make somebody an admin", (commands, who) -> commands.add(who, Role.ADMIN)),
  GROUP_REMOVE("WHO", "remove a member", Commands::remove),
  GROUP_TITLE("TITLE", "rename this group", Commands::setTitle),
  GROUP_DESCRIPTION(
      "TEXT", "describe this group; every node can read that", Commands::setDescription),
  GROUP_PIN("", "pin the latest message for everybody", (commands, none) -> commands.pin()),
  GROUP_UNPIN("", "unpin the latest pinned message", (commands, none) -> commands.unpin()),
  GROUP_HISTORY("on|off", "choose whether new members see earlier messages", Commands::setHistory),
  GROUP_LEAVE("", "leave this group", (commands, none) -> commands.leave()),
  ABOUT(
      "",
      "show this group's description and pinned messages",
      (commands, none) -> commands.showAbout()),
  MEMBERS("", "list who is in this group", (commands, none) -> commands.showMembers()),
  LINK(
      "",
      "make a link to this group; outside of a group, one to you",
      (commands, none) -> commands.links.make()),
  GROUPS("", "list the groups that everybody may join", (commands, none) -> commands.showListed()),
  JOIN("GROUP", "join one of them by its title, or any group by a link", Commands::join),
  PEOPLE("[TEXT]", "list who is in your private network, or search there", Commands::showPeople),
  BLOCK("[WHO]", "hide what the other person writes, or somebody else", Commands::block),
  UNBLOCK("[WHO]", "show it again", Commands::unblock),
  BLOCKED("", "list whom you have blocked", (commands, none) -> commands.showBlocked()),
  NEWKEY(
      "[ADDRESS]",
      "list who has a new key here; with the old address, accept it",
      Commands::newKey),
  NAME("[NAME]", "set the name that others see, or remove it", Commands::setName),
  DEVICES("", "list your devices", (commands, none) -> commands.showDevices()),
  HELP("", "list these commands", (commands, none) -> commands.showHelp()),
  QUIT("", "leave", (commands, none) -> {});

  /** The words that Tab completes at the beginning of a line. */
  public static final List<String> NAMES =
      Stream.of(values()).map(command -> command.typed.split(" ")[0]).distinct().toList();

  private final String typed = '/' + name().toLowerCase(Locale.ROOT).replace('_', ' ');
  private final String arguments;
  private final String help;
  private final BiConsumer<Commands, String> action;

  /**
   * @param arguments in brackets if they may be left out
   */
  SlashCommand(String arguments, String help, BiConsumer<Commands, String> action) {
    this.arguments = arguments;
    this.help = help;
    this.action = action;
  }

  private static BiConsumer<Commands, String> setting(ChatSetting setting) {
    return (commands, time) -> commands.set(setting, time);
  }

  /** The command with which a line begins. A mistyped one is refused, and not sent to others. */
  static SlashCommand of(String line) {
    String[] words = line.split("\\s+", 3);
    String two = words.length > 1 ? words[0] + ' ' + words[1] : words[0];
    String unknown = NAMES.contains(words[0]) ? two : words[0];
    return Stream.of(values())
        .filter(command -> command.typed.equals(words[0]) || command.typed.equals(two))
        .findAny()
        .orElseThrow(() -> new Malformed("there is no " + unknown + "; /help lists the commands"));
  }

  /** Runs a line that begins with this command. */
  void run(Commands commands, String line) {
    int length = typed.split(" ").length;
    String[] words = line.split("\\s+", length + 1);
    String rest = words.length > length ? words[length] : "";
    if (arguments.isEmpty() && !rest.isEmpty()) {
      throw new Malformed("write nothing after " + typed);
    } else if (!arguments.isEmpty() && !arguments.startsWith("[") && rest.isEmpty()) {
      throw new Malformed("write it like this: " + usage());
    }
    action.accept(commands, rest);
  }

  String usage() {
    return (typed + ' ' + arguments).strip();
  }

  String help() {
    return help;
  }
}
