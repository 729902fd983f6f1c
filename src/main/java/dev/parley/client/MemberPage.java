package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of a group's members.
 *
 * @param heads the ops that the next op must reference
 * @param next the cursor of the next page, null at the end
 */
@Stable
@NullMarked
public record MemberPage(
    Hash chat,
    ChatKind kind,
    String title,
    List<Hash> heads,
    List<Member> members,
    @Nullable String next) {

  /**
   * One member.
   *
   * @param since the hlc at which the membership began
   * @param addedBy the user or the link that gave the member the current role
   * @param inviter the maker of that link; null if it was a user
   * @param rank an admin's rank; an admin can remove admins with a higher number. 0 for a member.
   * @param read how far the member has read, null if unknown
   */
  public record Member(
      Address address,
      Role role,
      long since,
      Address addedBy,
      @Nullable Address inviter,
      int rank,
      @Nullable ReadPosition read) {

    /** The user who added the member, or who made the link by which the member came. */
    public Address invitedBy() {
      return inviter == null ? addedBy : inviter;
    }
  }

  public MemberPage {
    heads = List.copyOf(heads);
    members = List.copyOf(members);
  }
}
