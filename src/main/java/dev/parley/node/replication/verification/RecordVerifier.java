package dev.parley.node.replication.verification;

import static java.util.Objects.requireNonNull;

import dev.parley.base.Chunks;
import dev.parley.base.MalformedException;
import dev.parley.crypto.Signatures;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.NetworkState;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.protocol.records.Admission;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.FileRecord;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.signal.Signal;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Authenticates records from peers: checks their timestamps and signatures on a worker pool, and
/// submits the valid ones to the writer. Gossip and sync share one instance and its signature
/// cache, so a record that arrives both ways is verified once.
public final class RecordVerifier implements Replica {

  /// The number of records that one worker task verifies.
  private static final int CHUNK = 64;

  private final RecordStore store;
  private final SignatureCache signatures;
  private final Signatures uncached;
  private final WorkerPool workers;
  private final PeerBytes peerBytes;
  private final PeerByteLimit limit;
  private final LongAdder newRecords = new LongAdder();
  private final LongAdder duplicates = new LongAdder();

  public RecordVerifier(RecordStore store, Signatures signatures, WorkerPool workers) {
    this(store, signatures, workers, PeerByteLimit.none());
  }

  public RecordVerifier(
      RecordStore store, Signatures signatures, WorkerPool workers, PeerByteLimit limit) {
    this.peerBytes = new PeerBytes(store::nowMs);
    this.limit = limit;
    this.store = store;
    this.signatures = new SignatureCache(signatures);
    this.uncached = signatures;
    this.workers = workers;
  }

  public enum Verdict {
    VALID,
    /// Ahead of this node's clock or past its retention: not stored now, and not penalized.
    UNTIMELY,
    /// Not signed by its author, or its HLC timestamp is too far from the time that the author
    /// signed.
    FORGED
  }

  /// A record with its verdict.
  ///
  /// @param record null if it could not be decoded
  /// @param isNew whether it is valid and its signature was not verified before, under any HLC
  ///   timestamp
  public record Verified(@Nullable SignedRecord record, Verdict verdict, boolean isNew) {

    private Verified(@Nullable SignedRecord record, Verdict verdict) {
      this(record, verdict, false);
    }
  }

  /// Verifies records on the calling thread, which must be a worker.
  public List<Verified> verify(List<? extends SignedRecord> records) {
    return records.stream().map(this::verify).toList();
  }

  /// Whether a signal was signed by its author. The check runs on a worker.
  public Future<Boolean> isSigned(Signal signal) {
    return workers.run(() -> uncached.verify(signal));
  }

  /// Verifies a record on the calling worker without marking it as seen, so that gossip still
  /// forwards it when it arrives there too.
  public Verified verifyAheadOfGossip(SignedRecord record) {
    return verify(record, false);
  }

  private Verified verify(SignedRecord record) {
    return verify(record, true);
  }

  /// Verifies a record: first its timestamps, which is cheap, and then its signature.
  private Verified verify(SignedRecord record, boolean marksSeen) {
    return switch (Admission.of(
        record, store.nowMs(), store.cutoffMs(record.domain()), isPrivate())) {
      case RESTAMPED, NOT_YET_READ -> new Verified(record, Verdict.FORGED);
      case TOO_NEW, AGED -> new Verified(record, Verdict.UNTIMELY);
      case ACCEPTABLE ->
          switch (signatures.check(record, marksSeen)) {
            case VALID -> new Verified(record, Verdict.VALID, true);
            case CACHED -> new Verified(record, Verdict.VALID);
            case INVALID -> new Verified(record, Verdict.FORGED);
          };
    };
  }

  /// Stores the valid records and returns their outcomes, in order.
  public Future<List<Outcome>> store(List<Verified> records) {
    return submitValid(records, store::submit);
  }

  private Future<List<Outcome>> submitValid(
      List<Verified> records, Function<List<SignedRecord>, Future<List<Outcome>>> writer) {
    List<SignedRecord> valid = new ArrayList<>(records.size());
    for (Verified one : records) {
      if (one.verdict() == Verdict.VALID) {
        valid.add(one.record());
      }
    }
    return valid.isEmpty()
        ? Future.succeededFuture(List.of())
        : writer.apply(valid).onSuccess(this::countReceived);
  }

