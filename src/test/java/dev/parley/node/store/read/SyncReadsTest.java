package dev.parley.node.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.SipHash;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.bus.SyncQuery;
import dev.parley.node.bus.SyncResponse;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import dev.parley.protocol.sync.Fingerprint;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What anti-entropy reads is what the store holds, whichever way it is asked for.
@Tag("slow")
class SyncReadsTest {

  private static final List<Range> ALL = List.of(Range.ALL);
  private static final Bytes SALT = Bytes.of(new byte[SipHash.KEY_LENGTH]);
  private static final int ENOUGH = 4 << 20;
  private TestStore store;
  private final Map<Hash, SignedRecord> held = new LinkedHashMap<>();

  @BeforeEach
  void fill(@TempDir Path directory) {
    store = new TestStore(directory);
    for (SignedRecord record : RecordFactory.random(3, 300)) {
      store.apply(List.of(record), Source.REPLICA);
    }
    for (Domain domain : Domain.values()) {
      for (byte[] encoded : scan(domain, Range.ALL, ENOUGH).records()) {
        SignedRecord record = RecordCodec.decode(domain, encoded);
        held.put(record.key(), record);
      }
    }
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @EnumSource(Domain.class)
  void a_scan_finds_all_that_the_index_counts(Domain domain) {
    assertThat(of(domain)).hasSize((int) store.counts.of(domain)).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource(Domain.class)
  void records_are_found_by_key(Domain domain) {
    List<Hash> keys = new ArrayList<>(of(domain).stream().map(SignedRecord::key).toList());
    keys.add(Hash.of(new byte[Hash.LENGTH]));
    SyncResponse.Records found = ask(new SyncQuery.ByKey(domain, keys, ENOUGH));
    assertThat(found.more()).isFalse();
    assertThat(found.records()).containsExactlyElementsOf(encoded(of(domain)));
  }

  @ParameterizedTest
  @EnumSource(Domain.class)
  void unknown_keys_find_nothing(Domain domain) {
    List<Hash> keys = List.of(Hash.of(new byte[Hash.LENGTH]));
    SyncResponse.Records found = ask(new SyncQuery.ByKey(domain, keys, ENOUGH));
    assertThat(found.more()).isFalse();
    assertThat(found.records()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Domain.class)
  void records_are_found_by_short_key(Domain domain) {
    SipHash hash = new SipHash(SALT.view());
    SyncResponse.ShortKeys keys = ask(new SyncQuery.ShortKeys(domain, ALL, SALT));
    assertThat(keys.shortKeys())
        .containsExactlyInAnyOrder(
            of(domain).stream().mapToLong(record -> hash.hash(item(record))).toArray());
    long[] some = LongStream.of(keys.shortKeys()).limit(3).toArray();
    SyncResponse.Records found = ask(new SyncQuery.ByShortKey(domain, ALL, SALT, some, ENOUGH));
    assertThat(found.records()).hasSize(3);
    assertThat(found.records())
        .allMatch(record -> {
          long key = hash.hash(item(RecordCodec.decode(domain, record)));
          return LongStream.of(some).anyMatch(wanted -> wanted == key);
        });
  }

  @ParameterizedTest
  @EnumSource(Domain.class)
  void a_scan_continues_after_any_position(Domain domain) {
    List<byte[]> all = encoded(of(domain));
    for (int i = 0; i < all.size(); i++) {
      Range rest = after(RecordCodec.decode(domain, all.get(i)));
      assertThat(scan(domain, rest, ENOUGH).records())
          .containsExactlyElementsOf(all.subList(i + 1, all.size()));
    }
  }

  @Test
  void a_record_that_is_larger_than_an_answer_comes_alone() {
    assertThat(scan(Domain.MESSAGES, Range.ALL, 1).records()).hasSize(1);
  }

  @Test
  void digests_count_the_records() {
    SyncResponse.Digests found = ask(new SyncQuery.Digests(Domain.MEMBERS, ALL));
    assertThat(RangeDigest.count(found.digests())).isEqualTo(of(Domain.MEMBERS).size());
  }

  private SyncResponse.Records scan(Domain domain, Range rest, int maxBytes) {
    return ask(new SyncQuery.Scan(domain, rest, maxBytes));
  }

  private <T extends SyncResponse> T ask(SyncQuery<T> query) {
    return store.sync.answer(query);
  }

  private List<SignedRecord> of(Domain domain) {
    return held.values().stream().filter(record -> record.domain() == domain).toList();
  }

  private static List<byte[]> encoded(Collection<SignedRecord> records) {
    return records.stream().map(RecordCodec::encode).toList();
  }

  private static byte[] item(SignedRecord record) {
    return Fingerprint.item(record.key().view(), 0, Fingerprint.of(record));
  }

  private static Range after(SignedRecord record) {
    return Range.ALL.after(Range.position(record.hlc(), record.key().view()));
  }
}
