package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CHECKPOINTS;
import static dev.parley.compat.demos.mail.MailColumn.LOG;
import static dev.parley.compat.demos.mail.MailColumn.LOG_START;
import static dev.parley.compat.demos.mail.TestMail.letter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.parley.base.Digests;
import dev.parley.compat.demos.mail.AuditLog.Head;
import dev.parley.compat.demos.mail.SignedCheckpoint.Kind;
import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.node.store.RecordFactory;
import dev.parley.node.store.db.Database;
import dev.parley.protocol.Bytes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

/// Somebody who can write the node's files, and does not have its key, changes the log.
@Tag("slow")
class AuditLogTamperingAttackTest {

  /// Each was posted alone, and so is signed alone.
  private static final int ENTRIES = 9;

  /// What the attacker signs with.
  private static final Signer OTHER =
      new Signer(TestMail.SIGNER.key(), _ -> new byte[AuditEntry.HASH]);

  @TempDir Path data;

  private Database database;
  private Head end;

  @BeforeEach
  void fill() throws RocksDBException {
    database = Database.open(TestMail.options(data).store(), MailColumn.LAYOUT);
    AuditLogWriter log = new AuditLogWriter(database, TestMail.SIGNER);
    try (MailBatch batch = new MailBatch(database)) {
      for (int i = 1; i <= ENTRIES; i++) {
        byte[] content = Digests.sha256(new byte[] {(byte) i});
        log.append(batch, RecordFactory.NOW + i, letter("ann", "bob", "", "hi"), content);
        log.signCheckpoint(batch);
        batch.write();
        log.commit();
        batch.clear();
      }
    }
    end = verify(null, new ArrayList<>()).end();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void an_untouched_log_has_no_problems() {
    assertThat(problems()).isEmpty();
    assertThat(end.sequence()).isEqualTo(ENTRIES);
  }

  @ParameterizedTest
  @CsvSource({"time", "realm", "from", "to", "content", "hash"})
  void a_changed_field_is_found_and_its_entry_named(String field) throws RocksDBException {
    write(changed(entry(5), field, entry(5).hash()));

    assertThat(problems()).contains("entry 5 was altered: its hash is not that of its content");
  }

  @Test
  void a_changed_entry_with_a_recomputed_hash_is_detected() throws RocksDBException {
    AuditEntry changed = changed(entry(5), "to", entry(5).hash());
    write(changed(changed, "none", Bytes.of(changed.hashAfter(entry(4).hash().view()))));

    assertThat(problems())
        .containsExactly(
            "entries 5 to 5 are not what the node signed",
            "entry 6 was altered: its hash is not that of its content");
  }

  @Test
  void a_recomputed_chain_does_not_match_the_signature_of_the_node() throws RocksDBException {
    Bytes previous = entry(4).hash();
    for (long i = 5; i <= ENTRIES; i++) {
      AuditEntry changed = i == 5 ? changed(entry(i), "from", previous) : entry(i);
      previous = Bytes.of(changed.hashAfter(previous.view()));
      write(changed(changed, "none", previous));
    }

    assertThat(problems())
        .hasSize(5)
        .first()
        .isEqualTo("entries 5 to 5 are not what the node signed");
  }

  @Test
  void a_forged_signature_is_found() throws RocksDBException {
    AuditEntry next = entry(ENTRIES);
    byte[] previous = next.hash().view();
    AuditEntry forged =
        AuditEntry.after(
            previous, ENTRIES + 1, 1, next.realm(), "eve", "bob", next.content().view());
    write(forged);
    assertThat(problems()).containsExactly("entries 10 to 10 were never signed");

    SignedCheckpoint checkpoint =
        SignedCheckpoint.sign(Kind.END, forged.sequence(), 1, forged.hash(), OTHER);
    put(CHECKPOINTS, MailKeys.sequence(forged.sequence()), checkpoint.encode());
    assertThat(problems()).containsExactly("the signature at entry 10 is not right");
  }

  @Test
  void a_removed_entry_is_detected() throws RocksDBException {
    put(LOG, MailKeys.sequence(5), null);

    assertThat(problems())
        .containsExactly("entry 5 is missing", "entries 5 to 5 are not what the node signed");
  }

  @Test
  void removed_first_entries_are_detected() throws RocksDBException {
    for (long i = 1; i <= 3; i++) {
      put(LOG, MailKeys.sequence(i), null);
      put(CHECKPOINTS, MailKeys.sequence(i), null);
    }

    assertThat(problems()).containsExactly("entries 1 to 3 are missing");
  }

  @Test
  void a_checkpoint_signature_cannot_be_reused_as_the_start_of_the_log() throws RocksDBException {
    SignedCheckpoint signed = checkpoint(3);
    removed_first_entries_are_detected();
    put(LOG_START, AuditLogWriter.SINGLE_ROW_KEY, signed.encode());

    assertThat(problems()).containsExactly("the signature at entry 3 is not right");
  }

  @Test
  void swapped_entries_are_detected() throws RocksDBException {
    byte[] five = entry(5).encode();
    byte[] six = entry(6).encode();
    put(LOG, MailKeys.sequence(5), six);
    put(LOG, MailKeys.sequence(6), five);

    assertThat(problems())
        .contains(
            "entry 5 was altered: its hash is not that of its content",
            "entry 6 was altered: its hash is not that of its content");
  }

  @Test
  void a_truncated_log_is_detected() throws RocksDBException {
    put(LOG, MailKeys.sequence(8), null);
    put(LOG, MailKeys.sequence(9), null);

    assertThat(problems())
        .containsExactly("entries 8 to 9 are missing at the end: the node signed them");
  }

  @Test
  void truncated_log_is_detected_with_a_saved_checkpoint() throws RocksDBException {
    for (long i = 8; i <= 9; i++) {
      put(LOG, MailKeys.sequence(i), null);
      put(CHECKPOINTS, MailKeys.sequence(i), null);
    }

    assertThat(problems()).isEmpty();
    List<String> problems = new ArrayList<>();
    verify(end, problems);
    assertThat(problems).containsExactly("entry 9 was noted, and the log ends before it");
  }

  @Test
  void swapped_signatures_are_detected() throws RocksDBException {
    put(CHECKPOINTS, MailKeys.sequence(6), checkpoint(5).encode());

    assertThat(problems()).containsExactly("the signature at entry 6 belongs to another entry");
  }

  @Test
  void unreadable_entries_are_named() throws RocksDBException {
    put(LOG, MailKeys.sequence(5), new byte[] {1, 2, 3});
    put(CHECKPOINTS, MailKeys.sequence(7), new byte[] {1});

    assertThat(problems())
        .contains(
            "entry 5 was altered: it cannot be read",
            "the signature at entry 7 was altered: it cannot be read");
  }

  private static AuditEntry changed(AuditEntry entry, String field, Bytes hash) {
    return new AuditEntry(
        entry.sequence(),
        field.equals("time") ? entry.timeMs() + 1 : entry.timeMs(),
        field.equals("realm") ? "l2ps:two" : entry.realm(),
        field.equals("from") ? "eve" : entry.from(),
        field.equals("to") ? "eve" : entry.to(),
        field.equals("content") ? Bytes.of(new byte[32]) : entry.content(),
        field.equals("hash") ? Bytes.of(new byte[32]) : hash);
  }

  private AuditEntry entry(long sequence) {
    byte[] key = MailKeys.sequence(sequence);
    return AuditEntry.decode(key, database.get(LOG, key));
  }

  private SignedCheckpoint checkpoint(long sequence) {
    return SignedCheckpoint.decode(database.get(CHECKPOINTS, MailKeys.sequence(sequence)));
  }

  private void write(AuditEntry entry) throws RocksDBException {
    put(LOG, MailKeys.sequence(entry.sequence()), entry.encode());
  }

  private void put(MailColumn column, byte[] key, byte[] value) throws RocksDBException {
    if (value == null) {
      database.rocks().delete(database.handle(column), key);
    } else {
      database.rocks().put(database.handle(column), key, value);
    }
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    verify(null, problems);
    return problems;
  }

  private AuditLog.Summary verify(Head noted, List<String> problems) {
    return new AuditLog(database).verify(TestMail::objection, noted, problems::add);
  }
}
