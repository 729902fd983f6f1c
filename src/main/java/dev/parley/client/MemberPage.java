package dev.parley.client;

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
 * @param next the cursor of the next page, null at the end
 */
public record MemberPage(
    Hash chat, ChatKind kind, String title, List<Hash> heads, List<Member> members, String next) {

  /**
   * One member.
   *
   * @param since the hlc at which the membership began
   * @param addedBy who made the user what he is
   * @param rank of an admin, who can remove all with a higher one; 0 for a member
   * @param read how far the member has read, null if unknown
   */
  public record Member(
      Address address, Role role, long since, Address addedBy, int rank, ReadPosition read) {}

  public MemberPage {
    heads = List.copyOf(heads);
    members = List.copyOf(members);
  }
}
