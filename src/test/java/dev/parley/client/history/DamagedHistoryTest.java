package dev.parley.client.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.MessageFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A crash or a bad disk costs the messages that it hits, and no others. */
class DamagedHistoryTest {

  /** Three messages of one chat are in one file, far from where the next one begins. */
  private static final long TIME = 1_700_000_000_000L;

  @TempDir private Path directory;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();

  private LocalHistory history;
  private Path file;

  /** The length of the file after each message. */
  private int one;

  private int two;

  @BeforeEach
  void three_messages() throws IOException {
    history = LocalHistory.in(directory, ann.key());
    add("one");
    try (Stream<Path> files = Files.list(directory)) {
      file = files.filter(it -> !it.endsWith("lock")).findFirst().orElseThrow();
    }
    one = (int) Files.size(file);
    add("two");
    two = (int) Files.size(file);
    add("three");
  }

  private void add(String text) {
    history.add(List.of(ann.from(bob, text, TIME + text.hashCode() % 1_000)));
  }

  private List<String> texts() {
    return history.messages(bob.recipient(), MessageFilter.latest(10)).messages().stream()
        .map(read -> read.message().text())
        .toList();
  }

  private void change(int at) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[at] ^= 0x11;
    Files.write(file, content);
  }

  @Test
  void a_message_that_a_crash_cut_off_is_left_out_and_can_be_added_again() throws IOException {
    for (int length : new int[] {two + 1, two + 7, two + 100, (int) Files.size(file) - 1}) {
      Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
      assertThat(texts()).containsExactlyInAnyOrder("one", "two");

      add("three");
      assertThat(texts()).containsExactlyInAnyOrder("one", "two", "three");
    }
  }

  @Test
  void trailing_zeros_after_a_power_failure_are_ignored() throws IOException {
    Files.write(file, new byte[5_000], StandardOpenOption.APPEND);
    add("four");

    assertThat(texts()).containsExactlyInAnyOrder("one", "two", "three", "four");
  }

  @Test
  void a_changed_byte_costs_one_message_wherever_it_is() throws IOException {
    for (int at = one; at < two; at++) {
      change(at);
      assertThat(texts()).containsExactlyInAnyOrder("one", "three");
      change(at);
    }
    assertThat(texts()).hasSize(3);
  }

  @Test
  void a_file_with_a_damaged_header_loses_its_content_and_takes_new_messages() throws IOException {
    change(3);
    assertThat(texts()).isEmpty();

    add("two");
    assertThat(texts()).containsExactly("two");

    Files.write(file, new byte[5]);
    add("one");
    assertThat(texts()).containsExactly("one");
  }

  @Test
  void a_file_of_random_bytes_is_rejected_quickly() throws IOException {
    byte[] lengths = new byte[4_000_000];
    for (int i = 2; i < lengths.length; i += 4) {
      lengths[i] = 1;
    }
    Files.write(file, lengths);

    assertThat(texts()).isEmpty();
  }
}
