package dev.parley.node.bus.events;

import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.SignedRecord;
import org.jspecify.annotations.Nullable;

/// A change that concerns one user: a message, a membership op, a read position or an identity.
///
/// @param cursor the position in the node's order of arrival, from which a stream can be resumed
/// @param record the record that arrived
/// @param kind the kind of the chat; null for an identity
/// @param peer the other user of the dialog that a read position is about
/// @param standing for a membership op: the receiver's role after it, null for a non-member
/// @param isSilent whether it causes no push: a response in a channel, or a record that has only
///   got a lower HLC timestamp
public record Event(
    String cursor,
    SignedRecord record,
    @Nullable ChatKind kind,
    @Nullable Address peer,
    @Nullable Role standing,
    boolean isSilent) {

  public Event(
      String cursor,
      SignedRecord record,
      @Nullable ChatKind kind,
      @Nullable Address peer,
      @Nullable Role standing) {
    this(cursor, record, kind, peer, standing, false);
  }
}
