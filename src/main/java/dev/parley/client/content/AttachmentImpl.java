package dev.parley.client.content;

import dev.parley.base.MalformedException;
import dev.parley.base.Utf8;
import dev.parley.base.VisibleCharacters;
import dev.parley.client.content.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Implements [Attachment], and encodes it in the control of a message.
public record AttachmentImpl(
    Bytes key,
    Hash id,
    long size,
    int width,
    int height,
    long milliseconds,
    Bytes preview,
    String name,
    @Nullable Attachment thumbnail)
    implements Attachment {

  private static final int KEY_BYTES = 32;

  private static final int ITEM = 3;

  private static final int FIXED = 77;

  private static final int MAX_PREVIEW = 32;

  private static final int MAX_NAME = 146;

  private static final int MAX_SIDE = 0xffff;

  private static final long MAX_DURATION_MS = 0xffff_ffffL;

  private static final int THUMBNAIL_ITEM = 4;

  private static final int THUMBNAIL_ITEM_BYTES = 98;

  private static final int MAX_THUMBNAIL_BYTES = 0xffff;

  /// A long name keeps this many characters at its end, to preserve the file extension.
  private static final int KEPT_END = 12;

  private static final String NOT_IN_NAMES = "/\\:*?\"<>|";

  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");

  private static final Pattern OUTSIDE = Pattern.compile("^[. ]+|[. ]+$");

  /// Cleans and shortens the name, and throws [MalformedException] if another field is invalid.
  public AttachmentImpl {
    if (size < 1 || size > MAX_BYTES) {
      throw new MalformedException("size", "must be 1 to " + MAX_BYTES + " bytes");
    } else if (key.length() != KEY_BYTES) {
      throw new MalformedException("key", "must be " + KEY_BYTES + " bytes");
    } else if (Math.min(width, height) < 0 || Math.max(width, height) > MAX_SIDE) {
      throw new MalformedException("width and height", "must be 0 to " + MAX_SIDE);
    } else if (milliseconds < 0 || milliseconds > MAX_DURATION_MS) {
      throw new MalformedException("milliseconds", "must be 0 to " + MAX_DURATION_MS);
    } else if (preview.length() > MAX_PREVIEW) {
      throw new MalformedException("preview", "must be at most " + MAX_PREVIEW + " bytes");
    } else if (thumbnail != null && thumbnail.size() > MAX_THUMBNAIL_BYTES) {
      throw new MalformedException("thumbnail", "must have at most 65535 bytes");
    }
    name = clean(shortened(clean(name)));
  }

  public AttachmentImpl(
      Bytes key,
      Hash id,
      long size,
      int width,
      int height,
      long milliseconds,
      Bytes preview,
      String name) {
    this(key, id, size, width, height, milliseconds, preview, name, null);
  }

  /// Parses the attachments in the control field of a text message, skipping malformed ones.
  public static List<Attachment> in(Bytes control) {
    List<Item> items = Item.all(control);

    List<Item> thumbnails =
        items.stream().filter(item -> item.type() == THUMBNAIL_ITEM).limit(MAX_FILES).toList();
    return items.stream()
        .filter(item -> item.type() == ITEM)
        .limit(MAX_FILES)
        .flatMap(item -> read(item).stream())
        .map(file -> file.withThumbnail(thumbnails))
        .toList();
  }

  /// Returns a copy with the thumbnail from the first valid item that references this file.
  private Attachment withThumbnail(List<Item> items) {
    for (Item item : items) {
      ByteBuffer in = ByteBuffer.wrap(item.value().view());
      if (in.remaining() != THUMBNAIL_ITEM_BYTES || !Hash.of(take(in, Hash.LENGTH)).equals(id)) {
        continue;
      }
      Bytes itsKey = Bytes.of(take(in, KEY_BYTES));
      Hash itsId = Hash.of(take(in, Hash.LENGTH));
      int itsSize = Short.toUnsignedInt(in.getShort());
      if (itsSize > 0) {
        Attachment small = new AttachmentImpl(itsKey, itsId, itsSize, 0, 0, 0, Bytes.EMPTY, "");
        return new AttachmentImpl(key, id, size, width, height, milliseconds, preview, name, small);
      }
    }
    return this;
  }

  private static Optional<AttachmentImpl> read(Item item) {
    ByteBuffer in = ByteBuffer.wrap(item.value().view());
    try {
      return Optional.of(read(in));
    } catch (MalformedException _) {
      return Optional.empty();
    }
  }

  private static AttachmentImpl read(ByteBuffer in) {
    require(in.remaining() >= FIXED);
    Bytes key = Bytes.of(take(in, KEY_BYTES));
    Hash id = Hash.of(take(in, Hash.LENGTH));
    long size = Integer.toUnsignedLong(in.getInt());
    int width = Short.toUnsignedInt(in.getShort());
    int height = Short.toUnsignedInt(in.getShort());
    long milliseconds = Integer.toUnsignedLong(in.getInt());
    Bytes preview = Bytes.of(take(in, Byte.toUnsignedInt(in.get())));
    require(in.remaining() <= MAX_NAME);
    return new AttachmentImpl(key, id, size, width, height, milliseconds, preview, name(in));
  }

  private static void require(boolean isValid) {
    if (!isValid) {
      throw new MalformedException("file", "has a field of a wrong length");
    }
  }

  private static byte[] take(ByteBuffer in, int length) {
    require(length <= in.remaining());
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static String name(ByteBuffer in) {
    return Utf8.decode(in.array(), in.position(), in.remaining(), "name");
  }

  private static String shortened(String name) {
    StringBuilder letters = new StringBuilder(name);
    while (letters.toString().getBytes(StandardCharsets.UTF_8).length > MAX_NAME) {
      int count = letters.codePointCount(0, letters.length());
      int at = letters.offsetByCodePoints(0, count - KEPT_END - 1);
      letters.delete(at, letters.offsetByCodePoints(at, 1));
    }
    return letters.toString();
  }

  /// Sanitizes a name, so that it is safe to display and to use as a file name.
  public static String clean(String name) {
    StringBuilder safe = new StringBuilder();
    name.codePoints()
        .map(point ->
            VisibleCharacters.contains(point) && NOT_IN_NAMES.indexOf(point) < 0 ? point : ' ')
        .forEach(safe::appendCodePoint);
    return OUTSIDE.matcher(SPACES.matcher(safe).replaceAll(" ")).replaceAll("");
  }

  /// Formats a size for display: "213 KB", "1.4 MB".
  public static String describe(long bytes) {
    if (bytes <= 999_000) {
      return (bytes + 999) / 1_000 + " KB";
    }
    boolean isLarge = bytes >= 1_000_000_000;
    long tenths = Math.max(10, bytes / (isLarge ? 100_000_000 : 100_000));
    return tenths / 10 + "." + tenths % 10 + (isLarge ? " GB" : " MB");
  }

  /// Omits the key, which a log must not contain.
  @Override
  public String toString() {
    return label();
  }

  /// Returns the file ids of an attachment and of its thumbnail.
  public static Stream<Hash> storedIds(Attachment file) {
    Attachment thumbnail = file.thumbnail();
    return thumbnail == null ? Stream.of(file.id()) : Stream.of(file.id(), thumbnail.id());
  }

  /// Encodes an attachment as an item for the control of a message.
  public static Bytes toControl(Attachment file) {
    byte[] end = file.name().getBytes(StandardCharsets.UTF_8);
    ByteBuffer value = ByteBuffer.allocate(FIXED + file.preview().length() + end.length);
    value.put(file.key().view()).put(file.id().view()).putInt((int) file.size());
    value
        .putShort((short) file.width())
        .putShort((short) file.height())
        .putInt((int) file.milliseconds());
    value.put((byte) file.preview().length()).put(file.preview().view()).put(end);
    return new Item(ITEM, Bytes.of(value.array())).encode();
  }

  /// Encodes the thumbnail of an attachment as a control item.
  static Optional<Item> thumbnailItem(Attachment file) {
    Attachment thumbnail = file.thumbnail();
    if (thumbnail == null) {
      return Optional.empty();
    }
    ByteBuffer value = ByteBuffer.allocate(THUMBNAIL_ITEM_BYTES).put(file.id().view());
    value.put(thumbnail.key().view()).put(thumbnail.id().view()).putShort((short) thumbnail.size());
    return Optional.of(new Item(THUMBNAIL_ITEM, Bytes.of(value.array())));
  }
}
