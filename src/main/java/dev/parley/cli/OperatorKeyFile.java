package dev.parley.cli;

import dev.parley.base.Malformed;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.node.OperatorKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that select the operator key with which a command signs. */
final class OperatorKeyFile {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The node's data directory (default: ./data). Its key gives operator access.")
  private Path data;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "The key file of an operator, for a node on another machine.")
  private Path key;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "A file whose first line is the passphrase of --key.")
  private Path passphraseFile;

  /** The data directory, null if none is named. */
  Path data() {
    return data;
  }

  boolean hasUserKey() {
    return key != null || passphraseFile != null;
  }

  /** The operator's key; empty if neither key file is available. */
  Optional<SigningKey> find() {
    if (key != null) {
      return Optional.of(new UserKeyFile(command, key, passphraseFile).unlock());
    }
    Path file = (data == null ? Path.of("data") : data).resolve("node.key");
    if (!Files.isReadable(file)) {
      if (data != null) {
        throw new Failure("cannot read " + file + ": run this as the user of the node");
      }
      return Optional.empty();
    }
    try {
      return Optional.of(OperatorKey.of(HostKeyFile.load(file)));
    } catch (IOException | Malformed e) {
      throw new Failure("cannot read the node's key: " + e.getMessage(), e);
    }
  }
}
