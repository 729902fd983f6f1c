package dev.parley.client;

import dev.parley.base.Malformed;
import dev.parley.base.VisibleCharacters;
import dev.parley.client.media.ProfilePicture;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import dev.parley.protocol.Utf8;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The format of an identity's content, shared by all clients: the user's public key for encrypted
 * messages, and items such as the name and the picture. A client keeps unknown items when it
 * publishes a new identity.
 *
 * @param epoch counts the user's keys, from 1; 0 if there was none yet
 * @param key the X25519 public key; 32 zeros if there is none
 */
public record IdentityBlob(long epoch, Bytes key, List<Item> items) {

  public static final int KEY_BYTES = 32;
  public static final int NAME_BYTES = 64;

  /** In the short form, the limit of all items below type 128. The rest is reserved for keys. */
  private static final int APPLICATION_BYTES = 71;

  private static final int FIRST_OF_KEYS = 128;
  static final int NAME = 1;
  private static final int PICTURE = 2;

  /** The byte after it says how many bytes the length of an item has: 1 or 2. */
  private static final byte[] PREFIX = {(byte) 0xe2, (byte) 0xe1};

  private static final int HEAD = PREFIX.length + 1 + 4 + KEY_BYTES;

  /** The identity of a user who has neither a key nor a name. */
  public static final IdentityBlob EMPTY =
      new IdentityBlob(0, Bytes.of(new byte[KEY_BYTES]), List.of());

  /**
   * A typed value in an identity.
   *
   * @param type below 128 for applications, 1 is the name, 2 the picture
   */
  public record Item(int type, Bytes value) {

    public Item {
      if (type < 0 || type > 255 || value.length() > 0xffff) {
        throw new Malformed("item", "must have a type up to 255 and a length up to 65535");
      }
    }

    private int length() {
      return 2 + value.length();
    }

    /** Reads consecutive items. An incomplete item at the end is ignored. */
    public static List<Item> all(Bytes encoded) {
      return all(ByteBuffer.wrap(encoded.view()), 1);
    }

    private static List<Item> all(ByteBuffer in, int lengthBytes) {
      List<Item> items = new ArrayList<>();
      while (in.remaining() > lengthBytes) {
        int type = Byte.toUnsignedInt(in.get());
        int length = lengthBytes == 1 ? Byte.toUnsignedInt(in.get()) : in.getChar();
        if (length > in.remaining()) {
          break;
        }
        items.add(new Item(type, read(in, length)));
      }
      return items;
    }

    /** The short form, with a length of one byte. */
    public Bytes encode() {
      if (value.length() > 255) {
        throw new Malformed("item", "must have a length up to 255");
      }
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
    int lengthBytes = in.get();
    if (lengthBytes != 1 && lengthBytes != 2) {
      return Optional.empty();
    }
    long epoch = Integer.toUnsignedLong(in.getInt());
    Bytes key = read(in, KEY_BYTES);
    return Optional.of(new IdentityBlob(epoch, key, Item.all(in, lengthBytes)));
  }

  private static Bytes read(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  /** Uses the short form if all items fit into it, since older clients read only that. */
  public Bytes encode() {
    int shortLength = HEAD + items.stream().mapToInt(Item::length).sum();
    int application =
        items.stream().filter(it -> it.type() < FIRST_OF_KEYS).mapToInt(Item::length).sum();
    boolean isShort = shortLength <= Limits.SMALL_BLOB_BYTES && application <= APPLICATION_BYTES;
    ByteBuffer out = ByteBuffer.allocate(shortLength + (isShort ? 0 : items.size()));
    out.put(PREFIX).put((byte) (isShort ? 1 : 2)).putInt((int) epoch).put(key.view());
    for (Item item : items) {
      if (isShort) {
        out.put(item.encode().view());
      } else {
        out.put((byte) item.type()).putChar((char) item.value().length()).put(item.value().view());
      }
    }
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
    IdentityBlob blob = new IdentityBlob(epoch, key, changed);
    if (blob.encode().length() > Limits.BLOB_BYTES) {
      throw new Malformed("identity", "must have at most " + Limits.BLOB_BYTES + " bytes");
    }
    return blob;
  }

  /** Only the key and a valid name. */
  public IdentityBlob brief() {
    return EMPTY.withKey(epoch, key).withName(name().orElse(""));
  }

  /** The user's picture; empty if there is none, or if it is no {@link ProfilePicture}. */
  public Optional<byte[]> picture() {
    return item(PICTURE).flatMap(ProfilePicture::read);
  }

  /** Gives the user another picture; an empty file removes it. */
  public IdentityBlob withPicture(byte[] file) {
    return withItem(PICTURE, ProfilePicture.prepare(file));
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
