package dev.parley.node.store.rows;

import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Hash;
import java.util.List;

/// The result of a rule that decides whether a client's record is stored.
public sealed interface Verdict {

  /// The record may be stored.
  record Accepted() implements Verdict {}

  /// The op is not stored, since what it asks for has been in effect since this HLC timestamp.
  record Redundant(long hlc) implements Verdict {}

  record Rejected(Refusal reason) implements Verdict {}

  /// The op must be signed again, as a descendant of these limited ops and of the current heads.
  record MissingAncestors(List<Hash> limitedOps) implements Verdict {}

  /// What follows an accepting rule: another rule, or the write.
  interface Step<T, E extends Exception> {
    T run() throws E;
  }

  static Verdict accepted() {
    return new Accepted();
  }

  static Verdict rejected(Refusal reason) {
    return new Rejected(reason);
  }

  static Verdict rejectIf(boolean isViolated, Refusal reason) {
    return isViolated ? rejected(reason) : accepted();
  }

  default boolean isAccepted() {
    return this instanceof Accepted;
  }

  default boolean isRejectedAs(Refusal reason) {
    return this instanceof Rejected rejected && rejected.reason() == reason;
  }

  /// Applies the next rule, unless this one has decided against storing the record.
  default <E extends Exception> Verdict and(Step<Verdict, E> next) throws E {
    return isAccepted() ? next.run() : this;
  }

  /// Returns the outcome for the record with this key, which is that of the write if it is
  /// accepted.
  default <E extends Exception> Outcome outcome(Hash key, Step<Outcome, E> write) throws E {
    return switch (this) {
      case Accepted _ -> write.run();
      case Rejected(var reason) -> Outcome.refused(key, reason);
      case MissingAncestors(var ops) -> Outcome.lacks(key, ops);
      case Redundant(long hlc) -> Outcome.known(key, hlc);
    };
  }
}
