package dev.parley.cli.key;

import static java.util.Objects.requireNonNull;

import dev.parley.cli.shell.Terminal;
import dev.parley.crypto.Keccak256;
import dev.parley.crypto.SigningKey;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.modes.ChaCha20Poly1305;
import org.bouncycastle.crypto.params.AEADParameters;
import org.bouncycastle.crypto.params.KeyParameter;

/// A cache of unlocked keys, because deriving a key from its passphrase costs a second of CPU. The
/// keys are stored for a few minutes in files in memory (tmpfs) that only their owner can read.
/// They are encrypted with a hash of the key file, so a copied entry is useless without the key
/// file, and a replaced key file has no entry.
///
/// The name of an entry is the key file's id and the second at which it expires. A background
/// process of a few kilobytes deletes it at that time.
final class UnlockedKeys {

  static final Duration LONGEST = Duration.ofHours(1);

  private static final int NONCE_LENGTH = 12;
  private static final int TAG_BITS = 128;
  private static final int KEY_LENGTH = 32;
  private static final int HASH_LENGTH = 32;
  private static final int ENTRY_LENGTH = NONCE_LENGTH + KEY_LENGTH + HASH_LENGTH + TAG_BITS / 8;

  private static final int FOR_OTHERS = 0077;

  private static final String DELETE_LATER = "trap '' HUP INT; sleep \"$1\"; rm -f \"$0\"";

  private final Path directory;
  private final InstantSource clock;

  UnlockedKeys(Path directory, InstantSource clock) {
    this.directory = directory;
    this.clock = clock;
  }

  /// The cache of this user, if the system has a place for it.
  static Optional<UnlockedKeys> of(Terminal terminal) {
    try {
      Path shared = Path.of("/dev/shm");
      Optional<Path> directory =
          terminal
              .environment("XDG_RUNTIME_DIR")
              .filter(name -> name.startsWith("/"))
              .map(name -> Path.of(name, "parley"));
      if (directory.isEmpty() && Files.isDirectory(shared)) {
        directory = Optional.of(shared.resolve("parley-" + user()));
      }
      return directory.map(path -> new UnlockedKeys(path, InstantSource.system()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// The cached key of `keyFile`; empty if there is no entry or it is invalid in any way.
  ///
  /// @param passphrase must be the right one if it is given, or a misconfigured script would work
  ///   until the entry expires
  Optional<SigningKey> find(byte[] keyFile, Optional<char[]> passphrase) {
    if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try {
      requireOwn(directory);
      try (DirectoryStream<Path> entries =
          Files.newDirectoryStream(directory, id(keyFile) + "-*")) {
        for (Path entry : entries) {
          if (isCurrent(entry)) {
            byte[] content = decrypt(entry, keyFile);
            byte[] key = Arrays.copyOf(content, KEY_LENGTH);
            boolean isRight =
                passphrase.map(one -> Arrays.equals(content, content(key, one))).orElse(true);
            return isRight ? Optional.of(SigningKey.of(key)) : Optional.empty();
          }
          Files.deleteIfExists(entry);
        }
      }
    } catch (IOException | RuntimeException | InvalidCipherTextException _) {
      // A cache miss: the caller asks for the passphrase.
    }
    return Optional.empty();
  }

  /// Caches a key for the given time. Does nothing if that cannot be done safely.
  void keep(byte[] keyFile, char[] passphrase, SigningKey key, Duration time) {
    long expiry = clock.instant().plus(time).getEpochSecond();
    Path entry = directory.resolve(id(keyFile) + "-" + expiry);
    try {
      if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectory(directory, permissions("rwx------"));
      }
      requireOwn(directory);
      if (!Files.getFileStore(directory).type().equals("tmpfs")) {
        return;
      }
      byte[] content = encrypt(entry, keyFile, content(key.privateKey(), passphrase));
      try (var out =
          Files.newByteChannel(
              entry,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              permissions("rw-------"))) {
        deleteAfter(entry, time);
        out.write(ByteBuffer.wrap(content));
      }
    } catch (IOException | InvalidCipherTextException _) {
      // Caching is best-effort: the next command asks for the passphrase again.
    }
  }

  /// Deletes all entries. A directory of another user has none of ours, and stays as it is.
  void forget() throws IOException {
    if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) || owner(directory) != user()) {
      return;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        Files.deleteIfExists(entry);
      }
    }
  }

