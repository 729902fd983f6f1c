package dev.parley.cli.key;

import dev.parley.base.SecretFile;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.store.ChatStorage;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The key file that takes the place of a stolen one. It waits in the directory {@code FILE.next}
 * until the lock-out is done. Each step can be repeated after a crash.
 */
public final class NextKeyFile {
  private static final String DONE = "done";

  private final UserKeyFile present;
  private final Path file;
  private final Path directory;

  public NextKeyFile(UserKeyFile present) {
    this.present = present;
    this.file = present.path().toAbsolutePath();
    this.directory = sibling(".next");
  }

  private Path sibling(String suffix) {
    return file.resolveSibling(file.getFileName() + suffix);
  }

  public boolean exists() {
    return Files.exists(directory);
  }

  public UserKeyFile keyFile() {
    return present.at(directory.resolve(file.getFileName()));
  }

  /**
   * Makes the new key. It exists only once its words have been shown.
   *
   * @param light whether the passphrase is checked with less memory and CPU
   */
  public UserKeyFile create(boolean light, Consumer<Mnemonic> show) throws IOException {
    Path draft = sibling(".next.tmp");
    delete(draft);
    Files.createDirectories(draft);
    Mnemonic words = Mnemonic.random(12, new SecureRandom());
    SigningKey key = words.key(0);
    UserKeyFile made = present.at(draft.resolve(file.getFileName()));
    made.create(key, light ? Wallet.Cost.LIGHT : Wallet.Cost.STANDARD);
    OwnKeys.create(made.account().storage().keys(), words);
    Optional<URI> node = present.account().node();
    if (node.isPresent()) {
      made.account().rememberNode(node.get());
    }
    made.account().storage().release();
    show.accept(words);
    Files.move(draft, directory, StandardCopyOption.ATOMIC_MOVE);
    return keyFile().unlockedWith(key);
  }

  /** Notes that the lock-out is done, and only {@link #moveInPlace} is left. */
  public void markDone(Address old) throws IOException {
    SecretFile.replace(directory.resolve(DONE), old.toString().getBytes(StandardCharsets.US_ASCII));
  }

  /** The directory is empty if a crash came just before it was deleted. */
  public boolean isDone() throws IOException {
    return Files.exists(directory.resolve(DONE)) || exists() && list(directory).isEmpty();
  }

  /**
   * Moves the old key file into a directory of their own, and the new ones into their place. The
   * key file goes last each time, so it tells how far a crashed run has come.
   */
  public void moveInPlace() throws IOException {
    Path next = directory.resolve(file.getFileName());
    if (Files.exists(next)) {
      if (Files.exists(file)) {
        retire(sibling(".old-" + Files.readString(directory.resolve(DONE))));
      }
      for (Path one : list(directory)) {
        if (isBeside(one)) {
          Files.move(one, file.resolveSibling(one.getFileName()), StandardCopyOption.ATOMIC_MOVE);
        }
      }
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
    delete(directory);
  }

  /** The old key stays, since it may be in use elsewhere. Its messages have been copied. */
  private void retire(Path into) throws IOException {
    Files.createDirectories(into);
    for (Path one : ChatStorage.filesBeside(file)) {
      Files.deleteIfExists(one);
    }
    Files.move(file, into.resolve(file.getFileName()));
  }

  private boolean isBeside(Path one) {
    return one.getFileName().toString().startsWith(file.getFileName() + ".");
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path one : list(path)) {
        delete(one);
      }
    }
    Files.deleteIfExists(path);
  }
}
