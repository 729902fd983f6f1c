package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.LiveEvent;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.Events;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.events.LiveEventRecords.GroupChangeImpl;
import dev.parley.client.store.TestStorage;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.Role;
import dev.parley.protocol.records.MemberOp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A device is a replica: it loses nothing when a node or its own program does.
@Tag("slow")
class ReplicaTest {
  @TempDir private Path directory;
  private ChatUsers all;
  private User ada;
  private User ben;

  @BeforeEach
  void start() {
    all = new ChatUsers(directory);
    ada = all.user();
    ben = all.user();
    ada.says(ben.dialog, "hello");
  }

  @AfterEach
  void stop() {
    all.close();
  }

  private void copyWhileStopped(String from, String to) throws IOException {
    all.node.close();
    Path source = directory.resolve(from);
    if (Files.exists(directory.resolve(to))) {
      Files.move(directory.resolve(to), directory.resolve("lost"));
    }
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(
            file,
            directory.resolve(to).resolve(source.relativize(file)),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    all.node = all.node.startAgain();
  }

  private static List<String> texts(ChatClientImpl reader, Recipient with) {
    return await(reader.messages(with, MessageFilter.latest(9))).page().messages().stream()
        .map(ChatMessage::text)
        .toList();
  }

  @Test
  void after_a_restore_the_author_reuploads_a_group_and_her_messages() throws IOException {
    copyWhileStopped("node", "backup");
    Recipient crew = ada.createsGroup(ben);
    ada.says(crew, "in the group");
    ada.says(ben.dialog, "in the dialog");
    copyWhileStopped("backup", "node");
    assertThat(texts(ben.withoutHistory(), ada.dialog)).containsExactly("hello");

    await(ada.start(ada.storage).fetchAll());

    assertThat(texts(ben.withoutHistory(), ada.dialog)).containsExactly("in the dialog", "hello");
    assertThat(texts(ben.withoutHistory(), crew)).containsExactly("in the group");
  }

  @Test
  void a_group_that_the_user_has_left_is_not_listed_by_a_restored_node() throws IOException {
    Recipient.Group crew = (Recipient.Group) ada.createsGroup(ben);
    await(ben.chat.fetchAll());
    copyWhileStopped("node", "backup");
    await(ben.chat.groups().leave(crew.chat()));
    copyWhileStopped("backup", "node");

    assertThat(await(ben.chat.conversations(InboxFilter.ALL, 10, null)).page().conversations())
        .noneMatch(row -> row.recipient().equals(crew));
  }

  @Test
  void a_node_that_lacks_a_new_add_does_not_take_the_group_from_the_list() throws IOException {
    Recipient.Group crew = (Recipient.Group) ada.createsGroup(ben);
    await(ben.chat.fetchAll());
    await(ada.chat.groups().remove(crew.chat(), ben.address));
    ben.chat.reader().sync.arrived(new GroupChangeImpl(null, newestOp(crew), null));
    await(ada.chat.groups().setTitle(crew.chat(), "Without Ben"));
    copyWhileStopped("node", "backup");
    await(ada.chat.groups().add(crew.chat(), ben.address, Role.MEMBER));
    MemberOp add = newestOp(crew);
    copyWhileStopped("backup", "node");

    // The stream is at a node that has the add, and the requests go to one that lacks it.
    ben.chat.reader().sync.arrived(new GroupChangeImpl(null, add, Role.MEMBER));
    await(ben.chat.group(crew.chat()).otherwiseEmpty());

    assertThat(ben.storage.chats().get(crew).isRemoved).isFalse();
  }

  private MemberOp newestOp(Recipient.Group group) {
    await(ada.chat.encrypted().readGroup(group.chat()));
    return ada.chat.encrypted().knownGroupOps(group.chat()).stream()
        .max(Comparator.comparingLong(MemberOp::hlc))
        .orElseThrow();
  }

  @Test
  void a_bot_whose_cursor_is_invalid_gets_what_it_has_missed_and_nothing_twice() throws Exception {
    copyWhileStopped("node", "backup");
    ChatClientImpl bot = ben.start(ben.storage);
    Events before = new Events(bot);
    ada.says(ben.dialog, "seen");
    String cursor = before.next(ChatEvent.Received.class).cursor();
    await(bot.close());
    copyWhileStopped("backup", "node");
    ada.says(ben.dialog, "missed");

    Events after = new Events(ben.start(ben.storage), cursor);

    assertThat(after.nextMessage().text()).isEqualTo("missed");
    await(ada.chat.fetchAll());
    ada.says(ben.dialog, "live");
    assertThat(after.nextMessage().text()).isEqualTo("live");
  }

  @Test
  void a_bot_gets_what_was_written_while_its_disk_was_full() throws Exception {
    Events events = new Events(ben.chat);
    TestStorage.fillDisk(ben.storage);

    ada.says(ben.dialog, "long ".repeat(1_500));
    LiveEvent outage = events.next(ChatEvent.Other.class).event();
    while (!(outage instanceof LiveEvent.Interrupted it && it.reason().contains("disk is full"))) {
      outage = events.next(ChatEvent.Other.class).event();
    }
    TestStorage.freeDisk(ben.storage);

    assertThat(events.nextMessage().text()).startsWith("long");
  }
}
