package dev.parley.cli.network;

import static java.util.Objects.requireNonNull;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.key.DefaultNode;
import dev.parley.cli.key.UserKeyFile;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.BlockingClient;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.DataDirectory;
import dev.parley.cli.shell.Failure;
import dev.parley.client.ClientOptions;
import dev.parley.client.chat.Account;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.SigningKey;
import dev.parley.node.config.UrlFile;
import dev.parley.node.roster.RootKeyFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The options that select the node to ask, and the key that signs.
final class NetworkAccess {

  private final Command command;
  private final Argument<@Nullable URI> node;
  private final DataDirectory data;
  private final Argument<@Nullable Path> rootKey;
  private final Argument<@Nullable Path> key;
  private final Argument<@Nullable Path> passphraseFile;

  NetworkAccess(Command command) {
    this.command = command;
    node =
        command
            .option(
                "--node",
                "URL",
                URI.class,
                "The node (default: that of --data, PARLEY_NODE, that of the key file or of the"
                    + " settings, or else "
                    + DefaultNode.LOCAL
                    + ").")
            .inherited();
    data =
        new DataDirectory(
            command, path("--data", "DIR", DataDirectory.HELP + " Its root.key signs."));
    rootKey =
        path("--root-key", "FILE", "The root key, if you have moved it out of the data directory.");
    key =
        path(
            "--key",
            "FILE",
            "Your own key file, to sign with in place of the root key (default: PARLEY_KEY).");
    passphraseFile =
        path("--passphrase-file", "FILE", "A file whose first line is the passphrase of --key.");
  }

  private Argument<@Nullable Path> path(String name, String label, String help) {
    return command.option(name, label, Path.class, help).inherited();
  }

  BlockingClient open() {
    if (key.get() != null && rootKey.get() != null) {
      throw command.wrongUsage("give either --key or --root-key");
    }
    if (userKey() == null) {
      return BlockingClient.blocking(options(root(), Optional::empty));
    }
    Account user = new UserKeyFile(command, this::userKey, passphraseFile).account();
    // Uses the user's storage, which records removals from groups so that no node can hide them
    // later.
    return BlockingClient.blocking(options(user.key(), user::node), user.storage());
  }

  /// Returns the user's key file, unless the root key signs. An option that selects the root key
  /// overrides the environment.
  private @Nullable Path userKey() {
    return key.get() != null || data.named() != null || rootKey.get() != null
        ? key.get()
        : UserKeyFile.inEnvironment(command.terminal()).orElse(null);
  }

  /// Whether the command signs with the root key that the node holds, so that the node can act for
  /// it later.
  boolean usesKeyOfNode() {
    return userKey() == null && rootKey.get() == null;
  }

  private ClientOptions options(SigningKey signer, Supplier<Optional<URI>> remembered) {
    try {
      return ClientOptions.of(url(remembered), signer);
    } catch (IllegalArgumentException e) {
      throw command.wrongUsage(e.getMessage(), e);
    }
  }

  private SigningKey root() {
    Path file = rootKey.get() == null ? RootKeyFile.in(data.path()) : rootKey.get();
    if (rootKey.get() == null && Files.notExists(file)) {
      throw new Failure(
          "there is no "
              + file
              + ". Only the node that created a private network has it: name its directory with"
              + " --data, or an admin's key file with --key; `parley key import` makes one from recovery words. If you have saved the keys, `parley restore"
              + " --keys FILE` puts it back");
    }
    try {
      return SigningKey.of(HexSecretFile.read(file));
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + FailureText.of(e), e);
    }
  }

  private URI url(Supplier<Optional<URI>> remembered) {
    if (node.get() != null) {
      return node.get();
    }
    if (data.named() == null) {
      return DefaultNode.of(command, () -> remembered.get().or(() -> UrlFile.read(data.path())));
    }
    return UrlFile.read(data.named())
        .orElseThrow(() -> new Failure(UrlFile.whyUnknown(requireNonNull(data.named()))));
  }
}