  /// Starts the process that deletes an entry. Call this before writing the entry, or a key could
  /// stay forever.
  private static void deleteAfter(Path entry, Duration time) throws IOException {
    ProcessBuilder deleting =
        new ProcessBuilder(
            "/bin/sh", "-c", DELETE_LATER, entry.toString(), Long.toString(time.toSeconds()));
    deleting.directory(new File("/")).redirectInput(new File("/dev/null"));
    deleting.redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD);
    // Clears the child's environment, which may contain the passphrase.
    deleting.environment().clear();
    deleting.environment().put("PATH", "/usr/bin:/bin");
    deleting.start();
  }

  /// Whether an entry has not expired. An expiry too far in the future is also invalid.
  private boolean isCurrent(Path entry) {
    String name = entry.getFileName().toString();
    long left =
        Long.parseLong(name.substring(name.indexOf('-') + 1)) - clock.instant().getEpochSecond();
    return left > 0 && left <= LONGEST.toSeconds();
  }

  /// The plaintext of an entry: the key, and a hash of the passphrase that is salted with it.
  private static byte[] content(byte[] key, char[] passphrase) {
    byte[] text = new String(passphrase).getBytes(StandardCharsets.UTF_8);
    byte[] salted = ByteBuffer.allocate(key.length + text.length).put(key).put(text).array();
    return ByteBuffer.allocate(KEY_LENGTH + HASH_LENGTH)
        .put(key)
        .put(hash("passphrase", salted))
        .array();
  }

  private static byte[] encrypt(Path entry, byte[] keyFile, byte[] plaintext)
      throws InvalidCipherTextException {
    byte[] nonce = new byte[NONCE_LENGTH];
    new SecureRandom().nextBytes(nonce);
    byte[] content = Arrays.copyOf(nonce, ENTRY_LENGTH);
    ChaCha20Poly1305 cipher = cipher(true, entry, keyFile, nonce);
    int length = cipher.processBytes(plaintext, 0, plaintext.length, content, NONCE_LENGTH);
    cipher.doFinal(content, NONCE_LENGTH + length);
    return content;
  }

  private static byte[] decrypt(Path entry, byte[] keyFile)
      throws IOException, InvalidCipherTextException {
    requireOwn(entry);
    byte[] content;
    try (InputStream in = Files.newInputStream(entry, LinkOption.NOFOLLOW_LINKS)) {
      content = in.readNBytes(ENTRY_LENGTH);
    }
    byte[] nonce = Arrays.copyOf(content, NONCE_LENGTH);
    ChaCha20Poly1305 cipher = cipher(false, entry, keyFile, nonce);
    byte[] plaintext = new byte[ENTRY_LENGTH];
    int length =
        cipher.processBytes(content, NONCE_LENGTH, content.length - NONCE_LENGTH, plaintext, 0);
    return Arrays.copyOf(plaintext, length + cipher.doFinal(plaintext, length));
  }

  /// Creates the cipher. The entry's name is authenticated, so nobody can extend the expiry.
  private static ChaCha20Poly1305 cipher(
      boolean encrypts, Path entry, byte[] keyFile, byte[] nonce) {
    ChaCha20Poly1305 cipher = new ChaCha20Poly1305();
    KeyParameter key = new KeyParameter(hash("encryption", keyFile));
    byte[] name = entry.getFileName().toString().getBytes(StandardCharsets.UTF_8);
    cipher.init(encrypts, new AEADParameters(key, TAG_BITS, nonce, name));
    return cipher;
  }

  private static String id(byte[] keyFile) {
    return HexFormat.of().formatHex(hash("id", keyFile), 0, 16);
  }

  private static byte[] hash(String purpose, byte[] data) {
    ByteArrayOutputStream input = new ByteArrayOutputStream();
    input.writeBytes(("parley unlocked key " + purpose + "\n").getBytes(StandardCharsets.UTF_8));
    input.writeBytes(data);
    return Keccak256.hash(input.toByteArray());
  }

  /// The user of this process: the owner of the directory that the link /proc/self leads to.
  private static int user() throws IOException {
    return owner(Path.of("/proc/self"));
  }

  private static int owner(Path path) throws IOException {
    return (int) Files.getAttribute(path, "unix:uid");
  }

  private static void requireOwn(Path path) throws IOException {
    Map<String, Object> found =
        Files.readAttributes(path, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
    if ((int) requireNonNull(found.get("uid")) != user()
        || ((int) requireNonNull(found.get("mode")) & FOR_OTHERS) != 0) {
      throw new IOException(path + " is open to others");
    }
  }

  private static FileAttribute<?> permissions(String text) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
  }
}
