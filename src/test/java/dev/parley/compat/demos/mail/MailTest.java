package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.TestMail.REALM;
import static dev.parley.compat.demos.mail.TestMail.bytes;
import static dev.parley.compat.demos.mail.TestMail.letter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.ExpectedErrors;
import dev.parley.OptionsEditor;
import dev.parley.Wait;
import dev.parley.base.MalformedException;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.LetterPage;
import dev.parley.compat.demos.bus.LetterPage.Kept;
import dev.parley.compat.demos.bus.LetterPage.Status;
import dev.parley.compat.demos.bus.MailStats;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.bus.PostResult.Kind;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.node.bus.Refusal;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.Durability;
import dev.parley.node.store.db.StoreHealth;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.retention.ExpiryClock;
import dev.parley.protocol.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rocksdb.RocksIterator;

@ExtendWith(VertxExtension.class)
@Tag("slow")
@ExpectedErrors("the disk is nearly full")
class MailTest {

  @TempDir Path data;

  private Vertx vertx;
  private TestMail mail;

  @BeforeEach
  void open(Vertx vertx) {
    this.vertx = vertx;
    mail = new TestMail(vertx, TestMail.options(data).withLimits(1_000, 16, 3));
  }

  @AfterEach
  void close() {
    mail.close();
  }

  @Test
  void letters_wait_in_the_order_of_posting_until_they_are_taken() {
    for (int i = 0; i < 5; i++) {
      mail.post(letter("ann", "bob", "h" + i, "letter " + i), true);
    }

    assertThat(mail.waiting("bob"))
        .containsExactly("letter 0", "letter 1", "letter 2", "letter 3", "letter 4");
    List<WaitingLetter> waiting = mail.get(client -> client.waiting(REALM, "bob", 0, 2));
    mail.get(client -> client.delivered(REALM, "bob", sequences(waiting)));
    assertThat(mail.waiting("bob")).containsExactly("letter 2", "letter 3", "letter 4");
  }

  @Test
  void reading_a_queue_continues_from_a_position() {
    List<PostResult> posted = mail.postAll(letters("bob", 5), true, 200);

    List<WaitingLetter> rest =
        mail.get(client -> client.waiting(REALM, "bob", posted.get(2).sequence(), 500));
    assertThat(sequences(rest)).containsExactly(posted.get(3).sequence(), posted.get(4).sequence());
  }

  @Test
  void a_queue_survives_a_restart() {
    mail.postAll(letters("bob", 5), true, 200);
    mail.restart();

    assertThat(mail.waiting("bob")).hasSize(5);
  }

  @Test
  void a_letter_to_an_online_recipient_is_not_queued() {
    PostResult posted = mail.post(letter("ann", "bob", "h", "hi"), false);

    assertThat(posted.waits()).isFalse();
    assertThat(mail.waiting("bob")).isEmpty();
  }

  @Test
  void a_missed_live_letter_is_queued() {
    Letter kept = letter("ann", "bob", "h", "with history");
    Letter fleeting = letter("ann", "bob", "", "without");
    for (Letter letter : List.of(kept, fleeting)) {
      PostResult posted = mail.post(letter, false);
      mail.get(client -> client.enqueue(letter, posted));
      mail.get(client -> client.enqueue(letter, posted));
    }

    assertThat(mail.waiting("bob")).containsExactly("with history", "without");
    assertThat(statuses(history(500))).containsExactly(Status.QUEUED);
  }

  @Test
  void realms_do_not_see_each_other() {
    mail.post(letter("ann", "bob", "h", "one"), true);
    Letter other = new Letter("signaling", "ann", "bob", "h", bytes("two"));

    assertThat(mail.post(other, true).kind()).isEqualTo(Kind.KEPT);
    assertThat(mail.waiting("bob")).containsExactly("one");
  }

