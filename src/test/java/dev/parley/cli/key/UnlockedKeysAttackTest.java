package dev.parley.cli.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.parley.crypto.SigningKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Somebody tries to read, to plant or to prolong an unlocked key.
class UnlockedKeysAttackTest {

  private static final byte[] KEY_FILE = "{the key file}".getBytes(StandardCharsets.UTF_8);
  private static final char[] PASSPHRASE = "right".toCharArray();
  private static final Duration TIME = Duration.ofSeconds(30);

  private final SigningKey key = SigningKey.random();

  private Path parent;
  private Path directory;
  private Instant now = Instant.now();
  private UnlockedKeys keys;

  @BeforeEach
  void keep() throws IOException {
    Path memory = Path.of("/dev/shm");
    assumeTrue(Files.isWritable(memory), "there is no directory in memory");
    parent = Files.createTempDirectory(memory, "parley-test");
    directory = parent.resolve("keys");
    keys = new UnlockedKeys(directory, () -> now);
    keys.keep(KEY_FILE, PASSPHRASE, key, TIME);
  }

  @AfterEach
  void clean() throws IOException {
    if (parent != null) {
      Files.walk(parent).sorted((a, b) -> b.compareTo(a)).forEach(path -> path.toFile().delete());
    }
  }

  private Path entry() throws IOException {
    try (var entries = Files.list(directory)) {
      return entries.findFirst().orElseThrow();
    }
  }

  private void assertNotFound() {
    assertThat(keys.find(KEY_FILE, Optional.empty())).isEmpty();
  }

  @Test
  void a_passphrase_that_is_given_must_be_the_right_one() {
    assertThat(keys.find(KEY_FILE, Optional.of("wrong".toCharArray()))).isEmpty();
    assertThat(keys.find(KEY_FILE, Optional.of(PASSPHRASE))).isPresent();
  }

  @Test
  void the_owner_finds_the_key_until_it_is_forgotten() throws IOException {
    assertThat(keys.find(KEY_FILE, Optional.empty()).orElseThrow().address())
        .isEqualTo(key.address());
    keys.forget();
    assertNotFound();
  }

  @Test
  void others_can_read_neither_the_directory_nor_the_entry() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(entry())))
        .isEqualTo("rw-------");
  }

  @Test
  void a_replaced_key_file_has_no_unlocked_key() {
    assertThat(keys.find("{another}".getBytes(StandardCharsets.UTF_8), Optional.empty())).isEmpty();
  }

  @Test
  void an_expired_entry_is_not_used_and_deleted() throws IOException {
    now = now.plus(TIME);
    assertNotFound();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void renaming_an_entry_does_not_prolong_it() throws IOException {
    String name = entry().getFileName().toString();
    String later = name.substring(0, name.indexOf('-') + 1) + now.plusSeconds(600).getEpochSecond();
    Files.move(entry(), directory.resolve(later));
    assertNotFound();
  }

  @Test
  void a_changed_entry_is_not_used() throws IOException {
    byte[] content = Files.readAllBytes(entry());
    content[20] ^= 1;
    Files.write(entry(), content);
    assertNotFound();
    Files.write(entry(), new byte[3]);
    assertNotFound();
  }

  @Test
  void a_directory_that_others_can_enter_is_not_used() throws IOException {
    for (String permissions : List.of("rwxr-xr-x", "rwx-wx-wx")) {
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(permissions));
      assertNotFound();
      Files.delete(entry());
      keys.keep(KEY_FILE, PASSPHRASE, key, TIME);
      assertThat(directory).isEmptyDirectory();
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      keys.keep(KEY_FILE, PASSPHRASE, key, TIME);
    }
  }

  @Test
  void a_symlink_is_followed_neither_to_a_directory_nor_to_an_entry() throws IOException {
    Path entry = entry();
    Path moved = Files.move(entry, parent.resolve("elsewhere"));
    Files.createSymbolicLink(entry, moved);
    assertNotFound();

    Files.delete(entry);
    Files.move(moved, entry);
    Path real = Files.move(directory, parent.resolve("real"));
    Files.createSymbolicLink(directory, real);
    assertNotFound();
  }

  @Test
  void a_directory_of_another_user_is_not_used() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
    Files.setAttribute(directory, "unix:uid", 12_345);
    assertNotFound();

    keys.forget();
    assertThat(entry()).exists();
  }
}
