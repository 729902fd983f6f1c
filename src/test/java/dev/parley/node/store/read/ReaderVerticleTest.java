package dev.parley.node.store.read;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.node.bus.Addresses;
import dev.parley.node.bus.ConversationsPage;
import dev.parley.node.bus.MembersPage;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.ReaderClient;
import dev.parley.node.bus.Refusal;
import dev.parley.node.bus.StoreStats;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.RunningStore;
import dev.parley.node.store.Store;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.records.Identity;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@ExpectedErrors("cannot answer KindOf")
class ReaderVerticleTest {

  @TempDir Path directory;

  private final Address alice = user(1);
  private final Address bob = user(2);
  private final Hash group = RecordFactory.group(alice, 1);
  private Vertx vertx;
  private TestStore store;
  private ReaderClient client;

  @BeforeEach
  void open(Vertx vertx) {
    this.vertx = vertx;
    store = new TestStore(directory.resolve("store"));
    RunningStore running = new RunningStore(vertx, store, store.options, 0);
    client = new ReaderClient(vertx, running.addresses, 100);
    store.local(RecordFactory.dialog(alice, bob, "hello", NOW));
    store.local(RecordFactory.create(alice, 1, ChatKind.GROUP, "title", NOW));
    store.local(Identity.of(Bytes.of(new byte[] {9}), RecordFactory.signed(alice, NOW)));
  }

  @AfterEach
  void close() {
    await(vertx.close());
    store.database.close();
  }

  @Test
  void every_query_is_answered() {
    MessagesPage messages = await(client.ask(messages(alice, Ids.dmChat(alice, bob), bob)));
    assertThat(messages.messages()).hasSize(1);
    ConversationsPage inbox =
        await(client.ask(new Query.Conversations(alice, InboxFilter.ALL, 10, null)));
    assertThat(inbox.conversations()).hasSize(2);
    MembersPage members = await(client.ask(new Query.Members(alice, group, 10, null)));
    assertThat(members.members()).hasSize(1);
    assertThat(await(client.kindOf(new Query.KindOf(group)))).isEqualTo(ChatKind.GROUP);
    assertThat(await(client.identityOf(new Query.IdentityOf(alice))).blob().at(0))
        .isEqualTo((byte) 9);
    StoreStats stats = await(client.stats());
    assertThat(stats.records()).containsExactly(1L, 1L, 1L, 0L, 0L);
  }

  @Test
  void a_stranger_gets_the_same_answer_for_an_existing_and_an_unknown_group() {
    Throwable strange = failure(client.ask(messages(bob, group, null)));
    Throwable missing = failure(client.ask(messages(bob, RecordFactory.group(bob, 9), null)));
    assertThat(Refusal.of(strange)).isEqualTo(Refusal.NOT_MEMBER);
    assertThat(missing).hasMessage(strange.getMessage());
    assertThat(Refusal.of(failure(client.ask(new Query.Members(bob, group, 10, null)))))
        .isEqualTo(Refusal.NOT_MEMBER);
  }

  @Test
  void a_damaged_row_fails_the_query_and_no_other() {
    store.damage(Column.CHATS_META, group.view(), new byte[] {1});
    assertThat(Refusal.of(failure(client.kindOf(new Query.KindOf(group)))))
        .isEqualTo(Refusal.UNAVAILABLE);
    assertThat(await(client.identityOf(new Query.IdentityOf(alice)))).isNotNull();
  }

  @Test
  void a_store_may_be_undeployed_and_closed_while_queries_come_in() {
    Addresses addresses = Addresses.of(RecordFactory.node(7));
    StoreOptions options = StoreOptions.at(directory.resolve("short-lived"));
    for (int round = 0; round < 5; round++) {
      Store shortLived = Store.open(options, InstantSource.system());
      await(shortLived.deploy(vertx, addresses));
      List<Future<Object>> answers = new ArrayList<>();
      for (int i = 0; i < 500; i++) {
        answers.add(
            vertx
                .eventBus()
                .request(
                    addresses.reader(), new Query.Conversations(alice, InboxFilter.ALL, 10, null))
                .map(message -> message.body()));
      }
      await(shortLived.undeploy(vertx));
      shortLived.close();
      answers.stream()
          .filter(Future::failed)
          .forEach(answer -> assertThat(answer.cause()).isInstanceOf(ReplyException.class));
    }
  }

  private static Query.Messages messages(Address reader, Hash chat, Address peer) {
    return new Query.Messages(reader, chat, peer, MessageRange.latest(10));
  }
}
