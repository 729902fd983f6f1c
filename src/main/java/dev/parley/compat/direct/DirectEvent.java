package dev.parley.compat.direct;

import dev.parley.protocol.Address;

/// The events of a direct session. Texts and names are untrusted: remove control characters before
/// showing them on a terminal.
public sealed interface DirectEvent {

  /// A line of text. It begins with a name that the peer chose, which is not authenticated.
  record Line(String text) implements DirectEvent {}

  /// An invalid frame was dropped.
  ///
  /// @param unreported the number of other frames dropped since the last event
  record Damaged(String what, int unreported) implements DirectEvent {}

  /// A gap in the sequence numbers shows that some of the peer's frames were lost.
  record Missing(long frames) implements DirectEvent {}

  /// The peer runs Parley, and so supports address proofs and the safety code.
  record ParleyFound() implements DirectEvent {}

  /// The other side has proven that it holds an address.
  record Proven(Address address) implements DirectEvent {}

  /// The other side claimed an address and could not prove it.
  record NotProven(Address address) implements DirectEvent {}
}
