package dev.parley.client.chat;

import static dev.parley.Wait.await;
import static dev.parley.Wait.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.ClientOptions;
import dev.parley.client.LossyProxy;
import dev.parley.client.UnconfirmedException;
import dev.parley.client.chat.ChatUsers.User;
import dev.parley.client.network.LinkRefusedException;
import dev.parley.crypto.JoinLink;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.OpType;
import io.vertx.core.Future;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The response to an op is lost, and the node refuses the repeated request.
class LostOpTest {

  private static ChatUsers chatters;

  private final User ada = chatters.user();
  private final User ben = chatters.user();
  private final Hash group = ada.createsGroup().chat(ada.address);
  private final JoinLink link = await(ada.chat.invite(group, 5, Duration.ofDays(1)));
  private final LossyProxy proxy = new LossyProxy(chatters.vertx, chatters.node.url());

  @BeforeAll
  static void start(@TempDir Path directory) {
    chatters = new ChatUsers(directory);
  }

  @AfterAll
  static void stop() {
    chatters.close();
  }

  private static ChatClient client(User user, URI... nodes) {
    return ChatClient.create(
        chatters.vertx,
        ClientOptions.of(List.of(nodes), user.key).withClock(chatters.clock),
        user.storage);
  }

  private void loseFirstResponseTo(String post) {
    AtomicBoolean isLost = new AtomicBoolean();
    proxy.hold(
        (path, body) -> {
          if (path.endsWith(post) && body.length() > 0 && !isLost.getAndSet(true)) {
            proxy.loseNextAnswers(1, () -> {});
          }
          return false;
        },
        Future.succeededFuture());
  }

  @Test
  void a_link_that_somebody_has_used_is_revoked_once() {
    await(ben.chat.join(link));
    loseFirstResponseTo("/ops");

    await(client(ada, proxy.url()).revoke(group, link));

    assertThat(await(ada.chat.groups().ops(group)))
        .filteredOn(op -> op.type() == OpType.REMOVE)
        .hasSize(1);
    assertThat(await(ada.chat.group(group)).members()).containsKey(ben.address);
  }

  @Test
  void an_op_is_not_signed_again_while_another_node_may_have_it() {
    await(ben.chat.join(link));
    proxy.loseAnswers();

    assertThat(failure(client(ada, proxy.url(), chatters.node.url()).revoke(group, link)))
        .isInstanceOf(UnconfirmedException.class);
  }

  @Test
  void a_join_reports_that_its_link_was_revoked_meanwhile() {
    proxy.beforeNextAnswer("/invitation", () -> ada.chat.revoke(group, link));
    loseFirstResponseTo("/join");

    assertThat(failure(client(ben, proxy.url()).join(link)))
        .isInstanceOf(LinkRefusedException.class);
  }
}
