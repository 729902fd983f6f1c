package dev.parley.cli.key;

import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.cli.shell.Terminal;
import dev.parley.client.chat.Account;
import dev.parley.node.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the passphrase of a key file or a backup file: from a file, the environment or a prompt.
 * Never from the command line, which other users can see.
 */
public final class Passphrase {

  private static final int MAX_BYTES = 4_096;

  private final Terminal terminal;
  private final Optional<Path> file;
  private final String name;
  private final String option;
  private final String variable;

  Passphrase(Terminal terminal, Optional<Path> file) {
    this(terminal, file, "passphrase", "--passphrase-file", Account.PASSPHRASE_VARIABLE);
  }

  /** Adds the option for the passphrase of an archive to a command. */
  public static Supplier<Passphrase> ofBackup(Command command) {
    String option = "--backup-passphrase-file";
    String variable = "PARLEY_BACKUP_PASSPHRASE";
    Argument<Path> file =
        command.option(
            option,
            "FILE",
            Path.class,
            "A file whose first line is the passphrase of the backup file.",
            "Without it, " + variable + " is used, or else you are prompted.");
    return () ->
        new Passphrase(
            command.terminal(),
            Optional.ofNullable(file.get()),
            "passphrase of the backup file",
            option,
            variable);
  }

  private Passphrase(
      Terminal terminal, Optional<Path> file, String name, String option, String variable) {
    this.name = name;
    this.option = option;
    this.variable = variable;
    this.terminal = terminal;
    this.file = file;
  }

  /** The passphrase of an existing file. */
  public char[] existing() {
    String prompt = Character.toUpperCase(name.charAt(0)) + name.substring(1) + ": ";
    return provided().or(() -> terminal.secret(prompt)).orElseThrow(this::noTerminal);
  }

  /** The passphrase for a new file: prompted for twice, never empty. */
  public char[] chosen() {
    char[] passphrase = provided().or(this::prompted).orElseThrow(this::noTerminal);
    if (passphrase.length == 0) {
      throw new Failure("the passphrase must not be empty");
    }
    return passphrase;
  }

  private Optional<char[]> prompted() {
    Optional<char[]> first = terminal.secret("New " + name + ": ");
    if (first.isPresent()
        && !Arrays.equals(first.get(), terminal.secret("Repeat the passphrase: ").orElse(null))) {
      throw new Failure("the two passphrases differ");
    }
    return first;
  }

  private Optional<char[]> provided() {
    if (file.isPresent()) {
      return Optional.of(firstLine(file.get()).toCharArray());
    }
    return terminal.environment(variable).map(String::toCharArray);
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
        "no passphrase: there is no terminal for a prompt; use " + option + " or " + variable);
  }
}
