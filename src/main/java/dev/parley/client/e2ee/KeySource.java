package dev.parley.client.e2ee;

import dev.parley.base.Malformed;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of a sealed message that says how its readers obtain the {@link MessageKey}. */
sealed interface KeySource {

  /** The number that stands for this kind of source. */
  int way();

  int length();

  void write(ByteBuffer out);

  /** Whether the message was encrypted for this key of a reader. */
  boolean isFor(Address reader, Bytes publicKey);

  /** In a dialog: both users compute the key from their inbox keys. */
  record Pair(Bytes from, Bytes to) implements KeySource {

    static final int WAY = 1;

    @Override
    public int way() {
      return WAY;
    }

    @Override
    public int length() {
      return 2 * InboxKey.BYTES;
    }

    @Override
    public void write(ByteBuffer out) {
      out.put(from.view()).put(to.view());
    }

    @Override
    public boolean isFor(Address reader, Bytes publicKey) {
      return to.equals(publicKey);
    }

    private static Pair read(ByteReader in) {
      return new Pair(in.bytes(InboxKey.BYTES), in.bytes(InboxKey.BYTES));
    }

    /** Derives the message key; empty if {@code own} contains neither of the two inbox keys. */
    Optional<MessageKey> find(MessageContext context, List<InboxKey> own) {
      return own.stream()
          .filter(key -> key.publicKey().equals(from) || key.publicKey().equals(to))
          .findFirst()
          .map(key -> MessageKey.between(key, from, to, context));
    }
  }

  /** In a group: the key is encrypted for each reader, the author among them. */
  record Slots(Bytes from, List<Slot> slots) implements KeySource {

    static final int WAY = 2;
    static final int MAX = 256;

    private static final int KEY_START = 4;
    private static final int WRAPPED = MessageKey.BYTES + OneTimeCipher.TAG_BYTES;
    private static final int SLOT = Address.LENGTH + KEY_START + WRAPPED;

    /**
     * The key for one reader.
     *
     * @param keyStart the beginning of the inbox key for which it is encrypted
     */
    record Slot(Address reader, Bytes keyStart, Bytes wrapped) {}

    /** Encrypts a key for the owner of each inbox key. */
    static Slots of(
        MessageKey key, InboxKey own, Map<Address, Bytes> readers, MessageContext context) {
      if (readers.size() > MAX) {
        throw new Malformed("readers", "must be at most " + MAX);
      }
      List<Slot> slots = new ArrayList<>();
      readers.forEach(
          (reader, to) -> {
            MessageKey pair = MessageKey.between(own, own.publicKey(), to, context);
            slots.add(new Slot(reader, start(to), pair.wrap(key)));
          });
      slots.sort(Comparator.comparing(Slot::reader));
      return new Slots(own.publicKey(), slots);
    }

    private static Bytes start(Bytes key) {
      return new ByteReader(key).bytes(KEY_START);
    }

    List<Address> readers() {
      return slots.stream().map(Slot::reader).toList();
    }

    @Override
    public int way() {
      return WAY;
    }

    @Override
    public int length() {
      return InboxKey.BYTES + 2 + slots.size() * SLOT;
    }

    @Override
    public void write(ByteBuffer out) {
      out.put(from.view()).putShort((short) slots.size());
      for (Slot slot : slots) {
        out.put(slot.reader().view()).put(slot.keyStart().view()).put(slot.wrapped().view());
      }
    }

    @Override
    public boolean isFor(Address reader, Bytes publicKey) {
      Bytes start = start(publicKey);
      return slots.stream()
          .anyMatch(slot -> slot.reader().equals(reader) && slot.keyStart().equals(start));
    }

    private static Slots read(ByteReader in) {
      Bytes from = in.bytes(InboxKey.BYTES);
      int count = in.u16();
      if (count > MAX) {
        throw new Malformed("readers", "must be at most " + MAX);
      }
      in.require(count * SLOT);
      List<Slot> slots = new ArrayList<>(count);
      for (int i = 0; i < count; i++) {
        Address reader = Address.of(in.bytes(Address.LENGTH).view());
        if (i > 0 && slots.get(i - 1).reader().compareTo(reader) >= 0) {
          throw new Malformed("readers", "must be in ascending order, none twice");
        }
        slots.add(new Slot(reader, in.bytes(KEY_START), in.bytes(WRAPPED)));
      }
      return new Slots(from, slots);
    }

    /** Empty if the message was not sealed for {@code reader} and one of these keys. */
    Optional<MessageKey> find(Hash id, MessageContext context, Address reader, List<InboxKey> own) {
      for (Slot slot : slots) {
        if (slot.reader().equals(reader)) {
          return own.stream()
              .filter(key -> start(key.publicKey()).equals(slot.keyStart()))
              .flatMap(key -> unwrap(slot, id, context, key).stream())
              .findFirst();
        }
      }
      return Optional.empty();
    }

    /** Decrypts a slot; empty on failure, since another inbox key may have the same prefix. */
    private Optional<MessageKey> unwrap(Slot slot, Hash id, MessageContext context, InboxKey own) {
      MessageKey pair = MessageKey.between(own, from, own.publicKey(), context);
      try {
        return Optional.of(pair.unwrap(id, slot.wrapped()));
      } catch (Malformed e) {
        return Optional.empty();
      }
    }
  }

  /**
   * In a group: an earlier message of the same author had the slots.
   *
   * @param ts the signed time of that message
   */
  record Earlier(long ts) implements KeySource {

    static final int WAY = 3;

    @Override
    public int way() {
      return WAY;
    }

    @Override
    public int length() {
      return Long.BYTES;
    }

    @Override
    public void write(ByteBuffer out) {
      out.putLong(ts);
    }

    @Override
    public boolean isFor(Address reader, Bytes publicKey) {
      return false;
    }
  }

  static KeySource read(int way, ByteReader in) {
    return switch (way) {
      case Pair.WAY -> Pair.read(in);
      case Slots.WAY -> Slots.read(in);
      case Earlier.WAY -> new Earlier(in.u64());
      default -> throw new Malformed("way", "is unknown");
    };
  }
}
