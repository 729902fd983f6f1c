package dev.parley.node.replication.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Heap;
import dev.parley.OwnJvm;
import dev.parley.base.secp256k1.Secp256k1;
import dev.parley.client.http.RequestSigner;
import dev.parley.crypto.Signatures;
import dev.parley.crypto.SigningKey;
import dev.parley.node.replication.verification.SignatureCache.Result;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Signature;
import dev.parley.protocol.records.Identity;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@OwnJvm("it measures the heap")
class SignatureCacheTest {

  private static final Bytes BLOB = Bytes.of(new byte[] {1});
  private static final long TS = 1_000;

  private final RandomRecords random = new RandomRecords(1);
  private final RequestSigner signer =
      new RequestSigner(SigningKey.random(), SigningString.PLAIN, random.peerId());
  private final SignatureCache cache = new SignatureCache(new Signatures(Secp256k1.load()));

  @Test
  void a_record_is_verified_once_and_is_new_until_it_is_marked_as_seen() {
    Identity record = signedAt(TS);

    assertThat(cache.check(record, false)).isEqualTo(Result.VALID);
    assertThat(cache.check(record, true)).isEqualTo(Result.VALID);
    assertThat(cache.check(record.withHlc(7), false)).isEqualTo(Result.CACHED);
    assertThat(cache.checks()).isOne();
  }

  @Test
  void a_cached_signature_validates_no_record_that_differs_in_a_signed_field() {
    Identity record = signedAt(TS);
    cache.check(record, true);
    Address author = signer.address();
    NodeId origin = signer.node();
    int version = SigningString.PLAIN;
    Signature signature = record.signed().requireSignature();

    List<Identity> forged =
        List.of(
            Identity.of(Bytes.of(new byte[] {2}), record.signed()),
            Identity.of(BLOB, new Signed(random.address(), TS, origin, version, signature, 0)),
            Identity.of(BLOB, new Signed(author, TS + 1, origin, version, signature, 0)),
            Identity.of(BLOB, new Signed(author, TS, random.peerId(), version, signature, 0)),
            Identity.of(
                BLOB, new Signed(author, TS, origin, SigningString.PERSONAL_SIGN, signature, 0)),
            Identity.of(BLOB, new Signed(author, TS, origin, version, random.signature(), 0)));

    for (Identity one : forged) {
      assertThat(cache.check(one, true)).as(one.toString()).isEqualTo(Result.INVALID);
      assertThat(cache.check(one, true)).as(one.toString()).isEqualTo(Result.INVALID);
    }
  }

  @Test
  void a_warm_cache_keeps_almost_nothing_on_the_heap_for_another_record() {
    int count = 5_000;
    checkAll(0, 5 * count);

    long kept = Heap.keptBy(() -> checkAll(5 * count, 6 * count));

    assertThat(kept / count).isLessThan(50);
  }

  private SignatureCache checkAll(int fromTs, int toTs) {
    for (int ts = fromTs; ts < toTs; ts++) {
      assertThat(cache.check(signedAt(ts), true)).isEqualTo(Result.VALID);
    }
    return cache;
  }

  private Identity signedAt(long ts) {
    return signer.record(ts, signed -> Identity.of(BLOB, signed));
  }
}
