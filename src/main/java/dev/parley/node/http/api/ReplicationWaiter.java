package dev.parley.node.http.api;

import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.WriterClient;
import dev.parley.node.bus.confirm.ConfirmRequest;
import dev.parley.node.bus.confirm.ConfirmResult;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Waits until applied records are durable here and at a sibling. Both happen at the same time, so
/// a write waits for one sync of a disk and one round trip. Confined to one Vert.x context.
public final class ReplicationWaiter {

  /// The event-bus timeout, for a cluster process that has died. The peer-to-peer side has its own
  /// timeout.
  private static final long BUS_TIMEOUT_MILLIS = ConfirmRequest.TIMEOUT_MILLIS + 500;

  private final Vertx vertx;
  private final String address;
  private final WriterClient writer;
  private final ReaderClient reader;
  private final ReplicationMetrics metrics;
  private final DeliveryOptions timeout = new DeliveryOptions().setSendTimeout(BUS_TIMEOUT_MILLIS);

  public ReplicationWaiter(
      Vertx vertx,
      Addresses addresses,
      WriterClient writer,
      ReaderClient reader,
      ReplicationMetrics metrics) {
    this.vertx = vertx;
    this.address = addresses.confirm();
    this.writer = writer;
    this.reader = reader;
    this.metrics = metrics;
  }

  /// Returns the stored copy of a client's record. After a retry, it may be signed for another
  /// node, or be a newer version.
  Future<@Nullable SignedRecord> storedCopy(SignedRecord written, Outcome outcome) {
    return outcome.status() == Outcome.Status.STORED
        ? Future.succeededFuture(written.withHlc(outcome.hlc()))
        : reader.record(written.domain(), outcome.key());
  }

  /// The keys of the records that a sibling has confirmed. Fails if this node's store fails.
  Future<Set<Hash>> await(List<Future<SignedRecord>> storedCopies) {
    Future<Set<Hash>> confirmed =
        Future.all(storedCopies)
            .map(all -> all.<SignedRecord>list().stream().filter(Objects::nonNull).toList())
            .compose(this::confirm);
    return writer.sync().compose(_ -> confirmed);
  }

  private Future<Set<Hash>> confirm(List<SignedRecord> records) {
    long start = System.nanoTime();
    return vertx
        .eventBus()
        .<ConfirmRequest.Answer>request(address, new ConfirmRequest(records), timeout)
        .map(reply -> reply.body().results())
        .otherwise(failure -> Collections.nCopies(records.size(), resultOf(failure)))
        .onSuccess(results -> metrics.answered(results, System.nanoTime() - start))
        .map(results -> confirmedKeys(records, results));
  }

  /// Maps an event bus failure to a replication result. A node without the role `p2p` has no
  /// consumer.
  private static ConfirmResult resultOf(Throwable failure) {
    return failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT
        ? ConfirmResult.TIMEOUT
        : ConfirmResult.ALONE;
  }

  private static Set<Hash> confirmedKeys(List<SignedRecord> records, List<ConfirmResult> results) {
    Set<Hash> keys = new HashSet<>();
    for (int i = 0; i < records.size(); i++) {
      if (results.get(i) == ConfirmResult.REPLICATED) {
        keys.add(records.get(i).key());
      }
    }
    return keys;
  }
}
