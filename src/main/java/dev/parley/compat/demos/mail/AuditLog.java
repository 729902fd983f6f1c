package dev.parley.compat.demos.mail;

import static dev.parley.compat.demos.mail.MailColumn.CHECKPOINTS;
import static dev.parley.compat.demos.mail.MailColumn.LOG;

import dev.parley.compat.demos.mail.SignedCheckpoint.Kind;
import dev.parley.node.store.db.Database;
import dev.parley.node.store.db.StoreException;
import dev.parley.node.store.db.StoreOptions;
import dev.parley.node.store.rows.Keys;
import dev.parley.protocol.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/// Reads the audit log of the Demos servers, also of a running node, and detects tampering.
public final class AuditLog implements AutoCloseable {

  public interface Signatures {
    /// Returns what is wrong with a signature, null if it is valid.
    @Nullable String findError(Bytes signer, byte[] message, byte[] signature);
  }

  /// An audit log head that an operator has recorded, to detect later truncation.
  public record Head(long sequence, Bytes hash) {}

  /// The result of a verification.
  ///
  /// @param entries the number of entries
  /// @param start the last entry that was removed because of its age; 0 for none
  /// @param end the last entry; an operator notes it to find out later whether entries were cut off
  /// @param checkpoints the number of signatures
  /// @param problems the number of problems
  public record Summary(long entries, long start, Head end, long checkpoints, long problems) {}

  /// The number of attempts to open the log, which can fail while a running node replaces files.
  private static final int ATTEMPTS = 5;

  private final Database database;

  AuditLog(Database database) {
    this.database = database;
  }

  /// Opens the log for reading.
  ///
  /// @param directory of the mail, see [MailOptions#directory]
  public static AuditLog open(Path directory) {
    StoreOptions options = StoreOptions.at(directory);
    for (int attempt = 1; ; attempt++) {
      try {
        return new AuditLog(Database.openReadOnly(options, MailColumn.LAYOUT));
      } catch (StoreException e) {
        if (attempt == ATTEMPTS || e.getCause() == null) {
          throw e;
        }
        pause();
      }
    }
  }

  private static void pause() {
    try {
      Thread.sleep(Duration.ofMillis(100).toMillis());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /// Reads the entries from a number on, until the listener returns false.
  public void read(long from, Predicate<AuditEntry> listener) {
    try (RocksIterator rows = database.scanOnce(LOG)) {
      rows.seek(MailKeys.sequence(Math.max(0, from)));
      while (rows.isValid() && listener.test(AuditEntry.decode(rows.key(), rows.value()))) {
        rows.next();
      }
    }
  }

  /// Verifies the audit log's hash chain and all its signatures.
  ///
  /// @param noted an earlier head, which the log must still contain
  /// @param problems receives a description of each problem
  public Summary verify(Signatures signatures, @Nullable Head noted, Consumer<String> problems) {
    return new Verification(signatures, noted, problems).run();
  }

  @Override
  public void close() {
    database.close();
  }

  private final class Verification {

    private final Signatures signatures;
    private final @Nullable Head noted;
    private final Consumer<String> listener;
    private final SignedCheckpoint start = AuditLogWriter.loadStart(database);
    private long entries;
    private long checkpoints;
    private long problems;
    private Head last = new Head(start.sequence(), start.hash());

    /// The last entry that is covered by a signature.
    private long signed = start.sequence();

    Verification(Signatures signatures, @Nullable Head noted, Consumer<String> listener) {
      this.signatures = signatures;
      this.noted = noted;
      this.listener = listener;
    }

    Summary run() {
      if (start.sequence() > 0) {
        check(start, Kind.START);
      }
      try (RocksIterator rows = database.scanOnce(LOG);
          RocksIterator signing = database.scanOnce(CHECKPOINTS)) {
        byte[] first = MailKeys.sequence(start.sequence() + 1);
        signing.seek(first);
        for (rows.seek(first); rows.isValid(); rows.next()) {
          entry(rows.key(), rows.value());
          while (signing.isValid() && Keys.longAt(signing.key(), 0) <= last.sequence()) {
            checkpoint(signing.key(), signing.value());
            signing.next();
          }
        }
        end(signing);
      }
      if (noted != null && noted.sequence() > last.sequence()) {
        report("entry " + noted.sequence() + " was noted, and the log ends before it");
      }
      return new Summary(entries, start.sequence(), last, checkpoints, problems);
    }

    private void entry(byte[] key, byte[] value) {
      long sequence = Keys.longAt(key, 0);
      long expected = last.sequence() + 1;
      entries++;
      if (sequence != expected) {
        report(missing(expected, sequence - 1));
      }
      AuditEntry entry;
      try {
        entry = AuditEntry.decode(key, value);
      } catch (RuntimeException _) {
        report("entry " + sequence + " was altered: it cannot be read");
        last = new Head(sequence, Bytes.of(new byte[AuditEntry.HASH]));
        return;
      }
      boolean follows = Arrays.equals(entry.hashAfter(last.hash().view()), entry.hash().view());
      if (sequence == expected && !follows) {
        report("entry " + sequence + " was altered: its hash is not that of its content");
      }
      if (noted != null && noted.sequence() == sequence && !noted.hash().equals(entry.hash())) {
        report("entry " + sequence + " is not the one that was noted");
      }
      last = new Head(sequence, entry.hash());
    }

    private void checkpoint(byte[] key, byte[] value) {
      long sequence = Keys.longAt(key, 0);
      checkpoints++;
      SignedCheckpoint checkpoint;
      try {
        checkpoint = SignedCheckpoint.decode(value);
      } catch (RuntimeException _) {
        report("the signature at entry " + sequence + " was altered: it cannot be read");
        return;
      }
      check(checkpoint, Kind.END);
      if (checkpoint.sequence() != sequence) {
        report("the signature at entry " + sequence + " belongs to another entry");
      } else if (sequence != last.sequence() || !checkpoint.hash().equals(last.hash())) {
        report("entries " + (signed + 1) + " to " + sequence + " are not what the node signed");
      }
      signed = Math.max(signed, sequence);
    }

    private void check(SignedCheckpoint checkpoint, Kind kind) {
      byte[] signature = checkpoint.signature().view();
      String objection =
          signatures.findError(checkpoint.signer(), checkpoint.message(kind), signature);
      if (objection != null) {
        report("the signature at entry " + checkpoint.sequence() + " " + objection);
      }
    }

    private void end(RocksIterator signing) {
      long beyond = 0;
      for (; signing.isValid(); signing.next()) {
        beyond = Keys.longAt(signing.key(), 0);
      }
      if (beyond > 0) {
        report(missing(last.sequence() + 1, beyond) + " at the end: the node signed them");
      } else if (signed < last.sequence()) {
        report("entries " + (signed + 1) + " to " + last.sequence() + " were never signed");
      }
    }

    private static String missing(long from, long to) {
      return from == to
          ? "entry " + from + " is missing"
          : "entries " + from + " to " + to + " are missing";
    }

    private void report(String problem) {
      problems++;
      listener.accept(problem);
    }
  }
}
