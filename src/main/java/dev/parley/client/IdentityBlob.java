package dev.parley.client;

import dev.parley.base.Malformed;
import dev.parley.base.VisibleCharacters;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Utf8;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The format of an identity's content, shared by all clients: the user's public key for encrypted
 * messages, and items such as the name. A client keeps unknown items when it publishes a new
 * identity.
 *
 * @param epoch counts the user's keys, from 1; 0 if there was none yet
 * @param key the X25519 public key; 32 zeros if there is none
 */
public record IdentityBlob(long epoch, Bytes key, List<Item> items) {

  public static final int KEY_BYTES = 32;
  public static final int NAME_BYTES = 64;

  /** The total size limit of the items below type 128; the rest is reserved for key management. */
  private static final int APPLICATION_BYTES = 71;

  private static final int FIRST_OF_KEYS = 128;
  static final int NAME = 1;
  private static final byte[] PREFIX = {(byte) 0xe2, (byte) 0xe1, 1};
  private static final int HEAD = PREFIX.length + 4 + KEY_BYTES;

  /** The identity of a user who has neither a key nor a name. */
  public static final IdentityBlob EMPTY =
      new IdentityBlob(0, Bytes.of(new byte[KEY_BYTES]), List.of());

  /**
   * A typed value in an identity.
   *
   * @param type below 128 for applications, 1 is the name
   */
  public record Item(int type, Bytes value) {

    public Item {
      if (type < 0 || type > 255 || value.length() > 255) {
        throw new Malformed("item", "must have a type and a length up to 255");
      }
    }

    private int length() {
      return 2 + value.length();
    }

    /** Reads consecutive items. An incomplete item at the end is ignored. */
    public static List<Item> all(Bytes encoded) {
      return all(ByteBuffer.wrap(encoded.view()));
    }

    private static List<Item> all(ByteBuffer in) {
      List<Item> items = new ArrayList<>();
      while (in.remaining() >= 2) {
        int type = Byte.toUnsignedInt(in.get());
        int length = Byte.toUnsignedInt(in.get());
        if (length > in.remaining()) {
          break;
        }
        items.add(new Item(type, read(in, length)));
      }
      return items;
    }

    public Bytes encode() {
      ByteBuffer out = ByteBuffer.allocate(length());
      return Bytes.of(out.put((byte) type).put((byte) value.length()).put(value.view()).array());
    }
  }

  public IdentityBlob {
    if (epoch < 0 || epoch > 0xffff_ffffL) {
      throw new Malformed("epoch", "is out of range");
    }
    if (key.length() != KEY_BYTES) {
      throw new Malformed("key", "must be " + KEY_BYTES + " bytes");
    }
    items = List.copyOf(items);
  }

  /** Reads a blob; empty if it has another format. An incomplete item at the end is ignored. */
  public static Optional<IdentityBlob> parse(Bytes blob) {
    ByteBuffer in = ByteBuffer.wrap(blob.view());
    if (in.remaining() < HEAD || !read(in, PREFIX.length).equals(Bytes.of(PREFIX))) {
      return Optional.empty();
    }
    long epoch = Integer.toUnsignedLong(in.getInt());
    Bytes key = read(in, KEY_BYTES);
    return Optional.of(new IdentityBlob(epoch, key, Item.all(in)));
  }

  private static Bytes read(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  public Bytes encode() {
    int length = HEAD + items.stream().mapToInt(Item::length).sum();
    ByteBuffer out = ByteBuffer.allocate(length).put(PREFIX).putInt((int) epoch).put(key.view());
    items.forEach(item -> out.put(item.encode().view()));
    return Bytes.of(out.array());
  }

  /** Whether there is a key. The key may still be unusable for encryption. */
  public boolean hasKey() {
    return !key.equals(EMPTY.key);
  }

  public IdentityBlob withKey(long newEpoch, Bytes newKey) {
    return new IdentityBlob(newEpoch, newKey, items);
  }

  /** The value of the first item of a type. */
  public Optional<Bytes> item(int type) {
    return items.stream().filter(item -> item.type() == type).map(Item::value).findFirst();
  }

  /**
   * Replaces the items of a type.
   *
   * @param value empty to remove them
   */
  public IdentityBlob withItem(int type, Bytes value) {
    List<Item> changed = new ArrayList<>(items);
    changed.removeIf(item -> item.type() == type);
    if (!value.isEmpty()) {
      changed.add(new Item(type, value));
    }
    int used =
        changed.stream().filter(it -> it.type() < FIRST_OF_KEYS).mapToInt(Item::length).sum();
    if (used > APPLICATION_BYTES) {
      throw new Malformed("items", "must have at most " + APPLICATION_BYTES + " bytes together");
    }
    return new IdentityBlob(epoch, key, changed);
  }

  /**
   * The name that the user has chosen; empty if it has control or invisible characters. A name
   * proves nothing: anybody can choose the same one.
   */
  public Optional<String> name() {
    return item(NAME).flatMap(IdentityBlob::readName);
  }

  private static Optional<String> readName(Bytes value) {
    try {
      String name = Utf8.decode(value.view(), 0, value.length(), "name");
      return value.equals(nameItem(name)) ? Optional.of(name) : Optional.empty();
    } catch (Malformed e) {
      return Optional.empty();
    }
  }

  /** Gives the user another name; an empty one removes it. */
  public IdentityBlob withName(String name) {
    return withItem(NAME, name.isBlank() ? Bytes.EMPTY : nameItem(name));
  }

  private static Bytes nameItem(String name) {
    Bytes value = Bytes.of(Utf8.encode(name.strip(), "name"));
    if (value.isEmpty() || value.length() > NAME_BYTES) {
      throw new Malformed("name", "must be at most " + NAME_BYTES + " bytes of UTF-8");
    }
    if (!name.codePoints().allMatch(VisibleCharacters::contains)) {
      throw new Malformed("name", "must not contain control characters or invisible ones");
    }
    return value;
  }
}
