package dev.parley.cli;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedFile;
import dev.parley.client.e2ee.SecretCopy;
import dev.parley.client.history.LocalHistory;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.node.FailureText;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options for the key file and its passphrase. */
final class UserKeyFile {

  private static final int MAX_BYTES = 16 * 1024;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      defaultValue = "${sys:user.home}/.config/parley/key.json",
      scope = ScopeType.INHERIT,
      description = "The key file, by default ~/.config/parley/key.json.")
  private Path file;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      scope = ScopeType.INHERIT,
      description =
          "A file whose first line is the passphrase. Without it, PARLEY_PASSPHRASE is used,"
              + " or else you are prompted.")
  private Path passphraseFile;

  @Option(
      names = "--keep-key",
      paramLabel = "MINUTES",
      scope = ScopeType.INHERIT,
      description =
          "Minutes until the passphrase is asked for again: 0 to 60, by default"
              + " PARLEY_KEEP_KEY or 15.")
  private String keep;

  /** For picocli. */
  UserKeyFile() {}

  UserKeyFile(CommandSpec command, Path file, Path passphraseFile) {
    this.command = command;
    this.file = file;
    this.passphraseFile = passphraseFile;
  }

  Path path() {
    return file;
  }

  /** The key, from the cache of unlocked keys or else with its passphrase. */
  SigningKey unlock() {
    Duration keeping = keeping();
    Optional<UnlockedKeys> kept =
        keeping.isZero() ? Optional.empty() : UnlockedKeys.of(Main.terminal(command));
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
  DeviceStore deviceStore(SigningKey key) {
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
  LocalHistory history(SigningKey key) {
    return LocalHistory.in(file.resolveSibling(file.getFileName() + ".history"), key);
  }

  /** The list of blocked users, in an encrypted file next to the key file. */
  DeviceStore blocked(SigningKey key) {
    return new EncryptedFile(file.resolveSibling(file.getFileName() + ".blocked"), key);
  }

  private Path devicePath() {
    return file.resolveSibling(file.getFileName() + ".e2ee");
  }

  private Duration keeping() {
    String minutes =
        Optional.ofNullable(keep)
            .or(() -> Main.terminal(command).environment("PARLEY_KEEP_KEY"))
            .orElse("15");
    if (!minutes.matches("\\d|[1-5]\\d|60")) {
      throw new Failure("--keep-key and PARLEY_KEEP_KEY are minutes, from 0 to 60");
    }
    return Duration.ofMinutes(Integer.parseInt(minutes));
  }

  /** Creates the key file with a new passphrase. Never replaces an existing file. */
  void create(SigningKey key, Wallet.Cost cost) {
    // Fails early if the device file of another key is still there: it could not be decrypted.
    new EncryptedFile(devicePath(), key).read();
    try {
      Wallet.create(file, key, passphrase().chosen(), cost, new SecureRandom());
    } catch (FileAlreadyExistsException e) {
      throw taken();
    } catch (IOException e) {
      throw new Failure("cannot write the key file " + file + ": " + FailureText.of(e), e);
    }
  }

  /** Deletes the file that {@link #create} has just created. */
  void delete() {
    try {
      Files.deleteIfExists(file);
      Files.deleteIfExists(devicePath());
      Files.deleteIfExists(file.resolveSibling(devicePath().getFileName() + ".lock"));
    } catch (IOException e) {
      throw new Failure("cannot delete the key file " + file + ": " + FailureText.of(e), e);
    }
  }

  /** Throws if the file exists, before the user has to choose a passphrase. */
  void requireAbsent() {
    if (Files.exists(file)) {
      throw taken();
    }
  }

  /** The content of the file, with the encrypted key. */
  byte[] content() {
    try (InputStream in = Files.newInputStream(file)) {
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
    Terminal terminal = Main.terminal(command);
    return new Passphrase(terminal, Optional.ofNullable(passphraseFile));
  }

  private Failure missing() {
    return new Failure("there is no key file " + file + "; create one with `parley key new`");
  }

  private Failure taken() {
    return new Failure("the key file " + file + " exists already and is not overwritten");
  }

  private Failure unreadable(IOException cause) {
    return new Failure("cannot read the key file " + file + ": " + FailureText.of(cause), cause);
  }
}