  @Test
  void the_queue_quota_of_a_sender_holds_after_a_restart() {
    List<PostResult> posted = mail.postAll(letters("bob", 12), true, 10);
    mail.restart();
    PostResult after = mail.get(client -> client.post(letter("ann", "carl", "x", "x"), true, 10));

    assertThat(kinds(posted.subList(0, 10))).containsOnly(Kind.KEPT);
    assertThat(kinds(posted.subList(10, 12))).containsOnly(Kind.OVER_QUOTA);
    assertThat(after.kind()).isEqualTo(Kind.OVER_QUOTA);
    assertThat(mail.waiting("bob")).hasSize(10);
  }

  @Test
  void a_delivered_letter_frees_the_quota_of_its_sender_once() {
    List<PostResult> posted = mail.postAll(letters("bob", 2), true, 2);
    List<Long> first = List.of(posted.getFirst().sequence());
    mail.get(client -> client.delivered(REALM, "bob", first));
    mail.get(client -> client.delivered(REALM, "bob", first));

    List<PostResult> more =
        mail.postAll(
            List.of(letter("ann", "bob", "y", "y"), letter("ann", "bob", "z", "z")), true, 2);
    assertThat(kinds(more)).containsExactly(Kind.KEPT, Kind.OVER_QUOTA);
  }

  @Test
  void a_mailbox_has_a_limit_across_all_senders() {
    mail.close();
    mail = new TestMail(vertx, mail.options.withLimits(3, 16, 3));
    List<Letter> letters =
        IntStream.range(0, 4).mapToObj(i -> letter("from" + i, "bob", "h", "hi")).toList();

    assertThat(kinds(mail.postAll(letters, true, 200)))
        .containsExactly(Kind.KEPT, Kind.KEPT, Kind.KEPT, Kind.BOX_FULL);
  }

  @Test
  void a_repeat_returns_the_stored_letter() {
    PostResult first = mail.post(letter("ann", "bob", "h", "hi"), true);
    mail.restart();
    PostResult again = mail.post(letter("ann", "bob", "h", "hi"), true);

    assertThat(again)
        .isEqualTo(
            new PostResult(Kind.REPEATED, first.id(), first.sequence(), first.timeMs(), true));
    assertThat(mail.waiting("bob")).hasSize(1);
  }

  @Test
  void a_repeat_within_one_write_is_detected() {
    Letter letter = letter("ann", "bob", "h", "hi");

    assertThat(kinds(mail.postAll(List.of(letter, letter), true, 200)))
        .containsExactly(Kind.KEPT, Kind.REPEATED);
  }

  @Test
  void the_same_hash_with_other_content_is_a_repeat_too() {
    PostResult first = mail.post(letter("ann", "bob", "h", "hi"), false);
    PostResult again = mail.post(letter("ann", "bob", "h", "encrypted anew"), true);

    assertThat(again)
        .isEqualTo(
            new PostResult(Kind.REPEATED, first.id(), first.sequence(), first.timeMs(), false));
  }

  @Test
  void a_hash_is_scoped_to_its_sender_and_recipient() {
    mail.post(letter("ann", "bob", "h", "hi"), true);

    assertThat(mail.post(letter("ann", "carl", "h", "hi"), true).kind()).isEqualTo(Kind.KEPT);
    assertThat(mail.post(letter("eve", "bob", "h", "hi"), true).kind()).isEqualTo(Kind.KEPT);
  }

  @Test
  void a_letter_without_a_hash_is_never_a_repeat_and_is_deleted_on_delivery() {
    Letter letter = letter("ann", "bob", "", "hi");
    List<PostResult> posted = mail.postAll(List.of(letter, letter), true, 200);
    assertThat(mail.waiting("bob")).hasSize(2);
    mail.get(client ->
        client.delivered(REALM, "bob", posted.stream().map(PostResult::sequence).toList()));

    assertThat(history(500).letters()).isEmpty();
    assertThat(count(MailColumn.LETTERS)).isZero();
  }

