package dev.parley.compat.demos.mail;

import dev.parley.compat.demos.mail.SignedCheckpoint.Signer;
import dev.parley.node.store.db.StoreOptions;
import java.nio.file.Path;
import java.time.Duration;

/// Options of the mail, the store of the Demos servers.
///
/// @param store directory, durability and queue limit
/// @param keepLetters how long messages are kept, waiting or in the history
/// @param keepLog how long the audit log is kept; [Duration#ZERO] to keep it forever
/// @param boxLimit the most messages in a recipient's queue
/// @param conversationLimit the most messages in the history of two users; beyond this limit, the
///   oldest are deleted
/// @param nameLimit the most names with a value in a realm
/// @param signer signs the audit log
public record MailOptions(
    StoreOptions store,
    Duration keepLetters,
    Duration keepLog,
    int boxLimit,
    int conversationLimit,
    int nameLimit,
    Signer signer) {

  public static final Duration DEFAULT_KEEP_LETTERS = Duration.ofDays(30);
  public static final Duration DEFAULT_KEEP_LOG = Duration.ofDays(365);
  public static final int DEFAULT_BOX_LIMIT = 1_000;
  public static final int DEFAULT_CONVERSATION_LIMIT = 10_000;
  public static final int DEFAULT_NAME_LIMIT = 100_000;

  private static final long CACHE_BYTES = 64L << 20;
  private static final long WRITE_BUFFER_BYTES = 32L << 20;
  private static final int READERS = 2;

  public static Path directory(Path data) {
    return data.resolve("demos");
  }

  /// The defaults under `data`, with the disk settings of `records`.
  public static MailOptions at(Path data, StoreOptions records, Signer signer) {
    StoreOptions store =
        new StoreOptions(
            directory(data),
            records.durability(),
            records.flushInterval(),
            records.queueLimit(),
            READERS,
            CACHE_BYTES,
            WRITE_BUFFER_BYTES,
            records.minFreeDiskBytes(),
            DEFAULT_KEEP_LETTERS,
            records.files(),
            records.maxReplayBytes(),
            null);
    return new MailOptions(
        store,
        DEFAULT_KEEP_LETTERS,
        DEFAULT_KEEP_LOG,
        DEFAULT_BOX_LIMIT,
        DEFAULT_CONVERSATION_LIMIT,
        DEFAULT_NAME_LIMIT,
        signer);
  }

  public MailOptions withTimes(Duration keepLetters, Duration keepLog) {
    return new MailOptions(
        store, keepLetters, keepLog, boxLimit, conversationLimit, nameLimit, signer);
  }

  public MailOptions withLimits(int boxLimit, int conversationLimit, int nameLimit) {
    return new MailOptions(
        store, keepLetters, keepLog, boxLimit, conversationLimit, nameLimit, signer);
  }
}
