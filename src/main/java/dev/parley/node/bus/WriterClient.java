package dev.parley.node.bus;

import dev.parley.base.netty.NettyContext;
import dev.parley.base.netty.RequestSpan;
import dev.parley.node.bus.Submission.Source;
import dev.parley.protocol.Address;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Client that submits records to the writer. The records of one event loop turn are sent as one
/// message, to save work under load. With a tracer each request has its own message, since a
/// message belongs to one trace.
///
/// Confined to one Vert.x context.
public final class WriterClient {

  private final Vertx vertx;
  private final DeliveryOptions timeout;
  private final String address;
  private final Source source;
  private final int maxInFlight;
  private final boolean isTraced;

  /// The batches that are sent in the next turn of the event loop.
  private final List<Batch> open = new ArrayList<>();

  private int inFlight;
  private @Nullable Promise<Void> nextSync;

  /// @param maxInFlight how many records may wait for the writer; above it, submissions fail with
  ///   [Refusal#OVERLOADED]
  public WriterClient(Vertx vertx, Addresses addresses, Source source, int maxInFlight) {
    this.vertx = vertx;
    this.timeout = StoreTimeout.of(vertx);
    this.address = addresses.writer();
    this.source = source;
    this.maxInFlight = maxInFlight;
    this.isTraced = RequestSpan.isEnabled(vertx);
  }

  /// Submits one record.
  ///
  /// @param untilDurable see [Submission]
  /// @return the outcome; fails with a [Refusal] if the writer is overloaded or unavailable
  public Future<Outcome> submit(SignedRecord record, boolean untilDurable) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("the writer's queue is full"));
    }
    inFlight++;
    return batchFor(untilDurable).add(record);
  }

  private Batch batchFor(boolean untilDurable) {
    Context context = vertx.getOrCreateContext();
    for (Batch batch : open) {
      if (batch.untilDurable == untilDurable && (!isTraced || batch.context == context)) {
        return batch;
      }
    }
    Batch batch = new Batch(context, untilDurable);
    open.add(batch);
    context.runOnContext(_ -> batch.send());
    return batch;
  }

  /// Submits the records that a user re-uploads. They go together, since ops depend on others.
  public Future<List<Outcome>> reupload(Address caller, List<SignedRecord> records) {
    if (inFlight >= maxInFlight) {
      return Future.failedFuture(Refusal.OVERLOADED.toException("the writer's queue is full"));
    }
    inFlight += records.size();
    return vertx
        .eventBus()
        .<Outcomes>request(address, new Submission(records, Source.DEVICE, false, caller), timeout)
        .map(answer -> answer.body().outcomes())
        .andThen(_ -> inFlight -= records.size());
  }

  /// Completes when the records whose outcomes have arrived so far are durable.
  public Future<Void> sync() {
    if (nextSync == null) {
      nextSync = Promise.promise();
      vertx.getOrCreateContext().runOnContext(_ -> sendSync());
    }
    return nextSync.future();
  }

  private void sendSync() {
    Promise<Void> waiting = nextSync;
    nextSync = null;
    Submission nothing = new Submission(List.of(), source, true);
    vertx.eventBus().request(address, nothing, timeout).<Void>mapEmpty().onComplete(waiting);
  }

  private final class Batch {

    private final boolean untilDurable;
    private final Context context;
    private final List<SignedRecord> records = new ArrayList<>();
    private final List<Promise<Outcome>> waiting = new ArrayList<>();

    Batch(Context context, boolean untilDurable) {
      this.context = context;
      this.untilDurable = untilDurable;
    }

    Future<Outcome> add(SignedRecord record) {
      Promise<Outcome> promise = NettyContext.of(context).promise();
      records.add(record);
      waiting.add(promise);
      return promise.future();
    }

    private void send() {
      open.remove(this);
      Submission submission = new Submission(records, source, untilDurable);
      vertx
          .eventBus()
          .<Outcomes>request(address, submission, timeout)
          .map(Message::body)
          .onComplete(answer -> {
            inFlight -= waiting.size();
            for (int i = 0; i < waiting.size(); i++) {
              if (answer.succeeded()) {
                waiting.get(i).complete(answer.result().outcomes().get(i));
              } else {
                waiting.get(i).fail(answer.cause());
              }
            }
          });
    }
  }
}
