package dev.parley.libp2p.kad;

import dev.parley.base.LateInit;
import dev.parley.libp2p.Loop;
import dev.parley.libp2p.kad.Candidate.State;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// An iterative lookup of the peers closest to a key (kad-dht, section "Peer routing"). It ends
/// when the k closest eligible peers have responded, at its deadline, or after a maximum number of
/// queries.
final class Lookup {

  /// The delay after which a slow query is hedged with a query to another peer.
  private static final long SLOW_MILLIS = 1_500;

  /// The parallelism may grow to this multiple of α while peers are slow.
  private static final int MAX_PARALLELISM_FACTOR = 3;

  /// The specification's α: the number of concurrent queries.
  static final int PARALLELISM = 3;

  private final Loop loop;
  private final LookupLimits limits;
  private final SubnetCounts subnets;
  private final PeerQuery peers;
  private final byte[] name;
  private final BooleanSupplier isFound;
  private final Shortlist shortlist;
  private final Promise<List<Candidate>> result = Promise.promise();
  private final Loop.Timer deadline;
  private int queries;
  private int inFlight;
  private int slow;
  private boolean done;

  /// @param name the peer id or name to look up
  /// @param isFound tells whether the lookup may end early; checked after every query
  Lookup(
      Loop loop,
      KademliaOptions options,
      SubnetCounts subnets,
      PeerQuery peers,
      byte[] name,
      BooleanSupplier isFound) {
    this.loop = loop;
    this.limits = options.lookups();
    this.subnets = subnets;
    this.peers = peers;
    this.name = name;
    this.isFound = isFound;
    this.shortlist =
        new Shortlist(KademliaKey.of(name), Kademlia.K, options.ipLimits().perLookup());
    this.deadline = loop.schedule(limits.totalMillis(), this::finish);
  }

  /// Runs the lookup, seeded with contacts from this node's routing table.
  Future<List<Candidate>> run(List<TableEntry> known) {
    int path = 0;
    for (TableEntry contact : known) {
      PeerAddresses whereabouts = new PeerAddresses(contact.peer, contact.addresses());
      shortlist.add(new Candidate(whereabouts, null, path++, contact.subnet));
    }
    proceed();
    return result.future();
  }

  int queries() {
    return queries;
  }

  int size() {
    return shortlist.size();
  }

  @Nullable Candidate candidate(KademliaKey key) {
    return shortlist.get(key);
  }

  /// Ends the lookup with the current result.
  void finish() {
    if (!done) {
      done = true;
      deadline.cancel();
      result.complete(shortlist.answered());
    }
  }

  private void proceed() {
    if (done) {
      return;
    }
    if (isFound.getAsBoolean() || shortlist.isComplete()) {
      finish();
      return;
    }
    while (!done && mayAsk()) {
      Candidate next = shortlist.next();
      if (next == null) {
        break;
      }
      ask(next);
    }
    if (inFlight == 0) {
      finish();
    }
  }

  private boolean mayAsk() {
    return queries < limits.maxQueries()
        && inFlight - slow < PARALLELISM
        && inFlight < MAX_PARALLELISM_FACTOR * PARALLELISM;
  }

  private void ask(Candidate candidate) {
    queries++;
    inFlight++;
    candidate.asked();
    Query query = new Query(candidate);
    query.slowness = loop.schedule(SLOW_MILLIS, query::isSlow);
    peers.ask(candidate.peerAddresses(), name).onComplete(query::ended);
  }

  private void addCandidate(PeerAddresses reported, Candidate source) {
    Candidate known = shortlist.get(KademliaKey.of(reported.peer()));
    if (known != null) {
      known.addSource(reported, source);
      return;
    }
    shortlist.add(new Candidate(reported, source, source.path, subnets.of(reported.addresses())));
  }

  private final class Query {

    private final Candidate candidate;
    @LateInit private Loop.Timer slowness;
    private boolean late;

    Query(Candidate candidate) {
      this.candidate = candidate;
    }

    private void isSlow() {
      late = true;
      slow++;
      proceed();
    }

    private void ended(AsyncResult<PeerQuery.Answer> outcome) {
      slowness.cancel();
      inFlight--;
      slow -= late ? 1 : 0;
      if (done || candidate.state != State.ASKED) {
        return;
      }
      if (outcome.succeeded()) {
        PeerQuery.Answer answer = outcome.result();
        candidate.answered(answer, subnets.of(answer.from()));
        answer.closer().forEach(reported -> addCandidate(reported, candidate));
      } else {
        candidate.failed();
      }
      // Continue in a later turn, since the query may fail synchronously while the candidates are
      // being iterated.
      loop.execute(Lookup.this::proceed);
    }
  }
}
