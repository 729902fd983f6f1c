package dev.parley.compat.demos.mail;

import dev.parley.node.store.db.DatabaseLayout;
import dev.parley.node.store.db.DatabaseLayout.Family;
import java.util.List;

/// The mail store's column families; see [MailKeys] for their keys.
enum MailColumn implements Family {
  /// `sequence[8]` to [LetterRow].
  LETTERS(0),
  /// `box[20] sequence[8]` of a waiting message to `sender[20] history[1]`.
  QUEUE(MailKeys.NAME),
  /// `pair[20] time[8] id[16]` of a message with history to `sequence[8]`.
  CONVERSATIONS(MailKeys.NAME),
  /// `repeat[20]` to `sequence[8]`: finds a message by the sender's hash.
  REPEATS(0),
  /// See [MailBatch.Counted].
  COUNTERS(0),
  /// `realm[20] box[20]` to `order[8] value`: the value of a name.
  VALUES(0),
  /// `realm[20] order[8]` to `box[20]`: names by the age of their values.
  VALUES_BY_AGE(MailKeys.NAME),
  /// `sequence[8]` to [AuditEntry].
  LOG(0),
  /// `sequence[8]` of the last covered entry to [SignedCheckpoint].
  CHECKPOINTS(0),
  /// The [SignedCheckpoint] before the first remaining entry, under an empty key.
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
