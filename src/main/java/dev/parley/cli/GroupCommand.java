package dev.parley.cli;

import dev.parley.client.GroupClient.Undo;
import dev.parley.client.MemberPage;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.Receipt;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code parley chat group}: groups and channels. */
@Command(
    name = "group",
    description = "Make and change groups and channels.",
    addMethodSubcommands = false)
final class GroupCommand {

  private static final String GROUP = "GROUP";
  private static final String MEMBER = "MEMBER";
  private static final String YES = "Don't ask.";
  private static final String TOO_LARGE =
      "Groups of more than "
          + EncryptedClient.MAX_MEMBERS
          + " members are not encrypted: every node could read what is written from then on."
          + " Do that?";
  private static final int PAGE = 500;

  @ParentCommand private ChatCommand chat;

  @Command(description = "Make a group; prints its chat id.")
  void create(
      @Parameters(paramLabel = "TITLE") String title,
      @Parameters(paramLabel = MEMBER, arity = "0..*", description = "The initial members.")
          List<Address> members,
      @Option(names = "--channel", description = "A channel, in which only admins write.")
          boolean channel,
      @Option(names = "--yes", description = YES) boolean yes) {
    try (BlockingClient link = chat.open()) {
      if (!yes && !channel && members != null && members.size() >= EncryptedClient.MAX_MEMBERS) {
        chat.confirm(TOO_LARGE);
      }
      ChatKind kind = channel ? ChatKind.CHANNEL : ChatKind.GROUP;
      Map<Address, Role> roles = new LinkedHashMap<>();
      (members == null ? List.<Address>of() : members)
          .forEach(member -> roles.put(member, Role.MEMBER));
      printChat(link.await(link.client().groups().create(kind, title, roles)));
    }
  }

  @Command(description = "Add a member, or change a member's role.")
  void add(
      @Parameters(paramLabel = GROUP) Hash group,
      @Parameters(paramLabel = MEMBER) Address member,
      @Option(names = "--admin", description = "As an admin.") boolean admin,
      @Option(names = "--yes", description = YES) boolean yes) {
    try (BlockingClient link = chat.open()) {
      if (!yes && link.await(link.encrypted().wouldEndEncryption(group, member))) {
        chat.confirm(TOO_LARGE);
      }
      Role role = admin ? Role.ADMIN : Role.MEMBER;
      chat.print(link.await(link.client().groups().add(group, member, role)));
    }
  }

  @Command(description = "Remove a member. Lists the users that this member added.")
  void remove(
      @Parameters(paramLabel = GROUP) Hash group,
      @Parameters(paramLabel = MEMBER) Address member,
      @Option(names = "--added", description = "Also remove all users that the member added.")
          boolean added,
      @Option(
              names = "--undo",
              description = {
                "Revert everything that the member did as an admin.",
                "First shows whose role would change, and asks for confirmation."
              })
          boolean undo,
      @Option(names = "--yes", description = YES) boolean yes) {
    try (BlockingClient link = chat.open()) {
      if (undo) {
        undo(link, group, member, yes);
        return;
      }
      List<Member> members = members(link, group);
      List<Address> others =
          members.stream()
              .filter(one -> one.addedBy().equals(member) && !one.address().equals(member))
              .map(Member::address)
              .toList();
      if (!added || members.stream().anyMatch(one -> one.address().equals(member))) {
        chat.print(link.await(link.client().groups().remove(group, member)));
      }
      if (added) {
        others.forEach(
            other -> chat.print(link.await(link.client().groups().remove(group, other))));
      } else if (!others.isEmpty()) {
        chat.err().println("Still in the group, added by " + member + ":");
        others.forEach(chat.err()::println);
        chat.err().println("To remove them too: group remove --added " + group + " " + member);
      }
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
        chat.err().println((after == null ? "goes: " : "will be " + after + ": ") + user);
      }
    }
    if (!yes) {
      chat.confirm("Do that?");
    }
    chat.print(link.await(link.client().groups().send(undo)));
  }

  @Command(
      description = {
        "Recreate a group with the same title, members and roles, and notify the old group.",
        "Use this if the creator's key was stolen, since nobody can remove the creator.",
        "Prints the new chat id."
      })
  void renew(
      @Parameters(paramLabel = GROUP) Hash group,
      @Option(
              names = "--without",
              paramLabel = MEMBER,
              description = "A member to leave out; repeatable.")
          List<Address> without) {
    try (BlockingClient link = chat.open()) {
      Set<Address> left = without == null ? Set.of() : Set.copyOf(without);
      printChat(link.await(link.client().renewGroup(group, left)));
    }
  }

  private void printChat(Receipt created) {
    chat.out().println(chat.json() ? ChatJson.receipt(created).encode() : created.chat());
    chat.out().flush();
  }

  @Command(description = "Give the group another title.")
  void title(
      @Parameters(paramLabel = GROUP) Hash group, @Parameters(paramLabel = "TITLE") String title) {
    try (BlockingClient link = chat.open()) {
      chat.print(link.await(link.client().groups().setTitle(group, title)));
    }
  }

  @Command(description = "Leave the group.")
  void leave(@Parameters(paramLabel = GROUP) Hash group) {
    try (BlockingClient link = chat.open()) {
      chat.print(link.await(link.client().groups().leave(group)));
    }
  }

  @Command(description = "List the members: roles, since when, and who added them.")
  void members(@Parameters(paramLabel = GROUP) Hash group) {
    try (BlockingClient link = chat.open()) {
      List<Member> members = members(link, group);
      if (chat.json()) {
        members.forEach(member -> chat.out().println(ChatJson.member(member).encode()));
      } else {
        new ChatFormat(link).members(members).forEach(chat.out()::println);
      }
      chat.out().flush();
    }
  }

  private static List<Member> members(BlockingClient link, Hash group) {
    List<Member> members = new ArrayList<>();
    String after = null;
    do {
      MemberPage page = link.await(link.client().groups().members(group, PAGE, after));
      members.addAll(page.members());
      after = page.next();
    } while (after != null);
    return members;
  }
}
