package dev.parley.node.startup;

import dev.parley.base.LateInit;
import dev.parley.crypto.SigningKey;
import dev.parley.libp2p.keys.PrivateKey;
import dev.parley.node.CannotStartException;
import dev.parley.node.InvalidSettingException;
import dev.parley.node.config.NodeFiles;
import dev.parley.node.config.NodeOptions;
import dev.parley.node.config.NodeRole;
import dev.parley.node.config.OperatorKey;
import dev.parley.node.roster.LocalNode;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.OpenFiles;
import dev.parley.protocol.Address;
import dev.parley.protocol.NodeId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Checks the data directory, and reads or creates the node's key.
public final class KeyPart implements NodePart {

  /// The name of a local map whose keys are the data directories of running stores.
  private static final String DIRECTORIES = "dev.parley.directories";

  private final Vertx vertx;
  private final NodeOptions options;
  private boolean hasLostRecords;
  @LateInit private PrivateKey key;
  @LateInit private SigningKey signingKey;
  @LateInit private Address operator;
  @LateInit private LocalNode node;

  KeyPart(Vertx vertx, NodeOptions options) {
    this.vertx = vertx;
    this.options = options;
  }

  @Override
  public Future<?> start(Closers closers) {
    if (options.roles().isEmpty() && options.extensions().isEmpty()) {
      return Future.failedFuture(new InvalidSettingException("roles must name at least one role"));
    }
    OpenFilesWatch.start(vertx, OpenFiles::limit, OpenFiles::open);
    return vertx.executeBlocking(() -> load(closers));
  }

  private @Nullable Void load(Closers closers) throws IOException {
    boolean hasStore = options.roles().contains(NodeRole.STORE);
    if (hasStore || options.roles().contains(NodeRole.P2P) || !options.extensions().isEmpty()) {
      NodeFiles.requireDirectory(options.data());
    }
    if (hasStore) {
      claimDirectory(closers);
    }
    hasLostRecords = hasStore && NodeFiles.hasLostRecords(options);
    key = NodeFiles.key(options);
    signingKey = SigningKey.of(key.secret());
    if (options.roles().contains(NodeRole.HTTP)) {
      operator = OperatorKey.readOrCreate(key, options.data()).address();
    }
    node = new LocalNode(vertx, NodeId.of(key.peerId().bytes()), options.data(), options.clock());
    return null;
  }

  /// Rejects a second store on the directory, before both race to create the node's files.
  private void claimDirectory(Closers closers) throws IOException {
    LocalMap<String, Boolean> claimed = vertx.sharedData().getLocalMap(DIRECTORIES);
    String directory = options.data().toRealPath().toString();
    if (claimed.putIfAbsent(directory, true) != null) {
      throw new CannotStartException(
          CannotStartException.Reason.ALREADY_RUNNING, Database.inUseInThisJvm(options.data()));
    }
    closers.add(() -> Future.succeededFuture(claimed.remove(directory)));
  }

  /// Whether the node has run before, but its database is gone.
  boolean hasLostRecords() {
    return hasLostRecords;
  }

  PrivateKey privateKey() {
    return key;
  }

  SigningKey signingKey() {
    return signingKey;
  }

  /// The address of the [OperatorKey], which only a process that serves HTTP needs.
  Address operator() {
    return operator;
  }

  public LocalNode node() {
    return node;
  }
}
