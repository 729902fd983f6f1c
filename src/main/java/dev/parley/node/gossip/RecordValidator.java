package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.base.LogThrottle;
import dev.parley.base.MalformedException;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.PubSubMessage;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Refusal;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.RecordVerifier.Verdict;
import dev.parley.node.replication.verification.RecordVerifier.Verified;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The GossipSub validator for records: decides whether an inbound message is forwarded to the
/// mesh, ignored or rejected, and stores its valid records. Decoding and signature verification run
/// on a worker; the rest runs on the libp2p event loop.
final class RecordValidator {

  private static final Logger LOG = LoggerFactory.getLogger(RecordValidator.class);

  /// The maximum age of a forwarded record: nodes publish within a minute of timestamping, plus
  /// clock skew.
  private static final long FRESH_MILLIS = 120_000;

  private final RecordVerifier verifier;
  private final MeshQueries queries;
  private final GossipCounters counters;
  private final Consumer<PubSubMessage> fromOrigin;
  private final LogThrottle failureLog = LogThrottle.oncePerMinute();

  /// @param fromOrigin called with each accepted message whose sender is the origin of its records
  RecordValidator(
      RecordVerifier verifier,
      MeshQueries queries,
      GossipCounters counters,
      Consumer<PubSubMessage> fromOrigin) {
    this.verifier = verifier;
    this.queries = queries;
    this.counters = counters;
    this.fromOrigin = fromOrigin;
  }

  /// Decodes a message on a worker, and returns what remains to be done on the loop.
  private interface Decoder {
    Supplier<Future<Validation>> decode(byte[] data);
  }

  Future<Validation> command(PubSubMessage message) {
    long arrivedNanos = System.nanoTime();
    return validate(message, data -> command(data, message, arrivedNanos));
  }

  Future<Validation> response(PubSubMessage message) {
    return validate(message, this::response);
  }

  private Future<Validation> validate(PubSubMessage message, Decoder decoder) {
    counters.received++;
    return verifier
        .workers()
        // Copy the payload on the worker, so that a queued message is in memory only once.
        .run(() -> decoder.decode(message.data().getBytes()))
        .compose(Supplier::get)
        .recover(failure -> {
          if (failure instanceof MalformedException) {
            return Future.succeededFuture(Validation.REJECT);
          }
          report(failure);
          return Future.succeededFuture(Validation.IGNORE);
        })
        .onSuccess(this::count);
  }

  /// Logs why a message was not validated. Sync would otherwise hide a bug.
  private void report(Throwable failure) {
    boolean isOverload =
        failure instanceof RejectedExecutionException || Refusal.of(failure) == Refusal.OVERLOADED;
    if (!isOverload && failureLog.tryAcquire()) {
      LOG.warn("cannot validate a gossip message", failure);
    } else {
      LOG.debug("a message was not validated: {}", failure.toString());
    }
  }

  private void count(Validation validation) {
    switch (validation) {
      case REJECT -> counters.rejected++;
      case IGNORE -> counters.ignored++;
      case ACCEPT -> {}
    }
  }

  /// Decodes and verifies in one task, so that a record visits a worker once.
  private Supplier<Future<Validation>> command(
      byte[] data, PubSubMessage received, long arrivedNanos) {
    GossipMessage message = GossipCodec.decode(data);
    return switch (message) {
      case GossipMessage.Records found -> {
        if (!received.topic().equals(DomainGossip.of(found.domain()).topic())) {
          // Older nodes without this domain ignore the message, and all nodes must forward
          // consistently.
          yield () -> Future.succeededFuture(Validation.IGNORE);
        }
        List<Verified> verified = verifier.verify(found.records());
        yield () -> store(verified, received, arrivedNanos);
      }
      case GossipMessage.Query query ->
          () -> Future.succeededFuture(queries.asked(query, received.receivedFrom()));
      case GossipMessage.QueryResponse _, GossipMessage.Ignored _ -> () -> misplaced(message);
    };
  }

  /// Decodes a query response. Its records are verified later, and only if this node or a neighbour
  /// has requested them.
  private Supplier<Future<Validation>> response(byte[] data) {
    GossipMessage message = GossipCodec.decode(data);
    return message instanceof GossipMessage.QueryResponse response
        ? () -> queries.answered(response)
        : () -> misplaced(message);
  }

  /// Rejects a message on the wrong topic, but only ignores an unknown variant, which may come from
  /// a later version.
  private static Future<Validation> misplaced(GossipMessage message) {
    return Future.succeededFuture(
        message instanceof GossipMessage.Ignored ? Validation.IGNORE : Validation.REJECT);
  }

  /// Stores the records of a gossip message. A forged record rejects the whole message; a stale or
  /// future one only prevents forwarding.
  private Future<Validation> store(
      List<Verified> records, PubSubMessage received, long arrivedNanos) {
    if (records.stream().anyMatch(one -> one.verdict() == Verdict.FORGED)) {
      return Future.succeededFuture(Validation.REJECT);
    }
    String peer = received.receivedFrom().toString();
    if (verifier.debtMillis(peer) > 0) {
      // Drop the records of a rate-limited peer; anti-entropy sync fetches them later.
      counters.dropped += records.size();
      return Future.succeededFuture(Validation.IGNORE);
    }
    Future<List<Outcome>> outcome =
        verifier
            .store(records, peer, received.data().length())
            .onSuccess(outcomes -> stored(outcomes, arrivedNanos))
            .onFailure(failure -> {
              counters.dropped += records.size();
              LOG.debug("{} records were not stored: {}", records.size(), failure.getMessage());
            });
    if (!shouldForward(records)) {
      return Future.succeededFuture(Validation.IGNORE);
    }
    if (!verifier.isPrivate()) {
      return Future.succeededFuture(forward(records, received));
    }
    // Wait for the store's outcomes, since only the store knows which records are purged.
    return outcome
        .otherwise(List.of())
        .map(outcomes ->
            outcomes.stream().anyMatch(one -> one.refusal() == Refusal.PURGED)
                ? Validation.IGNORE
                : forward(records, received));
  }

  private Validation forward(List<Verified> records, PubSubMessage received) {
    if (isOrigin(received.receivedFrom(), records)) {
      fromOrigin.accept(received);
    }
    return Validation.ACCEPT;
  }

  /// Whether a peer is the origin of these records. Authors sign the origin, so a relaying peer
  /// cannot spoof it.
  private static boolean isOrigin(PeerId peer, List<Verified> records) {
    byte[] id = peer.bytes();
    return records.stream()
        .allMatch(one -> Arrays.equals(requireNonNull(one.record()).signed().origin().view(), id));
  }

  /// Whether to forward a message: all its records are fresh, and at least half are new. Otherwise
  /// an attacker without any key could send old records through the whole mesh repeatedly, with
  /// other HLC timestamps or in other batches. A node that misses such a record gets it by sync.
  private boolean shouldForward(List<Verified> records) {
    long fresh = Hlc.of(Math.max(0, verifier.nowMs() - FRESH_MILLIS), 0);
    int news = 0;
    for (Verified one : records) {
      if (one.verdict() != Verdict.VALID || requireNonNull(one.record()).hlc() < fresh) {
        return false;
      }
      news += one.isNew() ? 1 : 0;
    }
    return 2 * news >= records.size();
  }

  private void stored(List<Outcome> outcomes, long arrivedNanos) {
    if (!outcomes.isEmpty()) {
      counters.records += outcomes.size();
      counters.committedAfter(System.nanoTime() - arrivedNanos);
    }
  }
}
