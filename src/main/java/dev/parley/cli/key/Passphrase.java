package dev.parley.cli.key;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Terminal;
import dev.parley.client.chat.Account;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// Reads the passphrase of a key file: from a file, the environment or a prompt. Never from the
/// command line, which other users can see.
final class Passphrase {

  private static final int MAX_BYTES = 4_096;

  private final Terminal terminal;
  private final Optional<Path> file;

  Passphrase(Terminal terminal, Optional<Path> file) {
    this.terminal = terminal;
    this.file = file;
  }

  char[] existing() {
    return provided().or(() -> terminal.secret("Passphrase: ")).orElseThrow(this::noTerminal);
  }

  /// The passphrase for a new file: prompted for twice, never empty.
  char[] chosen() {
    char[] passphrase = provided().or(this::prompted).orElseThrow(this::noTerminal);
    if (passphrase.length == 0) {
      throw new Failure("the passphrase must not be empty");
    }
    return passphrase;
  }

  private Optional<char[]> prompted() {
    Optional<char[]> first = terminal.secret("New passphrase: ");
    if (first.isPresent()
        && !Arrays.equals(first.get(), terminal.secret("Repeat the passphrase: ").orElse(null))) {
      throw new Failure("the two passphrases differ");
    }
    return first;
  }

  /// The passphrase from the file or the environment. Call it once: the file may be a pipe.
  Optional<char[]> provided() {
    if (file.isPresent()) {
      return Optional.of(firstLine(file.get()).toCharArray());
    }
    return terminal.environment(Account.PASSPHRASE_VARIABLE).map(String::toCharArray);
  }

  private static String firstLine(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_BYTES);
      return new String(content, StandardCharsets.UTF_8).lines().findFirst().orElse("");
    } catch (IOException e) {
      throw new Failure("cannot read the passphrase file " + file + ": " + FailureText.of(e), e);
    }
  }

  private Failure noTerminal() {
    return new Failure(
        "no passphrase: there is no terminal for a prompt; use --passphrase-file or "
            + Account.PASSPHRASE_VARIABLE);
  }
}
