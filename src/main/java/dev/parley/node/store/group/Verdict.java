package dev.parley.node.store.group;

import dev.parley.node.bus.Refusal;
import dev.parley.protocol.Hash;
import java.util.List;
import java.util.function.Supplier;

/** The result of an authorization rule for a client's op. */
sealed interface Verdict {

  /** The op may be stored. */
  record Accepted() implements Verdict {}

  /** The op is not stored, since what it asks for has been in effect since this HLC timestamp. */
  record Redundant(long hlc) implements Verdict {}

  record Rejected(Refusal reason) implements Verdict {}

  /** The op must be signed again, as a descendant of these limited ops and of the current heads. */
  record MissingAncestors(List<Hash> limitedOps) implements Verdict {}

  static Verdict accepted() {
    return new Accepted();
  }

  static Verdict rejectIf(boolean isViolated, Refusal reason) {
    return isViolated ? new Rejected(reason) : accepted();
  }

  /** Applies the next rule, unless this one has decided against storing the op. */
  default Verdict and(Supplier<Verdict> next) {
    return this instanceof Accepted ? next.get() : this;
  }
}
