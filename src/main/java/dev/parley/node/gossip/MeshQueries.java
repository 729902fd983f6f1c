package dev.parley.node.gossip;

import static java.util.Objects.requireNonNull;

import dev.parley.base.BoundedMap;
import dev.parley.base.LateInit;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.keys.PeerId;
import dev.parley.libp2p.pubsub.Topic;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.Outcomes;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.replication.verification.RecordVerifier;
import dev.parley.node.replication.verification.RecordVerifier.Verdict;
import dev.parley.node.replication.verification.RecordVerifier.Verified;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.SignedRecord;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Queries for single records, for a node that is still catching up. It asks the whole mesh; a node
/// with a response publishes it after a random delay, unless another one was faster.
final class MeshQueries {

  private static final long TIMEOUT_MILLIS = 2_000;

  /// The maximum number of this node's own pending queries.
  private static final int MAX_OWN = 64;

  /// The size of the deduplication cache, which ensures that each query is forwarded once.
  private static final int MAX_SEEN = 4_096;

  /// The maximum number of other nodes' pending queries. Further ones are not forwarded.
  private static final int MAX_OPEN = 64;

  /// The query rate limit per peer, which stops a flood at its first hop.
  private static final int QUERIES_PER_SECOND = 8;

  private static final int MIN_DELAY_MILLIS = 5;
  private static final int MAX_DELAY_MILLIS = 150;
  private static final int ANSWER_BYTES = 256 << 10;

  /// The rate limit for all responses of this node together.
  private static final int ANSWER_BYTES_PER_SECOND = 1 << 20;

  /// The records that a query asks for.
  private static final class Wanted {

    private final Domain domain;
    private final Set<Hash> keys;
    private final Set<Hash> missing;

    Wanted(Domain domain, List<Hash> keys) {
      this.domain = domain;
      this.keys = new LinkedHashSet<>(keys);
      this.missing = new LinkedHashSet<>(keys);
    }

    /// Whether a response has only records that were asked for, and at least one that is still
    /// missing.
    boolean accepts(GossipMessage.QueryResponse response) {
      List<SignedRecord> records = response.records();
      return response.domain() == domain
          && records.stream().allMatch(record -> keys.contains(record.key()))
          && records.stream().anyMatch(record -> missing.contains(record.key()));
    }
  }

  /// A pending query of this node, with the outcomes of the records received so far.
  private static final class Own {
    private final Wanted wanted;
    private final Map<Hash, Outcome> outcomes = new LinkedHashMap<>();
    private final Promise<Outcomes> promise = Promise.promise();
    @LateInit private Loop.Timer timeout;

    Own(Wanted wanted) {
      this.wanted = wanted;
    }
  }

  private final Loop loop;
  private final @Nullable Topic commands;
  private final Topic responses;
  private final RecordVerifier verifier;
  private final Map<Bytes, Own> own = new LinkedHashMap<>();

  /// Recent queries of other nodes.
  private final Map<Bytes, Wanted> open = new LinkedHashMap<>();

  private final Map<Bytes, Boolean> seen = new BoundedMap<>(MAX_SEEN);

  private final Map<PeerId, Integer> queriesInSecond = new HashMap<>();
  private int answerBytesInSecond;
  private long second;

  MeshQueries(Loop loop, @Nullable Topic commands, Topic responses, RecordVerifier verifier) {
    this.loop = loop;
    this.commands = commands;
    this.responses = responses;
    this.verifier = verifier;
  }

  /// Asks the mesh and stores the responses; after a timeout the result may be incomplete.
  Future<Outcomes> ask(Domain domain, List<Hash> keys) {
    if (own.size() == MAX_OWN || keys.isEmpty() || keys.size() > GossipCodec.MAX_KEYS) {
      return Future.succeededFuture(new Outcomes(List.of()));
    }
    byte[] random = new byte[GossipMessage.Query.ID_LENGTH];
    loop.random().nextBytes(random);
    Bytes id = Bytes.of(random);
    Own query = new Own(new Wanted(domain, keys));
    own.put(id, query);
    query.timeout = loop.schedule(TIMEOUT_MILLIS, () -> complete(id));
    requireNonNull(commands)
        .publish(Buffer.buffer(GossipCodec.encode(new GossipMessage.Query(id, domain, keys))))
        .onFailure(_ -> complete(id));
    return query.promise.future();
  }

