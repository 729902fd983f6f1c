package dev.parley.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.node.http.TestStream.Block;
import dev.parley.protocol.Address;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.records.Message;
import dev.parley.protocol.records.RandomRecords;
import dev.parley.protocol.records.Signed;
import dev.parley.protocol.records.SignedRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What arrives at a real store reaches every client once and in order, however it listens.
@Tag("slow")
class EventDeliveryTest {

  private static final int MESSAGES = Integer.getInteger("parley.events", 20_000);
  private static final int BATCH = 200;

  @TempDir private Path directory;

  private final RandomRecords random = new RandomRecords(1);

  /// Reads until [#MESSAGES] have come, and leaves now and then without a word.
  private static List<String> readWithBreaks(HttpTestUser user, String from, long seed) {
    Random random = new Random(seed);
    List<String> told = new ArrayList<>();
    String last = from;
    while (told.size() < MESSAGES) {
      int patience = 1 + random.nextInt(MESSAGES / 5);
      try (TestStream stream = TestStream.open(user, last)) {
        for (int i = 0; i < patience && told.size() < MESSAGES; i++) {
          Block event = stream.next();
          last = event.id();
          if (event.kind().equals("message")) {
            told.add(event.data().getString("msg_id"));
          }
        }
      }
    }
    return told;
  }

  @Test
  void reconnecting_clients_get_each_message_once_and_in_order() {
    try (HttpTestNode node = HttpTestNode.withStore(directory)) {
      HttpTestUser alice = new HttpTestUser(node);
      HttpTestUser bob = new HttpTestUser(node);
      String start;
      try (TestStream stream = TestStream.open(bob, null)) {
        start = stream.next().id();
      }
      List<CompletableFuture<List<String>>> readers = new ArrayList<>();
      for (HttpTestUser user : List.of(alice, bob, bob)) {
        long seed = readers.size();
        readers.add(CompletableFuture.supplyAsync(() -> readWithBreaks(user, start, seed)));
      }
      List<String> sent = new ArrayList<>();
      while (sent.size() < MESSAGES) {
        List<SignedRecord> batch = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
          Message message = message(node, alice.address(), bob.address(), sent.size());
          batch.add(message);
          sent.add(message.key().toString());
        }
        node.store(batch);
      }

      assertThat(readers).allSatisfy(reader -> assertThat(reader.join()).isEqualTo(sent));
    }
  }

  /// The store leaves it to others to verify signatures.
  private Message message(HttpTestNode node, Address author, Address peer, int number) {
    Signed signed =
        new Signed(author, System.currentTimeMillis(), node.id, 1, random.signature(), 0);
    return Message.dialog(peer, 0, "message " + number, Bytes.EMPTY, signed);
  }
}
