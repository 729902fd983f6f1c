package dev.parley.client.e2ee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.base.Malformed;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedFileTest {

  @TempDir private Path directory;

  private final SigningKey key = SigningKey.random();

  private Path path;
  private EncryptedFile file;

  @BeforeEach
  void file() {
    path = directory.resolve("key.json.e2ee");
    file = new EncryptedFile(path, key);
  }

  private static Bytes text(String text) {
    return Bytes.of(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void stored_content_survives_a_restart() {
    assertThat(file.read()).isEqualTo(Bytes.EMPTY);
    file.update(before -> text("one"));

    assertThat(new EncryptedFile(path, key).read()).isEqualTo(text("one"));
  }

  @Test
  void a_stolen_file_reveals_only_a_rounded_length() throws IOException {
    file.update(before -> text("bob is a friend"));
    byte[] stolen = Files.readAllBytes(path);
    file.update(before -> text("x".repeat(3_000)));

    assertThat(new String(stolen, StandardCharsets.ISO_8859_1)).doesNotContain("friend");
    assertThat(stolen).hasSize(Files.readAllBytes(path).length);
    assertThatThrownBy(() -> new EncryptedFile(path, SigningKey.random()).read())
        .isInstanceOf(Malformed.class);
  }

  @Test
  void only_its_owner_can_open_the_file() throws IOException {
    file.update(before -> text("one"));

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void a_damaged_file_is_reported_and_not_replaced() throws IOException {
    file.update(before -> text("one"));
    byte[] damaged = Files.readAllBytes(path);
    damaged[100] ^= 1;
    Files.write(path, damaged);

    assertThatThrownBy(() -> file.update(before -> text("two"))).hasMessageContaining("damaged");
    assertThat(Files.readAllBytes(path)).isEqualTo(damaged);
  }

  @Test
  void content_that_could_not_be_read_again_does_not_replace_the_file() {
    file.update(before -> text("one"));

    assertThatThrownBy(() -> file.update(before -> Bytes.of(new byte[8 * 1024 * 1024])))
        .hasMessageContaining("too large");
    assertThat(file.read()).isEqualTo(text("one"));
  }

  @Test
  void concurrent_writers_lose_no_updates() {
    List<EncryptedFile> writers =
        IntStream.range(0, 4).mapToObj(i -> new EncryptedFile(path, key)).toList();
    IntStream.range(0, 40)
        .parallel()
        .forEach(i -> writers.get(i % 4).update(before -> text(string(before) + "x")));

    assertThat(file.read()).isEqualTo(text("x".repeat(40)));
  }

  private static String string(Bytes bytes) {
    return new String(bytes.view(), StandardCharsets.UTF_8);
  }
}
