package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestUser.Reply;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Somebody asks about groups that are not his: the answers must not depend on whether they exist.
class GroupDiscoveryAttackTest {

  private static final Bytes NONCE = Bytes.of(new byte[16]);

  private static HttpTestNode node;
  private static Hash chat;

  private final HttpTestUser stranger = new HttpTestUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
    HttpTestUser alice = new HttpTestUser(node);
    chat = Ids.groupChat(alice.address(), ChatKind.CHANNEL, NONCE);
    assertThat(alice.ops(chat, alice.create(chat, NONCE, ChatKind.CHANNEL, "T")).status())
        .isEqualTo(202);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void groups_cannot_be_discovered_without_a_key() {
    Hash missing = Ids.groupChat(stranger.address(), ChatKind.CHANNEL, NONCE);
    Map<String, String> forged =
        stranger.headers(stranger.ts, stranger.key.sign(1, new byte[] {1, 2, 3}));

    for (Hash id : List.of(chat, missing)) {
      String path = "/groups/" + id;
      refused(stranger.post(path + "/messages", "{\"text\":\"a\"}", forged), 401, "bad_signature");
      refused(
          stranger.post(path + "/messages/read", "{\"position\":\"1\"}", forged),
          401,
          "bad_signature");
      refused(
          stranger.post(path + "/control", "{\"msg_type\":1,\"control\":\"AAAA\"}", forged),
          401,
          "bad_signature");
      refused(
          stranger.call("DELETE", path + "/membership?prev=" + chat, null, forged),
          401,
          "bad_signature");
    }
  }

  @Test
  void a_stranger_does_not_learn_the_kind_of_a_group() {

    for (ChatKind kind : List.of(ChatKind.GROUP, ChatKind.CHANNEL)) {
      refused(stranger.sendTo(chat, kind, "let me in"), 403, "not_member");
      refused(stranger.leave(chat, kind), 403, "not_member");
    }
  }

  private static void refused(Reply reply, int status, String code) {
    assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    assertThat(reply.code()).isEqualTo(code);
  }
}
