package dev.parley.cli.key;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.NativeLibraries;
import dev.parley.cli.shell.Terminal;
import dev.parley.client.chat.Account;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The options for the key file and its passphrase.
public final class UserKeyFile {

  private static final String VARIABLE = "PARLEY_KEY";
  private static final int MAX_BYTES = 16 * 1024;

  private final Command command;
  private final Supplier<@Nullable Path> file;
  private final Supplier<@Nullable Path> passphraseFile;
  private final Supplier<@Nullable String> keep;

  /// The account, which is opened lazily.
  private @Nullable Account account;

  public UserKeyFile(Command command) {
    this.command = command;
    file =
        command
            .option(
                "--key",
                "FILE",
                Path.class,
                "The key file, by default PARLEY_KEY or ~/.config/parley/key.json.")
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

  /// A key file that other options of the command name.
  public UserKeyFile(
      Command command, Supplier<@Nullable Path> file, Supplier<@Nullable Path> passphraseFile) {
    this.command = command;
    this.file = file;
    this.passphraseFile = passphraseFile;
    this.keep = () -> null;
  }

  /// The key file that the environment names.
  public static Optional<Path> inEnvironment(Terminal terminal) {
    return terminal.environment(VARIABLE).filter(name -> !name.isEmpty()).map(Path::of);
  }

  public Path path() {
    return Optional.ofNullable(file.get())
        .or(() -> inEnvironment(command.terminal()))
        .orElseGet(() -> Path.of(System.getProperty("user.home"), ".config/parley/key.json"));
  }

  /// The options that another command needs to open the same file.
  public List<String> options() {
    List<String> words = new ArrayList<>();
    if (file.get() != null) {
      words.addAll(List.of("--key", file.get().toString()));
    }
    if (passphraseFile.get() != null) {
      words.addAll(List.of("--passphrase-file", passphraseFile.get().toString()));
    }
    return words;
  }

  /// Opens the file once, with the cache of unlocked keys or else with its passphrase.
  public Account account() {
    if (account == null) {
      account = open(this::unlock);
    }
    return account;
  }

  public ChatStorageImpl storage() {
    return ChatStorageImpl.of(account().storage());
  }

  /// Opens the file with its passphrase, bypassing the cache.
  Account openWithPassphrase() {
    return open(this::decrypt);
  }

  private Account open(Function<byte[], SigningKey> decrypt) {
    NativeLibraries.prepareSqlite();
    try {
      return Account.unlock(path(), decrypt);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private SigningKey unlock(byte[] wallet) {
    Duration keeping = keeping();
    Optional<UnlockedKeys> kept =
        keeping.isZero() ? Optional.empty() : UnlockedKeys.of(command.terminal());
    Optional<char[]> provided = passphrase().provided();
    return kept.flatMap(keys -> keys.find(wallet, provided))
        .orElseGet(() -> {
          char[] passphrase = provided.orElseGet(passphrase()::existing);
          SigningKey key = Wallet.decrypt(wallet, passphrase);
          kept.ifPresent(keys -> keys.keep(wallet, passphrase, key, keeping));
          return key;
        });
  }

  private SigningKey decrypt(byte[] wallet) {
    return Wallet.decrypt(wallet, passphrase().existing());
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

  /// Creates the key file with a new passphrase. Never replaces an existing file.
  public void create(SigningKey key, Wallet.Cost cost) {
    if (ChatStorageImpl.filesBeside(path()).stream().anyMatch(Files::exists)) {
      // Fails early if leftover storage files belong to another key.
      ChatStorageImpl left = ChatStorageImpl.beside(path(), key, keys -> keys);
      left.keys().read();
      left.release();
    }
    try {
      Wallet.create(path(), key, passphrase().chosen(), cost);
    } catch (FileAlreadyExistsException _) {
      throw taken();
    } catch (IOException e) {
      throw new Failure("cannot write the key file " + path() + ": " + FailureText.of(e), e);
    }
    unlockedWith(key);
  }

  /// Opens the file with the key that was just written into it.
  UserKeyFile unlockedWith(SigningKey key) {
    account = open(_ -> key);
    return this;
  }

  /// Deletes the file that [#create] has just created.
  void delete() {
    try {
      storage().release();
      Files.deleteIfExists(path());
      for (Path one : ChatStorageImpl.filesBeside(path())) {
        Files.deleteIfExists(one);
      }
    } catch (IOException e) {
      throw new Failure("cannot delete the key file " + path() + ": " + FailureText.of(e), e);
    }
  }

  /// Throws if the file exists, before the user has to choose a passphrase.
  void requireAbsent() {
    if (Files.exists(path())) {
      throw taken();
    }
  }

  /// The content of the file, with the encrypted key.
  byte[] content() {
    try (InputStream in = Files.newInputStream(path())) {
      return in.readNBytes(MAX_BYTES);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /// The content as JSON; an empty object if it is not a JSON object.
  JsonObject json() {
    try {
      String text = new String(content(), StandardCharsets.UTF_8);
      return new JacksonCodec().fromString(text) instanceof JsonObject json
          ? json
          : new JsonObject();
    } catch (DecodeException _) {
      return new JsonObject();
    }
  }

  private Passphrase passphrase() {
    Terminal terminal = command.terminal();
    return new Passphrase(terminal, Optional.ofNullable(passphraseFile.get()));
  }

  private Failure taken() {
    return new Failure("the key file " + path() + " exists already and is not overwritten");
  }

  private Failure unreadable(IOException cause) {
    if (cause instanceof NoSuchFileException) {
      return new Failure("there is no key file " + path() + "; create one with `parley key new`");
    }
    return new Failure("cannot read the key file " + path() + ": " + FailureText.of(cause), cause);
  }
}