  private void complete(Bytes id) {
    Own query = own.remove(id);
    if (query != null) {
      query.timeout.cancel();
      query.promise.complete(new Outcomes(List.copyOf(query.outcomes.values())));
    }
  }

  /// Handles the query of another node.
  Validation asked(GossipMessage.Query query, PeerId from) {
    resetEachSecond();
    boolean first = seen.putIfAbsent(query.id(), true) == null;
    int ofPeer = queriesInSecond.merge(from, 1, Integer::sum);
    if (!first || ofPeer > QUERIES_PER_SECOND || open.size() == MAX_OPEN) {
      return Validation.IGNORE;
    }
    open.put(query.id(), new Wanted(query.domain(), query.keys()));
    loop.schedule(TIMEOUT_MILLIS, () -> open.remove(query.id()));
    int delay = MIN_DELAY_MILLIS + loop.random().nextInt(MAX_DELAY_MILLIS - MIN_DELAY_MILLIS);
    loop.schedule(delay, () -> answer(query.id()));
    return Validation.ACCEPT;
  }

  private void answer(Bytes id) {
    Wanted wanted = open.get(id);
    resetEachSecond();
    int maxBytes = Math.min(ANSWER_BYTES, ANSWER_BYTES_PER_SECOND - answerBytesInSecond);
    if (wanted == null || wanted.missing.isEmpty() || maxBytes <= 0) {
      return;
    }
    verifier
        .ask(new SyncQuery.ByKey(wanted.domain, List.copyOf(wanted.missing), maxBytes))
        .onSuccess(found -> publish(id, wanted, found.records()));
  }

  private void publish(Bytes id, Wanted wanted, List<byte[]> records) {
    if (!records.isEmpty() && !wanted.missing.isEmpty()) {
      Buffer response = Buffer.buffer(GossipCodec.encodeResponse(id, wanted.domain, records));
      answerBytesInSecond += response.length();
      responses.publish(response);
    }
  }

  private void resetEachSecond() {
    long now = loop.now() / 1_000;
    if (now != second) {
      second = now;
      queriesInSecond.clear();
      answerBytesInSecond = 0;
    }
  }

  /// Handles a response. It is forwarded only if it has a requested record that is still missing:
  /// other responses would only suppress better responses of other nodes.
  Future<Validation> answered(GossipMessage.QueryResponse response) {
    Own query = own.get(response.id());
    Wanted wanted = query == null ? open.get(response.id()) : query.wanted;
    if (wanted == null || !wanted.accepts(response)) {
      return Future.succeededFuture(Validation.IGNORE);
    }
    return verifier
        .workers()
        .run(() -> verifier.verify(response.records()))
        .map(verified -> answered(response, wanted, verified));
  }

  private Validation answered(
      GossipMessage.QueryResponse response, Wanted wanted, List<Verified> verified) {
    if (verified.stream().anyMatch(one -> one.verdict() == Verdict.FORGED)) {
      return Validation.REJECT;
    }
    boolean valid = verified.stream().allMatch(one -> one.verdict() == Verdict.VALID);
    if (!valid || !wanted.accepts(response)) {
      return Validation.IGNORE;
    }
    response.records().forEach(record -> wanted.missing.remove(record.key()));
    Own query = own.get(response.id());
    if (query != null) {
      verifier.store(verified).onComplete(stored -> collect(response.id(), query, stored));
    }
    return Validation.ACCEPT;
  }

  private void collect(Bytes id, Own query, AsyncResult<List<Outcome>> stored) {
    if (stored.succeeded()) {
      stored.result().forEach(outcome -> query.outcomes.putIfAbsent(outcome.key(), outcome));
    }
    if (query.wanted.missing.isEmpty()) {
      complete(id);
    }
  }
}
