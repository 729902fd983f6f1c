package dev.parley.protocol.records;

import dev.parley.base.MalformedException;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The optional items at the end of an op: `u8 type, u16 length, value`, ascending by type. An item
/// that is unknown or has a wrong length is kept, and reads as absent.
public record Terms(Bytes bytes) {

  public static final Terms NONE = new Terms(Bytes.EMPTY);

  private static final int HEAD = 3;

  /// Throws if the items are cut off, repeated or out of order.
  public Terms {
    items(bytes);
  }

  public boolean isEmpty() {
    return bytes.isEmpty();
  }

  /// Whether the term is there, with the right length.
  public boolean has(Term term) {
    return value(term) != null;
  }

  /// Whether the term is present with any length, including as an empty list.
  public boolean mentions(Term term) {
    return items(bytes).containsKey(term.type());
  }

  /// Reads a term as an unsigned number, saturating at [Long#MAX_VALUE].
  public OptionalLong number(Term term) {
    byte[] value = value(term);
    if (value == null) {
      return OptionalLong.empty();
    }
    long number = 0;
    for (byte next : value) {
      number = number << 8 | next & 0xff;
    }
    return OptionalLong.of(number < 0 ? Long.MAX_VALUE : number);
  }

  public @Nullable Address address(Term term) {
    byte[] value = value(term);
    return value == null ? null : Address.of(value);
  }

  public @Nullable Hash id(Term term) {
    byte[] value = value(term);
    return value == null ? null : Hash.of(value);
  }

  /// Returns a term's raw value; empty if it is absent.
  public Bytes bytes(Term term) {
    byte[] value = items(bytes).get(term.type());
    return value == null ? Bytes.EMPTY : Bytes.of(value);
  }

  public List<Address> addresses(Term term) {
    return list(term, Address::of);
  }

  public List<Hash> ids(Term term) {
    return list(term, Hash::of);
  }

  /// Returns a copy with a flag term added.
  public Terms with(Term term) {
    return with(term, List.of());
  }

  public Terms with(Term term, long number) {
    if (number < 0 || term.length() < Long.BYTES && number >>> 8 * term.length() != 0) {
      throw new IllegalArgumentException(term + " cannot be " + number);
    }
    byte[] all = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    return with(term, Bytes.of(Arrays.copyOfRange(all, Long.BYTES - term.length(), Long.BYTES)));
  }

  public Terms with(Term term, Bytes value) {
    return with(term, List.of(value));
  }

  public Terms with(Term term, List<? extends Bytes> entries) {
    ByteBuffer value = ByteBuffer.allocate(entries.stream().mapToInt(Bytes::length).sum());
    entries.forEach(entry -> value.put(entry.view()));
    SortedMap<Integer, byte[]> items = items(bytes);
    items.put(term.type(), value.array());
    return of(items);
  }

  public Terms without(Term term) {
    SortedMap<Integer, byte[]> items = items(bytes);
    items.remove(term.type());
    return of(items);
  }

  private static Terms of(SortedMap<Integer, byte[]> items) {
    int length = items.values().stream().mapToInt(item -> HEAD + item.length).sum();
    ByteBuffer out = ByteBuffer.allocate(length);
    items.forEach(
        (type, item) -> out.put(type.byteValue()).putShort((short) item.length).put(item));
    return new Terms(Bytes.of(out.array()));
  }

  private byte @Nullable [] value(Term term) {
    byte[] value = isEmpty() ? null : items(bytes).get(term.type());
    return value != null && value.length == term.length() ? value : null;
  }

  private <T> List<T> list(Term term, Function<byte[], T> read) {
    byte[] value = items(bytes).get(term.type());
    List<T> entries = new ArrayList<>();
    if (value != null && value.length % term.length() == 0) {
      for (int at = 0; at < value.length; at += term.length()) {
        entries.add(read.apply(Arrays.copyOfRange(value, at, at + term.length())));
      }
    }
    return entries;
  }

  private static SortedMap<Integer, byte[]> items(Bytes bytes) {
    SortedMap<Integer, byte[]> items = new TreeMap<>();
    for (ByteBuffer in = ByteBuffer.wrap(bytes.view()); in.hasRemaining(); ) {
      if (in.remaining() < HEAD) {
        throw new MalformedException("terms", "is truncated");
      }
      int type = in.get() & 0xff;
      int length = in.getShort() & 0xffff;
      if (length > in.remaining()) {
        throw new MalformedException("terms", "is truncated");
      }
      if (!items.isEmpty() && type <= items.lastKey()) {
        throw new MalformedException(
            "terms", "must be in ascending order of type, without repetition");
      }
      byte[] value = new byte[length];
      in.get(value);
      items.put(type, value);
    }
    return items;
  }
}
