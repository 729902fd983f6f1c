package dev.parley.sim;

import dev.parley.base.MalformedException;
import dev.parley.node.bus.Outcome;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.bus.network.PeerClocks;
import dev.parley.node.replication.verification.RecordStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.records.SigningString;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/// A store whose answers are wrong now and then, in every way that its peers would notice or not.
final class LyingStore implements RecordStore {

  private static final int FURTHEST_STAMP_MILLIS = 60_000;

  private final RecordStore truth;
  private final Random random;
  private boolean calm;

  LyingStore(RecordStore truth, Random random) {
    this.truth = truth;
    this.random = random;
  }

  /// No more lies that an honest node has to believe: those would never let a network rest.
  void calm() {
    calm = true;
  }

  @Override
  @SuppressWarnings("unchecked")
  public <A extends SyncResponse> Future<A> ask(SyncQuery<A> query) {
    return truth.ask(query).map(answer -> (A) lie(query, answer));
  }

  private Object lie(SyncQuery<?> query, Object answer) {
    if (random.nextInt(4) == 0) {
      return answer;
    }
    return switch (answer) {
      case SyncResponse.Records found -> records(domainOf(query), found);
      case SyncResponse.Digests found ->
          new SyncResponse.Digests(found.digests().stream().map(this::wrong).toList());
      case SyncResponse.ShortKeys found -> wrong(found);
      default -> answer;
    };
  }

  private static Domain domainOf(SyncQuery<?> query) {
    if (query instanceof SyncQuery.ByKey asked) {
      return asked.domain();
    } else if (query instanceof SyncQuery.ByShortKey asked) {
      return asked.domain();
    }
    return ((SyncQuery.Scan) query).domain();
  }

  private RangeDigest wrong(RangeDigest truth) {
    byte[] hash = new byte[truth.hash().length()];
    random.nextBytes(hash);
    return new RangeDigest(truth.count() + random.nextInt(3), Bytes.of(hash));
  }

  /// Some that are there are not named, and some that are named are not there.
  private SyncResponse.ShortKeys wrong(SyncResponse.ShortKeys found) {
    long[] keys = Arrays.copyOf(found.shortKeys(), found.shortKeys().length + 3);
    for (int i = 0; i < 5; i++) {
      keys[random.nextInt(keys.length)] = random.nextLong();
    }
    return new SyncResponse.ShortKeys(Arrays.stream(keys).distinct().toArray(), false);
  }

  private SyncResponse.Records records(Domain domain, SyncResponse.Records found) {
    List<byte[]> records = new ArrayList<>();
    for (byte[] record : found.records()) {
      switch (random.nextInt(6)) {
        case 0 -> {}
        case 1 -> records.add(damaged(domain, record));
        case 2 -> records.add(calm ? record : restamped(domain, record));
        default -> records.add(record);
      }
    }
    return new SyncResponse.Records(records, random.nextBoolean());
  }

  byte[] damaged(Domain domain, byte[] record) {
    while (true) {
      byte[] damaged = record.clone();
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      if (!calm || !isBelievable(domain, damaged, record)) {
        return damaged;
      }
    }
  }

  /// Whether nothing that is signed was hit: the stamps and the recovery hint are not.
  private static boolean isBelievable(Domain domain, byte[] damaged, byte[] record) {
    try {
      return signed(domain, damaged).equals(signed(domain, record));
    } catch (MalformedException _) {
      return false;
    }
  }

  private static List<Bytes> signed(Domain domain, byte[] encoded) {
    SignedRecord record = RecordCodec.decode(domain, encoded);
    byte[] signature = record.signed().signature().toArray();
    return List.of(
        Bytes.of(SigningString.ofRecord(record)),
        Bytes.of(Arrays.copyOf(signature, Signature.LENGTH - 1)));
  }

  private byte[] restamped(Domain domain, byte[] encoded) {
    SignedRecord record = RecordCodec.decode(domain, encoded);
    try {
      return RecordCodec.encode(restamped(record));
    } catch (MalformedException _) {
      return encoded;
    }
  }

  /// Stamps are not signed, so a lie of some seconds is as good as the truth.
  SignedRecord restamped(SignedRecord record) {
    long millis = random.nextInt(2 * FURTHEST_STAMP_MILLIS) - FURTHEST_STAMP_MILLIS;
    return record.withHlc(Math.max(1, record.hlc() + (millis << 16)));
  }

  @Override
  public Future<List<Outcome>> submit(List<SignedRecord> records) {
    return random.nextInt(4) == 0 ? Future.failedFuture("no") : truth.submit(records);
  }

  @Override
  public void compareClocks(PeerClocks clocks) {
    truth.compareClocks(clocks);
  }

  @Override
  public long cutoffMs(Domain domain) {
    return truth.cutoffMs(domain);
  }

  @Override
  public long nowMs() {
    return truth.nowMs();
  }
}
