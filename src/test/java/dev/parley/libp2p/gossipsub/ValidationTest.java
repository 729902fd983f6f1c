package dev.parley.libp2p.gossipsub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.OptionsEditor;
import dev.parley.libp2p.pubsub.Validation;
import dev.parley.libp2p.sim.VirtualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The application's judgement, which may take its time.
class ValidationTest {

  private final VirtualTime time = new VirtualTime(1);
  private final RouterNode node =
      new RouterNode(
          time,
          OptionsEditor.with(
              RouterNode.OPTIONS,
              "limits",
              OptionsEditor.with(GossipLimits.DEFAULT, "pendingPerPeer", 8, "pendingTotal", 16)));
  private final JoinedTopic topic = node.join("news");
  private final List<Promise<Validation>> judgements = new ArrayList<>();

  private void judgeLater() {
    topic.validator(_ -> {
      Promise<Validation> promise = Promise.promise();
      judgements.add(promise);
      return promise.future();
    });
  }

  private static byte[][] messages(int from, int count) {
    byte[][] messages = new byte[count][];
    for (int i = 0; i < count; i++) {
      messages[i] = RawRpcs.message("news", "message " + (from + i));
    }
    return messages;
  }

  @Test
  void nothing_is_delivered_or_forwarded_before_it_is_accepted() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    TestPeer other = TestPeer.of(node, "news");
    other.news();
    sender.say(RawRpcs.message("news", "hello"));
    assertThat(node.received).isEmpty();
    assertThat(other.news()).isEmpty();
    judgements.getFirst().complete(Validation.ACCEPT);

    assertThat(node.received).containsExactly("hello");
    assertThat(other.news()).containsExactly("MESSAGE news hello");
  }

  @Test
  void a_peer_that_sent_a_copy_during_validation_does_not_get_the_message() {
    judgeLater();
    TestPeer first = TestPeer.of(node, "news");
    TestPeer second = TestPeer.of(node, "news");
    second.news();
    first.say(RawRpcs.message("news", "hello"));
    second.say(RawRpcs.message("news", "hello"));
    judgements.getFirst().complete(Validation.ACCEPT);

    assertThat(second.news()).isEmpty();
  }

  @Test
  void a_failed_validation_drops_the_message() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(RawRpcs.message("news", "hello"));
    judgements.getFirst().fail("no idea");

    assertThat(node.received).isEmpty();
    assertThat(sender.score()).isNotNegative();
    assertThat(node.router.stats().ignored()).isEqualTo(1);
  }

  @Test
  void a_validator_that_throws_or_returns_null_drops_the_message() {
    TestPeer sender = TestPeer.of(node, "news");
    topic.validator(_ -> {
      throw new IllegalStateException("broken");
    });
    sender.say(RawRpcs.message("news", "one"));
    topic.validator(_ -> null);
    sender.say(RawRpcs.message("news", "two"));
    topic.validator(_ -> Future.succeededFuture());
    sender.say(RawRpcs.message("news", "three"));

    assertThat(node.received).isEmpty();
    assertThat(node.router.stats().ignored()).isEqualTo(3);
  }

  @Test
  void a_validation_that_times_out_drops_the_message() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(RawRpcs.message("news", "hello"));
    time.run(31_000);
    judgements.getFirst().complete(Validation.ACCEPT);

    assertThat(node.received).isEmpty();
    assertThat(node.router.stats().pendingValidations()).isZero();
  }

  @Test
  void a_peer_with_many_pending_messages_is_not_read_from() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(messages(0, 3));
    assertThat(sender.paused).isFalse();
    sender.say(messages(3, 1));
    assertThat(sender.paused).isTrue();
    judgements.subList(0, 2).forEach(judgement -> judgement.complete(Validation.ACCEPT));

    assertThat(sender.paused).isFalse();
  }

  @Test
  void messages_above_the_limit_of_a_peer_are_dropped_but_may_come_again() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(messages(0, 12));
    assertThat(judgements).hasSize(8);
    assertThat(node.router.stats().throttled()).isEqualTo(4);
    List.copyOf(judgements).forEach(judgement -> judgement.complete(Validation.ACCEPT));
    sender.say(messages(8, 4));

    assertThat(judgements).hasSize(12);
  }

  @Test
  void messages_above_the_total_limit_are_dropped_but_may_come_again() {
    judgeLater();
    for (int i = 0; i < 4; i++) {
      TestPeer.of(node, "news").say(messages(10 * i, 7));
    }

    assertThat(node.router.stats().pendingValidations()).isEqualTo(16);
    assertThat(node.router.stats().throttled()).isEqualTo(12);
  }

  @Test
  void a_handler_that_throws_does_not_keep_others_from_getting_the_message() {
    topic.handler(_ -> {
      throw new IllegalStateException("broken");
    });
    TestPeer sender = TestPeer.of(node, "news");
    TestPeer other = TestPeer.of(node, "news");
    other.news();
    sender.say(RawRpcs.message("news", "one"), RawRpcs.message("news", "two"));

    assertThat(other.news()).containsExactly("MESSAGE news one", "MESSAGE news two");
  }

  @Test
  void a_message_accepted_after_the_topic_was_left_is_dropped() {
    judgeLater();
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(RawRpcs.message("news", "hello"));
    topic.leave();
    judgements.getFirst().complete(Validation.ACCEPT);

    assertThat(node.received).isEmpty();
  }

  @Test
  void a_validator_may_leave_the_topic_and_close_everything() {
    topic.handler(_ -> node.router.close());
    TestPeer sender = TestPeer.of(node, "news");
    sender.say(messages(0, 3));

    assertThat(node.router.stats().delivered()).isEqualTo(1);
    assertThat(node.router.stats().topics()).isZero();
  }
}
