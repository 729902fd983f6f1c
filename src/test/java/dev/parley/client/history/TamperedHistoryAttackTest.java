package dev.parley.client.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who can write to the directory can take messages away, and not put others in their place. */
class TamperedHistoryAttackTest {

  private static final long TIME = 1_700_000_000_000L;
  private static final long LATER = TIME + 100L * 86_400_000;

  @TempDir private Path directory;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();

  private LocalHistory history;
  private Path file;
  private byte[] content;

  /** Where the second of two messages of the same length begins. */
  private int middle;

  @BeforeEach
  void two_messages() throws IOException {
    history = LocalHistory.in(directory.resolve("ann"), ann.key());
    history.add(List.of(ann.from(bob, "yes", TIME)));
    file = files("ann").get(0);
    middle = (int) Files.size(file);
    history.add(List.of(ann.from(bob, "no!", TIME + 1)));
    content = Files.readAllBytes(file);
  }

  private List<Path> files(String user) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(user))) {
      return files.filter(it -> !it.endsWith("lock")).sorted().toList();
    }
  }

  private List<String> texts() {
    return history.messages(bob.recipient(), MessageFilter.latest(10)).messages().stream()
        .map(read -> read.message().text())
        .toList();
  }

  private byte[] salt() {
    return Arrays.copyOf(content, 16);
  }

  private byte[] first() {
    return Arrays.copyOfRange(content, 16, middle);
  }

  private byte[] second() {
    return Arrays.copyOfRange(content, middle, content.length);
  }

  private void write(byte[]... parts) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    Files.write(file, all.toByteArray());
  }

  @Test
  void swapped_messages_do_not_open() throws IOException {
    write(salt(), second(), first());

    assertThat(texts()).isEmpty();
  }

  @Test
  void a_copy_at_the_end_or_in_place_of_another_message_does_not_open() throws IOException {
    write(content, first());
    assertThat(texts()).containsExactly("no!", "yes");

    write(salt(), first(), first());
    assertThat(texts()).containsExactly("yes");
  }

  @Test
  void messages_after_a_removed_one_do_not_open() throws IOException {
    write(salt(), second());

    assertThat(texts()).isEmpty();
  }

  @Test
  void a_file_does_not_open_under_another_period_or_chat() throws IOException {
    history.add(List.of(ann.from(bob, "later", LATER)));
    Path later = files("ann").get(1);
    Files.copy(file, later, StandardCopyOption.REPLACE_EXISTING);
    assertThat(texts()).containsExactly("no!", "yes");

    String name = file.getFileName().toString();
    for (char shard : "0123456789abcdef".toCharArray()) {
      Path other = file.resolveSibling(name.substring(0, name.length() - 1) + shard);
      if (!other.equals(file)) {
        Files.copy(file, other);
      }
    }
    assertThat(history.search("yes", MessageFilter.latest(10)).found()).hasSize(1);
  }

  @Test
  void messages_of_another_user_do_not_open() throws IOException {
    LocalHistory other = LocalHistory.in(directory.resolve("bob"), bob.key());
    other.add(List.of(bob.from(ann, "planted", TIME)));
    Files.copy(files("bob").get(0), file, StandardCopyOption.REPLACE_EXISTING);

    assertThat(texts()).isEmpty();
    assertThat(history.search("planted", MessageFilter.latest(10)).found()).isEmpty();
  }
}
