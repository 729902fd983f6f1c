package dev.parley.cli.chat;

import dev.parley.cli.chat.text.GroupInfoText;
import dev.parley.cli.chat.text.NewKeyCommands;
import dev.parley.cli.link.LinkActions;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Printable;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.Receipt;
import dev.parley.client.chat.GroupDetails;
import dev.parley.client.chat.KeyChangeClient;
import dev.parley.client.groups.GroupClientImpl;
import dev.parley.client.groups.Undo;
import dev.parley.client.network.GroupListing;
import dev.parley.client.network.NewKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// `parley chat group`: makes and changes groups.
final class GroupCommand extends Command {

  private static final String GROUP = "GROUP";
  private static final String MEMBER = "MEMBER";
  private static final String YES = "Don't ask.";

  private final ChatCommand chat;

  GroupCommand(ChatCommand chat) {
    super("Create and change groups.");
    this.chat = chat;
    subcommand("add", Add::new);
    subcommand("create", Create::new);
    subcommand("description", Description::new);
    subcommand("history", History::new);
    subcommand("invite", () -> new GroupInviteCommand(chat));
    subcommand("leave", Leave::new);
    subcommand("members", Members::new);
    subcommand("picture", () -> PictureCommand.ofGroup(chat));
    subcommand("remove", Remove::new);
    subcommand("renew", Renew::new);
    subcommand("replace", Replace::new);
    subcommand("title", Title::new);
  }

  private final class Create extends Command implements Runnable {

    private final Argument<String> title = parameter("TITLE", String.class);
    private final Argument<List<String>> members =
        parameters(MEMBER, String.class, "The initial members.").optional();
    private final Argument<Boolean> listed =
        flag("--listed", "Everybody in the private network can find it, and join.");

    private final Argument<Boolean> everyone =
        flag("--everyone", "With --listed, for admins of the network: all people join it.");

    private final Argument<Boolean> announcements =
        flag("--announcements", "Only admins write, and the others react.");
    private final Argument<@Nullable Boolean> history =
        negatableFlag(
            "--history",
            "Whether new members see earlier messages.",
            "By default they do in a private network.");

    Create() {
      super("Create a group; prints its chat id.");
    }

    @Override
    public void run() {
      if (everyone.get() && !listed.get()) {
        throw wrongUsage("--everyone needs --listed");
      } else if (listed.get() && !members.get().isEmpty()) {
        throw wrongUsage("a listed group takes no MEMBER: people join it by themselves");
      }
      try (BlockingClient link = chat.open()) {
        ChatKind kind = announcements.get() ? ChatKind.CHANNEL : ChatKind.GROUP;
        Boolean hasHistory = history.get();
        if (listed.get()) {
          GroupListing made =
              link.await(
                  link.chat()
                      .network()
                      .createListed(
                          kind, title.get(), hasHistory == null || hasHistory, everyone.get()));
          chat.print(ChatJson.listed(made), made.chat());
          return;
        }
        Map<Address, Role> roles = new LinkedHashMap<>();
        members.get().forEach(member -> roles.put(link.resolve().user(member), Role.MEMBER));
        GroupClientImpl groups = link.client().groups();
        printChat(
            link.await(
                hasHistory == null
                    ? groups.create(kind, title.get(), roles)
                    : groups.create(kind, title.get(), roles, hasHistory)));
      }
    }
  }

  private final class Add extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<String> member = parameter(MEMBER, String.class);
    private final Argument<Boolean> admin = flag("--admin", "As an admin.");
    private final Argument<Boolean> yes = flag("--yes", YES);

