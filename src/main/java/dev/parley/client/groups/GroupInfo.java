package dev.parley.client.groups;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.membership.GroupState;
import dev.parley.protocol.records.MemberOp;
import dev.parley.protocol.records.OpType;
import dev.parley.protocol.records.Term;
import dev.parley.protocol.records.Terms;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A group's description and pinned messages. Each comes from the latest authorized configure op
/// that has a well-formed term for it.
///
/// @param description empty if there is none
/// @param pins newest first
public record GroupInfo(String description, List<Pin> pins) {

  public static final int MAX_DESCRIPTION_BYTES = 500;
  public static final int MAX_PINS = 5;

  /// A reference to a pinned message. It is not a copy, which would survive a delete or a timer.
  ///
  /// @param ts the signed time of the message
  public record Pin(Hash id, long ts) {}

  /// @param ops the ops from which the state was computed
  public static GroupInfo of(GroupState state, Collection<MemberOp> ops) {
    return new GroupInfo(
        state.lastWrite(ops, GroupInfo::descriptionIn).orElse(""),
        state.lastWrite(ops, GroupInfo::pinsIn).orElse(List.of()));
  }

  /// Returns the description that an op sets, without checking its authorization.
  public static Optional<String> descriptionIn(MemberOp op) {
    try {
      return termOf(op, Term.DESCRIPTION)
          .filter(value -> value.length <= MAX_DESCRIPTION_BYTES)
          .map(value -> Utf8.decode(value, 0, value.length, "description"));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  /// Returns the pins that an op sets, without checking its authorization.
  public static Optional<List<Pin>> pinsIn(MemberOp op) {
    int length = Term.PINS.length();
    return termOf(op, Term.PINS)
        .filter(value -> value.length % length == 0 && value.length <= MAX_PINS * length)
        .map(GroupInfo::readPins)
        .filter(pins -> pins.stream().allMatch(pin -> pin.ts >= 0 && pin.ts <= Hlc.MAX_PHYSICAL_MS))
        .filter(pins -> pins.stream().map(Pin::id).distinct().count() == pins.size());
  }

  private static Optional<byte[]> termOf(MemberOp op, Term term) {
    return op.type() == OpType.CONFIGURE && op.terms().mentions(term)
        ? Optional.of(op.terms().bytes(term).view())
        : Optional.empty();
  }

  private static List<Pin> readPins(byte[] value) {
    List<Pin> pins = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(value); in.hasRemaining(); ) {
      byte[] id = new byte[Hash.LENGTH];
      in.get(id);
      pins.add(new Pin(Hash.of(id), in.getLong()));
    }
    return pins;
  }

  /// The terms that set a description. Throws [MalformedException] if it is too long.
  public static Terms termsOf(String description) {
    byte[] value = Utf8.encode(description, "description");
    if (value.length > MAX_DESCRIPTION_BYTES) {
      throw new MalformedException(
          "description", "must have at most " + MAX_DESCRIPTION_BYTES + " bytes");
    }
    return Terms.NONE.with(Term.DESCRIPTION, Bytes.of(value));
  }

  public static Terms termsOf(List<Pin> pins) {
    ByteBuffer value = ByteBuffer.allocate(pins.size() * Term.PINS.length());
    pins.forEach(pin -> value.put(pin.id.view()).putLong(pin.ts));
    return Terms.NONE.with(Term.PINS, Bytes.of(value.array()));
  }
}
