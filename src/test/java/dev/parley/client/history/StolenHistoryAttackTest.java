package dev.parley.client.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who steals the directory without the user's key learns how much there is, and not what. */
class StolenHistoryAttackTest {

  private static final Hash GROUP = Hash.parse("0123456789abcdef".repeat(4));
  private static final long NOW = System.currentTimeMillis();

  @TempDir private Path home;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();

  private Path directory;
  private List<Path> files;

  @BeforeEach
  void steal() throws IOException {
    directory = home.resolve("key.json.history");
    LocalHistory history = LocalHistory.in(directory, ann.key());
    history.addConversations(
        List.of(
            new Conversation(
                GROUP, ChatKind.GROUP, null, "Conspiracy", true, 0, null, 3, false, 7, null)));
    history.add(
        List.of(
            ann.from(bob, "meet me at the harbour", NOW),
            Chatter.inGroup(GROUP, bob, "bring the documents", NOW - 1)));
    try (Stream<Path> stolen = Files.list(directory)) {
      files = stolen.toList();
    }
  }

  @Test
  void no_file_and_no_name_contains_a_text_a_title_an_address_or_a_chat() throws IOException {
    List<String> all = new ArrayList<>();
    for (Path file : files) {
      all.add(file.getFileName().toString());
      all.add(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
    }
    String everything = String.join("\n", all).toLowerCase();

    assertThat(files).hasSizeGreaterThan(2);
    assertThat(everything).doesNotContain("harbour", "documents", "conspiracy");
    Hash dialog = bob.recipient().chat(ann.address());
    for (Bytes secret : List.of(ann.address(), bob.address(), GROUP, dialog)) {
      String bytes = new String(secret.view(), StandardCharsets.ISO_8859_1).toLowerCase();
      assertThat(everything).doesNotContain(secret.toHex(), bytes);
    }
  }

  @Test
  void another_key_opens_nothing() {
    LocalHistory stolen = LocalHistory.in(directory, bob.key());

    assertThat(stolen.messages(ann.recipient(), MessageFilter.latest(10)).messages()).isEmpty();
    assertThat(stolen.search("the", MessageFilter.latest(10)).found()).isEmpty();
  }

  @Test
  void other_users_of_the_machine_see_neither_the_files_nor_their_names() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");
  }
}
