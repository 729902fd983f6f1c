package dev.parley.protocol;

import java.time.Duration;

/// The limits on which all nodes of a network must agree.
public final class Limits {
  /// The maximum length of a chain of successor keys that is followed.
  public static final int KEY_CHANGES = 400;

  /// How far an account deletion reaches past its signed time, since the user's other devices may
  /// have faster clocks.
  public static final long DELETION_MARGIN_MS = 60_000;

  /// The largest difference between a signed time and the clock of the receiving node.
  public static final long REQUEST_WINDOW_MS = 30_000;

  /// How far in the future a record's HLC timestamp may be.
  public static final long MAX_DRIFT_MS = 10_000;

  /// How far a record's HLC timestamp may be from its signed time, so that an old record cannot be
  /// replayed as a new one.
  public static final long MAX_HLC_DISTANCE_MS = REQUEST_WINDOW_MS + MAX_DRIFT_MS;

  /// The age below which sync ignores records, since gossip may still be delivering them.
  public static final long LIVE_EDGE_MS = 10_000;

  public static final int TEXT_BYTES = 64 * 1024;
  public static final int CONTROL_BYTES = 64 * 1024;
  public static final int TITLE_BYTES = 256;
  public static final int BLOB_BYTES = 8 * 1024;

  /// The size of an identity blob with only a key and a name, and the limit for that of a node.
  public static final int SMALL_BLOB_BYTES = 128;

  public static final int NONCE_BYTES = 16;

  /// The maximum number of members of a group whose messages can be encrypted. No link lets more
  /// in.
  public static final int GROUP_MEMBERS = 1_000;

  /// The maximum number of parents of a membership op.
  public static final int PREV_OPS = 16;

  /// How many addresses or ids the `to` or `erases` of a message may have.
  public static final int DIRECTIVE_ENTRIES = 16;

  /// The maximum size of an op's terms.
  public static final int TERMS_BYTES = 600;

  /// The maximum size of the terms of a create or set_title op.
  public static final int TITLE_TERMS_BYTES = 5_120;

  /// The largest encoded record: text, control and a kilobyte for all else.
  public static final int RECORD_BYTES = TEXT_BYTES + CONTROL_BYTES + 1024;

  public static final Duration RETENTION = Duration.ofDays(30);

  private Limits() {}
}
