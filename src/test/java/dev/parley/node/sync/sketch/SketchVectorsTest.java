package dev.parley.node.sync.sketch;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Vectors for the coded symbols, made by another implementation.
class SketchVectorsTest {

  private static final Path VECTORS = Path.of("src/test/resources/vectors/sync-v2.json");
  private static final HexFormat HEX = HexFormat.of();
  private static final int INDICES = 1_000;

  private JsonObject vector;
  private long[] keys;

  @BeforeEach
  void read() throws IOException {
    vector = new JsonObject(Files.readString(VECTORS));
    keys = strings("short_keys").mapToLong(HexFormat::fromHexDigitsToLong).toArray();
  }

  @Test
  void checksums_match_the_vectors() {
    List<String> checks =
        LongStream.of(keys).mapToObj(key -> HEX.toHexDigits(Symbols.check(key))).toList();
    assertThat(checks).isEqualTo(strings("checks").toList());
  }

  @Test
  void indices_match_the_vectors() {
    JsonArray all = new JsonArray();
    for (long key : keys) {
      JsonArray ofKey = new JsonArray();
      SymbolIndices indices = new SymbolIndices(key);
      for (; indices.index() < INDICES; indices.next()) {
        ofKey.add((int) indices.index());
      }
      all.add(ofKey);
    }
    assertThat(all).isEqualTo(vector.getJsonArray("indices"));
  }

  @Test
  void symbols_match_the_vectors() {
    byte[] symbols = new Sketch(keys).symbols(0, vector.getInteger("count")).encode();
    assertThat(HEX.formatHex(symbols)).isEqualTo(vector.getString("symbols"));
  }

  private Stream<String> strings(String name) {
    return vector.getJsonArray(name).stream().map(String.class::cast);
  }
}
