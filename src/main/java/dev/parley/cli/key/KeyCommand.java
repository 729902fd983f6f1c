package dev.parley.cli.key;

import dev.parley.base.MalformedException;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.StandardOutput;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.protocol.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// `parley key`: manages the key file, an encrypted Ethereum keystore.
public final class KeyCommand extends Command {

  private static final int HEX_LENGTH = 64;
  private static final String LIGHT =
      "Use less memory and CPU to check the passphrase, which also makes guessing it easier.";

  private final UserKeyFile keyFile = new UserKeyFile(this);

  public KeyCommand() {
    super("Create, show, import and export your key file.");
    subcommand("new", Create::new);
    subcommand("export", Export::new);
    subcommand("import", Import::new);
    subcommand("lock", Lock::new);
    subcommand("show", Show::new);
  }

  private final class Create extends Command implements Runnable {

    private final Argument<Boolean> light = flag("--light", LIGHT);

    Create() {
      super("Create a key file, and show its twelve recovery words once.");
    }

    @Override
    public void run() {
      keyFile.requireAbsent();
      Mnemonic mnemonic = Mnemonic.random(12, new SecureRandom());
      SigningKey key = mnemonic.key(0);
      keyFile.create(key, cost(light.get()));
      OwnKeys.create(keyFile.storage().keys(), mnemonic);
      try {
        out().println(key.address());
        out().println(mnemonic.words());
        out().flush();
      } catch (StandardOutput.Broken e) {
        keyFile.delete();
        throw new Failure(
            "no key was created, because its mnemonic could not be shown: " + e.reason(), e);
      }
      err()
          .println(
              "Write these words down and keep them secret: they open your account and all its messages, and are never shown again.");
      err().flush();
    }
  }

  private final class Show extends Command implements Runnable {

    Show() {
      super("Show the key file's address.");
    }

    @Override
    public void run() {
      out().println(address().orElseGet(() -> keyFile.account().key().address()));
      out().flush();
    }
  }

  private final class Import extends Command implements Runnable {

    private final Argument<Integer> index =
        option(
                "--index",
                "N",
                int.class,
                "The number of the mnemonic's account, by default ${DEFAULT-VALUE}.")
            .byDefault("0");
    private final Argument<Boolean> light = flag("--light", LIGHT);

    Import() {
      super("Create a key file from recovery words or a hex key on standard input.");
    }

    @Override
    public void run() {
      keyFile.requireAbsent();
      String line = terminal().readLine();
      if (line == null || line.isBlank()) {
        throw new Failure("standard input must hold a mnemonic or the 64 hex digits of a key");
      }
      String text = line.strip();
      Mnemonic words = text.matches("[^\\s,]*") ? null : Mnemonic.parse(text);
      SigningKey key = words == null ? readHex(text) : words.key(index.get());
      keyFile.create(key, cost(light.get()));
      // Only account 0 of a 12-word mnemonic derives the encryption secret: accounts must not share
      // one, and other clients do not support 24 words.
      if (words != null && index.get() == 0 && words.words().split(" ").length == 12) {
        OwnKeys.recover(keyFile.storage().keys(), words);
      }
      out().println(key.address());
      out().flush();
    }
  }

  private final class Export extends Command implements Runnable {

    private final Argument<Boolean> privateKey =
        flag("--private-key", "Print the private key in hex, unencrypted.");

    Export() {
      super(
          "Print the encrypted key file, or the private key.",
          "The file is the whole account: with a copy of it, another device reads and sends.");
    }

    @Override
    public void run() {
      out()
          .println(
              privateKey.get()
                  ? HexFormat.of().formatHex(keyFile.openWithPassphrase().key().privateKey())
                  : copy());
      out().flush();
    }
  }

  private final class Lock extends Command implements Callable<Void> {

    Lock() {
      super("Forget all unlocked keys: the next command asks for the passphrase.");
    }

    @Override
    public @Nullable Void call() throws IOException {
      Optional<UnlockedKeys> kept = UnlockedKeys.of(terminal());
      if (kept.isPresent()) {
        kept.get().forget();
      }
      return null;
    }
  }

  private String copy() {
    // Opening the storage writes the secret into the file, if an earlier attempt has failed.
    keyFile.storage();
    return new String(keyFile.content(), StandardCharsets.UTF_8).strip();
  }

  private static Wallet.Cost cost(boolean light) {
    return light ? Wallet.Cost.LIGHT : Wallet.Cost.STANDARD;
  }

  private static SigningKey readHex(String line) {
    String hex = line.startsWith("0x") ? line.substring(2) : line;
    if (hex.length() != HEX_LENGTH) {
      throw new Failure("a key has 64 hex digits, a mnemonic 12 or 24 words");
    }
    try {
      return SigningKey.of(HexFormat.of().parseHex(hex));
    } catch (IllegalArgumentException _) {
      // Drops the cause, since its message would leak the secret.
      throw new Failure("a key has 64 hex digits, but this has other characters");
    }
  }

  /// The unencrypted address in the key file, if there is one.
  private Optional<Address> address() {
    try {
      String address = keyFile.json().getString("address", "");
      return Optional.of(Address.parse(address.startsWith("0x") ? address : "0x" + address));
    } catch (ClassCastException | MalformedException _) {
      return Optional.empty();
    }
  }
}
