package dev.parley.node.replication.transfer;

import dev.parley.libp2p.Loop;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.FilesChanged;
import dev.parley.node.bus.files.FileWanted;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.util.function.Consumer;

/**
 * Fetches and serves files as long as it is deployed. It passes on what the store and readers
 * publish; the transfers run on the loop of the libp2p host.
 */
public final class TransferVerticle extends VerticleBase {

  private final FileTransfer transfer;
  private final Loop loop;
  private final Addresses addresses;

  public TransferVerticle(FileTransfer transfer, Loop loop, Addresses addresses) {
    this.transfer = transfer;
    this.loop = loop;
    this.addresses = addresses;
  }

  @Override
  public Future<?> start() {
    Consumer<FilesChanged> changed = notice -> transfer.changed(notice.refs());
    Consumer<FileWanted> wanted = notice -> transfer.want(notice.file(), notice.index());
    return Future.all(
            listen(addresses.filesChanged(), changed), listen(addresses.filesWanted(), wanted))
        .compose(listening -> onLoop(transfer::start));
  }

  private <T> Future<Void> listen(String address, Consumer<T> listener) {
    return vertx
        .eventBus()
        .<T>consumer(address, message -> loop.execute(() -> listener.accept(message.body())))
        .completion();
  }

  @Override
  public Future<?> stop() {
    return onLoop(transfer::close);
  }

  private Future<Void> onLoop(Runnable task) {
    Promise<Void> done = Promise.promise();
    loop.execute(
        () -> {
          task.run();
          done.complete();
        });
    return done.future();
  }
}
