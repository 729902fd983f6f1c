package dev.parley.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {

  @TempDir private Path directory;

  @Test
  void a_failed_write_leaves_the_old_content_and_nothing_else() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    SecretFile.Content half =
        channel -> {
          channel.write(ByteBuffer.allocate(1));
          throw new IOException("disk full");
        };

    assertThatThrownBy(() -> SecretFile.replace(file, half)).hasMessage("disk full");

    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("file");
  }

  @Test
  void a_symlink_in_place_of_the_temporary_file_is_not_followed() throws IOException {
    Path other = Files.writeString(directory.resolve("other"), "untouched");
    Files.createSymbolicLink(directory.resolve(".file.new"), other);
    Path file = directory.resolve("file");

    SecretFile.replace(file, new byte[] {7});

    assertThat(other).hasContent("untouched");
    assertThat(file).hasBinaryContent(new byte[] {7});
    assertThat(SecretFile.isOpenToOthers(file)).isFalse();
  }

  @Test
  void concurrent_writers_do_not_share_a_temporary_file() throws IOException {
    Path file = directory.resolve("file");

    SecretFile.replaceConcurrently(
        file,
        outer -> {
          SecretFile.replaceConcurrently(file, inner -> inner.write(ByteBuffer.allocate(1)));
          assertThat(file).hasSize(1);
          outer.write(ByteBuffer.allocate(2));
        });

    assertThat(file).hasSize(2);
  }
}
