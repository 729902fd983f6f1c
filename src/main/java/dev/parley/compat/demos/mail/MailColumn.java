package dev.parley.compat.demos.mail;

import dev.parley.node.store.db.DatabaseLayout;
import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.List;

/** The mail store's column families; see {@link MailKeys} for their keys. */
enum MailColumn implements Family {
  /** {@code sequence[8]} to {@link LetterRow}. */
  LETTERS(0),
  /** {@code box[20] sequence[8]} of a waiting message to {@code sender[20] history[1]}. */
  QUEUE(MailKeys.NAME),
  /** {@code pair[20] time[8] id[16]} of a message with history to {@code sequence[8]}. */
  CONVERSATIONS(MailKeys.NAME),
  /** {@code repeat[20]} to {@code sequence[8]}: finds a message by the sender's hash. */
  REPEATS(0),
  /** See {@link MailBatch.Counted}. */
  COUNTERS(0),
  /** {@code realm[20] box[20]} to {@code order[8] value}: the value of a name. */
  VALUES(0),
  /** {@code realm[20] order[8]} to {@code box[20]}: names by the age of their values. */
  VALUES_BY_AGE(MailKeys.NAME),
  /** {@code sequence[8]} to {@link AuditEntry}. */
  LOG(0),
  /** {@code sequence[8]} of the last covered entry to {@link SignedCheckpoint}. */
  CHECKPOINTS(0),
  /** The {@link SignedCheckpoint} before the first remaining entry, under an empty key. */
  LOG_START(0);

  static final DatabaseLayout LAYOUT = new DatabaseLayout(0x4d000001, List.of(values()));

  private final int prefixLength;

  MailColumn(int prefixLength) {
    this.prefixLength = prefixLength;
  }

  @Override
  public int prefixLength() {
    return prefixLength;
  }
}
