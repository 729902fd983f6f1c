package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A page of a group's members.
@Stable
public interface MemberPage {

  interface Member {

    Address address();

    Role role();

    /// Returns the HLC timestamp at which the membership began.
    long since();

    /// Returns the user or the link that gave the member the current role.
    Address addedBy();

    /// Returns the creator of the invite link, if the member joined by one.
    @Nullable Address inviter();

    /// Returns an admin's rank; an admin can remove admins with a higher number. 0 for a member.
    int rank();

    /// Returns the member's read position, if it is known.
    @Nullable ReadPosition read();

    /// Returns the user who added the member, or who created the member's invite link.
    default Address invitedBy() {
      return Objects.requireNonNullElse(inviter(), addedBy());
    }
  }

  Hash chat();

  ChatKind kind();

  String title();

  /// Returns the ops that the next op must reference.
  List<Hash> heads();

  List<Member> members();

  /// Returns the cursor of the next page, null at the end.
  @Nullable String next();
}
