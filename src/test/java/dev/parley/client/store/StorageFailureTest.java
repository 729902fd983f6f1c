package dev.parley.client.store;

import static dev.parley.client.store.Chatter.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.StorageException;
import dev.parley.client.content.Draft;
import dev.parley.crypto.SigningKey;
import dev.parley.protocol.Bytes;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A kill, a full disk and a damaged file lose no key without saying so.
@Tag("slow")
class StorageFailureTest {
  private static final Bytes SECRET = Bytes.of(new byte[] {1, 2, 3});

  @TempDir private Path directory;
  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();
  private ChatStorageImpl storage;
  private Path file;

  @BeforeEach
  void write() {
    storage = open();
    file = directory.resolve("key.db");
    storage.keys().update(_ -> SECRET);
    ann.gets(storage, bob, Draft.text("first"), NOW - 100_000);
  }

  private ChatStorageImpl open() {
    return TestStorage.beside(directory.resolve("key"), ann.key());
  }

  @Test
  void a_full_disk_undoes_the_whole_change_and_says_what_to_do() {
    TestStorage.fillDisk(storage);

    assertThatThrownBy(() ->
            storage.write(() -> {
              storage.keys().update(_ -> Bytes.EMPTY);
              return ann.gets(storage, bob, Draft.text("long ".repeat(2_000)), NOW);
            }))
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll("the disk is full", file.toString());
    TestStorage.freeDisk(storage);
    ann.gets(storage, bob, Draft.text("second"), NOW);

    assertThat(open().keys().read()).isEqualTo(SECRET);
    assertThat(ann.reads(open(), bob)).containsExactly("first", "second");
  }

  @Test
  void after_any_damage_no_row_is_wrong_and_any_error_names_the_file() throws IOException {
    storage.release();
    byte[] whole = Files.readAllBytes(file);
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      byte[] damaged =
          Arrays.copyOf(whole, round % 10 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      int from = random.nextInt(damaged.length);
      for (int at = from; at < Math.min(damaged.length, from + 4_096); at++) {
        damaged[at] = (byte) (round % 2 == 0 ? 0 : random.nextInt());
      }
      Files.write(file, damaged);
      ChatStorageImpl opened = open();
      try {
        assertThat(ann.reads(opened, bob)).isSubsetOf("first");
        // An account restores a missing secret from its key file.
        assertThat(opened.keys().read()).isIn(SECRET, Bytes.EMPTY);
      } catch (StorageException e) {
        assertThat(e).hasMessageContainingAll(file.toString(), "damaged", "Move it away");
      }
      opened.release();
    }
  }

  @Test
  void a_damaged_message_costs_no_other_and_can_be_added_again() {
    ann.gets(storage, bob, Draft.text("second"), NOW);
    storage.database.update("UPDATE messages SET content = zeroblob(99) WHERE arrival = 1");
    assertThat(ann.reads(storage, bob)).containsExactly("second");

    ann.gets(storage, bob, Draft.text("first"), NOW - 100_000);

    assertThat(ann.reads(storage, bob)).containsExactly("first", "second");
  }

  /// Another process. Each of its transactions adds a message and counts it in a document.
  static final class Writer {
    public static void main(String[] args) {
      Chatter ann = new Chatter(SigningKey.of(HexFormat.of().parseHex(args[1])));
      Chatter bob = new Chatter(SigningKey.of(HexFormat.of().parseHex(args[2])));
      ChatStorageImpl storage = TestStorage.beside(Path.of(args[0]), ann.key());
      while (true) {
        System.out.println(addNext(storage, ann, bob));
        // The other program gets the lock in this pause.
        LockSupport.parkNanos(2_000_000);
      }
    }
  }

  private static int addNext(ChatStorageImpl storage, Chatter ann, Chatter bob) {
    return storage.write(() -> {
      int count =
          storage.document("count").update(old -> Bytes.of(new byte[old.length() + 1])).length();
      ann.gets(storage, bob, Draft.text(count + " text".repeat(1_000)), NOW - 50_000 + count);
      return count;
    });
  }

  @Test
  void two_programs_write_at_once_and_a_kill_loses_nothing_that_was_stored() throws Exception {
    for (int round = 1; round <= 4; round++) {
      Process other =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-Dorg.sqlite.tmpdir=" + directory,
                  "-cp",
                  System.getProperty("java.class.path"),
                  Writer.class.getName(),
                  directory.resolve("key").toString(),
                  HexFormat.of().formatHex(ann.key().privateKey()),
                  HexFormat.of().formatHex(bob.key().privateKey()))
              .redirectError(Redirect.INHERIT)
              .start();
      int confirmed = 0;
      try {
        BufferedReader lines = other.inputReader();
        for (int i = 0; i < 3 * round; i++) {
          confirmed = Integer.parseInt(lines.readLine());
          if (i == 0) {
            addNext(storage, ann, bob);
          }
        }
        // So the kills fall into different steps of a transaction.
        LockSupport.parkNanos(round * 1_500_000L);
      } finally {
        other.destroyForcibly().waitFor();
      }

      int count = open().document("count").read().length();
      assertThat(count).isGreaterThanOrEqualTo(confirmed);
      assertThat(ann.reads(open(), bob)).hasSize(1 + count);
      assertThat(open().keys().read()).isEqualTo(SECRET);
    }
  }
}
