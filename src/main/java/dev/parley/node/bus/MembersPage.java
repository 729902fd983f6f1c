package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of a group's members.
///
/// @param heads the ops that the next op must reference
/// @param next the last address if there may be more, null at the end
public record MembersPage(
    ChatKind kind, String title, List<Hash> heads, List<Member> members, @Nullable Address next) {

  /// One member.
  ///
  /// @param since the HLC timestamp at which the membership began
  /// @param by the author of the op that gave the user this role
  /// @param inviter if `by` is the key of a link: who made the link
  /// @param rank 1 for the most senior admin; 0 for a plain member, and for admins after the first
  ///   1,000
  /// @param read how far the member has read
  public record Member(
      Address address,
      Role role,
      long since,
      @Nullable Address by,
      @Nullable Address inviter,
      int rank,
      @Nullable ReadPosition read) {}

  public MembersPage {
    heads = List.copyOf(heads);
    members = List.copyOf(members);
  }
}
