package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Limits;
import dev.parley.protocol.clock.Hlc;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/// A signed field that tells nodes how to treat a message. Only `to` and `until` can be combined.
///
/// @param to the only users who are told of the message; empty for all in its chat
/// @param erases the ids of the author's messages that every node deletes
/// @param until the Unix milliseconds after which every node deletes the message; 0 for no such
///   time
public record Directive(List<Address> to, List<Hash> erases, long until) {

  public static final Directive NONE = new Directive(List.of(), List.of(), 0);

  /// The latest time that [#until] may have.
  public static final long MAX_UNTIL = (1L << 47) - 1;

  private static final byte TO = 1;
  private static final byte ERASES = 2;
  private static final byte UNTIL = 3;

  /// Throws if `erases` is combined with another field, or if a list is too long or not ascending.
  public Directive {
    to = checked(to, "to");
    erases = checked(erases, "erases");
    if (until < 0 || until > MAX_UNTIL) {
      throw new MalformedException("until", "must be 1 to " + MAX_UNTIL);
    }
    if (!to.isEmpty() && !erases.isEmpty()) {
      throw new MalformedException("erases", "must not be combined with to");
    }
    if (until != 0 && !erases.isEmpty()) {
      throw new MalformedException("until", "must not be combined with erases");
    }
  }

  /// Addresses a message to up to 16 users of its chat.
  public static Directive to(Collection<Address> users) {
    return new Directive(List.copyOf(new TreeSet<>(users)), List.of(), 0);
  }

  /// Deletes up to 16 of the author's messages in the same chat.
  public static Directive erases(Collection<Hash> ids) {
    return new Directive(List.of(), List.copyOf(new TreeSet<>(ids)), 0);
  }

  /// Lets a message disappear. Nodes delete it at the next whole hour.
  public static Directive until(long unixMs) {
    return new Directive(List.of(), List.of(), unixMs);
  }

  /// Returns a copy with an expiry time.
  public Directive withUntil(long unixMs) {
    return new Directive(to, erases, unixMs);
  }

  private static <T extends Bytes> List<T> checked(List<T> list, String field) {
    if (list.size() > Limits.DIRECTIVE_ENTRIES) {
      throw new MalformedException(
          field, "must have at most " + Limits.DIRECTIVE_ENTRIES + " entries");
    }
    for (int i = 1; i < list.size(); i++) {
      if (list.get(i - 1).compareTo(list.get(i)) >= 0) {
        throw new MalformedException(field, "must be ascending, without duplicates");
      }
    }
    return List.copyOf(list);
  }

  public boolean isNone() {
    return until == 0 && isErasable();
  }

  /// Whether the message has [#to].
  public boolean isAddressed() {
    return !to.isEmpty();
  }

  /// Whether the message has both [#to] and [#until]. Clients never store such a message.
  public boolean isEphemeral() {
    return isAddressed() && until != 0;
  }

  /// Whether the [#erases] of another message can delete this one.
  public boolean isErasable() {
    return to.isEmpty() && erases.isEmpty();
  }

  /// Whether nodes delete and reject the message at this time, because of [#until].
  public boolean hasPassed(long nowMs) {
    return until != 0 && until <= lastPassed(nowMs);
  }

  /// The latest [#until] that has passed: a whole hour, so that all nodes agree.
  public static long lastPassed(long nowMs) {
    return nowMs - Math.floorMod(nowMs, Hlc.HOUR_MS);
  }

  /// Encodes the directive as the suffix of a message's signed content; empty for [#NONE].
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(encodedLength());
    if (!isErasable()) {
      List<? extends Bytes> entries = isAddressed() ? to : erases;
      out.put(isAddressed() ? TO : ERASES).put((byte) entries.size());
      entries.forEach(entry -> out.put(entry.view()));
    }
    if (until != 0) {
      out.put(UNTIL).putLong(until);
    }
    return out.array();
  }

  int encodedLength() {
    int list = isErasable() ? 0 : 2 + to.size() * Address.LENGTH + erases.size() * Hash.LENGTH;
    return list + (until == 0 ? 0 : 1 + Long.BYTES);
  }

  public static Directive decode(byte[] encoded) {
    if (encoded.length == 0) {
      return NONE;
    }
    ByteBuffer in = ByteBuffer.wrap(encoded);
    List<Address> to = skipTag(in, TO) ? entries(in, Address.LENGTH, Address::of) : List.of();
    List<Hash> erases = skipTag(in, ERASES) ? entries(in, Hash.LENGTH, Hash::of) : List.of();
    long until = skipTag(in, UNTIL) ? expect(in, Long.BYTES).getLong() : 0;
    Directive directive = new Directive(to, erases, until);
    if (directive.encodedLength() != encoded.length) {
      throw new MalformedException("directive", "has an unknown or empty field");
    }
    return directive;
  }

  private static boolean skipTag(ByteBuffer in, byte tag) {
    boolean isNext = in.hasRemaining() && in.get(in.position()) == tag;
    if (isNext) {
      in.get();
    }
    return isNext;
  }

  private static <T> List<T> entries(ByteBuffer in, int length, Function<byte[], T> read) {
    int count = Byte.toUnsignedInt(expect(in, 1).get());
    expect(in, length * count);
    List<T> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] entry = new byte[length];
      in.get(entry);
      entries.add(read.apply(entry));
    }
    return entries;
  }

  private static ByteBuffer expect(ByteBuffer in, int bytes) {
    if (in.remaining() < bytes) {
      throw new MalformedException("directive", "has a wrong length");
    }
    return in;
  }
}
