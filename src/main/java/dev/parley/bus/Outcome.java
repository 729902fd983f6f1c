package dev.parley.bus;

import dev.parley.protocol.Hash;

/**
 * The result of one submitted record.
 *
 * @param status whether it was new
 * @param key the record's id or key
 * @param hlc the HLC timestamp of the stored copy, 0 if refused
 * @param refusal why it was refused, null otherwise
 */
public record Outcome(Status status, Hash key, long hlc, Refusal refusal) {

  /** New, already stored (or a newer version is), or refused. */
  public enum Status {
    STORED,
    KNOWN,
    REFUSED
  }

  public static Outcome stored(Hash key, long hlc) {
    return new Outcome(Status.STORED, key, hlc, null);
  }

  public static Outcome known(Hash key, long hlc) {
    return new Outcome(Status.KNOWN, key, hlc, null);
  }

  public static Outcome refused(Hash key, Refusal refusal) {
    return new Outcome(Status.REFUSED, key, 0, refusal);
  }
}
