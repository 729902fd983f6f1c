package dev.parley.cli.direct;

import dev.parley.base.HostPort;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.LineConsole;
import dev.parley.compat.direct.DirectOptions;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The options of both ends of a direct session.
final class DirectFlags {

  private static final int PORT = 5555;
  private static final String LOOPBACK = "127.0.0.1";

  private final Command command;
  private final Argument<String> nick;
  private final Argument<@Nullable Path> key;
  private final Argument<@Nullable Path> passphraseFile;
  private final Argument<Boolean> plain;

  DirectFlags(Command command) {
    this.command = command;
    nick =
        command
            .option("--nick", "NAME", String.class, "Your nickname, by default ${DEFAULT-VALUE}.")
            .byDefault("friend");
    key =
        command.option(
            "--key",
            "FILE",
            Path.class,
            "Prove your address to the peer with this key file, if the peer runs Parley.");
    passphraseFile =
        command.option(
            "--passphrase-file",
            "FILE",
            Path.class,
            "A file whose first line is the passphrase of the key file. Without it,"
                + " PARLEY_PASSPHRASE is used, or else you are prompted.");
    plain =
        command.flag(
            "--plain", "Plain input and output without a line editor, even on a terminal.");
  }

  /// Parses the address to listen on or to connect to. Without a host it is this machine.
  HostPort address(@Nullable String text) {
    if (text == null) {
      return new HostPort(LOOPBACK, PORT);
    }
    HostPort address = HostPort.parse(text);
    if (address == null && text.matches(":?\\d{1,5}")) {
      address = HostPort.parse(LOOPBACK + ":" + text.replace(":", ""));
    }
    if (address == null && text.matches("[^:\\[\\]\\s/]+") && !text.matches("\\d+")) {
      address = new HostPort(text, PORT);
    }
    if (address == null) {
      throw command.wrongUsage(
          "ADDRESS must look like HOST:PORT, [IPV6]:PORT or PORT, not " + text);
    }
    return address;
  }

  DirectOptions options() {
    DirectOptions options = DirectOptions.DEFAULT;
    if (key.get() != null) {
      options = options.withIdentity(new UserKeyFile(command, key, passphraseFile).account().key());
    }
    return options;
  }

  Nickname nickname() {
    return Nickname.of(nick.get())
        .orElseThrow(() ->
            command.wrongUsage("--nick must be 1 to " + Nickname.MAX_BYTES + " bytes of text"));
  }

  LineConsole screen() {
    return plain.get()
        ? new LineConsole.Plain(command.terminal(), command.out())
        : LineConsole.of(command, DirectInput.NAMES);
  }
}
