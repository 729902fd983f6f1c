package dev.parley.client.store;

import static dev.parley.client.store.Chatter.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.client.content.Content;
import dev.parley.client.content.Draft;
import dev.parley.client.content.Markup;
import dev.parley.client.conversation.Repeats;
import dev.parley.client.e2ee.DeviceStore;
import dev.parley.client.e2ee.ReadMessage;
import dev.parley.protocol.Bytes;
import dev.parley.protocol.Hash;
import dev.parley.protocol.clock.Hlc;
import dev.parley.protocol.records.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HistoryTest {
  private final Chatter ann = Chatter.create();
  private final Chatter bob = Chatter.create();
  private final ChatStorageImpl storage = ChatStorageImpl.inMemory();

  @Test
  void what_is_shown_and_what_is_erased_does_not_depend_on_the_order_of_arrival() {
    Random random = new Random(1);
    for (int round = 0; round < 30; round++) {
      List<StoredMessage> all = new ArrayList<>();
      List<String> expected = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        expected.add(writeRandomly(all, i, random));
      }
      all.addAll(all.subList(0, random.nextInt(all.size())).stream().toList());
      Collections.shuffle(all, random);
      ChatStorageImpl device = ChatStorageImpl.inMemory();

      all.forEach(message -> ann.add(device, bob, message));

      assertThat(ann.reads(device, bob)).isEqualTo(expected);
      assertThat(TestStorage.dump(device)).doesNotContain("secret");
    }
  }

  /// Adds a text that may be repeated, edited and deleted. Returns what is shown of it.
  private String writeRandomly(List<StoredMessage> all, int number, Random random) {
    long ms = NOW - 1_000 + 10 * number;
    boolean isDeleted = random.nextInt(3) == 0;
    String text = (isDeleted ? "secret " : "text ") + number;
    StoredMessage first = ann.from(bob, Draft.text(text), ms);
    List<StoredMessage> attempts = new ArrayList<>(List.of(first));
    if (random.nextBoolean()) {
      Draft repeat = Repeats.naming(Repeats.Attempt.of(first.read().message()), Draft.text(text));
      attempts.add(ann.from(bob, repeat, ms + 1));
    }
    all.addAll(attempts);
    Supplier<Hash> anyAttempt = () -> attempts.get(random.nextInt(attempts.size())).id();
    if (random.nextBoolean()) {
      text += ", edited";
      all.add(
          ann.from(bob, Content.Edit.of(anyAttempt.get(), text, Markup.NONE).toDraft(), ms + 2));
    }
    if (isDeleted) {
      all.add(ann.from(bob, new Content.Delete(List.of(anyAttempt.get())).toDraft(), ms + 3));
    }
    return isDeleted ? "" : text;
  }

  @Test
  void a_timestamp_that_was_replaced_leaves_the_inventory() {
    StoredMessage listed = ann.gets(storage, bob, Draft.text("yes"), NOW - 2);
    List<Position> positions = List.of(listed.position());
    storage.inventory().add(listed.chat(), positions);
    ann.add(storage, bob, listed);
    assertThat(storage.inventory().among(listed.chat(), positions)).hasSize(1);

    Message later = listed.read().message().withHlc(listed.posted().hlc() + 1);
    ReadMessage read = new ReadMessage(later, later, listed.read().protection());
    ann.add(storage, bob, StoredMessage.of(read, NOW));

    assertThat(storage.inventory().among(listed.chat(), positions)).isEmpty();
  }

  @Test
  void a_repeat_with_other_words_is_a_message_of_its_own() {
    StoredMessage first = ann.gets(storage, bob, Draft.text("yes"), NOW - 2);
    Repeats.Attempt attempt = Repeats.Attempt.of(first.read().message());

    ann.gets(storage, bob, Repeats.naming(attempt, Draft.text("no")), NOW - 1);

    assertThat(ann.reads(storage, bob)).containsExactly("yes", "no");
  }

  @ParameterizedTest
  @ValueSource(longs = {Hlc.MAX_PHYSICAL_MS + 1, -1})
  void texts_that_name_an_impossible_first_attempt_are_no_repeats(long ts) {
    Hash digest = Hash.of(new byte[Hash.LENGTH]);
    Draft text = Repeats.naming(new Repeats.Attempt(digest, ts), Draft.text("yes"));

    ann.gets(storage, bob, text, NOW - 2);
    ann.gets(storage, bob, text, NOW - 1);

    assertThat(ann.reads(storage, bob)).containsExactly("yes", "yes");
  }

  @Test
  void a_text_stays_as_long_as_any_of_its_attempts() {
    Content.Text text = Content.Text.of("yes");
    StoredMessage first = ann.gets(storage, bob, text.toDraft(), NOW - 2);
    Draft withTimer = text.withTimer(Duration.ofHours(1)).toDraft();
    Repeats.Attempt attempt = Repeats.Attempt.of(first.read().message());

    ann.gets(storage, bob, Repeats.naming(attempt, withTimer), NOW - 1);

    assertThat(storage.history().scan(first.chat(), History.Range.OLDEST_FIRST))
        .map(message -> message.posted().content())
        .containsExactly(text);
  }

  @Test
  void above_its_limit_the_largest_chat_loses_its_oldest_messages() {
    ChatStorageImpl small = new ChatStorageImpl(storage.database, 1 << 20, keys -> keys);
    Chatter eve = Chatter.create();
    ann.gets(small, bob, Draft.text("the oldest"), NOW - 9_000);

    for (int i = 0; i < 1_500; i++) {
      ann.gets(small, eve, Draft.text(i + " flood".repeat(200)), NOW - 5_000 + i);
    }

    assertThat(small.database.size()).isLessThanOrEqualTo(1 << 20);
    assertThat(ann.reads(small, bob)).containsExactly("the oldest");
    assertThat(ann.reads(small, eve)).last().asString().startsWith("1499");
  }

  @Test
  void a_huge_document_does_not_evict_the_others_of_its_folder() {
    DeviceStore groups = new Folder(storage.database, "test", 10_000).document("");
    groups.child("small").update(_ -> Bytes.of(new byte[100]));

    groups.child("huge").update(_ -> Bytes.of(new byte[9_950]));

    assertThat(groups.child("small").read().length()).isEqualTo(100);
    assertThat(groups.child("huge").read().isEmpty()).isTrue();
  }
}