  @Test
  void history_has_both_directions_newest_first() {
    mail.post(letter("ann", "bob", "1", "first"), false);
    mail.post(letter("bob", "ann", "2", "second"), true);
    mail.post(letter("ann", "carl", "3", "to another"), true);

    LetterPage page = history(500);
    assertThat(page.letters()).extracting(Kept::from).containsExactly("bob", "ann");
    assertThat(statuses(page)).containsExactly(Status.QUEUED, Status.DELIVERED);
    assertThat(page.more()).isFalse();
  }

  @Test
  void a_delivered_letter_has_the_status_sent() {
    PostResult posted = mail.post(letter("ann", "bob", "1", "hi"), true);
    mail.get(client -> client.delivered(REALM, "bob", List.of(posted.sequence())));

    assertThat(statuses(history(500))).containsExactly(Status.SENT);
  }

  @Test
  void paging_by_time_misses_no_letter_of_the_same_millisecond() {
    mail.postAll(letters("bob", 10), false, 200);

    List<String> seen = new ArrayList<>();
    long before = Long.MAX_VALUE;
    boolean more = true;
    while (more) {
      LetterPage page = history(before, null, 3);
      page.letters().forEach(letter -> seen.add(letter.hash()));
      before = page.letters().getLast().timeMs();
      more = page.more();
    }
    assertThat(seen).containsExactly("h9", "h8", "h7", "h6", "h5", "h4", "h3", "h2", "h1", "h0");
  }

  @Test
  void pages_by_time_and_id_miss_no_letter_when_the_clock_went_back() {
    mail.post(letter("ann", "bob", "h", "hi"), false);
    mail.now.addAndGet(-3_600_000);
    mail.postAll(letters("bob", 10), false, 200);
    assertThat(history(500).letters()).extracting(Kept::timeMs).containsOnly(RecordFactory.NOW);

    List<String> seen = new ArrayList<>();
    LetterPage page = history(Long.MAX_VALUE, null, 3);
    while (true) {
      page.letters().forEach(letter -> seen.add(letter.hash()));
      if (!page.more()) {
        break;
      }
      Kept last = page.letters().getLast();
      page = history(last.timeMs(), last.id(), 3);
    }
    assertThat(seen).hasSize(11).doesNotHaveDuplicates();
  }

  @Test
  void a_history_that_became_too_long_loses_its_oldest_letters() {
    mail.postAll(letters("bob", 19), true, 200);

    assertThat(history(500).letters())
        .extracting(Kept::hash)
        .hasSize(16)
        .startsWith("h18")
        .endsWith("h3");
    assertThat(mail.waiting("bob")).hasSize(16);
    assertThat(mail.post(letters("bob", 1).getFirst(), true).kind()).isEqualTo(Kind.KEPT);
  }

  @Test
  void a_clock_that_jumped_deletes_neither_letters_nor_the_log() throws Exception {
    mail.postAll(letters("bob", 5), true, 200);
    mail.close();
    mail.now.addAndGet(Duration.ofDays(400).toMillis());
    try (Database database = Database.open(mail.options.store(), MailColumn.LAYOUT)) {
      InstantSource clock = () -> Instant.ofEpochMilli(mail.now.get());
      ExpiryClock expiryClock =
          new ExpiryClock(database, clock, () -> 0, 0, new StoreHealth().warnings());
      MailWrites writes =
          new MailWrites(database, mail.options, clock, expiryClock, UUID::randomUUID);
      assertThat(writes.expire(100)).isZero();
      assertThat(writes.expireLog()).isFalse();
      assertThat(rows(database, MailColumn.LOG)).isEqualTo(5);
      writes.close();
    }
    mail = new TestMail(vertx, mail.options);
    assertThat(mail.waiting("bob")).hasSize(5);
  }

