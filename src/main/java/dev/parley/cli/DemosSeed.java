package dev.parley.cli;

import dev.parley.crypto.HexSecretFile;
import dev.parley.crypto.InvalidKey;
import dev.parley.crypto.proof.ProofKeys;
import dev.parley.node.FailureText;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import picocli.CommandLine.Option;

/** The option for the seed file, from which all keys for Demos servers are derived. */
final class DemosSeed {

  @Option(
      names = "--keys",
      paramLabel = "FILE",
      defaultValue = "${sys:user.home}/.config/parley/demos.seed",
      description = "The file with your master seed, by default ~/.config/parley/demos.seed.")
  private Path file;

  Path path() {
    return file;
  }

  /** The file with the keys of peers. */
  Path peersPath() {
    return file.resolveSibling(file.getFileName() + ".peers");
  }

  /** The folder of received messages that were not shown yet. */
  Path inboxPath() {
    return file.resolveSibling(file.getFileName() + ".inbox");
  }

  ProofKeys read() {
    try {
      return ProofKeys.fromMaster(secret(file));
    } catch (NoSuchFileException e) {
      throw new Failure(
          "there is no seed file " + file + "; create one with `parley demos keys new`", e);
    } catch (IllegalArgumentException e) {
      throw new Failure(file + " is not a seed file: " + e.getMessage(), e);
    }
  }

  ProofKeys create() {
    byte[] master = new byte[ProofKeys.MASTER_BYTES];
    new SecureRandom().nextBytes(master);
    try {
      HexSecretFile.create(file, master);
      return ProofKeys.fromMaster(master);
    } catch (FileAlreadyExistsException e) {
      throw new Failure("the seed file " + file + " exists already and is not overwritten", e);
    } catch (IOException e) {
      throw new Failure("cannot write the seed file " + file + ": " + FailureText.of(e), e);
    }
  }

  /** Reads a secret from a file of hex digits. */
  static byte[] secret(Path file) throws NoSuchFileException {
    try {
      return HexSecretFile.read(file);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (InvalidKey e) {
      throw new Failure(e.getMessage(), e);
    } catch (IOException e) {
      throw new Failure("cannot read " + file + ": " + FailureText.of(e), e);
    }
  }
}
