package dev.parley.client.devices;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.e2ee.DeviceStore;
import dev.parley.protocol.Bytes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedSettingsVectorsTest {

  private static List<JsonObject> vectors(String name) throws IOException {
    Path file = Path.of("src/test/resources/vectors/shared-settings.json");
    List<JsonObject> all = objects(new JsonObject(Files.readString(file)), name);
    assertThat(all).isNotEmpty();
    return all;
  }

  private static List<JsonObject> objects(JsonObject json, String name) {
    return json.getJsonArray(name).stream().map(JsonObject.class::cast).toList();
  }

  private static Bytes bytes(JsonObject json, String name) {
    return Bytes.of(HexFormat.of().parseHex(json.getString(name)));
  }

  private static MapEntry entry(JsonObject json) {
    return new MapEntry(
        json.getInteger("kind"), bytes(json, "key"), json.getLong("time"), bytes(json, "value"));
  }

  @Test
  void entries_are_encoded_and_understood() throws IOException {
    for (JsonObject vector : vectors("entries")) {
      MapEntry entry = entry(vector);
      assertThat(MapEntry.encode(List.of(entry))).isEqualTo(bytes(vector, "bytes"));
      assertThat(MapEntry.decode(bytes(vector, "bytes"))).containsExactly(entry);
      assertThat(EntryKind.effect(Bytes.EMPTY, entry))
          .as(vector.getString("name"))
          .isEqualTo(entry.value());
    }
  }

  @Test
  void only_valid_entries_of_a_message_count() throws IOException {
    for (JsonObject vector : vectors("messages")) {
      assertThat(
              MapEntry.in(vector.getString("text"), bytes(vector, "control"), vector.getLong("ts")))
          .as(vector.getString("name"))
          .isEqualTo(
              objects(vector, "entries").stream().map(SharedSettingsVectorsTest::entry).toList());
    }
  }

  @Test
  void the_same_entry_wins_in_either_order() throws IOException {
    for (JsonObject vector : vectors("merges")) {
      MapEntry winner = entry(vector.getJsonObject("winner"));
      MapEntry loser = entry(vector.getJsonObject("loser"));
      for (List<MapEntry> order : List.of(List.of(winner, loser), List.of(loser, winner))) {
        DeviceMap map = new DeviceMap(DeviceStore.inMemory());
        order.forEach(entry -> map.merge(List.of(entry), winner.time()));
        assertThat(map.entries()).as(vector.getString("name")).containsExactly(winner);
      }
    }
  }
}
