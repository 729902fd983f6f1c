package dev.parley.client;

import dev.parley.base.Malformed;
import dev.parley.base.Stable;
import dev.parley.base.VisibleCharacters;
import dev.parley.client.IdentityBlob.Item;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Hlc;
import dev.parley.protocol.Utf8;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The description of a file that is attached to a message, as given by its author.
 *
 * @param key decrypts the parts of the file
 * @param sha256 of the whole file
 * @param size in bytes
 * @param since when the first part was signed, in Unix milliseconds
 * @param width of a picture, 0 of any other file
 * @param height of a picture, 0 of any other file
 * @param name without paths, and without characters that hide or reverse text; may be empty
 */
@Stable
public record Attachment(
    Bytes key, Hash sha256, int size, long since, int width, int height, String name) {

  /** The largest file, in bytes. Every node keeps every file for 30 days. */
  public static final int MAX_BYTES = 2 * 1024 * 1024;

  /** Keeps the record of a part below 60 000 bytes, which all libp2p implementations accept. */
  public static final int PART_BYTES = 56 * 1024;

  private static final int KEY_BYTES = 32;
  private static final int ITEM = 2;
  private static final int FIXED = 80;
  private static final int MAX_NAME = 255 - FIXED;

  /** A long name keeps this many characters at its end, to preserve the file extension. */
  private static final int KEPT_END = 12;

  private static final String NOT_IN_NAMES = "/\\:*?\"<>|";
  private static final Pattern SPACES = Pattern.compile("[\\s\\p{Z}]+");
  private static final Pattern OUTSIDE = Pattern.compile("^[. ]+|[. ]+$");
  private static final int MAX_COPIES = 1_000;

  /** The file in the control of a message with text. */
  public static Optional<Attachment> in(Bytes control) {
    return Item.all(control).stream()
        .filter(item -> item.type() == ITEM)
        .findFirst()
        .flatMap(item -> read(item.value()));
  }

  private static Optional<Attachment> read(Bytes value) {
    if (value.length() < FIXED) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(value.view());
    byte[] key = new byte[KEY_BYTES];
    byte[] hash = new byte[Hash.LENGTH];
    in.get(key).get(hash);
    long size = Integer.toUnsignedLong(in.getInt());
    long since = in.getLong();
    int width = Short.toUnsignedInt(in.getShort());
    int height = Short.toUnsignedInt(in.getShort());
    if (size == 0 || size > MAX_BYTES || since < 0 || since > Hlc.physicalMs(Long.MAX_VALUE)) {
      return Optional.empty();
    }
    try {
      String name = Utf8.decode(value.view(), FIXED, value.length() - FIXED, "name");
      return Optional.of(
          new Attachment(
              Bytes.of(key), Hash.of(hash), (int) size, since, width, height, clean(name)));
    } catch (Malformed e) {
      return Optional.empty();
    }
  }

  /** Encodes this attachment as an item for the control of a message. */
  public Bytes toControl() {
    byte[] end = shortened(name).getBytes(StandardCharsets.UTF_8);
    ByteBuffer value = ByteBuffer.allocate(FIXED + end.length);
    value.put(key.view()).put(sha256.view()).putInt(size).putLong(since);
    value.putShort((short) width).putShort((short) height).put(end);
    return new Item(ITEM, Bytes.of(value.array())).encode();
  }

  private static String shortened(String name) {
    StringBuilder letters = new StringBuilder(name);
    while (Utf8.encode(letters.toString(), "name").length > MAX_NAME) {
      int count = letters.codePointCount(0, letters.length());
      int at = letters.offsetByCodePoints(0, Math.max(0, count - KEPT_END));
      letters.delete(at, letters.offsetByCodePoints(at, 1));
    }
    return letters.toString();
  }

  /** Sanitizes a name, so that it is safe to display and to use as a file name. */
  public static String clean(String name) {
    StringBuilder safe = new StringBuilder();
    name.codePoints()
        .map(
            point ->
                VisibleCharacters.contains(point) && NOT_IN_NAMES.indexOf(point) < 0 ? point : ' ')
        .forEach(safe::appendCodePoint);
    return OUTSIDE.matcher(SPACES.matcher(safe).replaceAll(" ")).replaceAll("");
  }

  /** The number of parts in which the file travels. */
  public int parts() {
    return (size + PART_BYTES - 1) / PART_BYTES;
  }

  /** The name and the size, for people: "[harbour.png, 213 KB]". */
  public String label() {
    String shown = name.isEmpty() ? width > 0 ? "picture" : "file" : name;
    return size < 999_500
        ? "[%s, %d KB]".formatted(shown, (size + 999) / 1_000)
        : "[%s, %d.%d MB]".formatted(shown, size / 1_000_000, size / 100_000 % 10);
  }

  /**
   * Saves the file in a directory, under its name. If that name exists, a number is added: no file
   * is overwritten.
   */
  public Path save(Path directory, byte[] content) throws IOException {
    String whole = name.isEmpty() ? "file" : name;
    int dot = whole.lastIndexOf('.');
    String start = dot > 0 ? whole.substring(0, dot) : whole;
    for (int copy = 1; copy < MAX_COPIES; copy++) {
      String number = copy == 1 ? "" : " (" + copy + ")";
      Path file = directory.resolve(start + number + whole.substring(start.length()));
      try {
        return Files.write(file, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      } catch (FileAlreadyExistsException e) {
        // The next number may be free.
      }
    }
    throw new FileAlreadyExistsException(directory.resolve(whole).toString());
  }

  /** Omits the key, which a log must not contain. */
  @Override
  public String toString() {
    return label();
  }
}
