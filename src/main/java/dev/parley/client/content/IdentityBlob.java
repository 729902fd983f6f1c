package dev.parley.client.content;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.base.VisibleCharacters;
import dev.parley.client.media.ProfilePicture;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Limits;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The format of an identity's content, shared by all clients: the user's public key for encrypted
/// messages, and items such as the name and the picture. A client keeps unknown items when it
/// publishes a new identity.
public record IdentityBlob(List<Item> items) {

  /// The length of an X-Wing public key.
  public static final int KEY_BYTES = 1_216;

  public static final int NAME_BYTES = 64;

  static final int NAME = 1;
  private static final int PICTURE = 2;
  private static final int BOT = 3;
  private static final int NAME_DIGEST = 4;
  private static final int COMMANDS = 5;
  private static final int KEY = 128;
  private static final int PASSKEYS = 129;

  private static final byte[] PREFIX = {(byte) 0xe2, (byte) 0xe1};
  private static final int FORM = 3;

  /// The identity of a user who has neither a key nor a name.
  public static final IdentityBlob EMPTY = new IdentityBlob(List.of());

  /// A typed value in an identity.
  ///
  /// @param type below 128 for applications, 1 is the name, 2 the picture, 3 marks a bot; 128 is
  ///   the public key
  public record Item(int type, Bytes value) {

    public Item {
      if (type < 0 || type > 255 || value.length() > 0xffff) {
        throw new MalformedException("item", "must have a type up to 255 and a length up to 65535");
      }
    }

    private int length() {
      return 2 + value.length();
    }

    /// Reads consecutive items. An incomplete item at the end is ignored.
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

    /// Encodes the item in its short form, with a one-byte length.
    public Bytes encode() {
      if (value.length() > 255) {
        throw new MalformedException("item", "must have a length up to 255");
      }
      ByteBuffer out = ByteBuffer.allocate(length());
      return Bytes.of(out.put((byte) type).put((byte) value.length()).put(value.view()).array());
    }
  }

  public IdentityBlob {
    items = List.copyOf(items);
  }

  /// Reads a blob; empty if it has another format. An incomplete item at the end is ignored.
  public static Optional<IdentityBlob> parse(Bytes blob) {
    ByteBuffer in = ByteBuffer.wrap(blob.view());
    if (form(blob) == FORM) {
      return Optional.of(new IdentityBlob(Item.all(in.position(PREFIX.length + 1), 2)));
    }
    return Optional.empty();
  }

  private static int form(Bytes blob) {
    return blob.length() > PREFIX.length && blob.at(0) == PREFIX[0] && blob.at(1) == PREFIX[1]
        ? blob.at(PREFIX.length)
        : 0;
  }

  private static Bytes read(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.of(bytes);
  }

  public Bytes encode() {
    ByteBuffer out =
        ByteBuffer.allocate(
            PREFIX.length + 1 + items.stream().mapToInt(item -> 3 + item.value().length()).sum());
    out.put(PREFIX).put((byte) FORM);
    items.forEach(item ->
        out.put((byte) item.type()).putChar((char) item.value().length()).put(item.value().view()));
    return Bytes.of(out.array());
  }

  /// The public key to which others encrypt; empty if there is none of the right length.
  public Optional<Bytes> key() {
    return item(KEY).filter(key -> key.length() == KEY_BYTES);
  }

  /// Returns a copy with this public key. A new key drops the passkeys, which wrap the old secret.
  public IdentityBlob withKey(Bytes publicKey) {
    boolean isSame = key().filter(publicKey::equals).isPresent();
    return (isSame ? this : withItem(PASSKEYS, Bytes.EMPTY)).withItem(KEY, publicKey);
  }

  /// The value of the first item of a type.
  public Optional<Bytes> item(int type) {
    return items.stream().filter(item -> item.type() == type).map(Item::value).findFirst();
  }

  /// Replaces the items of a type.
  ///
  /// @param value empty to remove them
  public IdentityBlob withItem(int type, Bytes value) {
    List<Item> changed = new ArrayList<>(items);
    changed.removeIf(item -> item.type() == type);
    if (!value.isEmpty()) {
      changed.add(new Item(type, value));
    }
    IdentityBlob blob = new IdentityBlob(changed);
    if (blob.encode().length() > Limits.BLOB_BYTES) {
      throw new MalformedException("identity", "must have at most " + Limits.BLOB_BYTES + " bytes");
    }
    return blob;
  }

  /// Returns a copy reduced to the name, if valid, and the bot flag.
  public IdentityBlob brief() {
    return (isBot() ? EMPTY.asBot() : EMPTY).withName(name().orElse(""));
  }

  public boolean isBot() {
    return item(BOT).isPresent();
  }

  public IdentityBlob asBot() {
    return withItem(BOT, Bytes.of(new byte[] {1}));
  }

  /// Returns a copy with a bot's encoded menu of commands; an empty one removes it.
  public IdentityBlob withCommands(Bytes menu) {
    return withItem(COMMANDS, menu);
  }

  /// The user's picture; empty if there is none, or if it is no [ProfilePicture].
  public Optional<byte[]> picture() {
    return item(PICTURE).flatMap(ProfilePicture::read);
  }

  /// Returns a copy with another picture; an empty file removes the picture.
  public IdentityBlob withPicture(byte[] file) {
    return withItem(PICTURE, ProfilePicture.prepare(file));
  }

  /// Returns a copy with the picture of another identity, if that has a valid one.
  public IdentityBlob withPictureOf(IdentityBlob other) {
    return withItem(PICTURE, other.picture().map(Bytes::of).orElse(Bytes.EMPTY));
  }

  /// The name that the user has chosen; empty if it has control or invisible characters. A name
  /// proves nothing: anybody can choose the same one.
  public Optional<String> name() {
    return item(NAME).flatMap(IdentityBlob::readName);
  }

  private static Optional<String> readName(Bytes value) {
    try {
      String name = Utf8.decode(value.view(), 0, value.length(), "name");
      return value.equals(nameItem(name)) ? Optional.of(name) : Optional.empty();
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  /// Returns a copy with another name; an empty string removes the name.
  public IdentityBlob withName(String name) {
    return withItem(NAME, name.isBlank() ? Bytes.EMPTY : nameItem(name));
  }

  /// Returns a copy that ends with the digest of its name, by which newcomers find taken names.
  public IdentityBlob withNameDigest() {
    return withItem(NAME_DIGEST, name().map(IdentityBlob::nameDigest).orElse(Bytes.EMPTY));
  }

  /// Hashes the skeleton of a name, so that names that look alike have the same digest.
  public static Bytes nameDigest(String name) {
    return Bytes.of(
        Blake3.hash(Utf8.encode("parley/name/1\0" + Homoglyphs.skeleton(name), "name")));
  }

  private static Bytes nameItem(String name) {
    Bytes value = Bytes.of(Utf8.encode(name.strip(), "name"));
    if (value.isEmpty() || value.length() > NAME_BYTES) {
      throw new MalformedException("name", "must be at most " + NAME_BYTES + " bytes of UTF-8");
    }
    if (!name.codePoints().allMatch(VisibleCharacters::contains)) {
      throw new MalformedException("name", "must not contain control characters or invisible ones");
    }
    return value;
  }
}
