package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Identity;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What the sender of a message believes: the {@code if} of its request.
 *
 * @param ops the group has no ops after this {@link GroupOpsPage#cursor}; null for no condition
 * @param roster the same for the roster
 * @param identities these users have no newer identities
 * @param record the chat has the message with this id; null for no condition
 */
public record Conditions(
    @Nullable Bytes ops, @Nullable Bytes roster, List<Known> identities, @Nullable Hash record) {

  /** The version of a user's identity that a client has. */
  public record Known(Address user, Identity.Version version) {}

  /** One of the conditions. */
  public enum Part {
    OPS,
    ROSTER,
    IDENTITIES,
    RECORD;

    /** The name in JSON. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Asks which conditions of a message do not hold, answered by {@link Changed}. All hold for a
   * message that is stored already, or erased. Fails with {@link Refusal#NOT_MEMBER} if the author
   * is not in the group.
   */
  public record Check(
      Hash message, Address author, Hash chat, boolean inDialog, Conditions conditions)
      implements Query {}

  /** The conditions that do not hold. */
  public record Changed(List<Part> parts) {}
}
