package org.example.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;

/// The secret from which all chat keys derive. It cannot be changed, so back it up: whoever has it
/// can read every chat, and without it nobody can.
final class ChatSecret {

  private ChatSecret() {}

  /// Reads 64 hex digits from `CHAT_SECRET`, or else from a file that is generated once.
  static byte[] load(Path file) throws IOException {
    String configured = System.getenv("CHAT_SECRET");
    if (configured != null) {
      return HexFormat.of().parseHex(configured.strip());
    }
    if (Files.notExists(file)) {
      generate(file);
    }
    return HexFormat.of().parseHex(Files.readString(file).strip());
  }

  private static void generate(Path file) throws IOException {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    // On a POSIX file system, only its owner can read a temporary file.
    Path draft = Files.createTempFile(file.getParent(), "secret", ".tmp");
    Files.writeString(draft, HexFormat.of().formatHex(secret), StandardOpenOption.SYNC);
    Files.move(draft, file);
  }
}
