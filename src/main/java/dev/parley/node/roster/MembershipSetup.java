package dev.parley.node.roster;

import static java.util.Objects.requireNonNull;

import dev.parley.base.SecretFile;
import dev.parley.base.failure.FailureText;
import dev.parley.crypto.SigningKey;
import dev.parley.node.CannotStartException;
import dev.parley.node.roster.NetworkFile.Stage;
import dev.parley.node.store.Store;
import dev.parley.node.store.db.Repair;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.protocol.Access;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Determines the node's access mode before the store opens, and saves it in the data directory.
public final class MembershipSetup {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipSetup.class);

  private final LocalNode node;
  private final MembershipOptions options;
  private final StoreOptions store;

  public MembershipSetup(LocalNode node, MembershipOptions options, StoreOptions store) {
    this.node = node;
    this.options = options;
    this.store = store;
  }

  /// Creates or joins a private network if necessary.
  ///
  /// @param key the node's own key
  public Future<NetworkFile> run(AccessPolicy exposure, SigningKey key) {
    return node.vertx()
        .executeBlocking(() -> decide(exposure, key))
        .compose(file ->
            options.join() == null
                ? Future.succeededFuture(file)
                : new NodeJoin(node, key, options.join()).run(file));
  }

  private NetworkFile decide(AccessPolicy exposure, SigningKey key) {
    NetworkFile saved = NetworkFile.read(node.data());
    requireSameNetwork(saved.membership().network());
    Access remembered = saved.membership().access();
    Access access = exposure.decide(options, remembered);
    if (remembered == Access.PRIVATE) {
      return resume(saved);
    }
    if (access == remembered) {
      return saved;
    }
    if (access == Access.LOCAL) {
      return NetworkFile.of(NodeMembership.LOCAL, Stage.DONE);
    }
    boolean hasRecords = hasRecords();
    if (options.join() != null) {
      if (hasRecords) {
        throw new CannotStartException(
            CannotStartException.Reason.ACCESS,
            String.format(
                Locale.ROOT,
                "users have written in %s, and joining would give their records to the network: use a"
                    + " new data directory",
                node.data()));
      }
      return saved;
    }
    if (access == Access.OPEN) {
      NetworkFile open = NetworkFile.of(NodeMembership.OPEN, Stage.DONE);
      open.write(node.data());
      return open;
    }
    return found(exposure, key, hasRecords);
  }

  private NetworkFile resume(NetworkFile saved) {
    if (options.access() != null && options.access() != Access.PRIVATE) {
      LOG.warn(
          "this node stays private: {} belongs to a private network. For a node that is {}, use"
              + " another data directory",
          node.data(),
          options.access());
    }
    try {
      if (!saved.founding().isEmpty()) {
        RootKeyFile.commit(node.data());
      }
      return saved;
    } catch (IOException e) {
      throw cannotSaveRootKey(e);
    }
  }

  private NetworkFile found(AccessPolicy exposure, SigningKey key, boolean hasRecords) {
    SigningKey root = SigningKey.random();
    NetworkFile file = NetworkBootstrap.of(root, key, node.id(), options, node.clock().millis());
    try {
      RootKeyFile.prepare(node.data(), root);
      file.write(node.data());
      RootKeyFile.commit(node.data());
    } catch (IOException e) {
      throw cannotSaveRootKey(e);
    }
    LOG.info(
        "created a private network{}. Whoever has {} owns it, so keep that file secret",
        options.access() == null ? ", because " + exposure.reason() : "",
        RootKeyFile.in(node.data()));
    if (hasRecords) {
      LOG.warn(
          "those who have written at this node are not in the network until an admin adds them."
              + " Their records are kept, and the admin's page lists them");
    }
    return file;
  }

  private CannotStartException cannotSaveRootKey(IOException e) {
    return new CannotStartException(
        CannotStartException.Reason.STORAGE,
        "cannot write " + RootKeyFile.in(node.data()) + ": " + FailureText.of(e),
        e);
  }

  /// Whether the database has records. Fails if a running node has it open, since its directory
  /// must not be changed then.
  private boolean hasRecords() {
    if (!Repair.isPossible(store.directory())) {
      return false;
    }
    try (Store opened = Store.open(store, node.clock())) {
      return opened.counts().total() > 0;
    }
  }

  /// Fails if the database belongs to another network than the one in `network.json`. Otherwise
  /// losing that file would open a private node, or create a new network.
  private void requireSameNetwork(@Nullable Hash network) {
    Path file = NetworkFile.in(node.data());
    Path root = RootKeyFile.in(node.data());
    if (network == null && (Files.exists(mark()) || Files.exists(root))) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          String.format(
              Locale.ROOT,
              "%s belongs to a private network, but %s %s. Restore that file from a backup, or use a"
                  + " new data directory",
              Files.exists(mark()) ? store.directory() : root,
              file,
              Files.exists(file) ? "names none" : "is missing"));
    }
    try {
      if (Files.exists(mark()) && !readMark().equals(requireNonNull(network).toHex())) {
        throw new CannotStartException(
            CannotStartException.Reason.STORAGE,
            String.format(
                Locale.ROOT,
                "%s and %s name different networks: restore both from the same backup",
                file,
                mark()));
      }
    } catch (IOException e) {
      throw new CannotStartException(
          CannotStartException.Reason.STORAGE,
          "cannot read " + mark() + ": " + FailureText.of(e),
          e);
    }
  }

  /// Notes the network id beside the files of the open database. Blocks on disk I/O.
  public void markDatabase(NodeMembership membership) {
    try {
      if (membership.isPrivate() && !Files.exists(mark())) {
        String id = requireNonNull(membership.network()).toHex() + "\n";
        SecretFile.replace(mark(), id.getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException e) {
      // A node with a full disk must still start. The next start tries again.
      LOG.warn("cannot write {}: {}", mark(), FailureText.of(e));
    }
  }

  private String readMark() throws IOException {
    return Files.readString(mark(), StandardCharsets.ISO_8859_1).strip();
  }

  private Path mark() {
    return store.directory().resolve("NETWORK");
  }
}
