package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.TestMail.letter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.LetterPage;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.protocol.Bytes;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class AuditLogTest {

  @TempDir Path data;

  private TestMail mail;

  @BeforeEach
  void open(Vertx vertx) {
    mail = new TestMail(vertx, TestMail.options(data));
  }

  @AfterEach
  void close() {
    mail.close();
  }

  @Test
  void an_entry_has_sender_recipient_time_and_content_hash() throws Exception {
    PostResult posted = mail.post(letter("ann", "bob", "h", "hi"), true);

    AuditEntry entry = entries().getFirst();
    byte[] content =
        MessageDigest.getInstance("SHA-256").digest("hi".getBytes(StandardCharsets.UTF_8));
    assertThat(entry)
        .isEqualTo(
            new AuditEntry(
                posted.sequence(),
                posted.timeMs(),
                TestMail.REALM,
                "ann",
                "bob",
                Bytes.of(content),
                entry.hash()));
  }

  @Test
  void exactly_the_stored_letters_have_entries_in_order() {
    Letter first = letter("ann", "bob", "1", "1");
    mail.postAll(List.of(first, first, letter("ann", "bob", "1", "conflicting")), true, 200);
    mail.postAll(List.of(letter("ann", "carl", "2", "over quota")), true, 1);
    mail.post(letter("ann", "dora", "", "live"), false);

    assertThat(entries()).extracting(AuditEntry::to).containsExactly("bob", "dora");
    assertThat(entries()).extracting(AuditEntry::sequence).containsExactly(1L, 2L);
  }

  @Test
  void letters_of_one_batch_share_a_signature() {
    mail.postAll(letters(50), false, 200);

    assertThat(verify().checkpoints()).isLessThan(50);
    assertThat(verify().entries()).isEqualTo(50);
  }

  @Test
  void the_log_continues_after_a_restart() {
    mail.postAll(letters(3), false, 200);
    mail.restart();
    mail.post(letter("ann", "bob", "x", "x"), false);

    AuditLog.Summary summary = verify();
    assertThat(summary.problems()).isZero();
    assertThat(summary.end().sequence()).isEqualTo(4);
  }

  @Test
  void history_names_the_entry_of_each_letter() {
    mail.post(letter("ann", "bob", "h", "hi"), false);

    LetterPage page =
        mail.get(client -> client.history(TestMail.REALM, "bob", "ann", Long.MAX_VALUE, null, 10));
    assertThat(page.letters().getFirst().record()).isEqualTo(entries().getFirst().hash());
  }

  @Test
  void reading_respects_the_start_and_the_limit() {
    mail.postAll(letters(10), false, 200);
    List<Long> read = new ArrayList<>();
    try (AuditLog log = AuditLog.open(mail.options.store().directory())) {
      log.read(4, entry -> read.add(entry.sequence()) && read.size() < 3);
    }

    assertThat(read).containsExactly(4L, 5L, 6L);
  }

  @Test
  void old_entries_expire_and_the_rest_still_verifies() throws Exception {
    mail.postAll(letters(5), false, 200);
    mail.now.addAndGet(Duration.ofDays(200).toMillis());
    mail.post(letter("ann", "bob", "young", "young"), false);
    mail.close();
    mail.now.addAndGet(Duration.ofDays(200).toMillis());
    try (Database database = Database.open(mail.options.store(), MailColumn.LAYOUT)) {
      MailWrites writes =
          new MailWrites(
              database,
              mail.options,
              () -> Instant.ofEpochMilli(mail.now.get()),
              mail.confirmedClock(database),
              UUID::randomUUID);
      assertThat(writes.expireLog()).isFalse();
      assertThat(writes.expireLog()).isFalse();
      writes.close();
    }

    AuditLog.Summary summary = verify();
    assertThat(summary.problems()).isZero();
    assertThat(summary.start()).isEqualTo(5);
    assertThat(entries()).extracting(AuditEntry::sequence).containsExactly(6L);
    mail = new TestMail(mail.vertx, mail.options);
    assertThat(mail.post(letter("ann", "bob", "next", "next"), false).sequence()).isEqualTo(7);
  }

  @Test
  void a_fully_expired_log_continues_its_numbering() throws Exception {
    mail.postAll(letters(5), false, 200);
    mail.close();
    mail.now.addAndGet(Duration.ofDays(400).toMillis());
    try (Database database = Database.open(mail.options.store(), MailColumn.LAYOUT)) {
      new AuditLogWriter(database, TestMail.SIGNER).removeBefore(mail.now.get(), mail.now.get());
    }
    mail = new TestMail(mail.vertx, mail.options);
    mail.post(letter("ann", "bob", "next", "next"), false);

    assertThat(entries()).extracting(AuditEntry::sequence).containsExactly(6L);
    assertThat(verify().problems()).isZero();
  }

  @Test
  void a_missing_log_is_reported() {
    assertThatThrownBy(() -> AuditLog.open(data.resolve("nothing")))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("there is no database in");
  }

  private List<AuditEntry> entries() {
    List<AuditEntry> entries = new ArrayList<>();
    try (AuditLog log = AuditLog.open(mail.options.store().directory())) {
      log.read(0, entries::add);
    }
    return entries;
  }

  private AuditLog.Summary verify() {
    try (AuditLog log = AuditLog.open(mail.options.store().directory())) {
      return log.verify(TestMail::objection, null, _ -> {});
    }
  }

  private static List<Letter> letters(int count) {
    return IntStream.range(0, count).mapToObj(i -> letter("ann", "bob", "h" + i, "hi")).toList();
  }
}
