package dev.parley.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.SipHash;
import dev.parley.node.sync.wire.ShortDigests;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ReferenceDigest;
import dev.parley.protocol.sync.Range;
import dev.parley.protocol.sync.RangeDigest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Vectors for the salt, the short keys and the digests, made by another implementation.
class SyncVectorsTest {

  private static final Path VECTORS = Path.of("src/test/resources/vectors/sync-v2.json");
  private static final HexFormat HEX = HexFormat.of();

  private JsonObject vector;

  @BeforeEach
  void read() throws IOException {
    vector = new JsonObject(Files.readString(VECTORS));
  }

  @Test
  void the_salt_matches_the_vector() {
    assertThat(saltOfBoth().toHex()).isEqualTo(vector.getString("salt"));
  }

  @Test
  void short_keys_match_the_vectors() {
    SipHash hash = new SipHash(saltOfBoth().toArray());
    List<String> keys =
        strings("items").stream().map(HEX::parseHex).map(hash::hash).map(HEX::toHexDigits).toList();
    assertThat(keys).isEqualTo(strings("short_keys"));
  }

  @Test
  void digests_match_the_vectors() {
    assertThat(vector.getJsonArray("digests")).isNotEmpty();
    for (Object one : vector.getJsonArray("digests")) {
      JsonObject set = (JsonObject) one;
      RangeDigest digest = ReferenceDigest.of(itemsOf(set), Range.ALL);
      assertThat(digest.count()).isEqualTo(set.getLong("count"));
      assertThat(digest.hash().toHex()).isEqualTo(set.getString("digest"));
      RangeDigest sent = ShortDigests.of(List.of(digest), bytes("asker")).getFirst();
      assertThat(sent.hash().toHex()).isEqualTo(set.getString("short"));
    }
  }

  @Test
  void a_short_bound_is_padded_with_zeros() {
    assertThat(Range.decodeBound(HEX.parseHex("019b76daa8")))
        .isEqualTo(Range.position(0x019b76daa8000000L, new byte[32]));
  }

  /// The items of a set by their positions, made by the rule in the file.
  private static NavigableMap<BigInteger, byte[]> itemsOf(JsonObject set) {
    long first = Long.parseLong(set.getString("hlc"));
    NavigableMap<BigInteger, byte[]> items = new TreeMap<>();
    for (int i = 0; i < set.getInteger("count"); i++) {
      byte[] key = Blake3.hash(("key " + i).getBytes(StandardCharsets.US_ASCII));
      long hlc = first + set.getLong("step") * (i / set.getInteger("run"));
      items.put(Range.position(hlc, key), ByteBuffer.allocate(40).put(key).putLong(i).array());
    }
    return items;
  }

  private Bytes saltOfBoth() {
    return ShortKeys.salt(bytes("asker"), bytes("answerer"));
  }

  private Bytes bytes(String name) {
    return Bytes.of(HEX.parseHex(vector.getString(name)));
  }

  private List<String> strings(String name) {
    List<String> strings = new ArrayList<>();
    vector.getJsonArray(name).forEach(one -> strings.add((String) one));
    return strings;
  }
}
