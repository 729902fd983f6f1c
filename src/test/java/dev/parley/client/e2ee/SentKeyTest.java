package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a message to a group may refer to the keys of an earlier one. */
class SentKeyTest {

  private static final Hash HERE = Hash.of(new byte[Hash.LENGTH]);

  private static SentKey sentAt(String time) {
    long ts = Instant.parse(time).toEpochMilli();
    return new SentKey(MessageKey.random(new SecureRandom()), ts, 1, HERE);
  }

  @ParameterizedTest
  @CsvSource({
    "2026-05-01T10:00:00Z, 2026-05-01T10:00:01Z, true",
    "2026-05-01T00:01:00Z, 2026-05-01T23:58:59Z, true",
    "2026-05-01T10:00:00Z, 2026-05-02T10:00:00Z, false",
    "2026-05-01T23:58:00Z, 2026-05-01T23:59:00Z, false",
    "2026-05-01T00:00:59Z, 2026-05-01T00:01:30Z, false"
  })
  void a_key_is_reused_only_for_messages_that_expire_on_the_same_day(
      String key, String message, boolean fits) {
    assertThat(sentAt(key).fits(HERE, Instant.parse(message).toEpochMilli())).isEqualTo(fits);
  }

  @Test
  void after_200_messages_there_is_a_new_key() {
    SentKey key = sentAt("2026-05-01T10:00:00Z");
    for (int i = 1; i < 200; i++) {
      assertThat(key.fits(HERE, key.ts())).isTrue();
      key = key.used();
    }
    assertThat(key.fits(HERE, key.ts())).isFalse();
  }

  @Test
  void changed_readers_keys_or_heads_need_a_new_key() {
    Person alice = Person.of(1);
    Person bob = Person.of(2);
    TreeMap<Address, Bytes> readers = new TreeMap<>();
    readers.put(alice.address(), alice.publicKey());
    Hash before = SentKey.audience(List.of(HERE), readers);
    assertThat(SentKey.audience(List.of(), readers)).isNotEqualTo(before);
    readers.put(alice.address(), bob.publicKey());
    assertThat(SentKey.audience(List.of(HERE), readers)).isNotEqualTo(before);
    readers.put(alice.address(), alice.publicKey());
    assertThat(SentKey.audience(List.of(HERE), readers)).isEqualTo(before);
    readers.put(bob.address(), bob.publicKey());
    assertThat(SentKey.audience(List.of(HERE), readers)).isNotEqualTo(before);
  }
}