    Add() {
      super("Add a member, or change a member's role.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        Address user = link.resolve().user(member.get());
        Role role = admin.get() ? Role.ADMIN : Role.MEMBER;
        change(link, yes.get(), groups -> groups.add(groupId, user, role));
        explainHistory(chat, link, groupId);
      }
    }
  }

  private final class Remove extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<String> member = parameter(MEMBER, String.class);
    private final Argument<Boolean> added =
        flag("--added", "Also remove all users that the member added, or invited with a link.");
    private final Argument<Boolean> undo =
        flag(
            "--undo",
            "Revert everything that the member did as an admin.",
            "First shows whose role would change, and asks for confirmation.");
    private final Argument<Boolean> yes = flag("--yes", YES);

    Remove() {
      super("Remove a member. Lists the users that this member added.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        Address user = findMember(link, groupId, member.get());
        if (undo.get()) {
          undo(link, groupId, user, yes.get());
        } else {
          remove(link, groupId, user, added.get(), yes.get());
        }
      }
    }
  }

  private final class Renew extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<List<String>> without =
        repeatableOption("--without", MEMBER, String.class, "A member to leave out; repeatable.");

    Renew() {
      super(
          "Recreate a group with the same title, description, picture, timer, history setting, members and roles, and notify the old group.",
          "Use this if the creator's key was stolen, since nobody can remove the creator.",
          "Prints the new chat id. Give the old group another title, so that nobody confuses them.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        Set<Address> excluded =
            without.get().stream()
                .map(name -> findMember(link, groupId, name))
                .collect(Collectors.toSet());
        printChat(link.await(link.encrypted().renewGroup(groupId, excluded)));
      }
    }
  }

  private final class Replace extends Command implements Runnable {
    private final Argument<String> old = parameter("PERSON", String.class);
    private final Argument<List<String>> groups =
        parameters(GROUP, String.class, "By default all groups in which you can do that.")
            .optional();
    private final Argument<Boolean> yes = flag("--yes", YES);

    Replace() {
      super("Replace a member's old key with the new one. First says who has confirmed it.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        NewKey change = NewKeysCommand.find(link, old.get());
        KeyChangeClient changes = link.chat().keyChanges();
        List<Hash> chosen =
            groups.get().isEmpty()
                ? link.await(changes.groupsToUpdate(change))
                : groups.get().stream().map(link.resolve()::group).toList();
        if (chosen.isEmpty()) {
          throw new Failure("you are no admin of a group that waits for this key");
        }
        link.await(NewKeyCommands.lines(link.chat(), List.of(change), _ -> ""))
            .forEach(err()::println);
        chosen.forEach(group ->
            err()
                .println(
                    group + "  " + Printable.quoted(link.await(link.encrypted().title(group)))));
        if (!yes.get()) {
          chat.confirm("Let the new key read what is written there from now on?");
        }
        for (Hash group : chosen) {
          link.await(changes.replaceInGroup(group, change));
          chat.print(new JsonObject().put("chat_id", group.toHex()), group);
        }
      }
    }
  }

  private final class Title extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<String> title = parameter("TITLE", String.class);

    Title() {
      super("Give the group another title.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        chat.print(link.await(link.client().groups().setTitle(groupId, title.get())));
      }
    }
  }

  private final class Description extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<@Nullable String> text =
        parameter("TEXT", String.class, "Up to 500 bytes; \"\" removes it. Only admins can set it.")
            .optional();

    Description() {
      super(
          "Show or set the description, which new members see first.",
          "Every node can read it, for ever. Put door codes in a pinned message.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        if (text.get() != null) {
          chat.print(link.await(link.client().groups().setDescription(groupId, text.get())));
          return;
        }
        String description = link.await(link.chat().group(groupId)).description();
        chat.print(
            JsonObject.of("description", description),
            description.lines().map(Printable::of).collect(Collectors.joining("\n")));
      }
    }
  }

  private final class History extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);
    private final Argument<@Nullable String> setting =
        parameter("on|off", String.class, "Only admins can change it.").optional();

    History() {
      super(
          "Show or set whether new members see earlier messages.",
          "They never see what was written while it was off, nor disappearing messages.");
    }

    @Override
    public void run() {
      if (setting.get() != null && !List.of("on", "off").contains(setting.get())) {
        throw wrongUsage("Give either on or off");
      }
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        if (setting.get() != null) {
          chat.print(link.await(link.chat().setHistory(groupId, setting.get().equals("on"))));
          return;
        }
        boolean isOn = link.await(link.chat().group(groupId)).hasHistory();
        chat.print(JsonObject.of("history", isOn), GroupInfoText.history(isOn));
      }
    }
  }

  private final class Leave extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);

    Leave() {
      super("Leave the group.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        change(link, false, groups -> groups.leave(groupId));
      }
    }
  }

  private final class Members extends Command implements Runnable {

    private final Argument<String> group = parameter(GROUP, String.class);

    Members() {
      super("List the members: roles, since when, and who added them.");
    }

    @Override
    public void run() {
      try (BlockingClient link = chat.open()) {
        Hash groupId = link.resolve().group(group.get());
        List<Member> members = members(link, groupId);
        if (chat.json()) {
          members.forEach(member -> out().println(ChatJson.member(member).encode()));
        } else {
          new ChatFormat(link).members(members).forEach(out()::println);
          err().println(GroupInfoText.history(link.await(link.chat().group(groupId)).hasHistory()));
        }
      }
    }
  }

  private void remove(BlockingClient link, Hash group, Address member, boolean added, boolean yes) {
    List<Member> members = members(link, group);
    List<Address> others =
        members.stream()
            .filter(one -> one.invitedBy().equals(member) && !one.address().equals(member))
            .map(Member::address)
            .toList();
    if (!added || members.stream().anyMatch(one -> one.address().equals(member))) {
      change(link, yes, groups -> groups.remove(group, member));
    }
    if (added) {
      others.forEach(other -> change(link, yes, groups -> groups.remove(group, other)));
    } else if (!others.isEmpty()) {
      err().println("Still in the group, added by " + member + ":");
      others.forEach(err()::println);
      err().println("To remove them too: group remove --added " + group + " " + member);
    }
  }

  private void undo(BlockingClient link, Hash group, Address admin, boolean yes) {
    Undo undo = link.await(link.client().groups().prepareUndo(group, admin));
    Set<Address> users = new TreeSet<>(undo.before().users().keySet());
    users.addAll(undo.after().users().keySet());
    for (Address user : users) {
      Role before = undo.before().membership(user).role();
      Role after = undo.after().membership(user).role();
      if (before != after) {
        err().println((after == null ? "goes: " : "will be " + after + ": ") + user);
      }
    }
    if (!yes) {
      chat.confirm("Do that?");
    }
    chat.print(link.await(link.client().groups().send(undo)));
  }

  /// Sends a group change that may end an admin's links, asking first if it would confirm very many
  /// joins.
  private void change(
      BlockingClient link, boolean yes, Function<GroupClientImpl, Future<Receipt>> change) {
    LinkActions actions = new LinkActions(this, link.client(), chat.json(), yes);
    Receipt receipt = actions.confirmingJoins(client -> change.apply(client.groups()));
    chat.print(receipt);
  }

  /// Says what newcomers see. A failure is ignored, since the add or the link has succeeded.
  static void explainHistory(ChatCommand chat, BlockingClient link, Hash group) {
    GroupDetails details =
        chat.json() ? null : link.await(link.chat().group(group).otherwiseEmpty());
    if (details != null) {
      chat.err().println(GroupInfoText.history(details.hasHistory()));
    }
  }

  private void printChat(Receipt created) {
    chat.print(ChatJson.receipt(created), created.chat());
  }

  private static List<Member> members(BlockingClient link, Hash group) {
    return link.await(link.encrypted().members(group)).members();
  }

  private static Address findMember(BlockingClient link, Hash group, String name) {
    return link.resolve().user(name, () -> link.await(link.chat().group(group)).members().keySet());
  }
}