  @Test
  void a_letter_from_a_clock_that_was_ahead_holds_nothing_up() throws Exception {
    long years = Duration.ofDays(3_650).toMillis();
    mail.now.addAndGet(years);
    mail.jumped.addAndGet(years);
    mail.post(letter("ann", "bob", "early", "early"), true);
    mail.now.addAndGet(-years);
    mail.jumped.addAndGet(-years);
    PostResult next = mail.post(letter("ann", "bob", "next", "next"), true);
    assertThat(next.timeMs()).isEqualTo(mail.now.get());
    mail.close();
    mail.now.addAndGet(Duration.ofDays(370).toMillis());
    try (Database database = Database.open(mail.options.store(), MailColumn.LAYOUT)) {
      MailWrites writes =
          new MailWrites(
              database,
              mail.options,
              () -> Instant.ofEpochMilli(mail.now.get()),
              mail.confirmedClock(database),
              UUID::randomUUID);
      assertThat(writes.expire(100)).isEqualTo(2);
      writes.expireLog();
      assertThat(rows(database, MailColumn.LOG)).isZero();
      writes.close();
    }
    mail = new TestMail(vertx, mail.options);
  }

  @Test
  void expired_letters_are_deleted_with_all_their_rows() throws Exception {
    mail.postAll(letters("bob", 5), true, 200);
    mail.postAll(letters("carl", 5), false, 200);
    mail.close();
    mail.now.addAndGet(Duration.ofDays(31).toMillis());

    try (Database database = Database.open(mail.options.store(), MailColumn.LAYOUT)) {
      MailWrites writes =
          new MailWrites(
              database,
              mail.options,
              () -> Instant.ofEpochMilli(mail.now.get()),
              mail.confirmedClock(database),
              UUID::randomUUID);
      assertThat(writes.expire(3)).isEqualTo(3);
      assertThat(writes.expire(100)).isEqualTo(7);
      assertThat(writes.expire(100)).isZero();
      for (MailColumn column :
          List.of(
              MailColumn.LETTERS,
              MailColumn.QUEUE,
              MailColumn.CONVERSATIONS,
              MailColumn.REPEATS,
              MailColumn.COUNTERS)) {
        assertThat(rows(database, column)).as(column.name()).isZero();
      }
      writes.close();
    }
    mail = new TestMail(vertx, mail.options);
    assertThat(mail.waiting("bob")).isEmpty();
  }

  @Test
  void the_last_value_of_a_name_survives_a_restart() {
    mail.get(client -> client.setValue(REALM, "bob", bytes("old")));
    mail.get(client -> client.setValue(REALM, "bob", bytes("new")));
    mail.restart();

    Optional<Bytes> known = mail.get(client -> client.value(REALM, "bob"));
    Optional<Bytes> elsewhere = mail.get(client -> client.value("signaling", "bob"));
    assertThat(known).contains(bytes("new"));
    assertThat(elsewhere).isEmpty();
  }

  @Test
  void the_least_recently_set_name_is_evicted() {
    for (String name : List.of("a", "b", "c", "a", "d", "e")) {
      mail.get(client -> client.setValue(REALM, name, bytes(name)));
    }

    assertThat(knownOf("a", "b", "c", "d", "e")).containsExactly("a", "d", "e");
  }

