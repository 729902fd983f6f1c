package dev.parley.client.e2ee;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.client.ClientTestNode;
import dev.parley.client.ConversationPage.Conversation;
import dev.parley.client.MessageFilter;
import dev.parley.client.MessagePage;
import dev.parley.client.Recipient;
import dev.parley.client.UntrustedResponseException;
import dev.parley.client.http.JsonTrees;
import dev.parley.client.http.RequestSigner;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.Role;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.json.ApiJson;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SigningString;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Alice's node wants her list of conversations to show what her friends never wrote there.
@Tag("slow")
class ForgedInboxAttackTest {

  private static final String LIE = "Pay to my new account";

  @TempDir private Path data;

  private final TestClock clock = new TestClock();

  private ClientTestNode honest;
  private LyingNode node;
  private TestDevice alice;
  private TestDevice bob;
  private TestDevice mallory;

  @BeforeEach
  void start() {
    honest = ClientTestNode.at(data, clock);
    node = new LyingNode(honest);
    alice = TestDevice.create(node.url(), clock);
    bob = TestDevice.create(honest.url(), clock);
    mallory = TestDevice.create(honest.url(), clock);
    alice.check();
    bob.check();
  }

  @AfterEach
  void stop() {
    node.close();
    honest.close();
  }

  @Test
  void a_changed_text_is_not_shown() {
    bob.send(alice.recipient(), "hello");
    forge(line -> line.getJsonObject("last").put("text", LIE).remove("control"));

    assertThat(firstLine().last().text()).isEqualTo("hello");
  }

  @Test
  void a_real_message_of_another_dialog_is_not_shown() {
    bob.send(alice.recipient(), "hello");
    JsonObject toMallory =
        signed(bob, it -> Message.dialog(mallory.address(), 0, LIE, Bytes.EMPTY, it));
    forge(line -> line.put("last", toMallory));

    assertThat(firstLine().last().text()).isEqualTo("hello");
  }

  @Test
  void a_group_message_with_the_id_of_a_dialog_is_refused_in_the_list_and_in_the_dialog() {
    bob.send(alice.recipient(), "hello");
    JsonObject foreign = byMallory(Ids.dmChat(alice.address(), bob.address()));
    forge(line -> line.put("last", foreign));
    node.change(
        "/dialogs/" + bob.address() + "/messages",
        page -> page.put("messages", JsonArray.of(foreign)));

    MessagePage page =
        await(alice.client().plain().messages(bob.recipient(), MessageFilter.latest(10)));
    assertThat(page.messages()).isEmpty();
    assertThat(page.rejected()).hasSize(1);
    assertThat(firstLine().last()).isNull();
  }

  @Test
  void a_strangers_message_is_not_the_preview_of_a_group() {
    Hash group = group(bob);
    bob.send(group, "hello");
    forge(line -> line.put("last", byMallory(group)));

    assertThat(firstLine().last().text()).isEqualTo("hello");
  }

  @Test
  void the_title_of_a_group_is_the_one_that_its_admin_signed() {
    group(bob);
    forge(line -> line.put("title", LIE));

    assertThat(firstLine().title()).isEqualTo("Tea");
  }

  @Test
  void a_group_without_ops_has_no_title_and_no_preview() {
    Hash group = group(bob);
    bob.send(group, "hello");
    node.change("/groups/" + group + "/ops", page -> page.put("ops", new JsonArray()));

    assertThat(firstLine()).returns("", Conversation::title).returns(null, Conversation::last);
  }

  @Test
  void the_first_send_to_a_group_gets_all_identities_in_one_request() {
    mallory.check();
    Hash group = group(alice);
    await(alice.client().plain().groups().add(group, mallory.address(), Role.MEMBER));
    node.requests().clear();

    alice.send(group, "hello");

    assertThat(node.requests())
        .containsOnlyOnce("/identities")
        .doesNotContain("/identity/" + bob.address(), "/identity/" + mallory.address());
    assertThat(mallory.texts(new Recipient.Group(group))).containsExactly("hello");
  }

  @Test
  void a_later_check_of_identities_downloads_only_those_that_have_changed() {
    mallory.check();
    Hash group = group(alice);
    await(alice.client().plain().groups().add(group, mallory.address(), Role.MEMBER));
    alice.send(group, "today");
    clock.advance(Duration.ofHours(25));
    await(bob.client().setName("Bob"));
    // The next text needs a new, shared key.
    await(alice.groups().setHistory(group, true));
    List<Object> downloaded = new CopyOnWriteArrayList<>();
    node.change(
        "/identities",
        answer -> {
          answer.getJsonArray("identities").forEach(downloaded::add);
          return answer;
        });

    alice.send(group, "tomorrow");

    assertThat(downloaded).singleElement().asString().contains(bob.address().toString());
    assertThat(mallory.texts(group)).containsExactly("today", "tomorrow");
  }

  @Test
  void a_forged_identity_among_several_is_refused() {
    node.change(
        "/identities",
        answer -> {
          answer
              .getJsonArray("identities")
              .getJsonObject(0)
              .put("address", mallory.address().toString());
          return answer;
        });

    assertThatThrownBy(() ->
            await(alice.client().plain().identities(List.of(bob.address(), mallory.address()))))
        .hasCauseInstanceOf(UntrustedResponseException.class);
  }

  /// A group of Alice and Bob.
  private Hash group(TestDevice creator) {
    TestDevice other = creator == alice ? bob : alice;
    return await(
            creator
                .client()
                .plain()
                .groups()
                .create(ChatKind.GROUP, "Tea", Map.of(other.address(), Role.MEMBER)))
        .chat();
  }

  private JsonObject byMallory(Hash chat) {
    return signed(mallory, it -> Message.group(chat, ChatKind.GROUP, 0, LIE, Bytes.EMPTY, it));
  }

  private JsonObject signed(TestDevice by, Function<Signed, Message> content) {
    long ts = clock.millis();
    RequestSigner author = new RequestSigner(by.key(), SigningString.PLAIN, honest.peerId());
    return JsonTrees.of(ApiJson::writeMessage, author.record(ts, content).withHlc(Hlc.of(ts, 0)));
  }

  private void forge(Consumer<JsonObject> firstLine) {
    node.change(
        "/conversations",
        page -> {
          firstLine.accept(page.getJsonArray("conversations").getJsonObject(0));
          return page;
        });
  }

  private Conversation firstLine() {
    return alice.inbox().getFirst();
  }
}
