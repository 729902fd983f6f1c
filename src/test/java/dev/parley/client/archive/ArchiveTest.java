package dev.parley.client.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.SecretFile;
import dev.parley.client.Recipient;
import dev.parley.client.RecordJson;
import dev.parley.client.chat.ChatExport;
import dev.parley.client.devices.MapEntry;
import dev.parley.client.e2ee.StoredKeys;
import dev.parley.client.store.ChatStorage;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hlc;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ArchiveTest {

  private static final long NOW = 1_790_003_600_000L;

  @TempDir private Path directory;

  private final List<JsonObject> records = new ArrayList<>(Vectors.list("records"));
  private final SigningKey ada = SigningKey.of(HexFormat.of().parseHex(json(0).getString("key")));
  private final Recipient ben = Recipient.parse(json(3).getString("peer"));
  private final JsonArray dialog = json(4).getJsonArray("messages");
  private ChatStorage storage;
  private Address user;

  @BeforeEach
  void create() {
    storage = storage(ada);
  }

  private ChatStorage storage(SigningKey key) {
    user = key.address();
    return TestStorage.beside(directory.resolve(key.address().toString()), key);
  }

  private JsonObject json(int record) {
    return records.get(record).getJsonObject("json");
  }

  private Archive open(List<JsonObject> content) throws IOException {
    return Archive.open(
        Files.write(directory.resolve("archive"), Vectors.encrypt(content)),
        Vectors.PASSPHRASE,
        share -> {});
  }

  private void restore(List<JsonObject> content) throws IOException {
    open(content).restore(storage, share -> {});
  }

  private JsonObject export() throws IOException {
    StringWriter out = new StringWriter();
    ChatExport.of(storage, user, ben).writeJson(out);
    return new JsonObject(out.toString());
  }

  private List<String> texts() throws IOException {
    return export().getJsonArray("messages").stream()
        .map(one -> ((JsonObject) one).getString("text", "deleted"))
        .toList();
  }

  @Test
  void the_example_is_written_and_read_byte_for_byte() throws IOException {
    assertThat(Vectors.encrypt(records)).isEqualTo(Vectors.archive(Vectors.ALL));
    assertThat(Vectors.records(Vectors.archive(Vectors.ALL))).isEqualTo(records);
    assertThat(open(records).contents())
        .isEqualTo(new Archive.Contents(Instant.ofEpochMilli(NOW), 2, 6, 1));
  }

  @Test
  void chunks_end_where_the_examples_say() throws Exception {
    for (JsonObject one : Vectors.list("chunks")) {
      assertThat(
              MessageDigest.getInstance("SHA-256")
                  .digest(Vectors.encrypt(new byte[one.getInteger("zeros")])))
          .isEqualTo(HexFormat.of().parseHex(one.getString("sha256")));
    }
  }

  @Test
  void a_chat_that_is_restored_twice_is_there_once_with_its_changes() throws IOException {
    restore(records);
    restore(records);

    assertThat(texts()).containsExactly("Ten o’clock?", "**Yes**", "deleted", "");
    assertThat(export().encode())
        .contains(
            "\"emoji\":\"👍\"",
            "\"edited_ts\":1790000180000",
            "\"name\":\"Ben\"",
            "\"reply_to\":\"a1a1",
            "\"size\":19");
    assertThat(storage.chats().all()).hasSize(2);
  }

  @Test
  void a_saved_archive_has_the_restored_records() throws IOException {
    restore(records);
    Path file = directory.resolve("saved");
    Archive.save(file, Vectors.PASSPHRASE, ada, storage, share -> {});

    List<JsonObject> saved = Vectors.records(Files.readAllBytes(file));
    json(0)
        .put("covered", new JsonArray())
        .put("saved", saved.get(0).getJsonObject("json").getLong("saved"));
    JsonArray people = json(2).getJsonArray("people");
    people.add(people.remove(0));
    // Each text is followed by its changes. A change without a text is left out.
    dialog.remove(6);
    dialog.add(3, dialog.remove(1));
    assertThat(saved).containsExactlyInAnyOrderElementsOf(records.subList(0, 9));
    assertThat(SecretFile.isOpenToOthers(file)).isFalse();
  }

  @Test
  void an_edit_may_come_long_before_its_text() throws IOException {
    JsonObject late = records.get(4).copy();
    late.getJsonObject("json").put("messages", JsonArray.of(dialog.remove(0)));
    records.add(9, late);
    restore(records);

    assertThat(texts()).startsWith("Ten o’clock?");
  }

  @Test
  void an_erased_message_erases_the_copy_and_never_comes_back() throws IOException {
    restore(records);
    dialog.getJsonObject(0).put("text", "").put("deleted_by", ben.toString());
    restore(records);
    restore(Vectors.list("records"));

    assertThat(texts()).startsWith("deleted");
    assertThat(TestStorage.dump(storage)).doesNotContain("clock");
  }

  @Test
  void a_deleted_chat_does_not_come_back() throws IOException {
    Bytes upTo = Bytes.of(ByteBuffer.allocate(9).putLong(Hlc.of(NOW, 0)).array());
    storage.shared().merge(List.of(new MapEntry(8, Address.parse(ben.toString()), NOW, upTo)), NOW);
    restore(records);

    assertThat(TestStorage.dump(storage)).contains("welcome").doesNotContain("clock");
  }

  @Test
  void a_device_keeps_its_own_secrets() throws IOException {
    restore(records);
    Bytes own = RecordJson.hash(json(0), "secret");
    json(0).put("secret", "06".repeat(32));
    restore(records);

    assertThat(new StoredKeys(storage.keys(), ada.address()).secret().toHex())
        .isEqualTo(own.toHex());
  }

  @Test
  void an_archive_of_the_earlier_version_is_refused_as_such() {
    json(0).put("secrets", new JsonArray());

    assertThatThrownBy(() -> restore(records)).hasMessageContaining("from an earlier version");
  }

  @Test
  void the_dialog_of_a_former_key_becomes_that_of_the_present_key() throws IOException {
    SigningKey next = SigningKey.random();
    json(0)
        .put("key", HexFormat.of().formatHex(next.privateKey()))
        .put("former", JsonArray.of(ada.address().toString()));
    storage = storage(next);
    restore(records);

    assertThat(texts()).startsWith("Ten o’clock?", "**Yes**");
  }

  @Test
  void a_restore_that_was_interrupted_is_completed_by_the_next() throws IOException {
    AtomicInteger left = new AtomicInteger(7);
    assertThatThrownBy(
            () ->
                open(records)
                    .restore(
                        storage,
                        share -> {
                          if (left.decrementAndGet() == 0) {
                            throw new IllegalStateException("killed");
                          }
                        }))
        .hasMessage("killed");
    restore(records);

    assertThat(texts()).containsExactly("Ten o’clock?", "**Yes**", "deleted", "");
  }

  @Test
  void the_archive_of_another_user_changes_nothing() {
    storage = storage(SigningKey.random());

    assertThatThrownBy(() -> restore(records))
        .hasFieldOrPropertyWithValue("reason", ArchiveException.Reason.OTHER_USER);
    assertThat(TestStorage.dump(storage)).isEmpty();
  }
}
