package dev.parley.node.config;

import dev.parley.base.MalformedException;
import dev.parley.base.failure.FailureText;
import dev.parley.libp2p.keys.HostKeyFile;
import dev.parley.libp2p.keys.KeyType;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.CannotStartException;
import dev.parley.node.store.db.Repair;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The data directory of a node and its key file. Methods block on disk I/O.
public final class NodeFiles {

  private static final Logger LOG = LoggerFactory.getLogger(NodeFiles.class);

  /// Exists in a data directory until a restore into it has finished.
  public static final String RESTORE_MARKER = "restoring";

  private NodeFiles() {}

  /// Whether a restore into this data directory is running, or was interrupted.
  public static boolean hasUnfinishedRestore(Path data) {
    return Files.exists(data.resolve(RESTORE_MARKER));
  }

  /// Creates the data directory if it is missing. Only its owner may read the messages in it.
  public static void requireDirectory(Path data) {
    if (hasUnfinishedRestore(data)) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          String.format(
              Locale.ROOT,
              "a restore into %s is not finished. If it was interrupted, empty the directory and run"
                  + " `parley restore` again",
              data));
    }
    try {
      if (Files.isDirectory(data)) {
        return;
      }
      Path parent = data.toAbsolutePath().getParent();
      if (parent != null) {
        Files.createDirectories(parent);
      }
      Files.createDirectories(data, ownerOnly(data));
    } catch (IOException e) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          "cannot use the data directory " + data + ": " + FailureText.of(e),
          e);
    }
  }

  /// Whether the database is missing although the node has run before. Logs that, because the
  /// operator may have a backup.
  public static boolean hasLostRecords(NodeOptions options) {
    Path database = options.store().directory();
    boolean hasRecords = Repair.isPossible(database);
    boolean hasRunBefore = Files.exists(options.data().resolve("peers"));
    if (hasRunBefore && !hasRecords) {
      LOG.error(
          "there is no database in {}, though this node has run before: it starts with an empty"
              + " one and gets what its peers have; if a disk is not mounted, stop the node",
          database);
    }
    return hasRunBefore && !hasRecords;
  }

  /// Loads the node's key. A missing key is created only by a process with the store: another
  /// process with a new key would be another node, without records. The key must be a secp256k1
  /// key, because records name nodes by such keys.
  public static PrivateKey key(NodeOptions options) {
    Path file = options.keyFile();
    boolean lost = !Files.exists(file) && Files.exists(NodeOptions.database(options.data()));
    try {
      PrivateKey key =
          NodeRole.standAlone(options.roles())
              ? HostKeyFile.loadOrCreate(file, KeyType.SECP256K1, new SecureRandom())
              : HostKeyFile.load(file);
      if (key.type() != KeyType.SECP256K1) {
        throw new MalformedException(file + " holds a key that is not of secp256k1");
      }
      if (lost) {
        LOG.warn(
            "{} was missing beside a database, so a new key was made. Peers and clients that know"
                + " this node by its old peer id must learn the new one, {}; or restore the file"
                + " from a backup and restart",
            file,
            key.peerId());
      }
      return key;
    } catch (MalformedException e) {
      throw new CannotStartException(
          CannotStartException.Reason.NODE_KEY,
          String.format(
              Locale.ROOT,
              "cannot use the node's key: %s; restore it from a backup, or delete it to get a new one",
              e.getMessage()),
          e);
    } catch (AccessDeniedException e) {
      throw new CannotStartException(
          CannotStartException.Reason.NODE_KEY,
          String.format(
              Locale.ROOT,
              "cannot use the node's key %s: %s; give it to the node's user with chown",
              file,
              FailureText.of(e)),
          e);
    } catch (IOException e) {
      String hint =
          NodeRole.standAlone(options.roles())
              ? ""
              : "; without the role store a node needs a copy of the key of the one that has it";
      throw new CannotStartException(
          CannotStartException.Reason.NODE_KEY,
          "cannot use the node's key " + file + ": " + FailureText.of(e) + hint,
          e);
    }
  }

  private static FileAttribute<?>[] ownerOnly(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
        }
        : new FileAttribute<?>[0];
  }
}
