package dev.parley.cli.node;

import static java.util.Objects.requireNonNull;

import dev.parley.base.MalformedException;
import dev.parley.base.failure.FailureText;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.client.ApiException;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.config.OperatorKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The options that select the operator key with which a command signs.
final class OperatorKeyFile {

  private final Command command;
  private final DataDirectory data;
  private final @Nullable Argument<@Nullable Path> key;
  private final @Nullable Argument<@Nullable Path> passphraseFile;

  OperatorKeyFile(Command command) {
    this(command, true);
  }

  /// Creates the options for a command that works on the data directory, and so accepts no user
  /// key.
  static OperatorKeyFile ofDataDirectory(Command command) {
    return new OperatorKeyFile(command, false);
  }

  private OperatorKeyFile(Command command, boolean withUserKey) {
    this.command = command;
    String help = DataDirectory.HELP + " Its files give operator access.";
    data = new DataDirectory(command, command.option("--data", "DIR", Path.class, help));
    key =
        !withUserKey
            ? null
            : command.option(
                "--key",
                "FILE",
                Path.class,
                "The key file of an operator, for a node on another machine.");
    passphraseFile =
        !withUserKey
            ? null
            : command.option(
                "--passphrase-file",
                "FILE",
                Path.class,
                "A file whose first line is the passphrase of --key.");
  }

  /// Returns the data directory given by `--data`.
  @Nullable Path data() {
    return data.named();
  }

  Path directory() {
    return data.path();
  }

  DataDirectory dataDirectory() {
    return data;
  }

  boolean hasUserKey() {
    return key != null && (key.get() != null || requireNonNull(passphraseFile).get() != null);
  }

  /// The operator's key; fails if neither key file is available.
  SigningKey require() {
    return find()
        .orElseThrow(() ->
            new Failure(
                String.format(
                    Locale.ROOT,
                    "only operators may ask, and there is no readable key of a node at %s: name the node's data directory with --data on its own machine, or your key file with --key",
                    data.settings().keyFile())));
  }

  /// Says what to do if the node has refused the key. Returns other failures as they are.
  static RuntimeException explain(ApiException refusal, SigningKey key, URI node) {
    return refusal.code().equals("not_operator") || refusal.code().equals("not_invited")
        ? new Failure(
            String.format(
                Locale.ROOT,
                "%s is not an operator of %s: put it into the node's setting `operators`",
                key.address(),
                node),
            refusal)
        : refusal;
  }

  /// Explains that the node's key is not where the settings say.
  static String missing(Path keyFile) {
    return String.format(
        Locale.ROOT,
        "there is no %s: is this a node's data directory? If its settings have node.key_file,"
            + " name their file in PARLEY_CONFIG",
        keyFile);
  }

  /// The operator's key; empty if neither key file is available.
  Optional<SigningKey> find() {
    if (key != null && key.get() != null) {
      return Optional.of(
          new UserKeyFile(command, key, requireNonNull(passphraseFile)).account().key());
    }
    Path file = data.settings().keyFile();
    if (!Files.isReadable(file)) {
      if (data.named() == null) {
        return Optional.empty();
      }
      throw new Failure(
          Files.notExists(file)
              ? missing(file)
              : "cannot read " + file + ": run this as the user of the node");
    }
    try {
      return Optional.of(OperatorKey.read(HostKeyFile.load(file), data.settings().data()));
    } catch (IOException | MalformedException e) {
      throw new Failure("cannot read the node's keys: " + FailureText.of(e), e);
    }
  }
}
