package dev.parley.node.sync;

import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.sync.Range;

/// The time window that a sync session compares.
///
/// @param fromMs older messages may have expired
/// @param toMs newer records may still be in transit
/// @param isPrivate whether all ops are compared, whatever their timestamps
record Span(long fromMs, long toMs, boolean isPrivate) {

  /// The positions that are compared in a domain. The initiator leaves out expired files itself.
  Range in(Domain domain) {
    return Admission.acceptsFuture(domain, isPrivate)
        ? Range.ALL
        : Range.ofMs(domain == Domain.MESSAGES ? fromMs : 0, toMs);
  }
}
