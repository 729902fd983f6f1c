package dev.parley.node.replication.files;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.files.FileWanted;
import dev.parley.node.replication.HostVerticle;
import io.vertx.core.Future;

/// Fetches and serves files as long as it is deployed. It passes on what the store and readers
/// publish; the transfers run on the loop of the libp2p host.
public final class TransferVerticle extends HostVerticle {

  private final FileTransfer transfer;

  private final Addresses addresses;

  public TransferVerticle(FileTransfer transfer, Loop loop, Addresses addresses) {
    super(loop);
    this.transfer = transfer;
    this.addresses = addresses;
  }

  @Override
  protected Future<?> startOnLoop() {
    return Future.all(
            this.<FilesChanged>consume(
                addresses.filesChanged(), changed -> transfer.changed(changed.body().refs())),
            this.<FileWanted>consume(
                addresses.filesWanted(),
                wanted -> transfer.want(wanted.body().file(), wanted.body().index())))
        .onSuccess(_ -> transfer.start());
  }

  @Override
  protected Future<?> stopOnLoop() {
    transfer.close();
    return Future.succeededFuture();
  }
}
