package dev.parley.client.history;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ApiNode;
import dev.parley.client.ClientOptions;
import dev.parley.client.ConversationPage;
import dev.parley.client.Draft;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClient;
import dev.parley.client.UnreachableException;
import dev.parley.client.WriteConcern;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.EncryptedClient;
import dev.parley.client.e2ee.ReadPage;
import dev.parley.protocol.InboxFilter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryClientTest {

  /** Nobody listens there. */
  private static final URI NOWHERE = URI.create("http://127.0.0.1:9");

  private static final long LONG_AGO = System.currentTimeMillis() - Duration.ofDays(60).toMillis();

  @TempDir static Path data;

  private static ApiNode node;

  @TempDir private Path directory;

  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();

  private HistoryClient client;

  @BeforeAll
  static void start() {
    node = ApiNode.start(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** Two messages that no node has any more, and three that are there. */
  @BeforeEach
  void messages() {
    client = client(ann, node.url(), directory.resolve("ann"));
    client.history().add(List.of(ann.from(bob, "1", LONG_AGO), ann.from(bob, "2", LONG_AGO + 1)));
    ParleyClient sender = ParleyClient.blocking(ClientOptions.of(node.url(), bob.key()));
    for (String text : List.of("3", "4", "5")) {
      await(sender.send(ann.recipient(), Draft.text(text), WriteConcern.COMMITTED));
    }
  }

  private static HistoryClient client(Chatter user, URI url, Path directory) {
    ParleyClient plain = ParleyClient.blocking(ClientOptions.of(url, user.key()));
    return HistoryClient.of(
        EncryptedClient.of(plain, DeviceStore.inMemory()), LocalHistory.in(directory, user.key()));
  }

  private HistoryClient offline() {
    return client(ann, NOWHERE, directory.resolve("ann"));
  }

  private static List<String> texts(ReadPage page) {
    return page.messages().stream().map(read -> read.message().text()).toList();
  }

  private List<List<String>> pages(HistoryClient from, int limit) {
    List<List<String>> pages = new ArrayList<>();
    MessageFilter filter = MessageFilter.latest(limit);
    while (filter != null) {
      ReadPage page = await(from.messages(bob.recipient(), filter)).page();
      pages.add(texts(page));
      filter = page.next() == null ? null : filter.next(page.next());
    }
    return pages;
  }

  @Test
  void paging_continues_locally_where_the_node_has_deleted_older_messages() {
    assertThat(pages(client, 10)).containsExactly(List.of("5", "4", "3", "2", "1"));
    assertThat(pages(client, 4)).containsExactly(List.of("5", "4", "3", "2"), List.of("1"));
    assertThat(pages(client, 3)).containsExactly(List.of("5", "4", "3"), List.of("2", "1"));
    assertThat(pages(client, 1)).hasSize(5);
  }

  @Test
  void offline_reading_returns_the_saved_messages_and_the_error() {
    await(client.messages(bob.recipient(), MessageFilter.latest(1)));

    Answer<ReadPage> answer = await(offline().messages(bob.recipient(), MessageFilter.latest(10)));

    assertThat(texts(answer.page())).containsExactly("5", "2", "1");
    assertThat(answer.isLocal()).isTrue();
    assertThat(answer.failure()).isInstanceOf(UnreachableException.class);
  }

  @Test
  void without_a_node_a_chat_that_was_never_read_fails() {
    assertThatThrownBy(
            () -> await(offline().messages(Chatter.create().recipient(), MessageFilter.latest(10))))
        .hasCauseInstanceOf(UnreachableException.class);
  }

  @Test
  void the_inbox_is_available_offline() {
    ConversationPage listed = await(client.conversations(InboxFilter.REQUESTS, 10, null)).page();

    Answer<ConversationPage> answer =
        await(offline().conversations(InboxFilter.REQUESTS, 10, null));

    assertThat(answer.isLocal()).isTrue();
    assertThat(answer.page()).isEqualTo(listed);
    assertThat(answer.page().conversations().get(0).last().text()).isEqualTo("5");
  }

  @Test
  void an_unwritable_history_does_not_prevent_reading() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));

    Answer<ReadPage> answer =
        await(client(ann, node.url(), file).messages(bob.recipient(), MessageFilter.latest(10)));

    assertThat(texts(answer.page())).containsExactly("5", "4", "3");
    assertThat(answer.isLocal()).isFalse();
    assertThat(answer.failure()).isNotNull();
  }
}
