package dev.parley.node.bus.files;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.LiveFile;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreTimeout;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Client for the bytes of files. For use on one context only. The caller has asked the store
/// whether the file is live, and who may use it.
///
/// Any request may fail with [Refusal#OVERLOADED] or [Refusal#UNAVAILABLE]. A write may also fail
/// with:
///
/// - [Refusal#WRONG_PIECE][]: the bytes, their length or the index do not fit the file
/// - [Refusal#WRONG_SIZE][]: the file's own list or pieces do not fit the size in its record. That
///   is the fault of its author, not of the sender
/// - [Refusal#LIST_MISSING][]: a piece came before the list
/// - [Refusal#NO_FILE][]: the file is no longer live
/// - [Refusal#DISK_LOW][]: there is too little free space
public final class FilesClient {

  private final EventBus bus;
  private final DeliveryOptions timeout;
  private final Addresses addresses;
  private final int maxInFlight;
  private int inFlight;

  /// @param maxInFlight how many requests may wait; above it, they fail with [Refusal#OVERLOADED]
  public FilesClient(Vertx vertx, Addresses addresses, int maxInFlight) {
    this.bus = vertx.eventBus();
    this.timeout = StoreTimeout.of(vertx);
    this.addresses = addresses;
    this.maxInFlight = maxInFlight;
  }

  public Future<FileState> state(LiveFile file) {
    return ask(new FileRequest.State(file));
  }

  /// Reads a piece of a file from the local disk.
  public Future<@Nullable Bytes> piece(LiveFile file, int index) {
    return this.<FileBytes>ask(new FileRequest.Read(file, index)).map(FileBytes::bytes);
  }

  /// Checks the list and stores it. The result is false if the node had it already.
  public Future<Boolean> putList(LiveFile file, Bytes list) {
    return ask(new FileRequest.Write(file, FileRequest.LIST, list, null));
  }

  /// Checks a piece and stores it. The result is false if the node had it already.
  public Future<Boolean> putPiece(LiveFile file, int index, Bytes piece) {
    return ask(new FileRequest.Write(file, index, piece, null));
  }

  /// Verifies and stores a piece or a piece list that a client has uploaded. A list is rejected if
  /// the whole file does not fit on the disk.
  ///
  /// @param hash computed by the caller from these bytes
  public Future<Boolean> upload(LiveFile file, int index, Bytes bytes, Hash hash) {
    return ask(new FileRequest.Write(file, index, bytes, hash));
  }

  public Future<FileStats> stats() {
    return ask(new FileRequest.Stats());
  }

  /// Reads a piece or the list. If the node is missing it, it asks its peers and waits a few
  /// seconds.
  public Future<@Nullable Bytes> await(LiveFile file, int index) {
    return this.<FileBytes>ask(new FileRequest.Await(file, index)).map(FileBytes::bytes);
  }

  /// Subscribes to the requests for priority downloads.
  public MessageConsumer<FileWanted> onWanted(Consumer<FileWanted> listener) {
    return bus.consumer(addresses.filesWanted(), message -> listener.accept(message.body()));
  }

  private <T> Future<T> ask(FileRequest request) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(
          Refusal.OVERLOADED.toException("the queue of file pieces is full"));
    }
    inFlight++;
    return bus.<T>request(addresses.files(), request, timeout)
        .map(Message::body)
        .onComplete(_ -> inFlight--);
  }
}
