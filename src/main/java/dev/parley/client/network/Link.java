package dev.parley.client.network;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A link in the list of a group or of the network, as the node reports it. Times are in Unix
 * milliseconds.
 *
 * @param address of the link's key. It names the link, and is no secret.
 * @param chat the group or the network in whose list it is
 * @param add the op that made it
 * @param author who signed that op: the maker, or a node that let a successor in
 * @param expires {@link #NO_LIMIT} if it never does
 * @param uses how many may join by it, or {@link #NO_LIMIT}
 * @param needsApproval whether those who come by it wait for an admin. Such a link never expires
 * @param replaces the lost key whose owner the link is for
 * @param group in the network's list, the group that the link leads to
 * @param ended since when it is not live; 0 if it is live, or if that is not known
 * @param joined at most 100 of those who came by it
 */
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
    long ended,
    List<Address> joined) {

  public static final long NO_LIMIT = Long.MAX_VALUE;

  /** Whether somebody can join by a link, or why not. */
  public enum State {
    LIVE,
    EXPIRED,
    USED_UP,
    REVOKED,
    INVITER_LEFT;

    /** The name in JSON. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Link {
    joined = List.copyOf(joined);
  }
}
