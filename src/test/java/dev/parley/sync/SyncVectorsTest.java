package dev.parley.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.SipHash;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Vectors for the salt and the short keys, made by another implementation. */
class SyncVectorsTest {

  private static final Path VECTORS = Path.of("src/test/resources/vectors/sync-v2.json");
  private static final HexFormat HEX = HexFormat.of();

  private JsonObject vector;

  @BeforeEach
  void read() throws IOException {
    vector = new JsonObject(Files.readString(VECTORS));
  }

  @Test
  void salt() {
    assertThat(saltOfBoth().toHex()).isEqualTo(vector.getString("salt"));
  }

  @Test
  void short_keys() {
    SipHash hash = new SipHash(saltOfBoth().toArray());
    List<String> keys =
        strings("items").stream().map(HEX::parseHex).map(hash::hash).map(HEX::toHexDigits).toList();
    assertThat(keys).isEqualTo(strings("short_keys"));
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
