package dev.parley.cli.key;

import dev.parley.client.chat.ChatStorage;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.SecretCopy;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.node.FailureText;
import dev.parley.shell.Argument;
import dev.parley.shell.Command;
import dev.parley.shell.Failure;
import dev.parley.shell.Terminal;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The options for the key file and its passphrase. */
public final class UserKeyFile {

  private static final int MAX_BYTES = 16 * 1024;

  private final Command command;
  private final Supplier<Path> file;
  private final Argument<Path> passphraseFile;
  private final Supplier<String> keep;

  public UserKeyFile(Command command) {
    this.command = command;
    file =
        command
            .option(
                "--key", "FILE", Path.class, "The key file, by default ~/.config/parley/key.json.")
            .byDefault("${sys:user.home}/.config/parley/key.json")
            .inherited();
    passphraseFile =
        command
            .option(
                "--passphrase-file",
                "FILE",
                Path.class,
                "A file whose first line is the passphrase. Without it, PARLEY_PASSPHRASE is used,"
                    + " or else you are prompted.")
            .inherited();
    keep =
        command
            .option(
                "--keep-key",
                "MINUTES",
                String.class,
                "Minutes until the passphrase is asked for again: 0 to 60, by default"
                    + " PARLEY_KEEP_KEY or 15.")
            .inherited();
  }

  /** A key file that other options of the command name. */
  public UserKeyFile(Command command, Argument<Path> file, Argument<Path> passphraseFile) {
    this.command = command;
    this.file = file;
    this.passphraseFile = passphraseFile;
    this.keep = () -> null;
  }

  private UserKeyFile(UserKeyFile options, Path other) {
    this.command = options.command;
    this.file = () -> other;
    this.passphraseFile = options.passphraseFile;
    this.keep = options.keep;
  }

  /** Another key file, with the same options for its passphrase. */
  UserKeyFile at(Path other) {
    return new UserKeyFile(this, other);
  }

  public Path path() {
    return file.get();
  }

  /** The key, from the cache of unlocked keys or else with its passphrase. */
  public SigningKey unlock() {
    Duration keeping = keeping();
    Optional<UnlockedKeys> kept =
        keeping.isZero() ? Optional.empty() : UnlockedKeys.of(command.terminal());
    byte[] content = content();
    return kept.flatMap(keys -> keys.find(content))
        .orElseGet(
            () -> {
              SigningKey key = unlockWithPassphrase();
              kept.ifPresent(keys -> keys.keep(content, key, keeping));
              return key;
            });
  }

  /** Unlocks the key with its passphrase, bypassing the cache. */
  SigningKey unlockWithPassphrase() {
    return Wallet.decrypt(content(), passphrase().existing());
  }

  /**
   * The store for end-to-end encryption: the user's secrets and the keys of others. It is a file
   * next to the key file, encrypted with the key.
   */
  public DeviceStore deviceStore(SigningKey key) {
    DeviceStore store = new EncryptedFile(devicePath(), key);
    if (!Files.exists(devicePath())) {
      JsonObject copy = json().getJsonObject(SecretCopy.MEMBER);
      if (copy != null) {
        SecretCopy.restore(copy, key, store);
      }
    }
    return store;
  }

  /** Whether this device has ever sent or read encrypted messages. */
  boolean hasDeviceStore() {
    return Files.exists(devicePath());
  }

  /** The local history, in encrypted files next to the key file. */
  public LocalHistory history(SigningKey key) {
    return LocalHistory.in(path().resolveSibling(path().getFileName() + ".history"), key);
  }

  /**
   * The secrets, the cached groups and the shared settings, in encrypted files next to the key
   * file.
   */
  public ChatStorage storage(SigningKey key) {
    return ChatStorage.beside(path(), key).withKeys(deviceStore(key));
  }

  private Path devicePath() {
    return path().resolveSibling(path().getFileName() + ".e2ee");
  }

  private Duration keeping() {
    String minutes =
        Optional.ofNullable(keep.get())
            .or(() -> command.terminal().environment("PARLEY_KEEP_KEY"))
            .orElse("15");
    if (!minutes.matches("\\d|[1-5]\\d|60")) {
      throw new Failure("--keep-key and PARLEY_KEEP_KEY are minutes, from 0 to 60");
    }
    return Duration.ofMinutes(Integer.parseInt(minutes));
  }

  /** Creates the key file with a new passphrase. Never replaces an existing file. */
  public void create(SigningKey key, Wallet.Cost cost) {
    // Fails early if the device file of another key is still there: it could not be decrypted.
    new EncryptedFile(devicePath(), key).read();
    try {
      Wallet.create(path(), key, passphrase().chosen(), cost, new SecureRandom());
    } catch (FileAlreadyExistsException e) {
      throw taken();
    } catch (IOException e) {
      throw new Failure("cannot write the key file " + path() + ": " + FailureText.of(e), e);
    }
  }

  /** Deletes the file that {@link #create} has just created. */
  void delete() {
    try {
      Files.deleteIfExists(path());
      Files.deleteIfExists(devicePath());
      Files.deleteIfExists(path().resolveSibling(devicePath().getFileName() + ".lock"));
    } catch (IOException e) {
      throw new Failure("cannot delete the key file " + path() + ": " + FailureText.of(e), e);
    }
  }

  /** Throws if the file exists, before the user has to choose a passphrase. */
  void requireAbsent() {
    if (Files.exists(path())) {
      throw taken();
    }
  }

  /** The content of the file, with the encrypted key. */
  byte[] content() {
    try (InputStream in = Files.newInputStream(path())) {
      return in.readNBytes(MAX_BYTES);
    } catch (NoSuchFileException e) {
      throw missing();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The content as JSON; an empty object if it is not a JSON object. */
  JsonObject json() {
    try {
      String text = new String(content(), StandardCharsets.UTF_8);
      return new JacksonCodec().fromString(text) instanceof JsonObject json
          ? json
          : new JsonObject();
    } catch (DecodeException e) {
      return new JsonObject();
    }
  }

  private Passphrase passphrase() {
    Terminal terminal = command.terminal();
    return new Passphrase(terminal, Optional.ofNullable(passphraseFile.get()));
  }

  private Failure missing() {
    return new Failure("there is no key file " + path() + "; create one with `parley key new`");
  }

  private Failure taken() {
    return new Failure("the key file " + path() + " exists already and is not overwritten");
  }

  private Failure unreadable(IOException cause) {
    return new Failure("cannot read the key file " + path() + ": " + FailureText.of(cause), cause);
  }
}
