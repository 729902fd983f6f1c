package dev.parley.node.store.read;

import static dev.parley.node.store.RecordFactory.NOW;
import static dev.parley.node.store.RecordFactory.user;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.TestSize;
import dev.parley.node.bus.Compare;
import dev.parley.node.bus.MessageRange;
import dev.parley.node.bus.MessagesPage;
import dev.parley.node.bus.Query;
import dev.parley.node.bus.Submission.Source;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.TestStore;
import dev.parley.node.store.db.RefusedQuery;
import dev.parley.protocol.Address;
import dev.parley.protocol.Blake3;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Ids;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompareReadsTest {

  @TempDir Path directory;

  @Test
  void the_parts_of_random_chats_are_the_pages_that_each_reader_gets() {
    int parts = 0;
    int refused = 0;
    for (int seed = 0; seed < TestSize.of(4, 60); seed++) {
      try (TestStore store = new TestStore(directory.resolve("seed" + seed))) {
        store.apply(RecordFactory.random(seed, 600), Source.REPLICA);
        store.apply(RecordFactory.colliding(user(1), user(2), Hlc.of(NOW, 0)), Source.REPLICA);
        List<Query.Messages> chats = chats(new Random(seed));

        List<Compare.Result> results = compare(store, chats).results();

        assertThat(results).isEqualTo(chats.stream().map(chat -> listed(store, chat)).toList());
        parts += results.stream().mapToInt(result -> result.parts().size()).sum();
        refused += (int) results.stream().filter(result -> result.refusal() != null).count();
      }
    }
    assertThat(parts).isGreaterThan(500);
    assertThat(refused).isPositive();
  }

  @Test
  void a_request_ends_when_its_rows_are_used_up_and_long_messages_use_them_sooner() {
    try (TestStore store = new TestStore(directory)) {
      String text = "x".repeat(20_000);
      store.apply(
          IntStream.range(0, 250)
              .mapToObj(i -> RecordFactory.dialog(user(1), user(2), text + i, NOW))
              .toList(),
          Source.LOCAL);
      Query.Messages chat =
          new Query.Messages(
              user(1), Ids.dmChat(user(1), user(2)), user(2), MessageRange.latest(100));

      Compare.Answer answer = compare(store, IntStream.range(0, 256).mapToObj(_ -> chat).toList());

      assertThat(answer.rows()).isBetween(Compare.MAX_ROWS * 4 / 5, Compare.MAX_ROWS);
      assertThat(answer.results()).hasSizeBetween(30, 40);
      List<Compare.Part> last = answer.results().getLast().parts();
      assertThat(last).isSubsetOf(answer.results().getFirst().parts()).hasSizeLessThan(3);
    }
  }

  /// All chats of all users, in small pages, from random times and cursors.
  private static List<Query.Messages> chats(Random random) {
    List<Query.Messages> chats = new ArrayList<>();
    for (int number = 0; number < 5; number++) {
      Address reader = user(number);
      for (int other = 0; other < 4; other++) {
        chats.add(
            new Query.Messages(
                reader, Ids.dmChat(reader, user(other)), user(other), range(random)));
      }
      for (Hash group :
          List.of(
              RecordFactory.group(user(0), 0), RecordFactory.group(user(1), 1, ChatKind.CHANNEL))) {
        chats.add(new Query.Messages(reader, group, null, range(random)));
      }
    }
    return chats;
  }

  private static MessageRange range(Random random) {
    long hlc = Hlc.of(NOW + random.nextInt(25), random.nextInt(3));
    Bytes before =
        Bytes.of(
            ByteBuffer.allocate(MessageRange.CURSOR_LENGTH)
                .putLong(hlc)
                .putInt(random.nextInt())
                .array());
    return new MessageRange(
        null,
        random.nextInt(3) == 0 ? before : null,
        random.nextInt(3) == 0 ? NOW + random.nextInt(20) : 0,
        Hlc.MAX_PHYSICAL_MS,
        false,
        1 + random.nextInt(2));
  }

  private static Compare.Answer compare(TestStore store, List<Query.Messages> chats) {
    return store.reads.answer(
        new Compare(chats.stream().map(chat -> new Compare.Chat(chat, null)).toList()));
  }

  private static Compare.Result listed(TestStore store, Query.Messages chat) {
    List<Compare.Part> parts = new ArrayList<>();
    MessageRange range = chat.range();
    Bytes before = range.before();
    try {
      do {
        MessageRange next =
            new MessageRange(null, before, range.fromMs(), range.toMs(), false, range.limit());
        MessagesPage page =
            store.reads.answer(new Query.Messages(chat.reader(), chat.chat(), chat.peer(), next));
        parts.add(new Compare.Part(page.messages().size(), hash(page.messages()), page.next()));
        before = page.next();
      } while (before != null);
      return new Compare.Result(parts, false, null);
    } catch (RefusedQuery refused) {
      return new Compare.Result(List.of(), false, refused.refusal());
    }
  }

  private static Bytes hash(List<Message> messages) {
    ByteBuffer listed = ByteBuffer.allocate(16 * messages.size());
    messages.forEach(message -> listed.putLong(message.hlc()).put(message.key().view(), 0, 8));
    return Bytes.of(Arrays.copyOf(Blake3.hash(listed.array()), 16));
  }
}
