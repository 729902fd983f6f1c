package dev.parley.client;

import dev.parley.base.Stable;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.ReadPosition;
import dev.parley.protocol.Role;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A page of a group's members. */
@Stable
@NullMarked
public interface MemberPage {

  /** One member. */
  interface Member {

    Address address();

    Role role();

    /** The hlc at which the membership began. */
    long since();

    /** The user or the link that gave the member the current role. */
    Address addedBy();

    /** The maker of that link; null if it was a user. */
    @Nullable Address inviter();

    /** An admin's rank; an admin can remove admins with a higher number. 0 for a member. */
    int rank();

    /** How far the member has read, null if unknown. */
    @Nullable ReadPosition read();

    /** The user who added the member, or who made the link by which the member came. */
    default Address invitedBy() {
      return Objects.requireNonNullElse(inviter(), addedBy());
    }
  }

  Hash chat();

  ChatKind kind();

  String title();

  /** The ops that the next op must reference. */
  List<Hash> heads();

  List<Member> members();

  /** The cursor of the next page, null at the end. */
  @Nullable String next();
}
