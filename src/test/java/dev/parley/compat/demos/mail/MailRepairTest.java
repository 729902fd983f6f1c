package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.TestMail.REALM;
import static dev.parley.compat.demos.mail.TestMail.letter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.ExpectedErrors;
import dev.parley.OwnJvm;
import dev.parley.compat.demos.bus.Letter;
import dev.parley.compat.demos.bus.MailStats;
import dev.parley.compat.demos.bus.PostResult;
import dev.parley.compat.demos.bus.WaitingLetter;
import dev.parley.node.bus.Warning;
import dev.parley.node.store.DamagedFiles;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The mail of the Demos servers after accidents.
@ExtendWith(VertxExtension.class)
@OwnJvm("it damages a database, and an error in RocksDB ends the JVM")
@ExpectedErrors({"is damaged", "messages are missing"})
class MailRepairTest {

  private static final int LETTERS = 300;

  @TempDir Path data;

  private Vertx vertx;
  private MailOptions options;

  @BeforeEach
  void fill(Vertx vertx) {
    this.vertx = vertx;
    options = TestMail.options(data);
  }

  private static List<Letter> letters(String hash) {
    List<Letter> letters = new ArrayList<>();
    for (int i = 0; i < LETTERS; i++) {
      letters.add(letter("ann", "bob", hash.isEmpty() ? "" : hash + i, "letter " + i));
    }
    return letters;
  }

  @ParameterizedTest
  @ValueSource(strings = {"CURRENT", "CURRENT|MANIFEST-.*"})
  void queued_letters_are_restored_when_files_are_missing(String files) {
    try (TestMail mail = new TestMail(vertx, options)) {
      mail.postAll(letters(""), true, 1_000);
      mail.postAll(letters("h"), false, 1_000);
    }
    DamagedFiles.delete(options.store().directory(), files);

    assertThat(Mail.repair(options.store(), false, _ -> {})).isTrue();
    try (TestMail mail = new TestMail(vertx, options)) {
      List<WaitingLetter> waiting = mail.get(client -> client.waiting(REALM, "bob", 0, 500));
      assertThat(waiting).hasSize(LETTERS);
      List<Long> sequences = waiting.stream().map(WaitingLetter::sequence).toList();
      mail.get(client -> client.delivered(REALM, "bob", sequences));
      assertThat(mail.waiting("bob")).isEmpty();
      assertThat(mail.post(letters("h").get(7), true).kind()).isEqualTo(PostResult.Kind.REPEATED);
      assertThat(mail.get(client -> client.stats()).logged()).isEqualTo(2 * LETTERS);
    }
  }

  @Test
  void delivered_letters_stay_delivered_if_the_database_can_be_opened() {
    try (TestMail mail = new TestMail(vertx, options)) {
      mail.postAll(letters(""), true, 1_000);
      mail.restart();
      List<WaitingLetter> waiting = mail.get(client -> client.waiting(REALM, "bob", 0, 100));
      List<Long> sequences = waiting.stream().map(WaitingLetter::sequence).toList();
      mail.get(client -> client.delivered(REALM, "bob", sequences));
    }

    assertThat(Mail.repair(options.store(), true, _ -> {})).isTrue();
    try (TestMail mail = new TestMail(vertx, options)) {
      assertThat(mail.waiting("bob")).hasSize(LETTERS - 100);
    }
  }

  @Test
  void letters_behind_damage_in_the_log_are_posted_again() {
    Path killed = data.resolve("killed").resolve("demos");
    try (TestMail mail = new TestMail(vertx, options)) {
      letters("").forEach(letter -> mail.post(letter, true));
      DamagedFiles.killed(options.store().directory(), killed);
    }
    Path log = DamagedFiles.files(killed, ".*\\.log").getFirst();
    DamagedFiles.alter(log, (int) log.toFile().length() / 2);

    try (TestMail mail = new TestMail(vertx, TestMail.options(data.resolve("killed")))) {
      assertThat(mail.waiting("bob")).hasSize(199);
      MailStats stats = mail.get(client -> client.stats());
      assertThat(stats.warnings())
          .extracting(Warning::code)
          .containsExactly(Warning.Code.RECORDS_MISSING);
    }
  }
}
