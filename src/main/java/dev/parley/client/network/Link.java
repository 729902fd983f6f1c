package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An invite link of a group or of the network, as the node reports it. Times are in Unix
/// milliseconds.
///
/// @param address the address of the link's key, which is its public identifier
/// @param chat the group or network that lists the link
/// @param add the op that created the link
/// @param author who signed that op
/// @param expires the expiry time, or [#NO_LIMIT]
/// @param uses the maximum number of joins, or [#NO_LIMIT]
/// @param needsApproval whether invitees wait for an admin's approval. Such a link never expires.
/// @param replaces the lost key whose owner the link is for
/// @param group in the network's list, the group that the link leads to
/// @param joined at most 100 of its invitees
public record Link(
    Address address,
    Hash chat,
    Hash add,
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
    List<Address> joined) {

  public static final long NO_LIMIT = Long.MAX_VALUE;

  /// Whether somebody can join by a link, or why not.
  public enum State {
    LIVE,
    EXPIRED,
    USED_UP,
    REVOKED,
    INVITER_LEFT;

    /// The name in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Link {
    joined = List.copyOf(joined);
  }
}
