package dev.parley.node.http;

import static dev.parley.Wait.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.NeedsLinux;
import dev.parley.node.http.server.HttpLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// One machine takes all places for streams, and then neither reads nor closes them.
@NeedsLinux
class HalfOpenStreamsAttackTest {

  private static final int CONNECTIONS = 40;
  private static final int PLACES = CONNECTIONS * 3 / 4;

  private final HttpTestNode node =
      HttpTestNode.with(
          new FaultyStore(),
          HttpTestNode.options()
              .withLimits(HttpLimits.defaults().withConnections(CONNECTIONS, CONNECTIONS)));
  private final FakeFeed feed = node.feed();
  private final List<TestStream> abandoned = new ArrayList<>();

  @AfterEach
  void stop() {
    abandoned.forEach(TestStream::close);
    node.close();
  }

  @Test
  void abandoned_streams_are_evicted_for_other_clients() throws IOException {
    for (int i = 0; i < PLACES; i++) {
      assertThat(attack().next().kind()).isEqualTo("ready");
    }
    assertThat(attack().head()).startsWith("HTTP/1.1 429");

    HttpTestUser alice = new HttpTestUser(node);
    try (TestStream honest = TestStream.open(alice, null)) {
      assertThat(honest.next().kind()).isEqualTo("ready");
      assertThat(alice.send(new HttpTestUser(node).address(), "hi").status()).isEqualTo(202);
      assertThat(abandoned.getFirst().next().data().getString("reason")).isEqualTo("limit");
      await().until(() -> feed.live() == PLACES);
    }
  }

  private TestStream attack() throws IOException {
    TestStream stream = TestStream.openFrom("127.0.0.2", new HttpTestUser(node));
    abandoned.add(stream);
    return stream;
  }
}
