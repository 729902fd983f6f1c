package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The current state of an invitation to a group or to the network. Times are in Unix milliseconds.
///
/// @param address the address of the link's key
/// @param op the add that created the invitation
/// @param maker the member on whose behalf a node signed the add, or else its author
/// @param expires the expiry time, or [#NO_LIMIT]
/// @param uses the maximum number of joins, or [#NO_LIMIT]
/// @param replaces the lost key whose owner the link is for
/// @param group for an invitation in the roster, the group that the link leads to
/// @param ended when the invitation became invalid; 0 if it is valid, or the time is unknown
/// @param joined up to [#MAX_JOINED] invitees
public record Invitation(
    Address address,
    Hash op,
    Address author,
    Address maker,
    long created,
    long expires,
    long uses,
    int used,
    boolean forNodes,
    boolean forAdmin,
    boolean needsApproval,
    @Nullable Address replaces,
    @Nullable Hash group,
    State state,
    long ended,
    List<Address> joined) {

  public static final long NO_LIMIT = Long.MAX_VALUE;
  public static final int MAX_JOINED = 100;

  /// Whether an invitation can be used, or why not.
  public enum State {
    LIVE(null),
    EXPIRED(Refusal.INVITATION_EXPIRED),
    USED_UP(Refusal.INVITATION_USED_UP),
    REVOKED(Refusal.INVITATION_REVOKED),
    INVITER_LEFT(Refusal.INVITER_LEFT);

    private final @Nullable Refusal refusal;

    State(@Nullable Refusal refusal) {
      this.refusal = refusal;
    }

    /// Returns the error for a join in this state; null if the invitation is valid.
    public @Nullable Refusal refusal() {
      return refusal;
    }

    /// Returns the name used in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The response to [Query.Invitations].
  ///
  /// @param heads the ops that the next op must reference
  /// @param ownAdds the ops that make the reader an admin or a member
  /// @param next the last address if there may be more, null at the end
  public record Page(
      List<Hash> heads, List<Hash> ownAdds, List<Invitation> invitations, @Nullable Address next) {}

  /// The response to [Query.InvitationOf]. A part is null if the key is no invitation there.
  public record Offer(@Nullable Destination network, @Nullable Destination group) {}

  /// The chat that an invite link leads to.
  ///
  /// @param members the member count, which for the roster excludes the root key
  public record Destination(
      Hash chat, ChatKind kind, String title, int members, Invitation invitation) {}
}
