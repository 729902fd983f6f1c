package dev.parley.crypto;

import dev.parley.base.MalformedException;
import dev.parley.base.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/// A file with one secret in hex, readable only by its owner.
public final class HexSecretFile {

  private static final int MAX_FILE_BYTES = 4_096;

  private HexSecretFile() {}

  /// Creates a file; throws FileAlreadyExistsException if it exists.
  public static void create(Path file, byte[] secret) throws IOException {
    SecretFile.create(file, encode(secret));
  }

  public static byte[] encode(byte[] secret) {
    return (HexFormat.of().formatHex(secret) + "\n").getBytes(StandardCharsets.US_ASCII);
  }

  /// Reads the raw bytes of a key file of any format, up to a size limit.
  static byte[] content(Path file, int maxLength) throws IOException {
    try {
      return SecretFile.read(file, maxLength);
    } catch (MalformedException e) {
      throw new UnusableKeyException(e.getMessage());
    }
  }

  /// Reads a file; other users must have no access to it.
  ///
  /// @throws UnusableKeyException if other users have access, or if it isn't hex
  public static byte[] read(Path file) throws IOException {
    byte[] secret = readIgnoringPermissions(file);
    if (SecretFile.isOpenToOthers(file)) {
      throw new UnusableKeyException(file + " can be read by others: chmod 600 it");
    }
    return secret;
  }

  /// Reads a file that may be on a volume whose permissions cannot be changed.
  ///
  /// @throws UnusableKeyException if it isn't hex
  public static byte[] readIgnoringPermissions(Path file) throws IOException {
    byte[] content = content(file, MAX_FILE_BYTES);
    try {
      String digits = new String(content, StandardCharsets.US_ASCII).strip();
      return HexFormat.of().parseHex(digits);
    } catch (IllegalArgumentException _) {
      // Drops the cause, since its message would leak the secret.
      throw new UnusableKeyException(file + " must hold hex digits and no other characters");
    }
  }
}
