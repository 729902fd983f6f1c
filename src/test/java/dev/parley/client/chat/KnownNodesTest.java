package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.node.TestNetwork.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientOptions;
import dev.parley.client.ClientTestNode;
import dev.parley.client.MessageFilter;
import dev.parley.client.ParleyClientImpl;
import dev.parley.client.Recipient;
import dev.parley.client.network.NetworkClient;
import dev.parley.client.store.ChatStorageImpl;
import dev.parley.crypto.SigningKey;
import dev.parley.node.Parley;
import dev.parley.node.TestNetwork;
import dev.parley.node.store.RecordFactory;
import dev.parley.protocol.InboxFilter;
import dev.parley.protocol.NodeId;
import dev.parley.protocol.Role;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KnownNodesTest {

  @TempDir private Path directory;
  private final Vertx vertx = Vertx.vertx();
  private final ChatStorageImpl storage = ChatStorageImpl.inMemory();
  private TestNetwork network;
  private SigningKey ada;
  private URI home;

  @BeforeEach
  void start_two_nodes() {
    network = TestNetwork.found(vertx, directory);
    ada = network.addPerson(Role.MEMBER);
    Parley second = network.addNode("second");
    home = url(second);
    NetworkClient atHome = NetworkClient.of(network.client(second, ada));
    await()
        .ignoreExceptions()
        .until(() -> await(atHome.fallbacks()).containsKey(url(network.first())));
  }

  @AfterEach
  void stop() {
    network.close();
    await(vertx.close());
  }

  private ChatClientImpl learningClient() {
    ChatClientImpl chat = ChatClientImpl.create(vertx, ClientOptions.of(home, ada), storage);
    await(chat.conversations(InboxFilter.ALL, 1, null));
    await().ignoreExceptions().until(() -> !storage.document("nodes").read().isEmpty());
    return chat;
  }

  @Test
  void a_listening_client_goes_on_at_a_node_that_it_was_not_given() {
    ChatClientImpl chat = learningClient();
    List<ChatEvent> events = new CopyOnWriteArrayList<>();
    chat.events(null).handler(events::add);
    ChatClientImpl bob =
        ChatClientImpl.of(
            network.client(network.first(), network.addPerson(Role.MEMBER)),
            ChatStorageImpl.inMemory());
    await(chat.encrypted().keys().publish());
    await(bob.encrypted().keys().publish());
    Recipient toAda = new Recipient.Peer(ada.address());
    await().ignoreExceptions().until(() -> !events.isEmpty());
    network.converged();

    network.stop("second");

    // A message that is sent before the stream has moved may be covered by a resync instead.
    await()
        .ignoreExceptions()
        .until(() -> {
          await(bob.send(toAda, "Still there?"));
          return events.stream().anyMatch(ChatEvent.Received.class::isInstance);
        });
    await(chat.send(new Recipient.Peer(bob.address()), "Yes"));
    assertThat(await(bob.messages(toAda, MessageFilter.latest(100))).page().messages())
        .extracting(ChatMessage::text)
        .containsOnlyOnce("Yes");
  }

  @Test
  void a_client_that_starts_after_its_node_has_gone_uses_the_stored_list() {
    learningClient();
    network.stop("second");

    ChatClientImpl later = ChatClientImpl.create(vertx, ClientOptions.of(home, ada), storage);

    assertThat(await(later.encrypted().plain().node()).peerId())
        .isEqualTo(await(network.client(network.first(), ada).node()).peerId());
  }

  @Test
  void the_list_of_one_network_is_not_used_for_another() {
    learningClient();

    ChatClientImpl elsewhere =
        ChatClientImpl.create(
            vertx, ClientOptions.of(URI.create("http://127.0.0.1:1"), ada), storage);

    assertThatThrownBy(() -> await(elsewhere.encrypted().plain().node()))
        .hasMessageContaining("127.0.0.1:1");
  }

  @Test
  void a_learned_url_is_refused_if_its_node_is_no_sibling_of_the_learned_one() {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(home, ada));
    await(client.node());
    client.requests().nodes().learn(Map.of(url(network.first()), RecordFactory.node(0)));

    network.stop("second");

    assertThatThrownBy(() -> await(client.identity(ada.address())))
        .hasMessageContaining("wrong_node");
  }

  @Test
  void a_learned_url_is_refused_if_another_node_without_siblings_answers_there() {
    ParleyClientImpl client = ParleyClientImpl.create(vertx, ClientOptions.of(home, ada));
    NodeId learned = await(client.node()).peerId();
    try (ClientTestNode other = ClientTestNode.start(directory.resolve("other"))) {
      client.requests().nodes().learn(Map.of(other.url(), learned));

      network.stop("second");

      assertThatThrownBy(() -> await(client.identity(ada.address())))
          .hasMessageContaining("is no longer the node");
    }
  }
}
