package dev.parley.cli.demos;

import dev.parley.base.failure.FailureText;
import dev.parley.cli.shell.Argument;
import dev.parley.cli.shell.Command;
import dev.parley.cli.shell.Failure;
import dev.parley.compat.demos.proof.ProofKeys;
import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.UnusableKeyException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;

/// The option for the seed file, from which all keys for Demos servers are derived.
final class DemosSeed {

  private final Argument<Path> file;

  DemosSeed(Command command) {
    file =
        command
            .option(
                "--keys",
                "FILE",
                Path.class,
                "The file with your master seed, by default ~/.config/parley/demos.seed.")
            .byDefault("${sys:user.home}/.config/parley/demos.seed");
  }

  Path path() {
    return file.get();
  }

  Path peersPath() {
    return path().resolveSibling(path().getFileName() + ".peers");
  }

  /// The folder of received messages that were not shown yet.
  Path inboxPath() {
    return path().resolveSibling(path().getFileName() + ".inbox");
  }

  ProofKeys read() {
    try {
      return ProofKeys.fromMaster(secret(path()));
    } catch (NoSuchFileException e) {
      throw new Failure(
          "there is no seed file " + path() + "; create one with `parley demos keys new`", e);
    } catch (IllegalArgumentException e) {
      throw new Failure(path() + " is not a seed file: " + e.getMessage(), e);
    }
  }

  ProofKeys create() {
    byte[] master = new byte[ProofKeys.MASTER_BYTES];
    new SecureRandom().nextBytes(master);
    try {
      HexSecretFile.create(path(), master);
      return ProofKeys.fromMaster(master);
    } catch (FileAlreadyExistsException e) {
      throw new Failure("the seed file " + path() + " exists already and is not overwritten", e);
    } catch (IOException e) {
      throw new Failure("cannot write the seed file " + path() + ": " + FailureText.of(e), e);
    }
  }

  /// Reads a secret from a file of hex digits.
  static byte[] secret(Path file) throws NoSuchFileException {
    try {
      return HexSecretFile.read(file);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (UnusableKeyException e) {
      throw new Failure(e.getMessage(), e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + FailureText.of(e), e);
    }
  }
}
