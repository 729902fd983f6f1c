package dev.parley.client.network;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MemberPage.Member;
import dev.parley.client.ParleyClientImpl;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/// The user's groups and channels, as the node lists them.
public final class OwnGroups {

  private final ParleyClientImpl client;
  private final ListReader lists;

  public OwnGroups(ParleyClientImpl client) {
    this.client = client;
    this.lists = new ListReader(client);
  }

  /// Lists the user's groups, including those not accepted yet.
  public Future<List<Conversation>> all() {
    return client.procedures().call(lists::groups);
  }

  /// Lists the user's closed groups. Listed groups are omitted, since their node removes former
  /// network members itself.
  public Future<List<Conversation>> closed() {
    return client.procedures().call(this::findClosed);
  }

  private List<Conversation> findClosed() {
    Set<Hash> listed = lists.listedIds();
    return lists.groups().stream().filter(group -> !listed.contains(group.chat())).toList();
  }

  /// Returns which of some people are members of a group; empty unless the user is an admin there.
  public Future<List<Address>> removable(Hash group, Set<Address> people) {
    return client.procedures().call(() -> findRemovable(group, people));
  }

  private List<Address> findRemovable(Hash group, Set<Address> people) {
    List<Member> found =
        lists.members(group, member -> isUserAsAdmin(member) || people.contains(member.address()));
    return found.stream().noneMatch(this::isUserAsAdmin)
        ? List.of()
        : found.stream().map(Member::address).filter(people::contains).toList();
  }

  private boolean isUserAsAdmin(Member member) {
    return member.address().equals(client.address()) && member.role() == Role.ADMIN;
  }
}
