package dev.parley.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.List;

/**
 * A page of a group's members.
 *
 * @param heads the ops that the next one has to name
 * @param next the last address if there may be more, null at the end
 */
public record MembersPage(
    ChatKind kind, String title, List<Hash> heads, List<Member> members, Address next) {

  /**
   * One member.
   *
   * @param since the stamp with which the membership began
   * @param by who made the user what he is
   * @param rank of an admin: 1 for the most senior one; 0 for a member, and behind a thousand
   *     admins
   * @param read how far the member has read, null if unknown
   */
  public record Member(
      Address address, Role role, long since, Address by, int rank, ReadPosition read) {}

  public MembersPage {
    heads = List.copyOf(heads);
    members = List.copyOf(members);
  }
}