  @Test
  void a_name_with_queued_letters_is_not_evicted_for_names_without_any() {
    mail.get(client -> client.setValue(REALM, "bob", bytes("pin")));
    mail.post(letter("ann", "bob", "h", "hi"), true);
    for (int i = 0; i < 20; i++) {
      String name = "squatter " + i;
      mail.get(client -> client.setValue(REALM, name, bytes(name)));
    }

    assertThat(knownOf("bob")).containsExactly("bob");
    assertThat(knownOf("squatter 17", "squatter 18", "squatter 19")).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource(Durability.class)
  void a_letter_is_kept_with_every_durability(Durability durability) {
    mail.close();
    mail =
        new TestMail(
            vertx,
            MailOptions.at(
                data,
                OptionsEditor.with(StoreOptions.at(data), "durability", durability),
                TestMail.SIGNER));

    assertThat(mail.post(letter("ann", "bob", "h", "hi"), true).kind()).isEqualTo(Kind.KEPT);
  }

  @Test
  void a_full_disk_refuses_letters_answers_queries_and_recovers() {
    mail.post(letter("ann", "bob", "h", "hi"), true);
    mail.close();
    mail = new TestMail(vertx, full(Long.MAX_VALUE));
    Future<PostResult> refused =
        mail.ask(client -> client.post(letter("ann", "bob", "i", "hi"), true, 200));

    assertThat(Refusal.of(Wait.failure(refused))).isEqualTo(Refusal.DISK_FULL);
    assertThat(mail.get(client -> client.stats()).writable()).isFalse();
    assertThat(mail.waiting("bob")).containsExactly("hi");
    mail.close();
    mail = new TestMail(vertx, full(0));
    assertThat(mail.post(letter("ann", "bob", "i", "hi"), true).kind()).isEqualTo(Kind.KEPT);
  }

  @Test
  void letters_above_the_queue_limit_are_refused_and_the_rest_is_stored() {
    byte[] large = new byte[1 << 20];
    Letter letter = new Letter(REALM, "ann", "bob", "", Bytes.of(large));
    List<Future<PostResult>> posted = new ArrayList<>();
    mail.get(client -> {
      for (int i = 0; i < 40; i++) {
        posted.add(client.post(letter, false, 200));
      }
      return Future.join(posted).otherwiseEmpty();
    });

    assertThat(posted)
        .allSatisfy(one -> assertThat(Refusal.of(one.cause())).isEqualTo(Refusal.OVERLOADED));
    assertThat(mail.post(letter, false).kind()).isEqualTo(Kind.KEPT);
  }

  @Test
  void names_with_invalid_unicode_are_refused() {
    assertThatThrownBy(() -> letter("\ud800", "bob", "h", "hi"))
        .isInstanceOf(MalformedException.class);
    assertThatThrownBy(() -> letter("ann", "b".repeat(4097), "h", "hi"))
        .isInstanceOf(MalformedException.class);
  }

  @Test
  void statistics_match_the_stored_letters() {
    mail.postAll(letters("bob", 3), true, 200);

    MailStats stats = mail.get(client -> client.stats());
    assertThat(stats.letters()).isEqualTo(3);
    assertThat(stats.waiting()).isEqualTo(3);
    assertThat(stats.logged()).isEqualTo(3);
    assertThat(stats.writable()).isTrue();
  }

  private MailOptions full(long minFree) {
    StoreOptions store = mail.options.store();
    return new MailOptions(
        OptionsEditor.with(store, "minFreeDiskBytes", minFree),
        mail.options.keepLetters(),
        mail.options.keepLog(),
        1_000,
        16,
        3,
        TestMail.SIGNER);
  }

  private List<String> knownOf(String... names) {
    return List.of(names).stream()
        .filter(name -> mail.get(client -> client.value(REALM, name)).isPresent())
        .toList();
  }

  private long count(MailColumn column) {
    mail.close();
    try (Database database = Database.openReadOnly(mail.options.store(), MailColumn.LAYOUT)) {
      return rows(database, column);
    } finally {
      mail = new TestMail(vertx, mail.options);
    }
  }

  private static long rows(Database database, MailColumn column) {
    long count = 0;
    try (RocksIterator rows = database.scan(column)) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        count++;
      }
    }
    return count;
  }

  private LetterPage history(int limit) {
    return history(Long.MAX_VALUE, null, limit);
  }

  private LetterPage history(long before, String beforeId, int limit) {
    return mail.get(client -> client.history(REALM, "ann", "bob", before, beforeId, limit));
  }

  private static List<Status> statuses(LetterPage page) {
    return page.letters().stream().map(Kept::status).toList();
  }

  private static List<Kind> kinds(List<PostResult> posted) {
    return posted.stream().map(PostResult::kind).toList();
  }

  private static List<Long> sequences(List<WaitingLetter> waiting) {
    return waiting.stream().map(WaitingLetter::sequence).toList();
  }

  private static List<Letter> letters(String to, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> letter("ann", to, "h" + i, "letter " + i))
        .toList();
  }
}
