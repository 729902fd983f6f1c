package dev.parley.node.bus;

import dev.parley.protocol.Hash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of one submitted record.
///
/// @param status whether it was new
/// @param key the record's id or key
/// @param hlc the HLC timestamp of the stored copy, 0 if refused
/// @param refusal why it was rejected, null otherwise
/// @param unseen with [Refusal#STALE_PREV]: limited ops that the op must also descend from
public record Outcome(
    Status status, Hash key, long hlc, @Nullable Refusal refusal, List<Hash> unseen) {

  /// New, already stored (or a newer version is), or refused.
  public enum Status {
    STORED,
    KNOWN,
    REFUSED
  }

  public static Outcome stored(Hash key, long hlc) {
    return new Outcome(Status.STORED, key, hlc, null, List.of());
  }

  public static Outcome known(Hash key, long hlc) {
    return new Outcome(Status.KNOWN, key, hlc, null, List.of());
  }

  public static Outcome refused(Hash key, Refusal refusal) {
    return new Outcome(Status.REFUSED, key, 0, refusal, List.of());
  }

  /// Rejects an op that would revoke or invalidate these limited ops without descending from them.
  public static Outcome lacks(Hash key, List<Hash> unseen) {
    return new Outcome(Status.REFUSED, key, 0, Refusal.STALE_PREV, List.copyOf(unseen));
  }
}
