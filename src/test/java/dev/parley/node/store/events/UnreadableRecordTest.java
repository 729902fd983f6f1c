package dev.parley.node.store.events;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.rows.Column;
import dev.parley.protocol.Address;
import dev.parley.protocol.Hash;
import dev.parley.protocol.records.Domain;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ExpectedErrors("skipping the event of record")
class UnreadableRecordTest {

  private final Address alice = user(1);
  private final Address bob = user(2);
  private TestStore store;
  private TestFeed feed;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new TestStore(directory);
    feed = new TestFeed(store);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void a_live_stream_continues_after_an_unreadable_record() {
    TestStream stream = feed.open(bob);
    damage(send("damaged"));
    Hash next = send("next");

    feed.advance();

    assertThat(stream.keys()).containsExactly(next);
  }

  @Test
  void a_stream_resumes_from_a_cursor_before_an_unreadable_record() {
    TestStream closed = feed.open(bob);
    feed.close(closed);
    damage(send("damaged"));
    Hash next = send("next");

    assertThat(feed.open(bob, closed.cursor).keys()).containsExactly(next);
  }

  private Hash send(String text) {
    return store.local(RecordFactory.dialog(alice, bob, text, NOW)).key();
  }

  private void damage(Hash message) {
    store.damage(Column.seen(Domain.MESSAGES), message.view(), new byte[1]);
  }
}