  private void countReceived(List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      switch (outcome.status()) {
        case STORED -> newRecords.increment();
        case KNOWN -> duplicates.increment();
        case REFUSED -> {}
      }
    }
  }

  /// Returns the totals of all replication protocols, since each stores its records through here.
  public NetworkState.Received received() {
    return new NetworkState.Received(newRecords.sum(), duplicates.sum());
  }

  /// Stores the valid records of a peer, and counts the new ones for it.
  ///
  /// @param bytes the encoded size of all these records
  public Future<List<Outcome>> store(List<Verified> records, String peer, long bytes) {
    return store(records, peer, bytes, store::submit);
  }

  /// Stores a peer's valid records with a custom submit function, and accounts the new ones to that
  /// peer.
  public Future<List<Outcome>> store(
      List<Verified> records,
      String peer,
      long bytes,
      Function<List<SignedRecord>, Future<List<Outcome>>> writer) {
    return counted(submitValid(records, writer), records, peer, bytes, limit.accountOf(peer));
  }

  private Future<List<Outcome>> counted(
      Future<List<Outcome>> stored,
      List<Verified> records,
      String peer,
      long bytes,
      LongConsumer account) {
    return stored.andThen(done -> {
      if (done.succeeded()) {
        account.accept(countNew(records, done.result(), peer, bytes));
      }
    });
  }

  /// Accounts new records to a peer. Each is charged its content plus an equal share of the
  /// encoding overhead.
  private long countNew(List<Verified> records, List<Outcome> outcomes, String peer, long bytes) {
    long rest = bytes;
    for (Verified one : records) {
      rest -= one.record() == null ? 0 : one.record().contentBytes();
    }
    long sum = 0;
    Iterator<Outcome> outcome = outcomes.iterator();
    for (Verified one : records) {
      if (one.verdict() == Verdict.VALID && outcome.next().status() == Outcome.Status.STORED) {
        long size = requireNonNull(one.record()).contentBytes() + rest / records.size();
        // A file's size appears in the peer's statistics, but not in its rate limit, where it would
        // delay messages.
        long named = one.record() instanceof FileRecord file ? file.size() : 0;
        peerBytes.add(peer, one.record(), size + named);
        sum += size;
      }
    }
    return sum;
  }

  @Override
  public Future<Stored> store(Domain domain, List<byte[]> records) {
    return verifyAndStore(domain, records, this::store);
  }

  @Override
  public Future<Stored> store(Domain domain, List<byte[]> records, String peer, boolean limited) {
    long bytes = records.stream().mapToLong(record -> record.length).sum();
    LongConsumer account = limited ? limit.accountOf(peer) : _ -> {};
    return verifyAndStore(
        domain, records, verified -> counted(store(verified), verified, peer, bytes, account));
  }

  @Override
  public long debtMillis(String peer) {
    return limit.debtMillis(peer);
  }

  public PeerBytes peerBytes() {
    return peerBytes;
  }

  /// Verifies records in parallel on the worker pool, and stores the valid ones.
  private Future<Stored> verifyAndStore(
      Domain domain,
      List<byte[]> records,
      Function<List<Verified>, Future<List<Outcome>>> storing) {
    List<Future<List<Verified>>> chunks = new ArrayList<>(1 + records.size() / CHUNK);
    for (List<byte[]> chunk : Chunks.of(records, CHUNK)) {
      chunks.add(workers.run(() -> chunk.stream().map(one -> verify(domain, one)).toList()));
    }
    return Future.all(chunks)
        .compose(_ -> {
          List<Verified> verified = new ArrayList<>(records.size());
          chunks.forEach(chunk -> verified.addAll(chunk.result()));
          return storing.apply(verified).map(outcomes -> count(verified, outcomes));
        });
  }

  private Verified verify(Domain domain, byte[] encoded) {
    try {
      return verify(RecordCodec.decode(domain, encoded));
    } catch (MalformedException _) {
      return new Verified(null, Verdict.FORGED);
    }
  }

  private static Stored count(List<Verified> verified, List<Outcome> outcomes) {
    int forged = 0;
    int untimely = 0;
    for (Verified one : verified) {
      forged += one.verdict() == Verdict.FORGED ? 1 : 0;
      untimely += one.verdict() == Verdict.UNTIMELY ? 1 : 0;
    }
    int stored = 0;
    int known = 0;
    for (Outcome outcome : outcomes) {
      switch (outcome.status()) {
        case STORED -> stored++;
        case KNOWN -> known++;
        // The record is purged, or expired between verification and the write.
        case REFUSED -> untimely++;
      }
    }
    return new Stored(stored, known, forged, untimely);
  }

  @Override
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return store.ask(query);
  }

  @Override
  public long cutoffMs(Domain domain) {
    return store.cutoffMs(domain);
  }

  @Override
  public long nowMs() {
    return store.nowMs();
  }

  @Override
  public boolean isPrivate() {
    return store.isPrivate();
  }

  public void compareClocks(PeerClocks clocks) {
    store.compareClocks(clocks);
  }

  public WorkerPool workers() {
    return workers;
  }

  /// How many signatures were verified since the start.
  public long signatureChecks() {
    return signatures.checks();
  }
}
