package dev.parley.protocol.records;

import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import java.time.Duration;

/// The clock and retention rules: whether a record with a valid signature is accepted now.
public enum Admission {
  ACCEPTABLE,
  /// The record's HLC timestamp is ahead of the local clock; it may be accepted later.
  TOO_NEW,
  /// The record's HLC timestamp is too far from its signed time; it is never accepted.
  RESTAMPED,
  /// The read mark's position is later than its own timestamp; it is never accepted.
  NOT_YET_READ,
  /// A message or file record older than the cutoff of its domain.
  AGED;

  /// The time before which records are deleted. It is the start of a UTC day, so that all nodes
  /// delete the same records, and the digest of a day is deleted as a whole.
  public static long cutoffMs(long nowMs, Duration retention) {
    return Math.max(0, Math.floorDiv(nowMs - retention.toMillis(), Hlc.DAY_MS) * Hlc.DAY_MS);
  }

  /// Whether records are accepted and synced however far ahead their timestamps are. A refused op
  /// would block all its descendants, removals included. In an open network, strangers could abuse
  /// this.
  public static boolean acceptsFuture(Domain domain, boolean isPrivate) {
    return isPrivate && domain == Domain.MEMBERS;
  }

  /// Checks a record against the clock and retention rules. It is a pure function, so all nodes
  /// agree.
  public static Admission of(SignedRecord record, long nowMs, long cutoffMs, boolean isPrivate) {
    long physical = Hlc.physicalMs(record.hlc());
    if (Math.abs(physical - record.signed().originTs()) > Limits.MAX_HLC_DISTANCE_MS) {
      return RESTAMPED;
    }
    if (record instanceof ReadMark mark && !mark.isWithin(physical)) {
      return NOT_YET_READ;
    }
    if (physical > nowMs + Limits.MAX_DRIFT_MS && !acceptsFuture(record.domain(), isPrivate)) {
      return TOO_NEW;
    }
    return record.domain().expires() && physical < cutoffMs ? AGED : ACCEPTABLE;
  }
}
