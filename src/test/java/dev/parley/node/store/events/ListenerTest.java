package dev.parley.node.store.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.bus.events.Event;
import dev.parley.node.bus.events.LiveEvents;
import dev.parley.node.bus.events.LiveEvents.Delivery;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.rows.Tag;
import dev.parley.protocol.Address;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Limits;
import dev.parley.protocol.records.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Event loops that answer late, or not at all.
class ListenerTest {

  private final Address alice = RecordFactory.user(1);
  private final Queue<LiveEvents> sent = new ArrayDeque<>();
  private final ArrayDeque<Promise<Void>> unanswered = new ArrayDeque<>();
  private final SubscriberRegistry audience =
      new SubscriberRegistry(this::send, new Random(1), SubscriberRegistry.MAX_MEMBERSHIPS);
  private final Listener listener = audience.touchListener("listener", 0);
  private final Event large =
      new Event(
          "1-00000000",
          RecordFactory.dialog(alice, alice, "x".repeat(Limits.TEXT_BYTES), RecordFactory.NOW),
          ChatKind.DM,
          null,
          null);

  private Future<?> send(String address, LiveEvents events, boolean wantsReply) {
    sent.add(events);
    if (!wantsReply) {
      return Future.succeededFuture();
    }
    unanswered.add(Promise.promise());
    return unanswered.getLast().future();
  }

  private void open(long number) {
    audience.open(listener, number, new Subscriber(alice, Set.of()));
  }

  private void tell() {
    audience.enqueue(large, audience.find(Tag.user(alice)));
    audience.send();
  }

  @Test
  void events_of_one_batch_are_sent_together() {
    open(1);
    open(2);
    Event small = new Event("2-00000000", message("a"), ChatKind.DM, null, null);
    audience.enqueue(small, audience.find(Tag.user(alice)));
    audience.enqueue(small, audience.find(Tag.user(alice)));
    audience.send();
    Delivery both = new Delivery(small, List.of(1L, 2L));
    assertThat(sent).containsExactly(new LiveEvents(1, List.of(both, both)));
  }

  @Test
  void small_events_are_acknowledged_cumulatively_and_still_limited() {
    open(1);
    Event small = new Event("2-00000000", message("a"), ChatKind.DM, null, null);
    while (!listener.streams().isEmpty()) {
      audience.enqueue(small, audience.find(Tag.user(alice)));
      audience.send();
    }

    assertThat(sent.size() * Listener.bytes(small))
        .isBetween(Listener.MAX_UNANSWERED_BYTES / 2, 2 * Listener.MAX_UNANSWERED_BYTES);
    assertThat(unanswered).hasSizeLessThan(sent.size() / 100);

    sent.clear();
    unanswered.forEach(Promise::complete);
    assertThat(sent).as("the message that reveals the gap").hasSize(1);
  }

  private Message message(String text) {
    return RecordFactory.dialog(alice, alice, text, RecordFactory.NOW);
  }

  @Test
  void a_listener_that_does_not_answer_gets_a_limited_number_of_bytes_and_loses_its_streams() {
    open(1);
    int count = 0;
    while (!listener.streams().isEmpty()) {
      tell();
      count++;
    }
    long bytes = (long) sent.size() * Limits.TEXT_BYTES;
    assertThat(bytes)
        .isBetween(Listener.MAX_UNANSWERED_BYTES / 2, 2 * Listener.MAX_UNANSWERED_BYTES);
    assertThat(listener.sent()).isEqualTo(count).isEqualTo(sent.size() + 1);
  }

  @Test
  void a_recovered_listener_detects_the_gap_by_the_sequence_number() {
    open(1);
    while (!listener.streams().isEmpty()) {
      tell();
    }
    long dropped = listener.sent();
    while (unanswered.size() > 1) {
      unanswered.remove().complete();
    }
    sent.clear();
    unanswered.remove().complete();
    assertThat(sent).containsExactly(new LiveEvents(dropped + 1, List.of()));
    open(2);
    tell();
    assertThat(listener.sent()).isEqualTo(dropped + 2);
    assertThat(listener.streams()).containsOnlyKeys(2L);
  }
}
