package dev.parley.cli;

import dev.parley.base.Malformed;
import dev.parley.client.e2ee.OwnKeys;
import dev.parley.client.e2ee.SecretCopy;
import dev.parley.crypto.Mnemonic;
import dev.parley.crypto.SigningKey;
import dev.parley.crypto.Wallet;
import dev.parley.protocol.Address;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code parley key}: manages the key file, an encrypted Ethereum keystore. */
@Command(name = "key", description = "Create, show, import and export your key file.")
final class KeyCommand {

  private static final int HEX_LENGTH = 64;

  @Spec private CommandSpec command;

  @Mixin private UserKeyFile keyFile;

  @Command(name = "new", description = "Create a key file, and show its mnemonic once.")
  void create(
      @Option(
              names = "--words",
              paramLabel = "N",
              defaultValue = "12",
              description = "A mnemonic of 12 or 24 words, by default ${DEFAULT-VALUE}.")
          int words,
      @Option(names = "--light", description = LIGHT) boolean light) {
    keyFile.requireAbsent();
    Mnemonic mnemonic = Mnemonic.random(words, new SecureRandom());
    SigningKey key = mnemonic.key(0);
    keyFile.create(key, cost(light));
    OwnKeys.create(keyFile.deviceStore(key), new SecureRandom());
    try {
      out().println(key.address());
      out().println(mnemonic.words());
      out().flush();
    } catch (StandardOutput.Broken e) {
      keyFile.delete();
      throw new Failure(
          "no key was created, because its mnemonic could not be shown: " + e.reason(), e);
    }
    PrintWriter err = command.commandLine().getErr();
    err.println(
        "Write these words down and keep them secret: they are your key, and never shown again.");
    err.flush();
  }

  @Command(description = "Show the key file's address.")
  void show() {
    out().println(address().orElseGet(() -> keyFile.unlock().address()));
    out().flush();
  }

  @Command(
      name = "import",
      description = "Create a key file from a mnemonic or a hex key on standard input.")
  void importKey(
      @Option(
              names = "--index",
              paramLabel = "N",
              defaultValue = "0",
              description = "The number of the mnemonic's account, by default ${DEFAULT-VALUE}.")
          int index,
      @Option(names = "--light", description = LIGHT) boolean light) {
    keyFile.requireAbsent();
    String line = Main.terminal(command).readLine();
    if (line == null || line.isBlank()) {
      throw new Failure("standard input must hold a mnemonic or the 64 hex digits of a key");
    }
    SigningKey key = read(line.strip(), index);
    keyFile.create(key, cost(light));
    out().println(key.address());
    out().flush();
  }

  @Command(
      description = {
        "Print the encrypted key file, or the private key.",
        "The file also has the secret for encrypted messages. So with a copy of it, another device",
        "reads what this one can."
      })
  void export(
      @Option(names = "--private-key", description = "Print the private key in hex, unencrypted.")
          boolean privateKey) {
    out()
        .println(
            privateKey
                ? HexFormat.of().formatHex(keyFile.unlockWithPassphrase().privateKey())
                : copy());
    out().flush();
  }

  private String copy() {
    if (!keyFile.hasDeviceStore()) {
      return new String(keyFile.content(), StandardCharsets.UTF_8).strip();
    }
    SigningKey key = keyFile.unlock();
    JsonObject json = keyFile.json();
    SecretCopy.of(keyFile.deviceStore(key), key, new SecureRandom())
        .ifPresent(copy -> json.put(SecretCopy.MEMBER, copy));
    return new JacksonCodec().toString(json);
  }

  @Command(description = "Forget all unlocked keys: the next command asks for the passphrase.")
  void lock() throws IOException {
    Optional<UnlockedKeys> kept = UnlockedKeys.of(Main.terminal(command));
    if (kept.isPresent()) {
      kept.get().forget();
    }
  }

  private static final String LIGHT =
      "Use less memory and CPU to check the passphrase, which also makes guessing it easier.";

  private static Wallet.Cost cost(boolean light) {
    return light ? Wallet.Cost.LIGHT : Wallet.Cost.STANDARD;
  }

  private static SigningKey read(String line, int index) {
    String hex = line.startsWith("0x") ? line.substring(2) : line;
    if (hex.indexOf(' ') >= 0) {
      return Mnemonic.parse(line).key(index);
    }
    if (hex.length() != HEX_LENGTH) {
      throw new Failure("a key has 64 hex digits, a mnemonic 12 or 24 words");
    }
    try {
      return SigningKey.of(HexFormat.of().parseHex(hex));
    } catch (IllegalArgumentException e) {
      // No cause: its message would contain the secret.
      throw new Failure("a key has 64 hex digits, but this has other characters");
    }
  }

  /** The unencrypted address in the key file, if there is one. */
  private Optional<Address> address() {
    try {
      String address = keyFile.json().getString("address", "");
      return Optional.of(Address.parse(address.startsWith("0x") ? address : "0x" + address));
    } catch (ClassCastException | Malformed e) {
      return Optional.empty();
    }
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }
}
