package dev.parley.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.Fuzz;
import dev.parley.base.MalformedException;
import dev.parley.protocol.codec.CborReader;
import dev.parley.protocol.records.Domain;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.RecordCodec;
import dev.parley.protocol.records.SignedRecord;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Nothing that comes from outside does more to a decoder than be refused: records, mutated at
/// random. [DecoderFuzz] searches with a guide.
@Tag("slow")
public class DecoderFuzzTest {

  @ParameterizedTest
  @EnumSource(Domain.class)
  void mutated_records_are_canonical_or_refused(Domain domain) {
    Random random = new Random(Fuzz.SEED);
    RandomRecords records = new RandomRecords(Fuzz.SEED);
    Fuzz.repeat(
        2_000,
        () -> {
          byte[] encoded = RecordCodec.encode(records.of(domain));
          byte[] other = RecordCodec.encode(records.of(domain));
          for (int i = 0; i < 100; i++) {
            byte[] mutated = mutate(encoded, other, random);
            decode(domain, mutated);
            pass(mutated);
          }
        });
  }

  static void pass(byte[] input) {
    CborReader in = new CborReader(input);
    try {
      in.skip();
    } catch (MalformedException e) {
      assertThat(e.field()).isEqualTo("cbor");
    }
  }

  static void decode(Domain domain, byte[] input) {
    SignedRecord record;
    try {
      record = RecordCodec.decode(domain, input);
    } catch (MalformedException e) {
      assertThat(e.getMessage()).isNotBlank();
      return;
    }
    assertThat(RecordCodec.encode(record)).isEqualTo(input);
    assertThat(record.domain()).isEqualTo(domain);
  }

  public static byte[] mutate(byte[] encoded, byte[] other, Random random) {
    byte[] mutated = encoded.clone();
    for (int times = 1 + random.nextInt(3); times > 0 && mutated.length > 0; times--) {
      int at = random.nextInt(mutated.length);
      switch (random.nextInt(6)) {
        case 0 -> mutated[at] ^= (byte) (1 << random.nextInt(8));
        case 1 -> mutated[at] = (byte) random.nextInt(256);
        case 2 -> mutated = Arrays.copyOf(mutated, at);
        case 3 -> mutated = splice(mutated, at, at, new byte[] {(byte) random.nextInt(256)});
        case 4 -> mutated = splice(mutated, at, at + random.nextInt(mutated.length - at), other);
        default -> {
          int from = random.nextInt(other.length);
          int to = from + random.nextInt(Math.min(40, other.length - from));
          mutated = splice(mutated, at, at, Arrays.copyOfRange(other, from, to));
        }
      }
    }
    return mutated;
  }

  private static byte[] splice(byte[] base, int from, int to, byte[] insert) {
    byte[] spliced = Arrays.copyOf(base, from + insert.length + base.length - to);
    System.arraycopy(insert, 0, spliced, from, insert.length);
    System.arraycopy(base, to, spliced, from + insert.length, base.length - to);
    return spliced;
  }
}
