package dev.parley.node.http.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.HttpTestNode;
import dev.parley.node.http.HttpTestUser;
import dev.parley.node.http.TestStream;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.Terms;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who is told of a message with `to` and `until`.
@Tag("slow")
class EphemeralMessagesTest {

  @AutoClose private static HttpTestNode node;

  private final HttpTestUser ada = new HttpTestUser(node);
  private final HttpTestUser ben = new HttpTestUser(node);
  private final HttpTestUser cem = new HttpTestUser(node);
  private final HttpTestUser outsider = new HttpTestUser(node);

  @BeforeAll
  static void start(@TempDir Path directory) {
    node = HttpTestNode.withStore(directory);
  }

  @Test
  void in_a_group_only_the_addressed_members_are_told() {
    Hash group = ada.found(ChatKind.GROUP, Terms.NONE, ben, cem);
    String inbox = cem.get("/conversations").body();

    assertThat(told(ben.ephemeral(group, cem.address(), outsider.address()))).containsExactly(cem);
    assertThat(told(ben.ephemeral(group, ada.address(), ben.address()))).containsExactly(ada, ben);

    assertThat(cem.listed("/groups/" + group + "/messages")).isEmpty();
    assertThat(cem.get("/conversations").body()).isEqualTo(inbox);
  }

  @Test
  void in_a_dialog_only_the_addressee_is_told() {
    String inbox = ada.get("/conversations").body();

    assertThat(told(ben.ephemeral(ada.address(), ada.address()))).containsExactly(ada);
    assertThat(told(ben.ephemeral(ada.address(), ben.address()))).containsExactly(ben);

    assertThat(ada.get("/conversations").body()).isEqualTo(inbox);
    assertThat(ben.get("/conversations").body()).isEqualTo(inbox);
  }

  private List<HttpTestUser> told(Message ofBen) {
    Map<HttpTestUser, TestStream> streams = new LinkedHashMap<>();
    List.of(ada, ben, cem, outsider)
        .forEach(user -> streams.put(user, TestStream.open(user, null)));
    try {
      streams.values().forEach(stream -> assertThat(stream.next().kind()).isEqualTo("ready"));
      assertThat(ben.send(ofBen).status()).isEqualTo(202);
      // Each user gets an event for a new identity, so no stream stays silent.
      for (HttpTestUser user : streams.keySet()) {
        user.publish(Long.toString(user.ts).getBytes(StandardCharsets.UTF_8));
      }
      return streams.keySet().stream()
          .filter(user -> streams.get(user).next().kind().equals("message"))
          .toList();
    } finally {
      streams.values().forEach(TestStream::close);
    }
  }
}
