package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.Recipient;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.content.Content;
import dev.parley.client.content.Markup;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.network.LinkOptions;
import dev.parley.client.store.FetchProgress;
import dev.parley.client.store.TestStorage;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A device fetches all accepted chats from a node that keeps messages for a year.
@Tag("slow")
class BackfillTest {

  @TempDir private Path directory;

  private ChatUsers all;
  private User ada;
  private User ben;

  @BeforeEach
  void start() {
    all = new ChatUsers(directory, Duration.ofDays(365));
    ada = all.user();
    ben = all.user();
    ada.says(ben.dialog, "hello");
  }

  @AfterEach
  void stop() {
    all.close();
  }

  private FetchProgress fetchAll() {
    return await(ada.chat.fetchAll(_ -> {}));
  }

  /// A new program fetches so many pages of two messages, and ends.
  private FetchProgress fetchPages(int pages) {
    AtomicInteger left = new AtomicInteger(pages);
    return new Backfill(ada.start(ada.storage).reader(), 2, () -> left.getAndDecrement() > 0)
        .fetchAll(_ -> {});
  }

  private void days(int days) {
    all.clock.advance(Duration.ofDays(days));
    await(ada.chat.encrypted().keys().check());
  }

  @Test
  void accepted_chats_and_those_of_fellow_members_are_fetched_but_no_requests() {
    User coMember = all.user();
    Recipient group = ada.createsGroup(coMember);
    coMember.says(group, "boat of the group");
    coMember.says(ada.dialog, "boat of a fellow");
    ben.says(ada.dialog, "boat of Ben");
    all.user().says(ada.dialog, "boat of a stranger");
    assertThat(ada.storage.coverage().progress().isComplete()).isFalse();

    assertThat(fetchAll().isComplete()).isTrue();

    assertThat(ada.finds("boat"))
        .containsExactly("boat of Ben", "boat of a fellow", "boat of the group");
  }

  @Test
  void the_newest_come_first_and_the_next_program_gets_the_rest() {
    IntStream.rangeClosed(1, 5).forEach(i -> ben.says(ada.dialog, "boat " + i));

    FetchProgress first = fetchPages(1);
    assertThat(first.isComplete()).isFalse();
    assertThat(ada.storage.coverage().progress()).isEqualTo(first);
    assertThat(ada.finds("boat")).containsExactly("boat 5", "boat 4");

    assertThat(fetchAll().isComplete()).isTrue();
    assertThat(ada.finds("boat")).hasSize(5);
  }

  @Test
  void changes_that_were_fetched_before_an_interruption_reach_their_messages() {
    Hash edited = ben.says(ada.dialog, "boat at nine");
    Hash deleted = ben.says(ada.dialog, "boat secret");
    IntStream.range(0, 3).forEach(_ -> ben.says(ada.dialog, "filler"));
    ben.sends(ada.dialog, Content.Edit.of(edited, "boat at ten", Markup.NONE));
    ben.sends(ada.dialog, new Content.Delete(List.of(deleted)));

    assertThat(fetchPages(2).isComplete()).isFalse();
    assertThat(fetchPages(20).isComplete()).isTrue();

    assertThat(ada.finds("boat")).containsExactly("boat at ten");
    assertThat(ada.files()).doesNotContain("secret");
  }

  @Test
  void a_later_run_gets_what_is_new() {
    Hash id = ben.says(ada.dialog, "boat one");
    fetchAll();
    ben.says(ada.dialog, "boat two");
    fetchAll();
    ben.sends(ada.dialog, new Content.Delete(List.of(id)));
    fetchAll();
    assertThat(ada.finds("boat")).containsExactly("boat two");
  }

  @Test
  void locked_messages_are_fetched_again_when_their_keys_are_given() {
    Hash id = await(ben.chat.groups().create(ChatKind.GROUP, "Crew", Map.of(), true)).chat();
    Recipient group = new Recipient.Group(id);
    JoinLink link = await(ben.chat.links().forGroup(id, LinkOptions.GROUP)).link();
    ben.says(group, "boat before Ada");
    days(3);
    await(ada.chat.links().join(link));
    fetchAll();
    assertThat(ada.finds("boat")).isEmpty();

    ben.reads(group);
    await(ben.chat.encrypted().flushKeyExchange());
    fetchAll();

    assertThat(ada.finds("boat")).containsExactly("boat before Ada");
  }

  @Test
  void locked_messages_are_fetched_again_when_the_device_gets_the_secret() {
    ben.says(ada.dialog, "boat");
    days(3);
    await(ada.start(TestStorage.withKeys(ada.storage, DeviceStore.inMemory())).fetchAll(_ -> {}));
    assertThat(ada.finds("boat")).isEmpty();

    fetchAll();

    assertThat(ada.finds("boat")).hasSize(1);
  }

  @Test
  void a_device_that_was_off_too_long_says_once_which_period_is_missing() {
    fetchAll();
    days(100);
    FetchProgress before = fetchAll();
    assertThat(before.missing()).isEmpty();
    days(400);

    FetchProgress after = fetchAll();

    assertThat(after.missing())
        .containsExactly(
            new FetchProgress.Period(before.listed(), after.listed().minus(Duration.ofDays(365))));
  }

  @Test
  void a_node_that_sends_endless_empty_pages_stops_neither_the_run_nor_other_chats() {
    User cy = all.user();
    ada.says(cy.dialog, "boat");
    ben.says(ada.dialog, "withheld");
    days(47);
    AtomicLong next = new AtomicLong(Hlc.of(System.currentTimeMillis() - Hlc.DAY_MS, 0));
    HttpClient http = all.vertx.createHttpClient();
    HttpServer liar =
        all.vertx
            .createHttpServer()
            .requestHandler(request -> {
              if (request.path().contains(ben.dialog.path())) {
                request
                    .response()
                    .end("{\"messages\":[],\"next\":\"" + next.decrementAndGet() + "\"}");
              } else {
                pass(http, request);
              }
            });
    URI url = URI.create("http://127.0.0.1:" + await(liar.listen(0, "127.0.0.1")).actualPort());
    ChatClientImpl client =
        ChatClientImpl.create(
            all.vertx, ClientOptions.of(url, ada.key).withClock(all.clock), ada.storage);

    assertThatThrownBy(() -> await(client.fetchAll(_ -> {})))
        .hasMessageContaining("without a new message");
    assertThat(ada.finds("boat")).hasSize(1);
  }

  private void pass(HttpClient http, HttpServerRequest request) {
    request
        .body()
        .compose(body ->
            http.request(request.method(), all.node.url().getPort(), "127.0.0.1", request.uri())
                .compose(passed -> {
                  passed.headers().addAll(request.headers());
                  return passed.send(body);
                }))
        .compose(answer ->
            answer.body().compose(request.response().setStatusCode(answer.statusCode())::end));
  }
}
