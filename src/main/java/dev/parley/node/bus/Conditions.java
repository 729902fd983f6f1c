package dev.parley.node.bus;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Identity;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The preconditions of a send, for optimistic concurrency: the `if` of the request. Each one is
/// optional.
///
/// @param ops the group has no ops after this [GroupOpsPage#cursor]
/// @param roster the roster has no ops after this cursor
/// @param identities these users have no newer identities
/// @param record the chat has the message with this id
public record Conditions(
    @Nullable Bytes ops, @Nullable Bytes roster, List<Known> identities, @Nullable Hash record) {

  /// The version of a user's identity that a client has.
  public record Known(Address user, Identity.Version version) {}

  /// The kind of a precondition.
  public enum Part {
    OPS,
    ROSTER,
    IDENTITIES,
    RECORD;

    /// Returns the name used in JSON.
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Asks which conditions of a message do not hold. The reply is [Changed]. All hold for a message
  /// that is stored already, or erased. Fails with [Refusal#NOT_MEMBER] if the author is not in the
  /// group.
  public record Check(
      Hash message, Address author, Hash chat, boolean inDialog, Conditions conditions)
      implements Query<Changed> {}

  /// The preconditions that have failed.
  public record Changed(List<Part> parts) {}
}
