package dev.parley.client.store;

import static dev.parley.client.store.Chatter.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.SecretFile;
import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who gets the file without the user's key learns how much was written and when, but not what.
class StolenDatabaseAttackTest {
  @TempDir private Path directory;
  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();
  private ChatStorageImpl storage;
  private Path file;
  private StoredMessage first;

  @BeforeEach
  void write() {
    storage = TestStorage.beside(directory.resolve("key"), ann.key());
    file = directory.resolve("key.db");
    storage.keys().update(_ -> Bytes.of("the secret".getBytes(StandardCharsets.UTF_8)));
    storage.chats().update(bob.recipient(), chat -> chat.isAccepted = true);
    first = ann.gets(storage, bob, Draft.text("meet me at the harbour ".repeat(300)), NOW - 2);
    ann.gets(storage, bob, Draft.text("bring the documents"), NOW - 1);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  @Test
  void the_file_contains_no_text_no_secret_no_address_and_no_chat() throws IOException {
    String all = text(Files.readAllBytes(file));

    assertThat(all).doesNotContain("harbour", "bring the", "the secret");
    for (Bytes id : List.of(ann.address(), bob.address(), first.chat(), first.id())) {
      assertThat(all).doesNotContain(id.toHex(), text(id.view()));
    }
    assertThat(SecretFile.isOpenToOthers(file)).isFalse();
  }

  @Test
  void another_key_opens_nothing() {
    ChatStorageImpl stolen = TestStorage.beside(directory.resolve("key"), bob.key());

    assertThatThrownBy(() -> stolen.keys().read()).hasMessageContaining("belongs to another key");
  }

  @Test
  void of_a_deleted_text_no_ciphertext_is_left_for_a_thief_who_gets_the_key_later()
      throws IOException {
    String sealed =
        text(
            storage
                .database
                .query("SELECT content FROM messages ORDER BY stamp", row -> row.getBytes(1))
                .getFirst());
    List<String> pieces =
        IntStream.range(0, sealed.length() / 100)
            .mapToObj(i -> sealed.substring(100 * i, 100 * i + 16))
            .toList();
    assertThat(pieces).anyMatch(text(Files.readAllBytes(file))::contains);

    ann.gets(storage, bob, new Content.Delete(List.of(first.id())).toDraft(), NOW);

    assertThat(pieces).noneMatch(text(Files.readAllBytes(file))::contains);
    assertThat(directory.toFile().list()).containsExactly("key.db");
  }

  @Test
  void a_row_does_not_open_in_the_place_of_another_one_or_in_another_chat() {
    Chatter eve = Chatter.create();
    storage.database.update(
        "UPDATE messages SET content = (SELECT content FROM messages ORDER BY stamp) WHERE arrival = 2");
    assertThat(ann.reads(storage, bob)).hasSize(1);

    storage.database.update(
        "UPDATE messages SET chat = ?",
        storage.database.cipher.tag(eve.recipient().chat(ann.address())));
    assertThat(ann.reads(storage, eve)).isEmpty();
  }
}
