package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.MessageFilter;
import dev.parley.client.Recipient;
import dev.parley.client.content.Markup;
import dev.parley.client.content.Mention;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.MentionHint;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MentionHintsTest {

  private ChatUsers chatters;
  private ChatUsers.User ada;
  private ChatUsers.User ben;
  private Recipient group;

  @BeforeEach
  void start(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
    ada = chatters.user();
    ben = chatters.user();
    group = ada.createsGroup(ben);
  }

  @AfterEach
  void stop() {
    chatters.close();
  }

  @Test
  void a_mention_is_followed_by_a_hint_that_expires_and_is_never_shown() {
    Hash id = mention(ada, ben.address);

    assertThat(hintsTo(ben.address))
        .singleElement()
        .satisfies(hint -> {
          assertThat(MentionHint.targetOf(hint)).isEqualTo(id);
          assertThat(hint.directive().until()).isBetween(hint.ts(), hint.ts() + Hlc.DAY_MS);
        });
    assertThat(ben.reads(group)).extracting(ChatMessage::id).containsExactly(id);
  }

  @Test
  void a_reply_is_followed_by_a_hint_for_the_author_of_the_quoted_message() {
    Hash question = await(ben.chat.send(group, Outgoing.of("Who rows?"))).receipt().key();
    ada.reads(group);

    Hash reply = send(ada, Outgoing.of("I do").withReplyTo(question));

    assertThat(hintsTo(ben.address)).map(MentionHint::targetOf).containsExactly(reply);
  }

  @Test
  void only_an_admin_sends_a_hint_for_all() {
    mention(ben, Mention.ALL);
    Hash id = mention(ada, Mention.ALL);

    assertThat(hintsTo(Mention.ALL)).map(MentionHint::targetOf).containsExactly(id);
  }

  @Test
  void a_hint_does_not_hold_up_its_text_and_is_sent_before_the_client_closes() {
    LossyProxy proxy = new LossyProxy(chatters.vertx, chatters.node.url());
    Promise<Void> released = Promise.promise();
    proxy.hold((_, body) -> body.toString().contains("\"until\""), released.future());
    ClientOptions options = ClientOptions.of(proxy.url(), ada.key).withClock(chatters.clock);
    ChatClient client = ChatClient.create(chatters.vertx, options, ada.storage);

    Hash id =
        await(client.send(group, mentioning(ben.address)), Duration.ofSeconds(10)).receipt().key();
    Future<Void> closed = client.close();
    assertThat(hintsTo(ben.address)).isEmpty();
    released.complete();
    await(closed);

    assertThat(hintsTo(ben.address)).map(MentionHint::targetOf).containsExactly(id);
  }

  private static Outgoing mentioning(Address user) {
    return Outgoing.of("@you").withMarkup(Markup.of(false, List.of(new Mention(0, 4, user))));
  }

  private Hash mention(ChatUsers.User author, Address user) {
    return send(author, mentioning(user));
  }

  /// Sends a text from a program that then ends, which waits for the hints.
  private Hash send(ChatUsers.User author, Outgoing text) {
    ChatClient client = author.start(author.storage);
    Hash id = await(client.send(group, text)).receipt().key();
    await(client.close());
    return id;
  }

  private List<Message> hintsTo(Address user) {
    return await(
            ada.chat
                .encrypted()
                .plain()
                .recordPage(group, MessageFilter.latest(50).addressedTo(user)))
        .records()
        .stream()
        .filter(message -> message.type() == 0)
        .toList();
  }
}
