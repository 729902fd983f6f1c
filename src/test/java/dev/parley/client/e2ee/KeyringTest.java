package dev.parley.client.e2ee;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Who may get a chat key. The web client runs the same cases.
class KeyringTest {

  private static final Path VECTORS = Path.of("src/test/resources/vectors/may-give.json");
  private static final Hash CHAT = hash("chat");
  private static final Hash STATE = hash("state");

  @Test
  void keys_are_given_as_the_vectors_say() throws IOException {
    JsonObject table = new JsonObject(Files.readString(VECTORS));

    assertThat(table.getJsonArray("cases").stream().map(JsonObject.class::cast))
        .isNotEmpty()
        .allSatisfy(row -> assertThat(mayShare(table, row)).isEqualTo(row.getBoolean("may_give")));
  }

  private static boolean mayShare(JsonObject table, JsonObject row) {
    Keyring ring = new Keyring(CHAT);
    ChatKey key = ChatKey.random(STATE, 0, row.getBoolean("shared"));
    JsonArray awaits = row.getJsonArray("awaits");
    JsonArray noted = row.getJsonArray("noted");
    StoredKey stored = ring.add(key, user("source"), null, awaits == null ? null : ops(awaits));
    users(row.getJsonArray("writers")).forEach(user -> stored.writers.set(ring.number(user)));
    if (noted != null) {
      users(noted).forEach(user -> stored.readers.set(ring.number(user)));
    }
    return ring.mayShare(stored, user(table.getString("to")), 0, audience(table, row));
  }

  private static Audience audience(JsonObject table, JsonObject row) {
    return new Audience(
        CHAT,
        new TreeSet<>(users(row.getJsonArray("readers"))),
        false,
        Set.of(),
        List.of(),
        Set.copyOf(ops(table.getJsonArray("known_ops"))),
        STATE,
        STATE,
        row.getBoolean("history"),
        Duration.ZERO);
  }

  private static List<Address> users(JsonArray names) {
    return names.stream().map(name -> user((String) name)).toList();
  }

  private static List<Hash> ops(JsonArray names) {
    return names.stream().map(name -> hash((String) name)).toList();
  }

  private static Address user(String name) {
    return Address.of(Arrays.copyOf(name.getBytes(UTF_8), Address.LENGTH));
  }

  private static Hash hash(String name) {
    return Hash.of(Arrays.copyOf(name.getBytes(UTF_8), Hash.LENGTH));
  }
}
